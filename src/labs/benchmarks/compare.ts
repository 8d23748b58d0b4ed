// Compares results: finds the best other store for a workload, and FerrisDB's ratio to it. The
// printed tables and the Benchmarks page all use these functions.

import type { PeerResult, SuiteResult, WorkloadResult } from './results.ts';

/** FerrisDB through its default calls, which return promises and bytes that the caller owns. */
export const OURS = 'ferrisdb';
/** FerrisDB through `getSync`, `scanSync` and `transactSync`, with borrowed bytes. */
export const OURS_SYNC = 'ferrisdb (synchronous)';
/** The browser calls that FerrisDB's guarantees require, without a database around them. */
export const FLOOR = 'floor';

/** FerrisDB's other interfaces, the in-memory store and the floor are shown, but not compared. */
const isCompetitor = (peer: string): boolean =>
  !peer.startsWith(OURS) && peer !== 'memory-level' && peer !== FLOOR;

type Rounds = Pick<PeerResult, 'rounds'>;

export interface Comparison {
  readonly peer: string;
  /** FerrisDB's advantage. Above 1 is better, whatever the unit. */
  readonly ratio: number;
  /** The first and third quartiles of the per-round ratios. For three rounds, the extremes. */
  readonly range: readonly [number, number];
}

/** Compares FerrisDB with every other store that ran, least favorable first. */
export function comparisons(
  { peers, unit, failed = {} }: WorkloadResult,
  row = OURS,
): Comparison[] {
  const ours = peers[row];
  // A competitor that failed might have been the best one.
  if (!ours || Object.keys(failed).some(isCompetitor)) return [];
  return Object.keys(peers)
    .filter(isCompetitor)
    .map((peer) => {
      const ratios = sortedRatios(ours, peers[peer] as PeerResult, unit);
      const quarter = Math.floor(ratios.length / 4);
      const range = [ratios[quarter], ratios.at(-1 - quarter)] as [number, number];
      return { peer, ratio: median(ratios), range };
    })
    .sort((a, b) => a.ratio - b.ratio);
}

/** Returns the comparison with the best other store, or undefined if none was measured. */
export function best(workload: WorkloadResult, row = OURS): Comparison | undefined {
  return comparisons(workload, row)[0];
}

/**
 * Returns the advantage of `a` over `b`, as the median of the per-round ratios. The two run close
 * together in each round, so machine noise affects both alike.
 */
export function ratio(a: Rounds, b: Rounds, unit: WorkloadResult['unit']): number {
  return median(sortedRatios(a, b, unit));
}

function sortedRatios(a: Rounds, b: Rounds, unit: WorkloadResult['unit']): number[] {
  if (unit !== 'ops/s') return sortedRatios(b, a, 'ops/s');
  return a.rounds.map((value, round) => value / (b.rounds[round] as number)).sort((x, y) => x - y);
}

/** Describes each failure in a suite. */
export function failuresOf({ workloads }: SuiteResult): string[] {
  return workloads.flatMap(({ name, failed = {} }) =>
    Object.entries(failed).map(([peer, error]) => `${peer} failed at ${name}: ${error}`),
  );
}

export function median(numbers: readonly number[]): number {
  const sorted = numbers.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  if (sorted.length % 2 === 1) return sorted[middle] as number;
  return ((sorted[middle - 1] as number) + (sorted[middle] as number)) / 2;
}
