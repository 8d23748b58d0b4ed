import { expect, test } from 'vitest';
import frozen from './hashes.json';
import { databaseHash, SEEDS } from './hashes.ts';

test('the same seed gives the frozen trace hash, in the browser', () => {
  expect(SEEDS.map(databaseHash)).toEqual(frozen);
});
