// A parameter sweep of each tree's I/O per operation against the percentage of reads.

import type { Recorded } from '../../../kit/engine.ts';
import type { Measure, Sweep, Values } from '../../../kit/sweep/sweep.ts';
import { both, loadOf, SIZES } from './scenario.ts';
import type { BothEvent } from './world.ts';

const PRELOADED = 320;
const MIXED = 400;

const bytes = (value: number) => `${Math.round(value)} B`;
const LSM: Measure = { id: 'lsm', label: 'LSM tree', show: bytes };
const BTREE: Measure = { id: 'btree', label: 'B-tree', show: bytes };

export const readShare: Sweep = {
  id: 'read-share',
  scenario: both,
  x: {
    id: 'reads',
    label: 'reads per 100 operations',
    values: [0, 20, 40, 60, 80, 90, 95, 100],
  },
  settings: [
    {
      id: 'pageBytes',
      label: 'B-tree page size',
      values: [256, 512, 1024, 2048],
      initial: SIZES.pageBytes,
      show: bytes,
    },
    {
      id: 'memtableBytes',
      label: 'memtable',
      values: [1024, 4096, 16384],
      initial: SIZES.memtableBytes,
      show: bytes,
    },
  ],
  measures: [LSM, BTREE],
  asides: [
    { id: 'lsmWritten', label: 'LSM tree, written', show: bytes },
    { id: 'lsmRead', label: 'LSM tree, read', show: bytes },
    { id: 'btreeWritten', label: 'B-tree, written', show: bytes },
    { id: 'btreeRead', label: 'B-tree, read', show: bytes },
  ],
  actions: ({ reads = 0, pageBytes = 0, memtableBytes = 0 }) => [
    { do: 'open', pageBytes, memtableBytes, memoryBytes: SIZES.memoryBytes },
    loadOf('inserts', PRELOADED),
    loadOf('mixed', MIXED, reads),
  ],
  measure: measureBoth,
};

/** Computes the bytes written and read per operation during the last load. */
function measureBoth(entries: readonly Recorded<BothEvent>[]): Values {
  const start = entries.findLastIndex(({ event }) => event.type === 'client.load');
  const [before, after] = [entries.slice(0, start), entries].map((part) =>
    part.map(({ event }) => event).findLast((event) => event.type === 'client.measure'),
  );
  if (before === undefined || after === undefined) return {};
  const cost = (side: 0 | 1, bytes: 'writtenBytes' | 'readBytes') =>
    (after.counted[side][bytes] - before.counted[side][bytes]) /
    (after.operations - before.operations);
  const [lsmWritten, lsmRead] = [cost(0, 'writtenBytes'), cost(0, 'readBytes')];
  const [btreeWritten, btreeRead] = [cost(1, 'writtenBytes'), cost(1, 'readBytes')];
  const [lsm, btree] = [lsmWritten + lsmRead, btreeWritten + btreeRead];
  return { lsm, btree, lsmWritten, lsmRead, btreeWritten, btreeRead };
}
