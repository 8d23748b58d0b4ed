// Finds the test files for a command line's paths: tests, source files, directories and chapters.

import { existsSync, globSync } from 'node:fs';
import { posix, relative, resolve } from 'node:path';
import { chapterTests } from './chapters.ts';
import { type Tier, tierOf } from './tiers.ts';

export interface Selection {
  /** Files that run entirely. */
  readonly own: readonly string[];
  /** Files in which only the tests that match the regular expression `title` run. */
  readonly shared: readonly string[];
  readonly title?: string;
  /** The tier that runs unless the command line names one. */
  readonly tier: Tier;
}

const withSlashes = (path: string): string => path.replaceAll('\\', '/');

export const TEST_FILES = globSync('tests/**/*.{test,spec}.ts').map(withSlashes).sort();

/** Returns undefined if the argument names nothing that has tests. */
export function select(argument: string): Selection | undefined {
  // npm runs a script in the project's root, wherever the command was typed.
  const typed = resolve(process.env['INIT_CWD'] ?? '.', argument);
  const path = withSlashes(relative('.', existsSync(typed) ? typed : argument));
  if (TEST_FILES.includes(path))
    return { own: [path], shared: [], tier: tierOf(path, ['@extended']) };
  const chapter = chapterTests(path);
  if (chapter) return { ...chapter, tier: 'long' };
  const isSource = existsSync(path) && !/^tests\b/.test(path);
  const own = isSource
    ? testsOfSource(path)
    : TEST_FILES.filter((file) => `/${file}`.includes(`/${path}`));
  return own.length > 0 ? { own, shared: [], tier: 'default' } : undefined;
}

/** Returns the tests that are named after a source file, or else after the nearest directory. */
function testsOfSource(path: string): string[] {
  if (path.startsWith('..')) return [];
  const mirror = path.replace(/^(src\/site|content)\b/, 'site/pages').replace(/^src\b/, 'site');
  for (let name = mirror.replace(/\.[^/]+$/, ''); name !== '.'; name = posix.dirname(name)) {
    const files = TEST_FILES.filter((file) =>
      ['.', '-', '/'].some((separator) => file.startsWith(`tests/${name}${separator}`)),
    );
    if (files.length > 0) return files;
  }
  return [];
}
