// The worker side of a sweep. A sweep's worker script needs only two lines:
//
//     import { serveSweep } from '../../sweep/serve.ts';
//     serveSweep(latencyAgainstGroup);
//
// The page sends a list of points. The worker measures them in order and posts each result as soon
// as it is available. The page terminates the worker.

import { progressPoster, serveCalls } from '../page/worker-calls.ts';
import { type Coordinates, measureAt, type Sweep, type Values } from './sweep.ts';

/** The measurements of one point. */
export interface Measured {
  readonly index: number;
  readonly values: Values;
}

export interface SweepCalls {
  /** The request names the sweep, because one worker can serve several. */
  measure(request: { readonly id: string; readonly places: readonly Coordinates[] }): void;
}

/** Handles measurement requests for the given sweeps. */
export function serveSweep(...sweeps: readonly Sweep[]): void {
  serveCalls<SweepCalls>({
    measure({ id, places }) {
      const sweep = sweeps.find((one) => one.id === id);
      if (!sweep) throw new Error(`unknown sweep ${id}`);
      measureEach(sweep, places, progressPoster<Measured>());
    },
  });
}

/** Measures the points in order and reports each result. */
export function measureEach(
  sweep: Sweep,
  places: readonly Coordinates[],
  report: (measured: Measured) => void,
): void {
  for (const [index, place] of places.entries()) report({ index, values: measureAt(sweep, place) });
}
