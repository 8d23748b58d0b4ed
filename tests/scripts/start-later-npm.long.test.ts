import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { freshClone, withNpm } from '../package/clone.ts';
import { run } from '../package/project.ts';
import { startFreshClone, TIMEOUT_MS } from './fresh-start.ts';

test.skipIf(!existsSync('.git'))(
  'npm 12 serves the site from a fresh clone',
  { timeout: TIMEOUT_MS },
  async () => {
    await startFreshClone(12);
  },
);

test.skipIf(!existsSync('.git'))('npx vitest works after npm ci', { timeout: TIMEOUT_MS }, () => {
  const [clone, env] = [freshClone(), withNpm(11)];
  run('npm', ['ci', '--no-audit'], clone, env);
  const args = ['--no-install', 'vitest', 'run', 'tests/bench/options.test.ts'];
  expect(run('npx', args, clone, env)).toContain('1 passed');
});
