// Test cases for a scan whose lower bound is above its upper bound. The range is empty, but a store
// that converts the bounds to file offsets can compute a negative length.

import { holds, straight } from '../judge/cases.ts';
import { begin, type Call, commit, on, put } from '../judge/lives.ts';
import type { Check } from './check.ts';
import { flush, many, SORTED } from './tables.ts';
import { snapshot } from './whole.ts';

/** Runs first, so that a scan that fails for any range is not blamed on the reversed one. */
const FORWARD: Call = { do: 'scan', from: 'a', to: 'z' };
const REVERSED: Call = { do: 'scan', from: 'z', to: 'a' };

/** A table of several blocks and a memtable, whose keys all lie between the bounds. */
const FILLED: readonly Call[] = [...many(130, 'x'.repeat(100)), flush, put('ada', '5')];

export const reversed: readonly Check[] = [
  {
    since: 5,
    until: 5,
    ...holds('a reversed range is empty', SORTED, () => [
      straight(put('ada', '5'), FORWARD, REVERSED),
    ]),
  },
  {
    since: 6,
    ...holds('a reversed range is empty in a large table', SORTED, () => [
      straight(...FILLED, FORWARD, REVERSED),
    ]),
  },
  {
    since: 11,
    ...holds('a reversed range is empty in a snapshot', SORTED, () => [
      straight(...FILLED, snapshot('snap'), on('snap', FORWARD), on('snap', REVERSED)),
    ]),
  },
  {
    since: 12,
    ...holds('a reversed range is empty in a transaction, and causes no conflict', SORTED, () => [
      straight(...FILLED, begin('t'), on('t', put('bo', '1')), on('t', FORWARD), on('t', REVERSED)),
      straight(begin('t'), on('t', REVERSED), on('t', put('bo', '1')), put('cy', '3'), commit('t')),
    ]),
  },
];
