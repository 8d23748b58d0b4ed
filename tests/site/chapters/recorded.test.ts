// Every recorded result is what the engine computes today. These tests belong in `npm test` however
// long they take, because the site is published as soon as it passes.

import { globSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { computations } from '../../../src/kit/recorded.ts';

const paths = (pattern: string) => globSync(pattern).map((path) => path.replaceAll('\\', '/'));

let calls = 0;
for (const path of paths('src/*/*/**/*.ts')) {
  const text = readFileSync(path, 'utf8');
  if (!text.includes("/kit/recorded.ts'")) continue;
  calls += text.split(/\brecorded\(/).length - 1;
  await import(/* @vite-ignore */ `/${path}`);
}

test.for([...computations])('%s is current', async ([path, compute]) => {
  const result = compute();
  const json = `${JSON.stringify(result, null, 1)}\n`;
  expect(JSON.parse(json), 'the result must be JSON data').toEqual(result);
  await expect(json).toMatchFileSnapshot(resolve(path), 'to update it, use npm run record');
});

test('every call has its own name and is made when its module loads', () => {
  expect(computations.size).toBe(calls);
});

test('every recorded result is used', () => {
  // PostgreSQL's results are checked by tests/site/chapters/sql/vacuum/recordings.long.test.ts.
  const files = paths('content/recorded/**/*.json').filter((path) => !path.includes('/vacuum/'));
  expect(files.filter((path) => !computations.has(path))).toEqual([]);
});
