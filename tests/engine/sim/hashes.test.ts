import { test } from 'vitest';
import { expectGolden } from '../../support/golden.ts';
import { SEEDS, worldHash } from './hashes.ts';

test('the same seed gives the recorded behavior hash, in Node', () => {
  expectGolden('hashes/world.json', SEEDS.map(worldHash));
});
