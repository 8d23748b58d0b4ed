import { expect, test } from 'vitest';
import recorded from '../../fixtures/golden/hashes/database.json';
import { databaseHash, SEEDS } from './hashes.ts';

test('the same seed gives the recorded behavior hash, in the browser', () => {
  expect(SEEDS.map(databaseHash), 'if Node differs too, use npm run record').toEqual(recorded);
});
