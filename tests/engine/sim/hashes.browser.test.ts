import { expect, test } from 'vitest';
import recorded from '../../fixtures/golden/hashes/world.json';
import { SEEDS, worldHash } from './hashes.ts';

test('the same seed gives the recorded behavior hash, in the browser', () => {
  expect(SEEDS.map(worldHash), 'if Node differs too, use npm run record').toEqual(recorded);
});
