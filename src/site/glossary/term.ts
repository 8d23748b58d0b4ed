// The type of a glossary entry. The entries are in terms/, with one file per part of the book.

import type { See } from '../moment-of.ts';

export interface Term {
  /** The standard name, as a reader would search for it. */
  readonly word: string;
  /** Distinguishes the meanings of an ambiguous word, as in 'of a replicated log'. */
  readonly sense?: string;
  /** Overrides the derived anchor, so that links keep working when the word is respelled. */
  readonly anchor?: string;
  /** Synonyms, starting with those used in this book and its code. */
  readonly also?: readonly string[];
  /** A two-sentence definition. An optional third sentence gives the word's other meanings. */
  readonly text: string;
  /** The page that explains the term. */
  readonly page: string;
  /** A position in a figure that demonstrates the term. */
  readonly see?: See;
  /**
   * The book directories in which the term is linked. Defaults to all of them. Use an empty list
   * for a word that often has its everyday meaning.
   */
  readonly markedIn?: readonly string[];
}

/** Returns a term's anchor on the Glossary page. */
export function anchorOf({ word, sense, anchor }: Pick<Term, 'word' | 'sense' | 'anchor'>): string {
  if (anchor !== undefined) return anchor;
  return `${word} ${sense ?? ''}`
    .toLowerCase()
    .replaceAll(/[^a-z\d]+/g, '-')
    .replaceAll(/^-|-$/g, '');
}
