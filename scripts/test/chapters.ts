// Finds the tests of one chapter, for `npm test -- tree/compaction`.
//
// A chapter's own tests are tests/site/chapters/PART/PAGE.* and the files in the directory
// tests/site/chapters/PART/PAGE/. In a file that covers several chapters, the full title of each
// test contains the path PART/PAGE. Paths are relative to the root, which is the working directory.

import { existsSync, globSync } from 'node:fs';
import { relative } from 'node:path';

export interface ChapterTests {
  /** The files to run entirely. */
  own: string[];
  /** The files in which only the tests that match `title` run. */
  shared: string[];
  /** The source of a regular expression. */
  title: string;
}

const TESTS = '*.{test,spec}.ts';

/** Quick checks of the whole book, which an edit to any chapter can break. */
const BOOK_WIDE = [
  'tests/site/pages/{console-samples,contents,glossary,styles,symptoms}.test.ts',
  'tests/compatibility/{links.test,published-figures*.spec}.ts',
];

const find = (patterns: string[]): string[] =>
  globSync(patterns)
    .map((path) => path.replaceAll('\\', '/'))
    .sort();

/** Returns PART/PAGE if the path starts with that of a chapter. */
function chapterAt(path: string): string | undefined {
  const page = /^[\w-]+\/[\w-]+/.exec(path)?.[0];
  const isChapter = existsSync(`src/chapters/${page}`) && existsSync(`content/docs/${page}.mdx`);
  return isChapter ? page : undefined;
}

/**
 * Returns the tests of a chapter, or undefined if `name` is not a chapter. The name is PART/PAGE, a
 * path under src/chapters/, or the path of a page in content/docs/.
 */
export function chapterTests(name: string): ChapterTests | undefined {
  const path = relative('.', name).replaceAll('\\', '/');
  const source = /^(?:src\/chapters|content\/docs)\/(.+)/.exec(path)?.[1];
  const page = chapterAt(source ?? path);
  if (page === undefined || (source === undefined && page !== path)) return undefined;

  const directory = 'tests/site/chapters/';
  const pageOfTest = (file: string) => chapterAt(file.replace(directory, ''));
  const inPart = find([`${directory}${page.split('/')[0]}/**/${TESTS}`]);
  const own = [...inPart.filter((file) => pageOfTest(file) === page), ...find(BOOK_WIDE)];
  const shared = [
    ...inPart.filter((file) => pageOfTest(file) === undefined),
    ...find([`tests/{advice,site/chapters,site/pages}/${TESTS}`, 'tests/site/kit/*.spec.ts']),
  ].filter((file) => !own.includes(file));
  return { own, shared, title: `(?<![\\w-])${page}(?![\\w-])` };
}
