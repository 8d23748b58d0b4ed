import { expect, test } from 'vitest';
import recorded from '../../../fixtures/golden/hashes/store.json';
import { SEEDS, traceHash } from './cases.ts';

test('the same seed gives the recorded behavior hash, in the browser', () => {
  expect(SEEDS.map(traceHash), 'if Node differs too, use npm run record').toEqual(recorded);
});
