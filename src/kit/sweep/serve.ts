// The worker side of a sweep. A sweep's worker script needs only two lines:
//
//     import { serveSweep } from '../../sweep/serve.ts';
//     serveSweep(latencyAgainstGroup);
//
// The page sends a list of points. The worker measures them in order and posts each result as soon
// as it is available. The page terminates the worker.

import { type Coordinates, measureAt, type Sweep, type Values } from './sweep.ts';

/** A message from the worker to the page. */
export type SweepMessage =
  | { readonly kind: 'measured'; readonly index: number; readonly values: Values }
  | { readonly kind: 'end' }
  | { readonly kind: 'failed'; readonly message: string };

interface Port {
  postMessage(message: SweepMessage): void;
  onmessage: ((event: MessageEvent<SweepRequest>) => void) | null;
}

/** A request to measure points. It names the sweep, because one worker can serve several. */
export interface SweepRequest {
  readonly sweep: string;
  readonly places: readonly Coordinates[];
}

/** Handles measurement requests for the given sweeps. */
export function serveSweep(...sweeps: readonly Sweep[]): void {
  const port = self as unknown as Port;
  port.onmessage = ({ data }) => {
    const sweep = sweeps.find(({ id }) => id === data.sweep);
    if (sweep) answer(sweep, data.places, (message) => port.postMessage(message));
    else port.postMessage({ kind: 'failed', message: `unknown sweep ${data.sweep}` });
  };
}

/** Measures the points in order and reports each result. */
export function answer(
  sweep: Sweep,
  places: readonly Coordinates[],
  report: (message: SweepMessage) => void,
): void {
  try {
    for (const [index, place] of places.entries())
      report({ kind: 'measured', index, values: measureAt(sweep, place) });
    report({ kind: 'end' });
  } catch (error) {
    report({ kind: 'failed', message: (error as Error).message });
  }
}
