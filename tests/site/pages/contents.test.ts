// The order of the book, and the numbers that are derived from it.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { mdxToJs } from 'satteri';
import { assert, describe, expect, test } from 'vitest';
import { numberExercises } from '../../../src/build/markdown/number-exercises.mjs';
import {
  allChapters,
  chapters,
  conclusion,
  parts,
  raftInDepth,
} from '../../../src/site/contents.ts';
import { PATHS } from '../../../src/site/learning-paths.ts';

test('the parts and the conclusion list every chapter in the order of its number', () => {
  expect([...parts.flatMap((part) => part.chapters), conclusion]).toEqual(chapters);
});

test.each(allChapters)('$slug refers to its figures with cues', ({ slug }) => {
  const page = readFileSync(`content/docs/${slug}.mdx`, 'utf8');
  assert(
    page.includes('<Cue '),
    `content/docs/${slug}.mdx has no <Cue>, but a chapter needs at least one. Add one as described under "Refer to a figure" in content/docs/contribute/figures.mdx.`,
  );
  const [prose] = page.split(/^## Exercise/m);
  const instructions = prose!.match(/\b(press|select|choose) \*\w[^*\n]*\*?/gi) ?? [];
  expect(instructions, 'Replace each instruction with a <Cue> that performs it').toEqual([]);
  assert(!page.includes('<Elsewhere'), 'In a chapter, use <Cue> instead of <Elsewhere>.');
});

/** Returns the prerequisites that a reader of these pages has not read when they are needed. */
function missingFrom(pages: readonly string[]): string[] {
  return allChapters
    .filter(({ slug }) => pages.includes(slug))
    .flatMap(({ slug, prerequisites }) =>
      prerequisites
        .filter((page) => !pages.slice(0, pages.indexOf(slug)).includes(page))
        .map((page) => `${slug} needs ${page}`),
    );
}

describe('prerequisites come first', () => {
  test.each(PATHS)('in the path $title', ({ pages }) => {
    expect(missingFrom(pages)).toEqual([]);
  });

  const book = [
    ...parts.flatMap((part) => [`${part.slug}/index`, ...part.chapters.map(({ slug }) => slug)]),
    conclusion.slug,
  ];

  test('in the main sequence', () => {
    expect(missingFrom(book)).toEqual([]);
  });

  test('in the further chapters on Raft', () => {
    expect(missingFrom([...book, ...raftInDepth.map(({ slug }) => slug)])).toEqual([]);
  });

  test('but not in a path that has them in the wrong order', () => {
    expect(missingFrom(['sql/indexes', 'sql/rows'])).toEqual(['sql/indexes needs sql/rows']);
  });
});

describe('exercise numbers', () => {
  const SOURCE = `<One label="Exercise">\n\nTask\n\n</One>\n\n<Chart label="Latency" />\n
<Two first="Exercise" second="Exercise" />`;

  async function labelsOn(page: string): Promise<string[] | null> {
    const fileURL = pathToFileURL(`content/docs/${page}.mdx`);
    const { code } = await mdxToJs(SOURCE, { fileURL, hastPlugins: [numberExercises] });
    return code.match(/(?<=")(Exercise|Latency)[^"]*/g);
  }

  test('consist of the chapter’s number and the position on the page', async () => {
    const labels = await labelsOn(chapters[6]!.slug);
    expect(labels).toEqual(['Exercise 7.1', 'Latency', 'Exercise 7.2', 'Exercise 7.3']);
  });

  test.each(['memory/typescript', 'distribution/snapshots'])('are omitted in %s', async (page) => {
    const labels = await labelsOn(page);
    expect(labels).toEqual(['Exercise', 'Latency', 'Exercise', 'Exercise']);
  });
});
