// The workload definitions and sizes, modeled on LevelDB's db_bench.

import type { Mode } from './peer.ts';

interface Common {
  readonly name: string;
  readonly doc: string;
  /** The unit of the result. */
  readonly unit: Unit;
}

/** `ops/s` is better when higher, the others when lower. */
export type Unit = 'ops/s' | 'ms' | 'bytes/byte';

/** Writes records into an empty store. */
export interface Fill extends Common {
  readonly kind: 'fill';
  readonly mode: Mode;
  readonly order: 'ascending' | 'shuffled';
  /** Records per transaction. */
  readonly batch: number;
}

/** Reads from a store that holds all records. */
export interface Read extends Common {
  readonly kind: 'read';
}

/** Overwrites records in a full store, optionally mixed with reads. */
export interface Update extends Common {
  readonly kind: 'update';
  readonly choice: 'uniform' | 'zipfian';
  /** Share of operations that write. */
  readonly writes: number;
}

/** Read-modify-write transactions on a full store. */
export interface Transact extends Common {
  readonly kind: 'transact';
  readonly mode: Mode;
  /** Number of concurrent callers, each with one transaction in flight. */
  readonly callers: number;
}

/** Individual gets or puts from many concurrent callers, as in a server. */
export interface Calls extends Common {
  readonly kind: 'calls';
  readonly call: 'get' | 'put';
  /** Number of calls in flight. */
  readonly callers: number;
}

/** Opens a full store that was closed cleanly. */
export interface Reopen extends Common {
  readonly kind: 'reopen';
}

/** Space amplification: file bytes per byte of keys and values, in a flushed and closed store. */
export interface Space extends Common {
  readonly kind: 'space';
  /** Whether blocks are compressed, and values half zeros. */
  readonly compress: boolean;
}

export type Workload = Fill | Read | Update | Transact | Calls | Reopen | Space;

/** The amount of work in one run. */
export interface Sizes {
  records: number;
  /** Number of single-record transactions in a synced fill. */
  syncs: number;
  /** Gets in a random read, and operations in an update. */
  gets: number;
  seeks: number;
  /** Time limit for a timed loop. A loop that reaches it is scored on the operations completed. */
  cellMsMax: number;
}

export const SEEK_ENTRIES = 10;

function fill(name: string, mode: Mode, batch: number, doc: string): Fill {
  const order = name === 'fillseq' ? 'ascending' : 'shuffled';
  return { kind: 'fill', unit: 'ops/s', name, mode, order, batch, doc };
}

function transact(name: string, mode: Mode, callers: number, doc: string): Transact {
  return { kind: 'transact', unit: 'ops/s', name, mode, callers, doc };
}

function calls(call: Calls['call'], callers: number, doc: string): Calls {
  return { kind: 'calls', unit: 'ops/s', name: `${call}-${callers}`, call, callers, doc };
}

const read = (name: string, doc: string): Read => ({ kind: 'read', unit: 'ops/s', name, doc });

