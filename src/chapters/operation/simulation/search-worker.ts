// The worker that runs seeds until one fails, or shrinks a failing run. It reports its progress,
// and the page terminates it.

import type { TimedRun } from '../../../kit/engine.ts';
import { progressPoster, serveCalls } from '../../../kit/page/worker-calls.ts';
import { BUGS, type Bug } from './bugs.ts';
import { type Faults, lengthText, runSeed, SEEDS_MAX, shrink, wholeRun } from './search.ts';

export interface Work {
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

const report = progressPoster<string>();
const engineOf = (bug: string) => (BUGS.find(({ id }) => id === bug) as Bug).load();

const calls = {
  /** Returns the first failing run from the given seed onward, if there is one. */
  async search({ bug, faults, seed: first }: Work): Promise<Found | undefined> {
    const { swarmWorld } = await engineOf(bug);
    for (let seed = first; seed < first + SEEDS_MAX; seed++) {
      report(`Trying seed ${seed}.`);
      const outcome = runSeed(swarmWorld, faults, seed);
      const message = outcome.violation?.message;
      if (message) return { seed, faults, message, run: wholeRun(faults, seed, outcome) };
    }
    return undefined;
  },

  async shrink({ bug, faults, seed }: Work): Promise<Found> {
    const { swarmWorld } = await engineOf(bug);
    const run = shrink(swarmWorld, faults, seed, (runs, actions) =>
      report(`Tried ${runs} shorter runs. Down to ${lengthText(actions)}.`),
    );
    const { violation } = runSeed(swarmWorld, faults, seed, run);
    return { seed, faults, message: violation?.message ?? '', run };
  },
};
export type Calls = typeof calls;

serveCalls(calls);
