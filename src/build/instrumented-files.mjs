// Finds the trials and the breakpoints, which determine the files that build-code.mjs instruments.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFiles } from './find-files.mjs';

/** The tables of breakpoints for every scenario, and those for the scenarios of one directory. */
export const COMMON_TABLES = 'src/{kit/play,systems/*}/common-breakpoints.ts';
export const OWN_TABLES = 'src/**/breakpoints.ts';

const LITERAL = /(?<=')(?:engine|src)\/[^']+\.ts(?=')/g;

const read = (root, path) => readFileSync(join(root, path), 'utf8');

/** @param {string} root @returns {string[]} */
export function trialFiles(root) {
  return findFiles('src/chapters/*/*/trial.ts', root).filter((path) =>
    /^export const trial\b/m.test(read(root, path)),
  );
}

/** @param {string} root @returns {string[]} */
export function instrumentedFiles(root) {
  const tables = findFiles([COMMON_TABLES, OWN_TABLES], root);
  const files = tables.flatMap((path) => read(root, path).match(LITERAL) ?? []);
  return [...new Set(files)].sort();
}
