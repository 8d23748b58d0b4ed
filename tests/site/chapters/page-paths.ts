// Page paths for the titles of tests that cover several chapters.

import { globSync } from 'node:fs';
import { pageOf } from '../../../src/site/exercise-pages.ts';

const PAGES = globSync('*/*.mdx', { cwd: 'content/docs', exclude: ['{start,workshop}/**'] }).map(
  (path) => path.replaceAll('\\', '/').replace('.mdx', ''),
);

/** Returns PART/PAGE for a file under src/chapters/. */
export function pageOfSource(path: string): string | undefined {
  return /\bchapters\/([\w-]+\/[\w-]+)/.exec(path)?.[1];
}

/** Returns PART/PAGE for the ID of an exercise or a prediction. */
export function pageOfExercise(id: string): string | undefined {
  return PAGES.find((page) => page.endsWith(`/${pageOf(id)}`));
}