export const WORKLOADS: readonly Workload[] = [
  fill('fillseq', 'unsynced', 1, 'puts in key order, one to a transaction'),
  fill('fillrandom', 'unsynced', 1, 'puts in random order, one to a transaction'),
  fill('fillrandom-100', 'unsynced', 100, 'puts in random order, 100 to a transaction'),
  fill('fillsync', 'synced', 1, 'one put to a transaction, durable before the next'),
  fill('fillsync-100', 'synced', 100, '100 puts to a transaction, durable before the next'),
  fill('fillsync-1000', 'synced', 1000, '1000 puts to a transaction, durable before the next'),
  {
    kind: 'space',
    unit: 'bytes/byte',
    name: 'space',
    compress: false,
    doc: 'size of all files after a settled close, for each byte of keys and values',
  },
  {
    kind: 'space',
    unit: 'bytes/byte',
    name: 'space-half',
    compress: true,
    doc: 'size of all files, where half of each value is zeros, and blocks are compressed by stores that can',
  },
  read('readrandom', 'gets of keys that exist, in random order'),
  read('readmissing', 'gets of keys that do not exist, in random order'),
  read('readseq', 'one scan of everything, in key order'),
  read('seek', `seeks to a random key, each reading ${SEEK_ENTRIES} entries from there`),
  {
    kind: 'reopen',
    unit: 'ms',
    name: 'reopen',
    doc: 'opening a closed store that holds all records, and one get',
  },
  {
    kind: 'update',
    unit: 'ops/s',
    name: 'overwrite',
    choice: 'uniform',
    writes: 1,
    doc: 'puts over keys that exist, in random order, one to a transaction',
  },
  {
    kind: 'update',
    unit: 'ops/s',
    name: 'ycsb-a',
    choice: 'zipfian',
    writes: 0.5,
    doc: 'half gets and half puts of keys that exist, some keys far more often than others',
  },
  transact('rmw', 'unsynced', 1, 'transactions that read a record and change it'),
  transact('rmw-20', 'unsynced', 20, 'the same from 20 callers at once'),
  transact('rmwsync', 'synced', 1, 'transactions that read a record and change it, durable'),
  transact('rmwsync-20', 'synced', 20, 'the same from 20 callers at once'),
  calls('get', 100, 'gets that answer with promises, 100 under way at once'),
  calls('put', 100, 'puts that answer with promises, 100 under way at once'),
  read('iterate', "the store's own loop over all entries, one at a time, as programs write it"),
];

/** One suite: its environment, sizes and workloads. */
export interface Plan {
  readonly suite: 'browser' | 'node';
  readonly sizes: Sizes;
  readonly workloads: readonly Workload[];
  /** Default limit on rounds, because large suites are slow. */
  readonly roundsMax?: number;
}

const SMALL = { syncs: 500, cellMsMax: 1500 };
const LARGE = { syncs: 500, cellMsMax: 2000 };
const LARGE_ROUNDS_MAX = 2;

/** Workloads that the large suites omit, because their speed does not depend on the data size. */
const SMALL_ONLY = [
  ...['fillseq', 'fillsync', 'fillsync-100', 'fillsync-1000'],
  ...['rmw', 'rmw-20', 'rmwsync', 'rmwsync-20', 'get-100', 'put-100', 'iterate'],
];
const SPACE_AND_REOPEN = ['space', 'space-half', 'reopen'];
const without = (...names: string[]) => WORKLOADS.filter(({ name }) => !names.includes(name));

/** Builds `Peer.skips` for a peer that runs only these workloads. */
export const skipsAllBut = (names: string[], why: string): Record<string, string> =>
  Object.fromEntries(without(...names).map(({ name }) => [name, why]));

export const PLANS: readonly Plan[] = [
  {
    suite: 'browser',
    sizes: { ...SMALL, records: 20_000, gets: 20_000, seeks: 5_000 },
    workloads: without(...SPACE_AND_REOPEN),
  },
  {
    suite: 'browser',
    sizes: { ...LARGE, records: 200_000, gets: 100_000, seeks: 20_000 },
    workloads: without(...SMALL_ONLY),
    roundsMax: LARGE_ROUNDS_MAX,
  },
  {
    suite: 'node',
    sizes: { ...SMALL, records: 100_000, gets: 100_000, seeks: 20_000 },
    workloads: WORKLOADS,
  },
  {
    suite: 'node',
    sizes: { ...LARGE, records: 1_000_000, gets: 200_000, seeks: 50_000 },
    workloads: without(...SMALL_ONLY, ...SPACE_AND_REOPEN, 'fillrandom'),
    roundsMax: LARGE_ROUNDS_MAX,
  },
];

/** Scales the number of transactions in a synced fill, by batch size. */
const SYNC_SHARE: Record<number, number> = { 1: 1, 100: 0.4, 1000: 0.2 };

/** Returns the number of records that a fill writes. A synced fill may wrap around the data. */
export function fillRecords(workload: Fill, sizes: Sizes): number {
  if (workload.mode === 'unsynced') return sizes.records;
  return Math.ceil(sizes.syncs * (SYNC_SHARE[workload.batch] ?? 1)) * workload.batch;
}
