// Finds the files that build-code.mjs instruments: the core, and every file that a chapter
// quotes or makes editable.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The build reads the list from this file, so that other changes to a page do not repeat it. */
export const INSTRUMENTED_LIST = 'instrumented.json';

const QUOTED = /(?<=<Listing\s[^>]*?\bpath=")[^"]+\.ts/g;
const LITERAL = /(?<=')engine\/[^']+\.ts(?=')/g;

const read = (root, path) => readFileSync(join(root, path), 'utf8');

/** @param {string} root @returns {string[]} */
export function trialFiles(root) {
  return globSync('src/chapters/*/*/trial.ts', { cwd: root })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /^export const trial\b/m.test(read(root, path)));
}

/** @param {string} root @returns {string[]} */
export function instrumentedFiles(root) {
  const find = (pattern, paths) => paths.flatMap((path) => read(root, path).match(pattern) ?? []);
  const files = [
    ...find(QUOTED, globSync('content/docs/**/*.mdx', { cwd: root })),
    ...find(LITERAL, [...globSync('src/site/source/core.ts', { cwd: root }), ...trialFiles(root)]),
  ];
  return [...new Set(files)].sort();
}
