// One run of a small cluster: three servers elect a leader, and a client writes. The seed
// determines everything, unless server C seeds its random numbers from the wall clock.

import {
  client,
  FIRST_CLIENT,
  nameSent,
  type Program,
  Random,
  Recorder,
  replica,
  STRETCHED_DISK,
  STRETCHED_NETWORK,
  TICKS_PER_MS,
  World,
  type WorldEvent,
} from '../../../kit/engine.ts';
import { describeEvent } from '../../../kit/events/describe.ts';
import { captionText } from '../../../kit/text/caption.ts';

const SERVERS = [1, 2, 3] as const;
const SERVER_C = 3;
const WRITE_MS = 500;
export const RUN_MS = 700;
const STEP_MS = 50;
/** About one clock reading in ten elects another leader. */
const READINGS_MAX = 100;

/** The values of `Date.now()` in the first and second run. */
export type Clocks = readonly [first: number, second: number];

/** An event in the form in which it is compared and displayed. */
export interface Line {
  readonly node: number;
  readonly timeTicks: number;
  readonly text: string;
  /** A running hash of all events up to this one. */
  readonly hash: string;
  readonly event: WorldEvent;
}

const RAFT = {
  configuration: {
    voters: SERVERS,
    outgoing: [],
    learners: [],
    learnersNext: [],
    autoLeave: false,
  },
  electionTicksMin: 150 * TICKS_PER_MS,
  electionTicksMax: 300 * TICKS_PER_MS,
  heartbeatTicks: 50 * TICKS_PER_MS,
};

/** Makes a program nondeterministic with one change: `random: new Random(Date.now())`. */
function withClock(program: Program, dateNow: number): Program {
  return (environment) => program({ ...environment, random: new Random(dateNow) });
}

/** @param dateNow the value of `Date.now()` for server C. If omitted, C uses the run's seed. */
function worldOf(seed: number, dateNow: number | undefined, recorder: Recorder<WorldEvent>): World {
  const server = replica({ raft: RAFT });
  const serverC = dateNow === undefined ? server : withClock(server, dateNow);
  return new World({
    seed,
    nodes: [
      ...SERVERS.map((id) => ({ id, program: id === SERVER_C ? serverC : server })),
      { id: FIRST_CLIENT, program: client({ servers: SERVERS }) },
    ],
    network: STRETCHED_NETWORK,
    disk: STRETCHED_DISK,
    describe: nameSent,
    trace: recorder.trace,
    stamp: (node, timeTicks) => Object.assign(recorder, { node, timeTicks }),
  });
}

export function isElected(event: WorldEvent | undefined): boolean {
  return event?.type === 'raft.role' && event.role === 'leader';
}

/** Runs the cluster only until its first election, and returns the winner. */
function firstLeader(seed: number, dateNow: number): number | undefined {
  const recorder = new Recorder<WorldEvent>();
  for (const _ of runFor(worldOf(seed, dateNow, recorder), RUN_MS)) {
    const elected = recorder.entries.find(({ event }) => isElected(event));
    if (elected) return elected.node;
  }
  return undefined;
}

/** Returns `dateNow`, and the first later clock reading with which another server is elected. */
export function divergentClocks(seed: number, dateNow: number): Clocks {
  const leader = firstLeader(seed, dateNow);
  let later = dateNow + 1;
  while (later < dateNow + READINGS_MAX && firstLeader(seed, later) === leader) later++;
  return [dateNow, later];
}

/** Runs the cluster in steps, between which the page can do other work. */
export function* runInSteps(seed: number, dateNow?: number): Generator<void, readonly Line[]> {
  const recorder = new Recorder<WorldEvent>();
  const world = worldOf(seed, dateNow, recorder);
  yield* runFor(world, WRITE_MS);
  const command = { call: 'put', key: 'crab', value: 'orange' };
  world.act({ do: 'command', node: FIRST_CLIENT, command });
  yield* runFor(world, RUN_MS - WRITE_MS);
  return linesOf(recorder.entries);
}

function* runFor(world: World, ms: number): Generator<void> {
  for (let passedMs = 0; passedMs < ms; passedMs += STEP_MS) {
    world.run(STEP_MS * TICKS_PER_MS);
    yield;
  }
}

function linesOf(entries: Recorder<WorldEvent>['entries']): readonly Line[] {
  const again = new Recorder<WorldEvent>();
  return entries.map((entry) => {
    const { node, timeTicks, event } = entry;
    Object.assign(again, { node, timeTicks });
    again.trace(event);
    const text = captionText(describeEvent(entry, entries));
    return { node, timeTicks, text, hash: again.hash, event };
  });
}
