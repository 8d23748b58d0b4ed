// An exhaustive search for two leaders, over all delivery orders of the messages of two elections.
//
//     A and D have timed out, and each has requested votes from its own configuration
//        |
//     the engine's explorer delivers the messages one at a time, in every order
//
// The search runs the engine's Raft and stops when an invariant is violated. Both elections are in
// progress at the start, because exploring which timer fires as well makes the search a hundred
// times longer.

import {
  type Counterexample,
  clusterWorld,
  type ExploreProgress,
  Explorer,
  type ExploreVerdict,
  type World,
} from '../../../kit/engine.ts';
import { raftInvariants } from '../../../kit/worlds/raft/invariants.ts';
import { foundersOf, STEPS, type StepName } from './founders.ts';
import { doMove, type Move, STILL } from './moves.ts';

/** The candidates: one existing server and one new server. */
const CANDIDATES = [1, 4] as const;
export const SEED = 1;
/** The maximum number of messages in a path, which is the length of the counterexample. */
export const DEPTH_MAX = 6;

export interface Hunt {
  readonly step: StepName;
}

/** A progress report or final result from the worker. */
export interface HuntReport {
  readonly verdict: ExploreVerdict;
  readonly progress: ExploreProgress;
  /** The moves that lead from the initial state to two leaders. */
  readonly moves: readonly Move[] | undefined;
  readonly message: string | undefined;
}

/** Creates a world in which both candidates are waiting for votes. */
function makeWorld(name: StepName): World {
  const step = STEPS[name];
  const watch = raftInvariants()();
  const seen = { node: 0, timeTicks: 0 };
  let broken: World['violation'];
  const world: World = clusterWorld({
    ...STILL,
    seed: SEED,
    servers: step.servers,
    foundersOf: foundersOf(step),
    hashes: true,
    stamp: (node, timeTicks) => Object.assign(seen, { node, timeTicks }),
    trace: (event) => {
      broken ??= watch(event, seen.node, seen.timeTicks);
    },
    onStep: () => broken && world.violate(broken),
  });
  world.run(START_TICKS);
  for (const timeout of CANDIDATES) doMove(world, { timeout });
  return world;
}

/** The time by which all servers have started. */
export const START_TICKS = 40_000;

export function startHunt({ step }: Hunt): Explorer {
  return new Explorer({ make: () => makeWorld(step), depthMax: DEPTH_MAX, statesMax: 200_000 });
}

export function reportOf({ verdict, progress, counterexample }: Explorer): HuntReport {
  return {
    verdict,
    progress,
    moves: counterexample && movesOf(counterexample),
    message: counterexample?.violation.message,
  };
}

function movesOf({ path }: Counterexample): Move[] {
  const arrivals = path.flatMap((choice) => {
    if ('act' in choice || choice.event.from === undefined) return [];
    return [{ from: choice.event.from, to: choice.event.node }];
  });
  return [...CANDIDATES.map((timeout) => ({ timeout })), ...arrivals];
}
