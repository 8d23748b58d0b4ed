// Compares results: finds the best other store for a workload, and FerrisDB's ratio to it. The
// printed tables, the targets and the Benchmarks page all use these functions.

import type { PeerResult, WorkloadResult } from './measure.ts';

export const OURS = 'ferrisdb';
/** FerrisDB's promise API, used for workloads that the synchronous store does not run. */
const OURS_BY_PROMISES = ['ferrisdb (page)', 'ferrisdb (promises)'];
/** An in-memory store. It is shown with its own ratio, but never counts as the best other store. */
export const FORGETFUL = 'memory-level';
/** The baseline cost of a workload. See peers/no-store.ts. */
export const NO_STORE = 'no store';
/** Peers that are shown but never count as the best other store, including FerrisDB's variants. */
export const ASIDE: readonly string[] = [
  ...OURS_BY_PROMISES,
  'ferrisdb (level)',
  'ferrisdb (each write)',
  'ferrisdb (all cached)',
  FORGETFUL,
  NO_STORE,
];

export interface Comparison {
  readonly peer: string;
  /** FerrisDB's advantage. Above 1 is better, whatever the unit. */
  readonly ratio: number;
}

/** Returns the name under which FerrisDB ran. */
export function oursIn(peers: WorkloadResult['peers']): string {
  return [OURS, ...OURS_BY_PROMISES].find((name) => name in peers) ?? OURS;
}

/** Compares FerrisDB with every other store that ran, least favorable first. */
export function comparisons({ peers, unit }: WorkloadResult): Comparison[] {
  const ours = peers[oursIn(peers)];
  if (!ours) return [];
  return Object.keys(peers)
    .filter((peer) => peer !== OURS && !ASIDE.includes(peer))
    .map((peer) => ({ peer, ratio: ratio(ours, peers[peer] as PeerResult, unit) }))
    .sort((a, b) => a.ratio - b.ratio);
}

/** Returns the comparison with the best other store, or undefined if none was measured. */
export function best(workload: WorkloadResult): Comparison | undefined {
  return comparisons(workload)[0];
}

/**
 * Returns the advantage of `a` over `b`, as the median of the per-round ratios. The two run close
 * together in each round, so machine noise affects both alike.
 */
export function ratio(a: PeerResult, b: PeerResult, unit: WorkloadResult['unit']): number {
  const ratios = a.rounds.map((value, round) => value / (b.rounds[round] ?? b.value));
  return median(unit === 'ops/s' ? ratios : ratios.map((each) => 1 / each));
}

export function median(numbers: readonly number[]): number {
  const sorted = numbers.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  if (sorted.length % 2 === 1) return sorted[middle] as number;
  return ((sorted[middle - 1] as number) + (sorted[middle] as number)) / 2;
}
