// Searches for a seed whose run fails, and shrinks that run.
//
//     seed ──draws──> plan: faults and calls, each with its time ──world──> events ──symptoms──> found?
//
// The plans come from the engine's swarm tests, with three servers and two clients.

import {
  drawSwarm,
  type FaultKind,
  followPlan,
  SWARM_SCENARIOS,
  type SwarmScenario,
  shrinkRun,
  type swarmWorld,
  type TimedRun,
  type Violation,
} from '../../../kit/engine.ts';
import { plural } from '../../../kit/text/format.ts';
import { watchSymptoms } from './symptoms.ts';

/** Creates a world on an engine, with or without a bug. */
export type MakeSwarm = typeof swarmWorld;

/** The sets of faults that the simulator can inject. */
export const FAULTS = ['everything', 'no crashes'] as const;
export type Faults = (typeof FAULTS)[number];

/** The search gives up after this many seeds. */
export const SEEDS_MAX = 300;
const SHRINK_RUNS_MAX = 800;

const BASE = { ...SWARM_SCENARIOS.get('raft-3')!, clients: 2, keys: 1 } as const;
const isCrash = (kind: FaultKind) => kind.startsWith('crash');

export const SWARMS: Readonly<Record<Faults, SwarmScenario>> = {
  everything: BASE,
  'no crashes': { ...BASE, faults: BASE.faults.filter((kind) => !isCrash(kind)) },
};

export interface Outcome {
  readonly violation: Violation | undefined;
  readonly ticks: number;
}

/** Runs a seed's whole plan, or only the actions in `run`. */
export function runSeed(make: MakeSwarm, faults: Faults, seed: number, run?: TimedRun): Outcome {
  const swarm = SWARMS[faults];
  const plan = drawSwarm(seed, swarm);
  const watch = watchSymptoms();
  let node = 0;
  let found: Violation | undefined;
  const world = make(swarm, plan, {
    stamp: (id) => {
      node = id;
    },
    trace: (event) => {
      found ??= watch(event, node, 0);
    },
    onStep: () => found && world.violate(found),
  });
  followPlan(world, plan, run);
  return { violation: world.violation, ticks: world.nowTicks };
}

/** Returns a seed's timed actions up to the failure. */
export function wholeRun(faults: Faults, seed: number, { ticks }: Outcome): TimedRun {
  const { actions } = drawSwarm(seed, SWARMS[faults]);
  return { actions: actions.filter(({ atTicks }) => atTicks <= ticks), endTicks: ticks };
}

/** Returns the shortest run found that fails in the same way. */
export function shrink(
  make: MakeSwarm,
  faults: Faults,
  seed: number,
  onProgress: (runs: number, actions: number) => void,
): TimedRun {
  const outcome = runSeed(make, faults, seed);
  let runs = 0;
  let { length: least } = wholeRun(faults, seed, outcome).actions;
  const fails = (candidate: TimedRun) => {
    const { violation, ticks } = runSeed(make, faults, seed, candidate);
    const isSame = violation?.invariant === outcome.violation?.invariant;
    if (isSame) least = Math.min(least, candidate.actions.length);
    onProgress(++runs, least);
    return isSame ? { atTicks: ticks, delivered: [] } : undefined;
  };
  return shrinkRun(wholeRun(faults, seed, outcome), fails, { runsMax: SHRINK_RUNS_MAX }).run;
}

export const lengthText = (actions: number): string =>
  plural(actions, 'fault or request', 'faults and requests');
