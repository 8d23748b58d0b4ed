// Finds the tests of one chapter, for `npm test -- tree/compaction`.
//
// A chapter's own tests are tests/site/chapters/PART/PAGE.* and the files in the directory
// tests/site/chapters/PART/PAGE/. In a file that covers several chapters, the full title of each
// test contains the path PART/PAGE, or "all chapters:". Paths are relative to the project's root,
// which must be the working directory.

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

const DIRECTORY = 'tests/site/chapters/';
const TESTS = '*.{test,spec}.ts';
const ALL_CHAPTERS = 'all chapters:';

export const NAME_THE_PAGE = `Put the page's path, such as tree/compaction, or "${ALL_CHAPTERS}" in the test's title, or name the file ${DIRECTORY}PART/PAGE.*`;

/** Quick checks of the whole book, which an edit to any chapter can break. */
const BOOK_WIDE = [
  'tests/site/pages/{console-samples,contents,glossary,styles,symptoms}.test.ts',
  'tests/compatibility/published-figures.*spec.ts',
];

/** The files outside `DIRECTORY` that have tests for individual pages. */
const PER_PAGE = [
  `tests/{advice,site/pages,site/kit,site/systems,site/tools}/${TESTS}`,
  'tests/site/{kit/play/presses,tools/{code/connect,console/every-scenario,runner/code}}.*test.ts',
  'tests/compatibility/links.*test.ts',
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

const chapterOfTest = (file: string): string | undefined => chapterAt(file.replace(DIRECTORY, ''));

/** Reports whether a test of the book names no page, so that no chapter's run would include it. */
export function lacksPage(file: string, title: string): boolean {
  const isOfBook = file.startsWith(DIRECTORY) || file.startsWith('tests/advice/');
  if (!isOfBook || chapterOfTest(file) || title.includes(ALL_CHAPTERS)) return false;
  const words = title.match(/[\w-]+(\/[\w-]+)+|\bsymptoms\b/g) ?? [];
  return !words.some((word) => existsSync(`content/docs/${word}.mdx`));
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

  const files = find([`${DIRECTORY}**/${TESTS}`, ...PER_PAGE]);
  const own = [...files.filter((file) => chapterOfTest(file) === page), ...find(BOOK_WIDE)];
  // A root spec tests the base path, and would need a second build.
  const shared = files.filter(
    (file) => !chapterOfTest(file) && !own.includes(file) && !file.includes('.root.'),
  );
  return { own, shared, title: `(?<![\\w-])${page}(?![\\w-])|${ALL_CHAPTERS}` };
}
