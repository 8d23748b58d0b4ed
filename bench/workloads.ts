// The workload definitions and sizes, modeled on LevelDB's db_bench.

import type { Mode, Sizes, Suite, Unit } from '../src/labs/benchmarks/results.ts';

interface Common {
  readonly name: string;
  readonly doc: string;
  /** The unit of the result. */
  readonly unit: Unit;
}

/** Writes records into an empty store. */
export interface Fill extends Common {
  readonly kind: 'fill';
  readonly mode: Mode;
  readonly order: 'ascending' | 'shuffled';
  /** Records per transaction. */
  readonly batch: number;
}

/** Reads from a store that holds all records, with warm caches or immediately after opening it. */
export interface Read extends Common {
  readonly kind: 'read' | 'cold';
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

export const SEEK_ENTRIES = 10;

/** The share of `Sizes.gets` that `readcold` times. Later gets would find the cache warm. */
export const COLD_SHARE = 0.1;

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
  fill('fillseq', 'unsynced', 1, 'puts in key order, one per transaction'),
  fill('fillrandom', 'unsynced', 1, 'puts in random order, one per transaction'),
  fill('fillrandom-100', 'unsynced', 100, 'puts in random order, 100 per transaction'),
  fill('fillsync', 'synced', 1, 'durable puts, one per transaction'),
  fill('fillsync-100', 'synced', 100, 'durable puts, 100 per transaction'),
  fill('fillsync-1000', 'synced', 1000, 'durable puts, 1,000 per transaction'),
  {
    kind: 'space',
    unit: 'bytes/byte',
    name: 'space',
    compress: false,
    doc: 'file size per byte of keys and values',
  },
  {
    kind: 'space',
    unit: 'bytes/byte',
    name: 'space-half',
    compress: true,
    doc: 'file size with compressible values, compressed where supported',
  },
  { kind: 'cold', unit: 'ops/s', name: 'readcold', doc: 'random gets right after opening (cold)' },
  read('readrandom', 'random gets (warm)'),
  read('readmissing', 'random gets of missing keys'),
  read('readseq', 'a full scan'),
  read('seek', `random seeks that each read ${SEEK_ENTRIES} entries`),
  {
    kind: 'reopen',
    unit: 'ms',
    name: 'reopen',
    doc: 'time to open a full store and get one key',
  },
  {
    kind: 'update',
    unit: 'ops/s',
    name: 'overwrite',
    choice: 'uniform',
    writes: 1,
    doc: 'random overwrites, one per transaction',
  },
  {
    kind: 'update',
    unit: 'ops/s',
    name: 'ycsb-a',
    choice: 'zipfian',
    writes: 0.5,
    doc: 'half gets and half puts, with Zipfian keys',
  },
  transact('rmw', 'unsynced', 1, 'read-modify-write transactions'),
  transact('rmw-20', 'unsynced', 20, 'read-modify-write transactions, 20 in flight'),
  transact('rmwsync', 'synced', 1, 'durable read-modify-write transactions'),
  transact('rmwsync-20', 'synced', 20, 'durable read-modify-write transactions, 20 in flight'),
  calls('get', 100, 'gets through the asynchronous API, 100 in flight'),
  calls('put', 100, 'puts through the asynchronous API, 100 in flight'),
  read('iterate', 'a full scan with an iterator, one entry at a time'),
];

/** One suite: its environment, sizes and workloads. */
export interface Plan {
  readonly suite: Suite;
  readonly sizes: Sizes;
  readonly workloads: readonly Workload[];
  /** Peers that this suite omits, because loading the records into each one takes a long time. */
  readonly omittedPeers?: readonly string[];
  /** The number of rounds, by workload, where it differs from that of the run. */
  readonly rounds?: Readonly<Record<string, number>>;
}

const only = (...names: string[]) => WORKLOADS.filter(({ name }) => names.includes(name));

/** Builds `Peer.skips` for a peer that runs only these workloads. */
export const skipsAllBut = (names: string[], reason: string): Record<string, string> =>
  Object.fromEntries(
    WORKLOADS.filter(({ name }) => !names.includes(name)).map(({ name }) => [name, reason]),
  );

const READS = ['readcold', 'readrandom', 'seek'];
const BROWSER = [
  ...['fillrandom', 'fillrandom-100', 'fillsync', 'fillsync-100'],
  ...[...READS, 'readmissing', 'readseq', 'ycsb-a', 'rmw', 'rmwsync'],
];
const BROWSER_SMALL = { records: 20_000, syncs: 500, gets: 20_000, seeks: 5_000, timeLimitMs: 300 };
const BROWSER_LARGE = {
  records: 200_000,
  syncs: 500,
  gets: 100_000,
  seeks: 20_000,
  timeLimitMs: 500,
};

/** The suites, in the order in which they run. The first of each environment is the smaller one. */
export const PLANS: readonly Plan[] = [
  {
    suite: 'node',
    sizes: { records: 100_000, syncs: 500, gets: 100_000, seeks: 20_000, timeLimitMs: 1000 },
    workloads: WORKLOADS,
  },
  {
    suite: 'node',
    sizes: { records: 1_000_000, syncs: 500, gets: 200_000, seeks: 20_000, timeLimitMs: 2000 },
    workloads: only('fillrandom-100', ...READS, 'readmissing', 'readseq', 'overwrite', 'ycsb-a'),
    omittedPeers: ['ferrisdb (Store)', 'ferrisdb (level)', 'memory-level'],
  },
  { suite: 'page', sizes: BROWSER_SMALL, workloads: only(...BROWSER, 'get-100', 'put-100') },
  {
    suite: 'page',
    sizes: BROWSER_LARGE,
    workloads: only('fillrandom-100', ...READS, 'reopen'),
    omittedPeers: ['idb', 'dexie', 'browser-level'],
  },
  { suite: 'worker', sizes: BROWSER_SMALL, workloads: only(...BROWSER) },
  {
    suite: 'worker',
    sizes: BROWSER_LARGE,
    workloads: only('fillrandom-100', ...READS, 'reopen'),
    omittedPeers: ['ferrisdb (Store)', 'wa-sqlite'],
  },
];

/** Builds `Peer.skips` for the rows that are shown for reference, which run a few workloads. */
export const REFERENCE_SKIPS = skipsAllBut(
  ['fillrandom', 'fillrandom-100', 'fillsync', 'readrandom', 'readseq', 'seek', 'rmw'],
  'reference row',
);

/** Scales the number of transactions in a synced fill, by batch size. */
const SYNC_SHARE: Record<number, number> = { 1: 1, 100: 0.4, 1000: 0.2 };

/** Returns the number of records that a fill writes. A synced fill may wrap around the data. */
export function fillRecords(workload: Fill, sizes: Sizes): number {
  if (workload.mode === 'unsynced') return sizes.records;
  return Math.ceil(sizes.syncs * (SYNC_SHARE[workload.batch] ?? 1)) * workload.batch;
}
