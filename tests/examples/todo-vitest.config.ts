// Runs the to-do example's unit tests on a bundle of the package, without installing anything.

import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { compiled } from '../support/compiled.ts';

const ROOT = join(import.meta.dirname, '../..');

export default defineConfig({
  root: join(ROOT, 'examples/todo'),
  cacheDir: join(ROOT, 'node_modules/.cache/todo-example'),
  resolve: { alias: { ferrisdb: compiled('package/node.ts') } },
  test: {
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
});
