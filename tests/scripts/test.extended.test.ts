// Runs `npm test` on a project of one test and one spec, with a stand-in for the build.

import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { scratch } from '../cli/ferrisdb.ts';

const unit = (body: string) => `import { test } from 'vitest'; ${body}`;
const spec = (body: string) => `import { test } from '@playwright/test'; ${body}`;
const PROJECT = {
  'package.json': '{ "type": "module" }',
  'scripts/setup.mjs': '',
  'scripts/site.mjs': '',
  'vitest.config.mjs': `export default { cacheDir: 'cache', test: { include: ['tests/*.test.ts'] } }`,
  'playwright.config.mjs': `export default { testDir: 'tests', testMatch: '*.spec.ts' }`,
  'tests/a.test.ts': unit(`test('a', () => {})`),
  'tests/a.spec.ts': spec(`test('a', () => {})`),
};

// The setup and the build count as one check each.
test.each([
  ['nothing is wrong', {}, '4 passed, 0 failed'],
  ['the build fails', { 'scripts/site.mjs': 'process.exit(1)' }, '2 passed, 1 failed'],
  ['the build warns', { 'scripts/site.mjs': `console.error('[WARN]')` }, '2 passed, 1 failed'],
  ['a test fails', { 'tests/a.test.ts': unit(`test.fails('a', () => {})`) }, '3 passed, 1 failed'],
  ['a spec fails', { 'tests/a.spec.ts': spec(`test.fail('a', () => {})`) }, '3 passed, 1 failed'],
  ['a file does not load', { 'tests/b.test.ts': 'throw 1' }, '4 passed, 1 failed'],
  [
    'Vitest is killed',
    { 'vitest.config.mjs': 'process.kill(process.pid, 9)' },
    '3 passed, 1 failed',
  ],
  ['Playwright exits early', { 'playwright.config.mjs': 'process.exit(0)' }, '3 passed, 1 failed'],
  ['all tests are skipped', { 'tests/a.test.ts': unit(`test.skip('a')`) }, '3 passed, 1 failed'],
  ['there is no spec', { 'tests/a.spec.ts': '' }, '3 passed, 1 failed'],
])('if %s', (title, changes, counts) => {
  const cwd = scratch();
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'), 'junction');
  for (const [path, text] of Object.entries({ ...PROJECT, ...changes })) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const options = { cwd, encoding: 'utf8' } as const;
  const { status, stdout } = spawnSync(process.execPath, [resolve('scripts/test.ts')], options);
  expect(stdout.trimEnd().split('\n').at(-1), stdout).toBe(counts);
  if (title.match(/a (test|spec) fails/))
    expect(stdout).toMatch(/--tier=default tests.a\.\w+\.ts\n/);
  expect(status).toBe(counts.endsWith(' 0 failed') ? 0 : 1);
});

test('--exclude applies to every project, as `npm run check` and `npm run record` expect', () => {
  const args = [
    'node_modules/vitest/vitest.mjs',
    'list',
    '--filesOnly',
    '--exclude=tests/{engine,site}/**',
  ];
  const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stdout).toContain('tests/cli/');
  expect(stdout).not.toMatch(/tests\/(engine|site)\//);
});
