// The compiler accepts everything that Node 26 has. The oldest supported browsers have less.

import { readFileSync } from 'node:fs';
import { transformSync } from 'rolldown/utils';
import { expect, test } from 'vitest';
import { target } from '../../scripts/build/target.mjs';
import { expectNone } from './expect-none.ts';
import { paths } from './sources.ts';

const NODE_ONLY = /^(engine\/(env\/node|drivers\/tcp)|src\/build)\//;

const TOO_NEW = [
  /\.getOrInsert(Computed)?\(/,
  /\bTemporal\./,
  /\bError\.isError\(/,
  /\bMath\.sumPrecise\(/,
  /\bIterator\.(concat|zip)/,
  /\bJSON\.(rawJSON|isRawJSON)\(/,
  /\bnew (Async)?DisposableStack\b/,
  /\bReadableStream\.from\(/,
  // The package ships its modules as they are written, and a bundler may not compile these.
  /^\s*(await )?using \w+ =/,
  // Without the symbol, the method would be named "undefined".
  /\[Symbol\.(asyncDispose|dispose)\](:|\(.*\{$)/,
];

test('code for browsers uses only what the oldest supported ones have', () => {
  const problems = paths('engine/**/*.ts', 'package/*.ts', 'src/**/*.{ts,svelte,astro}')
    .filter((path) => !NODE_ONLY.test(path))
    .flatMap((path) =>
      readFileSync(path, 'utf8')
        .split('\n')
        .flatMap((line, i) => (TOO_NEW.some((one) => one.test(line)) ? [`${path}:${i + 1}`] : [])),
    );
  expectNone(problems, 'A browser in scripts/build/target.mjs lacks this feature.');
});

test('the bundler compiles `await using` for those browsers', () => {
  const { code } = transformSync('a.js', 'await using db = open(); use(db);', { target });
  expect(code).not.toMatch(/\busing db\b/);
});

test('Status names those browsers', () => {
  const status = readFileSync('content/docs/start/status.mdx', 'utf8').toLowerCase();
  for (const browser of target) expect(status).toContain(browser.replace(/\d/, ' $&'));
});
