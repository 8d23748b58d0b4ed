// Looking for a seed whose run goes wrong, and making that run short.
//
//     seed ──draws──> plan: faults and calls, each with its time ──world──> events ──symptoms──> found?
//
// The plans are those of the swarm that tests the engine, for three servers and two clients.

import {
  drawSwarm,
  type FaultKind,
  historyOf,
  play,
  SWARM_SCENARIOS,
  type SwarmScenario,
  shrinkRun,
  type swarmWorld,
  type TimedRun,
  type Violation,
  type WorldAction,
} from '../../../../engine/index.ts';
import { watchSymptoms } from './symptoms.ts';

/** Makes the world of an engine, sound or not. */
export type MakeSwarm = typeof swarmWorld;

/** What the simulator does to the servers. */
export const FAULTS = ['everything', 'no crashes'] as const;
export type Faults = (typeof FAULTS)[number];

/** After so many seeds without a result the search ends. */
export const SEEDS_MAX = 300;
const SHRINK_RUNS_MAX = 800;

const BASE = { ...SWARM_SCENARIOS.get('raft-3')!, clients: 2, keys: 1 } as const;
const isCrash = (kind: FaultKind) => kind.startsWith('crash');

export const SCENARIOS: Readonly<Record<Faults, SwarmScenario>> = {
  everything: BASE,
  'no crashes': { ...BASE, faults: BASE.faults.filter((kind) => !isCrash(kind)) },
};

export interface Outcome {
  readonly violation: Violation | undefined;
  readonly ticks: number;
  readonly events: number;
}

/** Runs a seed, or a part of what is done in it. */
export function runSeed(make: MakeSwarm, faults: Faults, seed: number, run?: TimedRun): Outcome {
  const scenario = SCENARIOS[faults];
  const plan = drawSwarm(seed, scenario);
  const watch = watchSymptoms();
  let node = 0;
  let found: Violation | undefined;
  const world = make(scenario, plan, {
    stamp: (id) => {
      node = id;
    },
    trace: (event) => {
      found ??= watch(event, node, 0);
    },
    onStep: () => found && world.violate(found),
  });
  play(world, plan, run);
  return { violation: world.violation, ticks: world.nowTicks, events: world.events };
}

/** What is done in the run of a seed until it goes wrong, with the waits between. */
export function wholeRun(
  faults: Faults,
  seed: number,
  { ticks }: Pick<Outcome, 'ticks'>,
): TimedRun {
  const { actions } = drawSwarm(seed, SCENARIOS[faults]);
  return { actions: actions.filter(({ atTicks }) => atTicks <= ticks), endTicks: ticks };
}

/** The shortest run found that goes wrong in the same way. `tell` hears how far it is. */
export function shrink(
  make: MakeSwarm,
  faults: Faults,
  seed: number,
  tell: (runs: number, actions: number) => void,
): TimedRun {
  const outcome = runSeed(make, faults, seed);
  let runs = 0;
  let { length: least } = wholeRun(faults, seed, outcome).actions;
  const fails = (candidate: TimedRun) => {
    const { violation, ticks } = runSeed(make, faults, seed, candidate);
    const isSame = violation?.invariant === outcome.violation?.invariant;
    if (isSame) least = Math.min(least, candidate.actions.length);
    tell(++runs, least);
    return isSame ? { atTicks: ticks, delivered: [] } : undefined;
  };
  return shrinkRun(wholeRun(faults, seed, outcome), fails, { runsMax: SHRINK_RUNS_MAX }).run;
}

/** The run as a figure and a link have it. */
export function actionsOf({ actions, endTicks }: TimedRun): readonly WorldAction[] {
  return historyOf(actions, endTicks);
}
