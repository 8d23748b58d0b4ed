// A scenario that applies two seconds of load to the replicated store, in slices of 10 ms.

import { Histogram, type Recorded, TICKS_PER_MS } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, plural } from '../../../kit/text/format.ts';
import {
  type Answer,
  BURST_MS,
  type LoadSetup,
  Requests,
  RUN_MS,
  SLICE_MS,
  type Slice,
} from './requests.ts';

export type LoadAction = { readonly do: 'run' } & LoadSetup;

export type LoadEvent =
  ({ readonly type: 'load.begin' } & LoadSetup) | ({ readonly type: 'load.slice' } & Slice);

export interface LoadState {
  readonly setup: LoadSetup;
  readonly answers: readonly Answer[];
  readonly refused: number;
  readonly sent: number;
  readonly waiting: number;
  readonly oldestMs: number;
}

export const LOADS: readonly number[] = [50, 100, 150, 200, 250, 300, 350, 400, 450, 500];
const BURSTS: readonly number[] = [1000];
export const CONNECTIONS: readonly number[] = [1, 2, 4, 8, 16, 32, 64];
/** The queue limits that the reader can choose; null means no limit. */
export const QUEUES: readonly (number | null)[] = [0, 5, 10, 20, 50, 100, null];

/** The queue limit that the first figure's button applies. */
export const QUEUE_LIMIT = 10;

export type LoadScenario = Scenario<Context<LoadEvent>, LoadAction, LoadState, LoadEvent>;

const EVENTS: Descriptions<LoadEvent> = {
  'load.begin': ({ perSecond }) => `Requests start to arrive at ${perSecond} per second.`,
  'load.slice'({ nowMs, sent, waiting, oldestMs, answers }) {
    const pending =
      sent + waiting === 0
        ? 'No requests are pending.'
        : `${plural(sent + waiting, 'is', 'are')} pending, and the oldest has waited ${shortMs(oldestMs)}.`;
    return `After ${nowMs} ms: ${plural(answers.length, 'request')} completed in the last ${SLICE_MS} ms. ${pending}`;
  },
};

/** Creates a load scenario. The first figure and the exercise use different loads. */
export function loadScenario(id: string, script: LoadAction, opening: string): LoadScenario {
  return defineScenario({
    id,
    script: [script],
    actions: {
      run: {
        label: ({ perSecond }) => `${perSecond} requests per second`,
        fields: {
          perSecond: oneOf(LOADS),
          burstPerSecond: optional(oneOf(BURSTS)),
          connections: oneOf(CONNECTIONS),
          queueMax: oneOf(QUEUES),
        },
      },
    },
    opening,
    create: (context) => context,
    *apply({ seed, trace, stamp }, { do: _, ...setup }) {
      trace({ type: 'load.begin', ...setup });
      const requests = new Requests(setup, seed);
      for (let ms = SLICE_MS; ms <= RUN_MS; ms += SLICE_MS) {
        const slice = requests.runUntil(ms);
        stamp(0, ms * TICKS_PER_MS);
        trace({ type: 'load.slice', ...slice });
        yield;
      }
    },
    isInVirtualTime: true,
    initial: begun(script),
    project,
    narrate,
    events: EVENTS,
  });
}

export const load: LoadScenario = {
  ...loadScenario(
    'load',
    { do: 'run', perSecond: 200, connections: 8, queueMax: null },
    'The load is about to start. Each request writes one key.',
  ),
  prompt: ({ setup }) =>
    `At ${setup.perSecond} requests per second, the servers keep up. Press “Raise the load” and watch the queue.`,
};

/** Returns the p99 latency in milliseconds, by default measured from each request's arrival. */
export function p99Of({ answers }: Pick<LoadState, 'answers'>, of: 'ms' | 'sentMs' = 'ms'): number {
  const histogram = new Histogram();
  for (const answer of answers) histogram.record(answer[of] * TICKS_PER_MS);
  return histogram.percentile(99) / TICKS_PER_MS;
}

/** Formats milliseconds, with one decimal place below 10 ms. */
export function shortMs(ms: number): string {
  return `${ms < 10 ? ms.toFixed(1) : Math.round(ms)} ms`;
}

function begun({ perSecond, burstPerSecond, connections, queueMax }: LoadSetup): LoadState {
  const burst = burstPerSecond === undefined ? {} : { burstPerSecond };
  return {
    setup: { perSecond, ...burst, connections, queueMax },
    answers: [],
    refused: 0,
    sent: 0,
    waiting: 0,
    oldestMs: 0,
  };
}

