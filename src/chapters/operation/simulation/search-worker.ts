// The worker that runs seeds until one fails, or shrinks a failing run. It reports its progress,
// and the page terminates it.

import type { TimedRun } from '../../../kit/engine.ts';
import { BUGS } from './bugs.ts';
import { type Faults, type MakeSwarm, runSeed, SEEDS_MAX, shrink, wholeRun } from './search.ts';

export interface Work {
  /** Whether to search from the seed onward, or to shrink that seed's run. */
  readonly do: 'search' | 'shrink';
  readonly bug: string;
  readonly faults: Faults;
  readonly seed: number;
}

/** A failing run. */
export interface Found {
  readonly seed: number;
  /** The same seed draws a different run for each set of faults. */
  readonly faults: Faults;
  readonly message: string;
  readonly run: TimedRun;
}

export type Report =
  | { readonly kind: 'searching'; readonly seed: number }
  | { readonly kind: 'shrinking'; readonly runs: number; readonly actions: number }
  | { readonly kind: 'found'; readonly found: Found }
  | { readonly kind: 'nothing'; readonly seeds: number };

interface Port {
  postMessage(report: Report): void;
  onmessage: ((event: MessageEvent<Work>) => void) | null;
}

const port = self as unknown as Port;

port.onmessage = async ({ data }) => {
  const bug = BUGS.find(({ id }) => id === data.bug);
  if (bug === undefined) return;
  const { swarmWorld } = await bug.load();
  port.postMessage(data.do === 'search' ? searched(swarmWorld, data) : shrunk(swarmWorld, data));
};

function searched(make: MakeSwarm, { faults, seed: first }: Work): Report {
  for (let seed = first; seed < first + SEEDS_MAX; seed++) {
    port.postMessage({ kind: 'searching', seed });
    const outcome = runSeed(make, faults, seed);
    if (outcome.violation !== undefined) {
      const { message } = outcome.violation;
      const run = wholeRun(faults, seed, outcome);
      return { kind: 'found', found: { seed, faults, message, run } };
    }
  }
  return { kind: 'nothing', seeds: SEEDS_MAX };
}

function shrunk(make: MakeSwarm, { faults, seed }: Work): Report {
  const run = shrink(make, faults, seed, (runs, actions) =>
    port.postMessage({ kind: 'shrinking', runs, actions }),
  );
  const { violation } = runSeed(make, faults, seed, run);
  return { kind: 'found', found: { seed, faults, message: violation?.message ?? '', run } };
}
