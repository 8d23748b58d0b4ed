// Divides the tests into slices of about equal duration, through which `.ci/run` rotates.

import seconds from './long-seconds.json' with { type: 'json' };
import { type Tier, tierOf } from './tiers.ts';

/** The extended workflow sets a smaller number, because each of its jobs builds the site. */
export const SLICES = Number(process.env['TEST_SLICES']) || 39;
/** The number of slices whose extended tests a rotation runs, including its own. */
const EXTENDED_SLICES = 4;

/**
 * The extended tests under these paths never rotate: released data, recorded results, the conventions,
 * and every page and figure.
 */
export const NEVER_ROTATED = [
  'tests/cli/round-trip.test.ts',
  'tests/cli/server-directory.test.ts',
  'tests/compatibility/',
  'tests/conventions/',
  'tests/engine/api/tabs/process.test.ts',
  'tests/engine/distributed/hashes.extended.browser.test.ts',
  'tests/engine/distributed/hashes.test.ts',
  'tests/site/chapters/memory/typescript.extended.test.ts',
  'tests/site/chapters/recorded.extended.test.ts',
  'tests/site/pages/pages.spec.ts',
  'tests/site/workshop/workshop.extended.spec.ts',
];

/** These files belong to every slice, and divide their cases with `inSlice`. */
export const DIVIDED = [
  'tests/cli/cluster/damaged-files-on-log-servers.long.test.ts',
  'tests/cli/cluster/damaged-files.long.test.ts',
  'tests/engine/api/stress/mutants.long.test.ts',
  'tests/engine/lsm/model/mutants.long.test.ts',
  'tests/engine/sim/swarm/mutants.long.test.ts',
  'tests/engine/sim/swarm/swarm.long.test.ts',
];

/** The tiers and slices that a run covers. */
export interface Coverage {
  readonly tier: Tier;
  /** Limits `tier` to one slice. */
  readonly slice?: number | undefined;
  /** Whether the lower tiers run in the other slices, as in `.ci/run`. */
  readonly isRotation?: boolean;
}

/** Returns a number from 1 to `SLICES`. */
export function sliceOfCommit(hash: string): number {
  return (Number.parseInt(hash.slice(0, 8), 16) % SLICES) + 1;
}

/** Returns the last tier that runs for the tests of `path` that belong to `slice`, if any does. */
export function limitOf(coverage: Coverage, path: string, slice: number): Tier | undefined {
  if (coverage.slice === undefined || coverage.slice === slice || DIVIDED.includes(path))
    return coverage.tier;
  if (!coverage.isRotation) return undefined;
  const isNear = (slice - coverage.slice + SLICES) % SLICES < EXTENDED_SLICES;
  return isNear || NEVER_ROTATED.some((prefix) => path.startsWith(prefix)) ? 'extended' : 'default';
}

/** Assigns each file, longest first, to the slice that is shortest so far. */
export function assignSlices(paths: readonly string[]): Map<string, number> {
  const secondsOf = (path: string): number =>
    (seconds as Record<string, number>)[path] ?? (tierOf(path) === 'default' ? 2 : 10);
  const totals = new Array<number>(SLICES).fill(0);
  const slices = new Map<string, number>();
  for (const path of paths.toSorted().sort((a, b) => secondsOf(b) - secondsOf(a))) {
    const shortest = totals.indexOf(Math.min(...totals));
    totals[shortest]! += secondsOf(path);
    slices.set(path, shortest + 1);
  }
  return slices;
}

/**
 * Returns the cases that belong to the slice, or all of them if the run has no slice. A list with
 * fewer cases than slices is repeated, because Vitest fails a file that has no tests.
 */
export function inSlice<T>(cases: readonly T[], slice = Number(process.env['SLICE'])): T[] {
  const period = Math.min(cases.length, SLICES);
  return cases.filter((_, index) => !slice || index % period === (slice - 1) % period);
}
