// FerrisDB's performance targets ("marks"). Most are ratios to the best other store.

import type { BundleResult } from './bundle.ts';
import { best, median, OURS, ratio } from './compare.ts';
import type { SuiteResult, WorkloadResult } from './measure.ts';
import { OURS as OUR_MEMTABLE, RIVALS } from './micro/parts.ts';
import type { MicroResult } from './micro/run.ts';

export interface Mark {
  readonly suite: 'browser' | 'node' | 'bundle';
  readonly records?: number;
  readonly workload: string;
  /** The unit of `wanted` and `reached`: a ratio to the best other store, or an absolute value. */
  readonly unit: 'times the best' | 'ms' | 'bytes/byte' | 'kB gzipped';
  readonly wanted: number;
  readonly reached: number;
  /** The store compared with, for a ratio. */
  readonly peer?: string;
  readonly passed: boolean;
}

interface Wanted {
  readonly browser?: number;
  readonly node?: number;
  /** The target in the browser with 200,000 records, if it differs. */
  readonly large?: number;
}

/**
 * Minimum ratios to the best other store, with 20,000 records in the browser and 100,000 in Node.
 */
const TIMES: Record<string, Wanted> = {
  fillrandom: { browser: 5 },
  'fillrandom-100': { browser: 8, large: 10, node: 1.1 },
  fillsync: { browser: 1.2, node: 1.2 },
  'fillsync-100': { browser: 3, node: 1.2 },
  'fillsync-1000': { browser: 2, node: 1.2 },
  readrandom: { browser: 2.5, node: 1.2 },
  readmissing: { browser: 3, node: 1.7 },
  readseq: { browser: 4, node: 1.8 },
  seek: { browser: 3, node: 1.6 },
  'ycsb-a': { browser: 5 },
  overwrite: { browser: 4 },
  rmw: { browser: 2, node: 1 },
  'rmw-20': { browser: 2, node: 1 },
  rmwsync: { browser: 1, node: 1 },
  'rmwsync-20': { browser: 1, node: 1 },
};

/** A minimum ratio to one specific store that users are likely to compare with. */
interface Beside {
  readonly suite: 'browser' | 'node';
  readonly records: number;
  readonly workload: string;
  readonly ours: string;
  readonly peer: string;
  readonly wanted: number;
}

const beside = (
  suite: Beside['suite'],
  records: number,
  workload: string,
  ours: string,
  peer: string,
  wanted: number,
): Beside => ({ suite, records, workload, ours, peer, wanted });

const BESIDE: readonly Beside[] = [
  // Transactions and concurrent calls, compared with IndexedDB.
  beside('browser', 20_000, 'rmw', 'ferrisdb', 'idb', 10),
  beside('browser', 20_000, 'rmw', 'ferrisdb (page)', 'idb', 1.5),
  beside('browser', 20_000, 'get-100', 'ferrisdb (page)', 'idb', 10),
  beside('browser', 20_000, 'put-100', 'ferrisdb (page)', 'idb', 10),
  beside('node', 100_000, 'iterate', 'ferrisdb (promises)', 'classic-level', 2),
  // More data than the cache holds.
  beside('node', 1_000_000, 'readrandom', 'ferrisdb', 'classic-level', 1),
  beside('node', 1_000_000, 'readrandom', 'ferrisdb', 'lmdb', 0.5),
  beside('node', 1_000_000, 'fillrandom-100', 'ferrisdb', 'classic-level', 1),
];

/** Absolute upper limits, with 200,000 records in the browser. */
const AT_MOST: Record<string, Record<string, number>> = {
  space: { ferrisdb: 1.05 },
  'space-half': { ferrisdb: 0.65 },
  reopen: { ferrisdb: 10, 'ferrisdb (page)': 20 },
};

/**
 * The memtable's minimum ratio to sorted structures that copy their input, as a store must (see
 * micro/parts.ts). Structures that keep references are shown but not compared.
 */
