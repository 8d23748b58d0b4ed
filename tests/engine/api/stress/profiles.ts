// Kinds of application, whose states a free choice of options seldom reaches. A profile fixes some
// choices of a run, and the seed makes the others.

import type { Random } from '../../../../engine/index.ts';
import type { TuningOptions } from '../../../../engine/lsm/options.ts';

export interface Profile {
  /** The operations and their weights. */
  readonly operations?: Readonly<Record<string, number>>;
  readonly options?: TuningOptions;
  readonly keyCount?: number;
  /** The distance between consecutive keys, or 0 for random keys. */
  readonly stride?: number;
  readonly valueSizes?: readonly number[];
  readonly sessions?: number;
  /** The number of operations that run at once. */
  readonly concurrency?: number;
  readonly onlyPuts?: boolean;
  /** Whether an embedded database starts with every key in level 1. */
  readonly isPreloaded?: boolean;
  /** Whether every session on a simulated machine ends in a power cut. */
  readonly losesPower?: boolean;
}

const ROOMY = { memtableBytes: 1 << 16, logBytes: 1 << 20, syncEveryBytes: 1 << 20 };
const runLimits = (runs: number) => ({
  level0Tables: runs,
  slowdownTables: 2 * runs,
  stopTables: 4 * runs,
});

/** Flushes after each append, which leaves small tables to merge, and gaps for imports between them. */
const JOURNAL: Profile = {
  operations: { smallTable: 18, smallImport: 1, slowTransaction: 5 },
  options: {
    ...ROOMY,
    ...runLimits(4),
    compaction: 'leveled',
    tableBytes: 1 << 16,
    levelBytes: 1 << 20,
  },
  keyCount: 300,
  stride: 3,
  sessions: 1,
  onlyPuts: true,
};

/** Keeps a large run in level 1, so that imports are compacted within level 0. */
const BULK_LOADER: Profile = {
  operations: { mediumImport: 6, batch: 4, smallTable: 4, readEverything: 8 },
  options: { ...ROOMY, ...runLimits(4), compaction: 'tiered', tableBytes: 256 },
  keyCount: 300,
  stride: 0,
  valueSizes: [100, 250],
  onlyPuts: true,
  isPreloaded: true,
};

/** Writes too steadily to pause, and too little to cause a sync. */
const SENSOR: Profile = {
  operations: { steadyWrites: 12, read: 6 },
  options: { ...ROOMY, sync: 'normal', compaction: 'none' },
  keyCount: 300,
  onlyPuts: true,
  sessions: 4,
  losesPower: true,
};

/** Empties a queue and then polls it, so that scans find the dead keys before the reclaimer does. */
const JOB_QUEUE: Profile = {
  operations: { pollEmptyQueue: 12, largeImport: 1, batch: 2, read: 2 },
  options: { ...ROOMY, ...runLimits(4), tableBytes: 1 << 16 },
  keyCount: 300,
  sessions: 1,
};

/** Commits without waiting, and then stays idle, so that only the timer can sync the log. */
const EDITOR: Profile = {
  operations: { commitsThenIdle: 20 },
  options: { ...ROOMY, sync: 'normal', compaction: 'none' },
  keyCount: 300,
  onlyPuts: true,
  concurrency: 1,
  sessions: 12,
  losesPower: true,
};

/** Fills a memtable with almost every write, so that conflicts are found in frozen and flushed data. */
const BOOKINGS: Profile = {
  operations: { overtakenTransaction: 12, write: 2 },
  options: { memtableBytes: 256 },
  keyCount: 40,
  valueSizes: [30, 250, 250],
};

const PROFILES = [
  ...[JOURNAL, JOURNAL, BULK_LOADER, BULK_LOADER, BOOKINGS, BOOKINGS],
  ...[SENSOR, EDITOR, JOB_QUEUE, JOB_QUEUE],
];

export function chooseProfile(random: Random): Profile {
  return random.chance(1, 2) ? random.pick(PROFILES) : {};
}
