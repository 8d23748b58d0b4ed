// Determines which planned pages are written, by comparing the table of contents with content/.

import { existsSync } from 'node:fs';
import { parts } from '../contents.ts';
import { textOf } from './source.ts';

export interface PageRow {
  readonly number: string;
  readonly part: string;
  readonly title: string;
  readonly slug: string | undefined;
  /** Word count, excluding code and figures, or 0 if the page does not exist. */
  readonly words: number;
}

/** A file with fewer words counts as a placeholder. */
export const PAGE_WORDS_MIN = 150;

export function bookPages(): PageRow[] {
  return parts.flatMap(({ letter, title: part, chapters }) =>
    chapters.map(({ number, title, slug }) => ({
      number,
      part: `${letter}. ${part}`,
      title,
      slug,
      words: slug === undefined ? 0 : wordsOf(`content/docs/${slug}.mdx`),
    })),
  );
}

/** Counts the words of prose, excluding front matter, imports, code blocks and tags. */
function wordsOf(path: string): number {
  if (!existsSync(path)) return 0;
  const prose = textOf(path)
    .replace(/^---\n[\s\S]*?\n---/, '')
    .replace(/^import .*$/gm, '')
    .replace(/```[\s\S]*?```/g, '')
    .replace(/<[^>]*>/g, ' ');
  return prose.split(/\s+/).filter((word) => /\w/.test(word)).length;
}
