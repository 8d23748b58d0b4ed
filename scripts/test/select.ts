// Finds the tests for the paths on a command line: tests, source files, directories and chapters.

import { existsSync, globSync } from 'node:fs';
import { posix, relative, resolve } from 'node:path';
import { chapterTests } from './chapters.ts';
import { type Tier, tierOf, tiersAfter } from './tiers.ts';

/** The tests of one run of Vitest and one of Playwright. */
export interface Selection {
  readonly tier: Tier;
  /** The starts of the files' paths. Default: all files. */
  readonly prefixes?: readonly string[];
  /** A regular expression that the titles must match. */
  readonly title?: string;
  /** A part of the tests, such as `3/13`. */
  readonly shard?: string | undefined;
}

const withSlashes = (path: string): string => path.replaceAll('\\', '/');

export const TEST_FILES = globSync('tests/**/*.{test,spec}.ts').map(withSlashes).sort();

export function filesOf({ tier, prefixes = [''] }: Selection): string[] {
  return TEST_FILES.filter(
    (file) =>
      prefixes.some((prefix) => file.startsWith(prefix)) &&
      !tiersAfter(tier).includes(tierOf(file)),
  );
}

/**
 * Returns the tests of some paths. Unless `tier` is given, a chapter runs in every tier, and a test
 * file with its extended tests. Throws an error if a path has no tests.
 */
export function select(paths: readonly string[], tier?: Tier): Selection[] {
  const all = paths.flatMap(selectOne).map((one) => ({ ...one, tier: tier ?? one.tier }));
  return [...Map.groupBy(all, (one) => one.tier + one.title).values()].map((group) => ({
    ...group[0]!,
    prefixes: group.flatMap(({ prefixes }) => prefixes!),
  }));
}

function selectOne(argument: string): Selection[] {
  // npm runs a script in the project's root, wherever the command was typed.
  const typed = resolve(process.env['INIT_CWD'] ?? '.', argument);
  const path = withSlashes(relative('.', existsSync(typed) ? typed : argument));
  if (TEST_FILES.includes(path))
    return [{ prefixes: [path], tier: tierOf(path) === 'long' ? 'long' : 'extended' }];
  const chapter = chapterTests(path);
  if (chapter)
    return [
      { prefixes: chapter.shared, title: chapter.title, tier: 'long' },
      { prefixes: chapter.own, tier: 'long' },
    ];
  const isSource = existsSync(path) && !/^tests\b/.test(path);
  const prefixes = isSource ? testsOfSource(path) : testsNamed(path);
  if (prefixes.length === 0)
    throw new Error(`"${argument}" is not a chapter or a path with tests.`);
  return [{ prefixes, tier: 'default' }];
}

/** Finds the tests that have a part of their path in common, such as `crc32` or `tests/engine`. */
function testsNamed(part: string): string[] {
  const starts = TEST_FILES.flatMap((file) => {
    const index = `/${file}`.indexOf(`/${part}`);
    return index < 0 ? [] : file.slice(0, index + part.length);
  });
  return [...new Set(starts)];
}

/** Finds the tests that are named after a source file, or else after the nearest directory. */
function testsOfSource(path: string): string[] {
  if (path.startsWith('..')) return [];
  const mirror = path.replace(/^(src\/site|content)\b/, 'site/pages').replace(/^src\b/, 'site');
  for (let name = mirror.replace(/\.[^/]+$/, ''); name !== '.'; name = posix.dirname(name)) {
    const prefixes = ['.', '-', '/'].map((separator) => `tests/${name}${separator}`);
    if (filesOf({ tier: 'long', prefixes }).length > 0) return prefixes;
  }
  return [];
}