function project(state: LoadState, { event }: Recorded<LoadEvent>): LoadState {
  if (event.type === 'load.begin') return begun(event);
  const { answers, refused, sent, waiting, oldestMs } = event;
  return {
    setup: state.setup,
    sent,
    waiting,
    oldestMs,
    answers: answers.length === 0 ? state.answers : [...state.answers, ...answers],
    refused: state.refused + refused,
  };
}

/** The share of requests that may be queued or rejected while the servers count as keeping up. */
const BACKLOG_SHARE_MAX = 0.03;

/** The time in which half of a run plays, which is slow enough to watch the queue. */
const HALF_PLAYED_MS = 3000;

const done = (caption: string) => ({ caption, name: 'Result', focus: 'totals', code: 'summary' });

function narrateBurst(
  passage: Passage<LoadAction, LoadState, LoadEvent>,
  perSecond: number,
): StepDrafts {
  const { action, after, end } = passage;
  const { answers, refused } = after;
  const longest = Math.max(...passage.all('load.slice').map(({ event }) => event.waiting));
  const rejected = refused > 0 ? `, and ${refused} were rejected` : '';
  const queue =
    longest > 0
      ? `The queue peaked at ${plural(longest, 'request')}${rejected}.`
      : `Without a queue, the burst caused ${plural(refused, 'rejection')}.`;
  return [
    {
      caption: `Requests arrive at ${action.perSecond} per second, until the burst.`,
      phrase: `Requests arrive at ${action.perSecond} per second`,
      at: passage.find('load.slice', ({ event }) => event.nowMs >= BURST_MS),
      focus: 'connections',
    },
    {
      caption: `For half a second, requests arrive at ${grouped(perSecond)} per second. Watch the queue during and after the burst.`,
      phrase: 'The burst lasts only half a second',
      motionMs: 1.5 * HALF_PLAYED_MS,
      at: end,
      focus: 'queue',
    },
    done(
      `${queue} The ${answers.length} completed requests had a p99 of ${shortMs(p99Of(after))}.`,
    ),
  ];
}

function narrate(passage: Passage<LoadAction, LoadState, LoadEvent>): StepDrafts {
  const { action, after, first, end } = passage;
  const { answers, refused, waiting } = after;
  const p99 = shortMs(p99Of(after));
  const arrive = `Requests arrive at ${action.perSecond} per second`;
  if (action.burstPerSecond !== undefined) return narrateBurst(passage, action.burstPerSecond);
  if (waiting + refused <= BACKLOG_SHARE_MAX * answers.length)
    return [
      {
        caption: `${arrive}, and the servers keep up.`,
        phrase: arrive,
        name: 'Arrive',
        at: end,
        motionMs: HALF_PLAYED_MS,
        focus: 'connections',
        code: 'arrive',
      },
      done(`The queue keeps draining, so the p99 latency is only ${p99}.`),
    ];
  const throughput = 10 * Math.round((answers.length * 1000) / RUN_MS / 10);
  const behind = `The servers complete only about ${throughput} per second`;
  const arriving = {
    caption: `${arrive}, whether or not a connection is free.`,
    phrase: arrive,
    name: 'Arrive',
    motionMs: HALF_PLAYED_MS,
    at: first + Math.round((end - first) / 2),
    code: 'arrive',
    focus: 'connections',
  };
  const queuing = { name: 'Queue', at: end, motionMs: HALF_PLAYED_MS, focus: 'queue' };
  if (refused > 0)
    return [
      arriving,
      {
        caption: `${behind}, so the queue reaches its limit of ${action.queueMax} and rejects the excess.`,
        phrase: 'A full queue rejects new requests',
        ...queuing,
        code: 'reject',
      },
      done(
        `The limit cuts the p99 latency to ${p99}. In all, ${answers.length} requests complete and ${refused} are rejected.`,
      ),
    ];
  return [
    arriving,
    {
      caption: `${behind}, so the excess waits in the queue, which keeps growing.`,
      phrase: 'The excess waits in the queue',
      ...queuing,
      code: 'queue',
    },
    done(
      `${behind}, so ${waiting} requests are queued, and the wait has raised the p99 latency to ${p99}.`,
    ),
  ];
}
