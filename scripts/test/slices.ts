// Divides the long stages into slices of about equal duration. `.ci/run` runs one of them.
//
// A test file belongs to one slice, unless it calls `inSlice`. Such a file runs in every slice, with
// a share of its cases. The environment variable SLICE selects a slice; without it, everything runs.

import { readFileSync } from 'node:fs';
import seconds from './long-seconds.json' with { type: 'json' };

/** The number of slices that a commit can choose from. */
export const SLICES = 12;
/** One more slice has the longest files, which repeat or measure other tests. `.ci/run` omits it. */
export const EXTRA_SLICE = SLICES + 1;
const EXTRA_FILES = [
  'tests/cli/cluster/procedures-on-log-servers.long.test.ts',
  'tests/engine/conformance/level.long.browser.test.ts',
  'tests/engine/lsm/model/mutants.long.test.ts',
  'tests/engine/sim/swarm/mutants.long.test.ts',
];
/** The assumed duration of a file that scripts/test/long-seconds.json does not list. */
const USUAL_SECONDS = 6;

const selected = (): number | undefined => Number(process.env['SLICE']) || undefined;

/** Returns a number from 1 to `SLICES`. */
export function sliceOfCommit(hash: string): number {
  return (Number.parseInt(hash.slice(0, 8), 16) % SLICES) + 1;
}

/** Returns the cases that belong to the slice. */
export function inSlice<T>(cases: readonly T[], slice = selected()): T[] {
  if (slice === undefined || slice === EXTRA_SLICE) return [...cases];
  return cases.filter((_, index) => (index % SLICES) + 1 === slice);
}

/** Assigns each file, longest first, to the slice that is shortest so far, and returns one slice. */
export function filesInSlice(paths: readonly string[], slice = selected()): string[] {
  const secondsOf = (path: string): number =>
    (seconds as Record<string, number>)[path] ?? USUAL_SECONDS;
  const totals = new Array<number>(SLICES).fill(0);
  const longestFirst = paths
    .map((path) => path.replaceAll('\\', '/'))
    .sort()
    .sort((a, b) => secondsOf(b) - secondsOf(a));
  return longestFirst.filter((path) => {
    if (slice === undefined) return true;
    if (EXTRA_FILES.includes(path)) return slice === EXTRA_SLICE;
    if (readFileSync(path, 'utf8').includes('inSlice(')) return slice !== EXTRA_SLICE;
    const shortest = totals.indexOf(Math.min(...totals));
    totals[shortest]! += secondsOf(path);
    return shortest + 1 === slice;
  });
}
