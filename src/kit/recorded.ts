// Results that take too long to compute while a page renders, such as a parameter sweep:
//
//     export const KNOWN = recorded('chapter/name', () => measureAll(sweep));
//
// Pages and tests read the result from content/recorded/. One test computes every result again and
// fails if a file differs, and `npm run record` rewrites the files. This module runs only in Node.

import { existsSync, readFileSync } from 'node:fs';

/** The computation behind each file that a loaded module reads, by the file's path. */
export const computations = new Map<string, () => unknown>();

/** The files that only the long tier of the tests computes again. */
export const longFiles = new Set<string>();

/** Like `recorded`, for a measurement that is too slow to repeat for every commit. */
export function recordedLong<T>(name: string, compute: () => T): T {
  longFiles.add(`content/recorded/${name}.json`);
  return recorded(name, compute);
}

/**
 * Returns the recorded result of `compute`, or calls it if the result has not been recorded yet.
 * Call this at the top level of a module, so that the test finds it. The result must be JSON data.
 * If `compute` is asynchronous, use `await`, because a recorded result is not a promise.
 */
export function recorded<T>(name: string, compute: () => T): T {
  const path = `content/recorded/${name}.json`;
  computations.set(path, compute);
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : compute();
}
