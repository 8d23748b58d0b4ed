// Pruning of visited search states. A visit that used fewer unknown operations dominates one that
// used more.

import { expect, test } from 'vitest';
import { DeadEnds } from '../../../engine/check/dead-ends.ts';

test('a visit that used the same unknown operations as an earlier one, or more, is pruned', () => {
  const ends = new DeadEnds();
  expect(ends.visit('here', 0b011n)).toBe(true);
  expect(ends.visit('here', 0b011n)).toBe(false);
  expect(ends.visit('here', 0b111n)).toBe(false);
  expect(ends.visit('there', 0b111n)).toBe(true);
});

test('a visit that used fewer or different unknown operations is not pruned', () => {
  const ends = new DeadEnds();
  expect(ends.visit('here', 0b011n)).toBe(true);
  expect(ends.visit('here', 0b110n)).toBe(true);
  expect(ends.visit('here', 0b001n)).toBe(true);
  expect(ends.visit('here', 0n)).toBe(true);
  expect(ends.visit('here', 0b100n)).toBe(false);
});
