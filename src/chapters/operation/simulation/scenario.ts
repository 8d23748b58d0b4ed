// Scenario: two runs of the same seed, compared event by event.

import type { Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { integer, listOf, optional } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { msText } from '../../../kit/text/time.ts';
import { type Clocks, divergentClocks, isElected, type Line, runInSteps } from './twin-run.ts';

export interface TwinsAction {
  readonly do: 'run';
  /** If set, server C seeds its random numbers from these readings, which a share link keeps. */
  readonly clocks?: Clocks;
  /** Replaces the scenario's seed. */
  readonly seed?: number;
}

export type TwinsEvent =
  | { readonly type: 'twins.begin'; readonly clocks: Clocks | undefined }
  | ({ readonly type: 'twins.event' } & Row);

/** The nth event of both runs. One run may already have ended. */
export interface Row {
  readonly lines: readonly [first: Line | undefined, second: Line | undefined];
  /** True for the first pair that differs. */
  readonly parts: boolean;
}

export interface TwinsState {
  /** The number of events so far. Like the player, it counts the start of the runs as one. */
  readonly count: number;
  /** The first pair that differs, counted from 1. */
  readonly divergedAt: number | undefined;
  /** The server that each run elected last, or 0. */
  readonly leaders: readonly [first: number, second: number];
}

export const SEED_MAX = 30;
/** The time in which the messages of two runs play. */
const RUN_PLAYED_MS = 4000;
const TIMEOUT_DRAWN_MS = 1200;
const BEGUN: TwinsState = { count: 1, divergedAt: undefined, leaders: [0, 0] };

const textOf = (line: Line | undefined): string => line?.text ?? 'no more events.';

const EVENTS: Descriptions<TwinsEvent, TwinsState> = {
  'twins.begin': ({ clocks }) =>
    clocks
      ? 'Server C takes its seed from the real clock. Everything else uses the same seed in both runs.'
      : 'Both runs begin with the same seed.',
  'twins.event'({ lines: [first, second], parts }, { state: { count, divergedAt }, timeTicks }) {
    if (divergedAt === undefined)
      return `The runs are identical through event ${count}, at ${msText(timeTicks)}: ${textOf(first)}`;
    return `Event ${count}${parts ? ' is the first that differs' : ''}. First run: ${textOf(first)} Second run: ${textOf(second)}`;
  },
};

export const twins = defineScenario<Context<TwinsEvent>, TwinsAction, TwinsState, TwinsEvent>({
  id: 'twins',
  seed: 7,
  script: [{ do: 'run' }],
  actions: {
    run: {
      label: ({ clocks }) => (clocks ? 'Two runs with a clock' : 'Two runs'),
      fields: { clocks: optional(areClocks), seed: optional(integer(1, SEED_MAX)) },
    },
  },
  create: (context) => context,
  *apply({ seed: defaultSeed, trace, stamp }, { clocks, seed = defaultSeed }) {
    trace({ type: 'twins.begin', clocks });
    const first = yield* runInSteps(seed, clocks?.[0]);
    const second = yield* runInSteps(seed, clocks?.[1]);
    const firstDifferent = first.findIndex(({ hash }, i) => hash !== second[i]?.hash);
    for (let i = 0; i < Math.max(first.length, second.length); i++) {
      const { node = 0, timeTicks = 0 } = first[i] ?? second[i] ?? {};
      stamp(node, timeTicks);
      trace({ type: 'twins.event', lines: [first[i], second[i]], parts: i === firstDifferent });
    }
  },
  initial: BEGUN,
  project,
  opening: 'The same cluster is about to run twice.',
  narrate,
  events: EVENTS,
  prompt: ({ count }) =>
    `With one seed, all ${count} events of the two runs are identical, to the microsecond. Now let server C read the real clock.`,
});

export function withSeed(seed: number | undefined): TwinsAction {
  return { do: 'run', ...(seed && { seed }) };
}

/** Returns two runs in which server C reads the real clock, and which elect different leaders. */
export function withRealClock(dateNow: number, seed?: number): TwinsAction {
  return { ...withSeed(seed), clocks: divergentClocks(seed ?? twins.seed, dateNow) };
}

function project(state: TwinsState, { event }: Recorded<TwinsEvent>): TwinsState {
  if (event.type === 'twins.begin') return BEGUN;
  const count = state.count + 1;
  const { lines, parts } = event;
  const leaderIn = (side: 0 | 1) =>
    lines[side] && isElected(lines[side].event) ? lines[side].node : state.leaders[side];
  return {
    count,
    divergedAt: parts ? count : state.divergedAt,
    leaders: [leaderIn(0), leaderIn(1)],
  };
}

function narrateIdentical({ after, end }: Passage<unknown, TwinsState, TwinsEvent>): StepDrafts {
  return [
    {
      caption: 'Both runs derive every timeout and every message delay from the same seed.',
      phrase: 'Both runs play from one seed',
      name: 'Run',
      at: end,
      motionMs: RUN_PLAYED_MS,
      code: 'timeout',
      focus: 'run',
    },
    {
      caption: `No server reads the real clock. All ${after.count} events are identical, so the two runs have the same event hash.`,
      name: 'Compare',
      focus: 'hash',
      code: 'loop',
    },
  ];
}

function narrate(passage: Passage<TwinsAction, TwinsState, TwinsEvent>): StepDrafts {
  const { after, end } = passage;
  const diverged = passage.find('twins.event', ({ event }) => event.parts);
  if (!diverged) return narrateIdentical(passage);
  const [first, second] = after.leaders.map(letterOf);
  const timeouts = diverged.event.lines.flatMap((line) =>
    line?.event.type === 'raft.timer' ? msText(line.event.timeoutTicks) : [],
  );
  const requested = passage.find('twins.event', ({ event }) =>
    event.lines.every((line) => line?.event.type === 'net.send'),
  );
  return [
    {
      caption: 'The seed gives A and B the same timeouts in both runs, but C will read the clock.',
      phrase: 'The seed sets A’s and B’s timeouts',
      name: 'Seed',
      at: diverged.index,
      legs: [passage.entries[diverged.index - passage.first - 1]],
      motionMs: TIMEOUT_DRAWN_MS,
      code: 'clock',
      focus: 'run',
    },
    {
      caption: `Server C’s random election timeout now depends on the real clock, so the runs differ: ${timeouts.join(' against ')}.`,
      phrase: 'The real clock sets C’s timeout',
      name: 'Clock',
      at: diverged,
      legs: [diverged],
      motionMs: TIMEOUT_DRAWN_MS,
      focus: 'timeout-3',
      code: { name: 'clockTimeout', at: undefined },
    },
    {
      caption: 'The server whose timeout expires first starts an election.',
      phrase: 'Time runs until a timeout expires',
      name: 'Wait',
      at: requested,
      isContinuous: true,
      motionMs: RUN_PLAYED_MS / 2,
      code: { name: 'election', at: passage.find('twins.begin') },
      focus: 'run',
    },
    {
      caption:
        'From then on, the runs diverge: each colored message has no match in the other run.',
      phrase: 'The servers exchange messages in both runs',
      name: 'Run',
      at: end,
      focus: 'run',
      motionMs: RUN_PLAYED_MS,
      code: 'compare',
    },
    {
      caption:
        first === second
          ? `Both runs elected ${first}, but their event hashes differ. With a real clock, the seed no longer determines every event.`
          : `The first run elected ${first}, and the second elected ${second}. With a real clock, the seed no longer determines the outcome.`,
      name: 'Compare',
      focus: 'leader',
      code: 'summary',
    },
  ];
}

function areClocks(given: unknown): given is Clocks {
  return listOf(integer(), 2)(given) && given.length === 2;
}
