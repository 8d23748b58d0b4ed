// Scenario: two runs of the same seed, compared event by event.

import { letterOf, msText } from '../../../kit/draw/nodes.ts';
import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Context, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { type Line, runInSteps } from './twin-run.ts';

/** The values of `Date.now()` in the first and second run. */
export type Clocks = readonly [first: number, second: number];

export interface TwinsAction {
  readonly do: 'run';
  /** The sequence number of the first of the two runs. */
  readonly number: number;
  /** If set, server C seeds its random numbers from these readings, which a share link keeps. */
  readonly clocks?: Clocks;
}

export type TwinsEvent =
  | { readonly type: 'twins.begin'; readonly number: number; readonly clocks: Clocks | undefined }
  | ({ readonly type: 'twins.event' } & Row);

/** The nth event of both runs. One run may already have ended. */
export interface Row {
  readonly lines: readonly [first: Line | undefined, second: Line | undefined];
  /** True for the first pair that differs. */
  readonly parts: boolean;
}

export interface TwinsState {
  readonly number: number;
  readonly clocks: Clocks | undefined;
  /** The number of events so far. Like the player, it counts the start of the runs as one. */
  readonly count: number;
  /** The most recent pairs. */
  readonly rows: readonly Row[];
  /** The first pair that differs, counted from 1. */
  readonly partedAt: number | undefined;
  /** The server that each run elected last, or 0. */
  readonly leaders: readonly [first: number, second: number];
}

/** The number of visible rows. */
export const ROWS = 7;

const NUMBERS_MAX = 1_000_000;
const BEGUN = { count: 1, rows: [], partedAt: undefined, leaders: [0, 0] } as const;

export const twins: Scenario<Context<TwinsEvent>, TwinsAction, TwinsState, TwinsEvent> = {
  id: 'twins',
  version: 1,
  seed: 7,
  script: [{ do: 'run', number: 1 }],
  create: (context) => context,
  *apply({ seed, trace, stamp }, { number, clocks }) {
    trace({ type: 'twins.begin', number, clocks });
    const first = yield* runInSteps(seed, clocks?.[0]);
    const second = yield* runInSteps(seed, clocks?.[1]);
    const partsAt = first.findIndex(({ hash }, i) => hash !== second[i]?.hash);
    for (let i = 0; i < Math.max(first.length, second.length); i++) {
      const { node = 0, timeTicks = 0 } = first[i] ?? second[i] ?? {};
      stamp(node, timeTicks);
      trace({ type: 'twins.event', lines: [first[i], second[i]], parts: i === partsAt });
    }
  },
  initial: { number: 1, clocks: undefined, ...BEGUN },
  project,
  opening: ['The same cluster is about to run twice.'],
  caption,
  posed: ({ count }) => [
    `All ${count} events are identical, to the microsecond. Now let server C read the real clock.`,
  ],
  mark,
  label: ({ number, clocks }) =>
    `Runs ${number} and ${number + 1}${clocks ? ', with a clock' : ''}`,
  buttons: () => [], // the stage has its own controls
  parse,
};

/** Compares the events themselves, because the running hashes differ forever after a divergence. */
export function isSame({ lines: [first, second], parts }: Row): boolean {
  return !parts && first?.timeTicks === second?.timeTicks && first?.text === second?.text;
}

function project(state: TwinsState, { event }: Recorded<TwinsEvent>): TwinsState {
  if (event.type === 'twins.begin') return { number: event.number, clocks: event.clocks, ...BEGUN };
  const count = state.count + 1;
  const { lines, parts } = event;
  const leaderIn = (side: 0 | 1) =>
    lines[side]?.isElection ? lines[side].node : state.leaders[side];
  return {
    ...state,
    count,
    rows: [...state.rows, { lines, parts }].slice(-ROWS),
    partedAt: parts ? count : state.partedAt,
    leaders: [leaderIn(0), leaderIn(1)],
  };
}

function caption({ event }: Recorded<TwinsEvent>, state: TwinsState): Caption {
  const { count, partedAt, number } = state;
  const [one, other] = state.leaders;
  if (event.type === 'twins.begin')
    return event.clocks
      ? [
          'Server C takes its seed from the real clock. Everything else uses the same seed in both runs.',
        ]
      : ['Both runs begin with the same seed.'];
  const [first, second] = event.lines;
  if (partedAt === undefined)
    return [
      `The runs are identical through event ${count}, at ${msText(first?.timeTicks ?? 0)}: ${first?.text}`,
    ];
  if (one !== other && one !== 0 && other !== 0)
    return [
      `The runs diverged at event ${partedAt}, when C chose its timeout. Run ${number} elected ${letterOf(one)}, and run ${number + 1} elected ${letterOf(other)}. The seed no longer determines the outcome.`,
    ];
  const which = partedAt === count ? `Event ${count} is the first that differs` : `Event ${count}`;
  return [`${which}. First run: ${said(first)} Second run: ${said(second)}`];
}

function said(line: Line | undefined): string {
  return line?.text ?? 'no more events.';
}

function mark({ event }: Recorded<TwinsEvent>): Mark | undefined {
  if (event.type === 'twins.begin') return undefined;
  if (event.parts) return { kind: 'error', label: 'the runs diverge' };
  const elected = event.lines.find((line) => line?.isElection);
  return elected && { kind: 'sync', label: `${letterOf(elected.node)} is elected` };
}

function parse(given: unknown): TwinsAction | undefined {
  const { do: what, number, clocks } = given as Record<string, unknown>;
  if (what !== 'run' || !isCount(number, NUMBERS_MAX)) return undefined;
  if (clocks === undefined) return { do: what, number };
  if (!Array.isArray(clocks) || clocks.length !== 2) return undefined;
  const [first, second] = clocks;
  if (!isCount(first, Number.MAX_SAFE_INTEGER) || !isCount(second, Number.MAX_SAFE_INTEGER))
    return undefined;
  return { do: what, number, clocks: [first, second] };
}

function isCount(given: unknown, max: number): given is number {
  return Number.isSafeInteger(given) && (given as number) >= 0 && (given as number) <= max;
}
