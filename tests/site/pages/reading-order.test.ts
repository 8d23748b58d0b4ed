// Tests that a reader who starts at the preface meets no glossary term before it is introduced.
// The further chapters on Raft can be read directly after the chapter on log replication.
//
// A term is introduced by the page that the glossary names, or by a page that sets it in bold.
// Before that, a page may use it only if the first paragraph that does so links it, links to its
// page, or defines it in italics. The links that the build adds to the glossary do not count.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { conclusion, parts, raftInDepth } from '../../../src/site/contents.ts';
import type { Term } from '../../../src/site/glossary/term.ts';
import { terms } from '../../../src/site/glossary/terms.ts';

/** Words that the preface expects the reader to know from using a database or a network. */
const KNOWN = ['transaction', 'primary key', 'round trip', 'in flight'];

/** The glossary does not link this word automatically, but in the book it is always a component. */
const COMPONENTS = ['coordinator'];

const MAIN_SEQUENCE = [
  'preface',
  ...parts.flatMap(({ slug, chapters }) => [`${slug}/index`, ...chapters.map((one) => one.slug)]),
  conclusion.slug,
];
const RAFT_SEQUENCE = [
  ...MAIN_SEQUENCE.slice(0, MAIN_SEQUENCE.indexOf('distribution/replication') + 1),
  ...raftInDepth.map(({ slug }) => slug),
];
const PAGES = [...new Set([...MAIN_SEQUENCE, ...RAFT_SEQUENCE])];

const NOT_PROSE = [
  /^---$.*?^---$/ms,
  /^(?:import|export) .*?;$/gms,
  /^```.*?^```/gms,
  /`[^`]*`/g,
  /^(?:#|<summary>|\*\*(?:Papers|In the code|Next)\.).*/gm,
  /<[^>]*>|\{[^}]*\}/g,
];

const paragraphsOf = (source: string): string[] =>
  NOT_PROSE.reduce((text, pattern) => text.replace(pattern, ''), source).split('\n');

/** A single word may have its everyday meaning outside the parts in which the glossary links it. */
function isTechnical({ word, markedIn }: Term, slug: string): boolean {
  if (markedIn === undefined || word.includes(' ') || COMPONENTS.includes(word)) return true;
  return markedIn.some((directory) => slug.startsWith(`${directory}/`));
}

/** Returns the first paragraph that uses the term, unless that paragraph explains or links it. */
function unexplainedUse(paragraphs: string[], { word, page }: Term): string | undefined {
  const name = `(?<![\\w/#-])${word}s?(?![\\w-])`;
  const use = new RegExp(name, 'i');
  const paragraph = paragraphs.find((text) => use.test(text));
  const marked = new RegExp(
    `\\[[^\\]]*${name}[^\\]]*\\]\\(|\\*${name}|${name}\\*|\\(/${page}/`,
    'i',
  );
  return paragraph === undefined || marked.test(paragraph) ? undefined : paragraph;
}

const sourceOf = (slug: string): string => readFileSync(`content/docs/${slug}.mdx`, 'utf8');
const BOOK = PAGES.map((slug) => ({ slug, source: sourceOf(slug) })).map((page) => {
  const bold = [...page.source.matchAll(/\*\*([^*]+?)s?\*\*/g)].map(([, name]) =>
    name!.toLowerCase(),
  );
  const introduces = (term: Term): boolean =>
    term.page === page.slug || bold.includes(term.word.toLowerCase().replace(/s$/, ''));
  return { ...page, introduced: terms.filter(introduces) };
});

test.each(BOOK)('$slug uses no term before its introduction', (page) => {
  const sequence = MAIN_SEQUENCE.includes(page.slug) ? MAIN_SEQUENCE : RAFT_SEQUENCE;
  const slugs = sequence.slice(0, sequence.indexOf(page.slug) + 1);
  const read = BOOK.filter(({ slug }) => slugs.includes(slug));
  // A word with two meanings is familiar once either of them has been introduced.
  const familiar = [...KNOWN, ...read.flatMap((one) => one.introduced.map(({ word }) => word))];
  const paragraphs = paragraphsOf(page.source);
  const early = terms
    .filter((term) => !familiar.includes(term.word) && isTechnical(term, page.slug))
    .flatMap((term) => {
      const paragraph = unexplainedUse(paragraphs, term);
      return paragraph ? [`${term.word} (/${term.page}/): ${paragraph.slice(0, 60)}`] : [];
    });
  expect(early, 'Link the term, or define it in bold or italics.').toEqual([]);
});

test('a use counts unless it is linked or defined', () => {
  const term = terms.find(({ word }) => word === 'memtable')!;
  const isEarly = (source: string) => unexplainedUse(paragraphsOf(source), term) !== undefined;
  expect(['Two memtables.', 'A memtable.\n\nA [memtable](/x/).'].map(isEarly)).toEqual([
    true,
    true,
  ]);
  const allowed = ['A [full memtable](/x/).', 'A *memtable* is', '`memtable`', '## Memtables'];
  expect(allowed.filter(isEarly)).toEqual([]);
});