const MEMTABLE_TIMES = 2.8;
const BUNDLE_KB = 50;

const SMALL = { browser: 20_000, node: 100_000 };
const LARGE_BROWSER = 200_000;

/** Evaluates the targets that the run measured. */
export function judge(
  suites: readonly SuiteResult[],
  micro: readonly MicroResult[],
  bundles: readonly BundleResult[],
): Mark[] {
  return [
    ...suites.flatMap(judgeSuite),
    ...micro.flatMap(judgeMemtable),
    ...bundles.slice(0, 1).map(judgeBundle), // the engine itself; see bundle.ts
  ];
}

function judgeSuite(suite: SuiteResult): Mark[] {
  return suite.workloads.flatMap((workload) => [
    ...judgeWorkload(suite, workload),
    ...judgeBeside(suite, workload),
  ]);
}

function judgeBeside({ suite, sizes: { records } }: SuiteResult, workload: WorkloadResult): Mark[] {
  const { peers, unit, name } = workload;
  return BESIDE.flatMap(({ ours, peer, wanted, ...place }): Mark[] => {
    if (place.suite !== suite || place.records !== records || place.workload !== name) return [];
    const mine = peers[ours];
    const theirs = peers[peer];
    if (!mine || !theirs) return [];
    const reached = ratio(mine, theirs, unit);
    const passed = reached >= wanted;
    const named = { ...place, workload: `${name}, ${ours} beside ${peer}` };
    return [{ ...named, unit: 'times the best', wanted, reached, peer, passed }];
  });
}

function judgeWorkload(
  { suite, sizes: { records } }: SuiteResult,
  workload: WorkloadResult,
): Mark[] {
  const { name, unit, peers } = workload;
  const isLarge = suite === 'browser' && records === LARGE_BROWSER;
  if (records !== SMALL[suite] && !isLarge) return [];
  const most = isLarge ? AT_MOST[name] : undefined;
  if (most !== undefined && unit !== 'ops/s')
    return Object.entries(most).flatMap(([store, wanted]): Mark[] => {
      const reached = peers[store]?.value;
      if (reached === undefined) return [];
      const workload = store === OURS ? name : `${name}, ${store}`;
      return [{ suite, records, workload, unit, wanted, reached, passed: reached <= wanted }];
    });
  const wanted = TIMES[name]?.[isLarge ? 'large' : suite];
  const other = best(workload);
  if (wanted === undefined || !other) return [];
  const { peer, ratio: reached } = other;
  const place = { suite, records, workload: name };
  return [{ ...place, unit: 'times the best', wanted, reached, peer, passed: reached >= wanted }];
}

function judgeMemtable({ name, rows }: MicroResult): Mark[] {
  if (!name.includes('1000000 keys')) return [];
  const ours = rows.find((row) => row.name === OUR_MEMTABLE);
  const others = rows.filter((row) => RIVALS.includes(row.name));
  if (!ours || others.length === 0) return [];
  const ratios = others.map(({ name: peer, rounds }) => ({
    peer,
    reached: median(ours.rounds.map((value, round) => value / (rounds[round] as number))),
  }));
  const { peer, reached } = ratios.sort((a, b) => a.reached - b.reached)[0] as (typeof ratios)[0];
  const wanted = MEMTABLE_TIMES;
  const place = { suite: 'node' as const, records: 1_000_000, workload: 'memtable insert' };
  return [{ ...place, unit: 'times the best', wanted, reached, peer, passed: reached >= wanted }];
}

function judgeBundle({ name, gzippedBytes }: BundleResult): Mark {
  const reached = Math.round(gzippedBytes / 100) / 10;
  const place = { suite: 'bundle' as const, workload: name };
  return { ...place, unit: 'kB gzipped', wanted: BUNDLE_KB, reached, passed: reached <= BUNDLE_KB };
}
