import { test } from 'vitest';
import { expectGolden } from '../../support/golden.ts';
import { databaseHash, SEEDS } from './hashes.ts';

test('the same seed gives the recorded behavior hash, in Node', { tags: 'extended' }, () => {
  expectGolden('hashes/database.json', SEEDS.map(databaseHash));
});
