// Tests the choice of the best competitor, and FerrisDB's ratio to it.

import { expect, test } from 'vitest';
import { best, comparisons, median, ratio } from '../../src/labs/benchmarks/compare.ts';
import { workload } from './samples.ts';

test('the ratio is the median of the ratios of each round, not the ratio of medians', () => {
  const slowTogether = workload('readrandom', { ferrisdb: [10, 100, 20], idb: [5, 50, 20] });
  const { ferrisdb, idb } = slowTogether.peers;
  expect(ratio(ferrisdb!, idb!, 'ops/s')).toBe(2);
  expect(median([3, 1, 2, 10])).toBe(2.5);
});

test('the range omits the lowest and the highest quarter of the rounds', () => {
  const rangeOf = (ferrisdb: number[]) =>
    best(workload('seek', { ferrisdb, idb: ferrisdb.map(() => 1) }))?.range;
  expect(rangeOf([30, 1, 2])).toEqual([1, 30]);
  expect(rangeOf([30, 1, 2, 4, 3])).toEqual([2, 4]);
});

test('when lower is better, the smaller value has a ratio above 1', () => {
  const reopen = workload('reopen', { ferrisdb: [2], lmdb: [1], rocksdb: [10] }, 'ms');
  expect(comparisons(reopen)).toEqual([
    { peer: 'lmdb', ratio: 0.5, range: [0.5, 0.5] },
    { peer: 'rocksdb', ratio: 5, range: [5, 5] },
  ]);
});

test('in-memory stores and FerrisDB behind another interface are not competitors', () => {
  const fill = workload('fillrandom', {
    ferrisdb: [10],
    'memory-level': [1000],
    'ferrisdb (Store)': [500],
    lmdb: [5],
  });
  expect(best(fill)).toMatchObject({ peer: 'lmdb', ratio: 2 });
});

test('there is no comparison without FerrisDB or without a competitor', () => {
  expect(comparisons(workload('seek', { idb: [1] }))).toEqual([]);
  expect(best(workload('seek', { ferrisdb: [1] }))).toBeUndefined();
});
