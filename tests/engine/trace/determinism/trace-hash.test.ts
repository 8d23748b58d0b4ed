import { expect, test } from 'vitest';
import { expectGolden } from '../../../support/golden.ts';
import { SEEDS, traceHash } from './cases.ts';

test('the same seed gives the recorded behavior hash, in Node', () => {
  expectGolden('hashes/store.json', SEEDS.map(traceHash));
});

test('another seed gives another hash, and the same one the same twice', () => {
  expect(traceHash(6)).not.toBe(traceHash(7));
  expect(traceHash(6)).toBe(traceHash(6));
});
