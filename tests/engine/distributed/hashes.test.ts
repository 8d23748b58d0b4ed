// Checks the trace hashes that the browser test must reproduce. Run with `UPDATE_HASHES=1` after a
// change in server behavior.

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { databaseHash, SEEDS } from './hashes.ts';

const FILE = new URL('hashes.json', import.meta.url);

test('the same seed gives the frozen trace hash, in Node', () => {
  const hashes = SEEDS.map(databaseHash);
  if (process.env['UPDATE_HASHES']) writeFileSync(FILE, `${JSON.stringify(hashes, null, 2)}\n`);
  expect(hashes).toEqual(JSON.parse(readFileSync(FILE, 'utf8')));
});
