// Scenario: two runs of the same seed, compared event by event.

import { letterOf } from '../../../kit/draw/nodes.ts';
import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, integer, listOf, optional } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Context, Mark, Scenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { msText } from '../../../kit/worlds/time.ts';
import { type Clocks, isElected, type Line, runInSteps } from './twin-run.ts';

export interface TwinsAction {
  readonly do: 'run';
  /** Unused, but part of existing share links. */
  readonly number: number;
  /** If set, server C seeds its random numbers from these readings, which a share link keeps. */
  readonly clocks?: Clocks;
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
const ROWS = 7;
/** The names of the two runs. */
export const RUN_NAMES = ['First run', 'Second run'] as const;

const NUMBERS_MAX = 1_000_000;
const BEGUN = { count: 1, rows: [], partedAt: undefined, leaders: [0, 0] } as const;

export const twins: Scenario<Context<TwinsEvent>, TwinsAction, TwinsState, TwinsEvent> = {
  id: 'twins',
  version: 1,
  seed: 7,
  script: [{ do: 'run', number: 1 }],
  create: (context) => context,
  *apply({ seed, trace, stamp }, { clocks }) {
    trace({ type: 'twins.begin', clocks });
    const first = yield* runInSteps(seed, clocks?.[0]);
    const second = yield* runInSteps(seed, clocks?.[1]);
    const partsAt = first.findIndex(({ hash }, i) => hash !== second[i]?.hash);
    for (let i = 0; i < Math.max(first.length, second.length); i++) {
      const { node = 0, timeTicks = 0 } = first[i] ?? second[i] ?? {};
      stamp(node, timeTicks);
      trace({ type: 'twins.event', lines: [first[i], second[i]], parts: i === partsAt });
    }
  },
  initial: { clocks: undefined, ...BEGUN },
  project,
  opening: ['The same cluster is about to run twice.'],
  narrate,
  caption,
  prompt: ({ count }) => [
    `With one seed, all ${count} events of the two runs are identical, to the microsecond. Now let server C read the real clock.`,
  ],
  mark,
  label: ({ clocks }) => (clocks ? 'Two runs with a clock' : 'Two runs'),
  // The figure's buttons replace the run, and one of them reads the real clock.
  buttons: () => [],
  parse: actionParser<TwinsAction>({
    run: { number: integer(0, NUMBERS_MAX), clocks: optional(areClocks) },
  }),
};

/** Compares the events themselves, because the running hashes differ forever after a divergence. */
export function isSame({ lines: [first, second], parts }: Row): boolean {
  return !parts && first?.timeTicks === second?.timeTicks && first?.text === second?.text;
}

function project(state: TwinsState, { event }: Recorded<TwinsEvent>): TwinsState {
  if (event.type === 'twins.begin') return { clocks: event.clocks, ...BEGUN };
  const count = state.count + 1;
  const { lines, parts } = event;
  const leaderIn = (side: 0 | 1) =>
    lines[side] && isElected(lines[side].event) ? lines[side].node : state.leaders[side];
  return {
    ...state,
    count,
    rows: [...state.rows, { lines, parts }].slice(-ROWS),
    partedAt: parts ? count : state.partedAt,
    leaders: [leaderIn(0), leaderIn(1)],
  };
}

function narrate(passage: Passage<TwinsAction, TwinsState, TwinsEvent>): StepDrafts {
  const { after, end } = passage;
  const parted = passage.find('twins.event', ({ event }) => event.parts);
  if (!parted)
    return [
      {
        caption: 'Both runs derive every timeout and every message delay from the same seed.',
        until: end,
        focus: 'run',
      },
      {
        caption: `All ${after.count} events are identical, so the two runs have the same event hash.`,
        focus: 'hash',
      },
    ];
  const [first, second] = after.leaders.map(letterOf);
  const timeouts = parted.event.lines.flatMap((line) =>
    line?.event.type === 'raft.timer' ? msText(line.event.timeoutTicks) : [],
  );
  return [
    {
      caption: `Server C picks its election timeout with the real clock, so the runs differ: ${timeouts.join(' against ')}.`,
      at: parted,
      focus: 'timeout-3',
    },
    {
      caption:
        'The server whose timeout expires first starts an election. A colored message has no match in the other run.',
      until: end,
      focus: 'run',
    },
    {
      caption:
        first === second
          ? `Both runs elected ${first}, but their event hashes differ. The seed no longer determines every event.`
          : `The first run elected ${first}, and the second elected ${second}. The seed no longer determines the outcome.`,
      focus: 'leader',
    },
  ];
}

function caption({ event }: Recorded<TwinsEvent>, state: TwinsState): Caption {
  const { count, partedAt } = state;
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
  const which = partedAt === count ? `Event ${count} is the first that differs` : `Event ${count}`;
  return [`${which}. First run: ${textOf(first)} Second run: ${textOf(second)}`];
}

function textOf(line: Line | undefined): string {
  return line?.text ?? 'no more events.';
}

function mark({ event }: Recorded<TwinsEvent>): Mark | undefined {
  if (event.type === 'twins.begin') return undefined;
  if (event.parts) return { kind: 'error', label: 'the runs diverge' };
  const elected = event.lines.find((line) => isElected(line?.event));
  return elected && { kind: 'sync', label: `${letterOf(elected.node)} is elected` };
}

function areClocks(given: unknown): given is Clocks {
  return listOf(integer(), 2)(given) && given.length === 2;
}
