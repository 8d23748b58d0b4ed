// Scenario: twenty clients contend for one counter for a second, with an event per attempt.

import type { Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import {
  type Attempt,
  Crowd,
  type CrowdEvent,
  type CrowdSetup,
  PROGRAMS,
  type Program,
  REQUEST_MS,
  RUN_MS,
} from './crowd.ts';

export type CrowdAction = { readonly do: 'run' } & CrowdSetup;

/** The selectable think times, in milliseconds. */
export const THINK_MS: readonly number[] = [0, 1, 2, 5, 10, 20, 50, 100];
/** The time span that the figure shows. */
export const WINDOW_MS = 150;
/** The selectable think times of the client with long transactions. */
const LONG_MS: readonly number[] = [20, 50, 100];

export interface CrowdState {
  readonly setup: CrowdSetup;
  readonly nowMs: number;
  readonly committed: number;
  readonly aborted: number;
  /** The time that the store has spent serving requests. */
  readonly busyMs: number;
  /** The total time that commit requests have waited in the store's queue. */
  readonly queuedMs: number;
  /** The final value of the counter. */
  readonly counter: number | undefined;
}

export function runOf(thinkMs: number, program: Program = 'pauses'): CrowdAction {
  return { do: 'run', thinkMs, program };
}

/** The suggested run, in which most attempts abort. */
export const CONTENDED = runOf(10);

export const PROGRAM_NAMES: Readonly<Record<Program, string>> = {
  pauses: 'get and put',
  'at-once': 'get and put, no backoff',
  add: 'add, without reading',
};

const STRATEGIES: Readonly<Record<Program, string>> = {
  pauses: 'With backoff',
  'at-once': 'Without backoff',
  add: 'With an add that reads nothing',
};

const EVENTS: Descriptions<CrowdEvent, CrowdState> = {
  'crowd.begin': ({ thinkMs }) =>
    `The clients start. Each thinks for ${thinkMs} ms between reading and writing.`,
  'client.try'({ client, beganMs, endedMs, isCommitted, number }) {
    const attempt = `Client ${client + 1}, attempt ${number}, from ${beganMs.toFixed(1)} to ${endedMs.toFixed(1)} ms`;
    return isCommitted
      ? sentence`${attempt}: ${{ concept: 'version', text: 'committed' }}.`
      : sentence`${attempt}: ${{ concept: 'aborted' }}, because the counter changed after the read.`;
  },
  'crowd.end': ({ counter }, { state }) =>
    `${STRATEGIES[state.setup.program]}, one second yields ${counter} clicks, and ${state.aborted || 'no'} attempts abort${state.aborted ? ' after a stale read' : ''}. ${loadText(state)}`,
};

export const crowd = defineScenario<Context<CrowdEvent>, CrowdAction, CrowdState, CrowdEvent>({
  id: 'crowd',
  script: [runOf(0)],
  actions: {
    run: {
      label: ({ thinkMs, program }) => `${thinkMs} ms, ${PROGRAM_NAMES[program]}`,
      fields: {
        thinkMs: oneOf(THINK_MS),
        program: oneOf(PROGRAMS),
        longMs: optional(oneOf(LONG_MS)),
        requestMs: optional(oneOf(REQUEST_MS)),
      },
    },
  },
  create: (context) => context,
  apply: ({ seed, trace }, { do: _, ...setup }) => new Crowd(setup, seed, trace).run(),
  initial: begun(runOf(0)),
  project,
  opening: 'Twenty clients are about to increment the same counter repeatedly.',
  prompt: ({ committed }) =>
    `With no think time, the clients count ${committed} clicks per second. Make each one think for ${CONTENDED.thinkMs} ms between its read and its write.`,
  narrate,
  events: EVENTS,
});

/** Returns the store's utilization so far. */
export function busyPercent({ busyMs, nowMs }: CrowdState): number {
  return Math.min(Math.round((100 * busyMs) / Math.max(nowMs, 1)), 100);
}

/** Returns the mean time that a commit request has waited in the store's queue. */
export function queueWaitMs({ queuedMs, committed, aborted }: CrowdState): number {
  return Math.round(queuedMs / Math.max(committed + aborted, 1));
}

export const isSlow = ({ setup }: CrowdState): boolean => setup.requestMs === REQUEST_MS[1];

function loadText(state: CrowdState): string {
  return isSlow(state)
    ? `The average commit waits ${queueWaitMs(state)} ms in the queue.`
    : `The store is busy ${busyPercent(state)}% of the time.`;
}

function begun(setup: CrowdSetup): CrowdState {
  return {
    setup,
    nowMs: 0,
    committed: 0,
    aborted: 0,
    busyMs: 0,
    queuedMs: 0,
    counter: undefined,
  };
}

function project(state: CrowdState, { event }: Recorded<CrowdEvent>): CrowdState {
  if (event.type === 'crowd.begin') return begun(event);
  const { busyMs } = event;
  if (event.type === 'crowd.end')
    return { ...state, nowMs: RUN_MS, busyMs, counter: event.counter };
  const { client, beganMs, endedMs, isCommitted } = event;
  const { thinkMs, longMs = thinkMs, requestMs = REQUEST_MS[0] } = state.setup;
  return {
    ...state,
    nowMs: endedMs,
    committed: state.committed + (isCommitted ? 1 : 0),
    aborted: state.aborted + (isCommitted ? 0 : 1),
    busyMs,
    queuedMs: state.queuedMs + endedMs - beganMs - (client === 0 ? longMs : thinkMs) - requestMs,
  };
}

/** Returns the name by which a step highlights the bar of an attempt. */
export const partOf = ({ client, beganMs }: Attempt): string => `attempt-${client}-${beganMs}`;

/** Returns the commit after the first that invalidated the most attempts, and then those attempts. */
function costliestCommit(attempts: readonly Attempt[]): Attempt[] {
  const invalidatedBy = ({ endedMs }: Attempt) =>
    attempts.filter((one) => !one.isCommitted && one.beganMs < endedMs && endedMs < one.endedMs);
  const [group = []] = attempts
    .filter(({ isCommitted }, nth) => isCommitted && nth > 0)
    .map((commit) => [commit, ...invalidatedBy(commit)])
    .sort((a, b) => b.length - a.length);
  return group.length > 1 ? group : [];
}

/** Returns a step in which the clock runs until an attempt ends, or else to the end of the run. */
function running(name: string, phrase: string, at?: Recorded<Attempt>) {
  return { name, phrase, at, isContinuous: true, motionMs: 3000, focus: 'attempts' };
}

function narrate(passage: Passage<CrowdAction, CrowdState, CrowdEvent>): StepDrafts {
  const { thinkMs, program, longMs } = passage.action;
  const attempts = passage.all('client.try');
  const lastBy = (ms: number) => attempts.findLast(({ event }) => event.endedMs <= ms);
  const shown = lastBy(Math.max(WINDOW_MS, 4 * thinkMs));
  const end = passage.find('crowd.end');
  if (!shown || !end) return [];
  const rest = running('Total', 'The rest of the second plays faster');
  const total = { ...rest, caption: passage.describe(end), focus: 'totals', code: 'summary' };
  if (program === 'add') {
    const caption = 'Each client sends an atomic add, which reads nothing and so cannot conflict.';
    return [{ ...running('Add', 'Clients think, and send an add', shown), caption }, total];
  }
  const aborts = attempts.filter(({ event }) => !event.isCommitted);
  const long = attempts.filter(({ event }) => longMs && event.client === 0);
  const starved = long.filter(({ event }) => !event.isCommitted);
  if (starved[0]) {
    const caption = `Other clients commit while the top one thinks for ${longMs} ms. Within a second, ${starved.length} of its ${long.length} attempts will abort.`;
    const focus = starved.map(({ event }) => partOf(event));
    const at = starved.find(({ event }) => event.endedMs > WINDOW_MS) ?? shown;
    const thinking = running('Think', `The top client thinks for ${longMs} ms`, at);
    return [{ ...thinking, caption, focus, code: starved[0] }, total];
  }
  const upTo = ({ index }: Recorded<Attempt>) =>
    attempts.flatMap((one) => (one.index <= index ? one.event : []));
  const [winner, ...losers] = costliestCommit(upTo(shown));
  const lostMs = losers.at(-1)?.endedMs ?? shown.event.endedMs;
  const soonMs = lostMs + Math.max(WINDOW_MS / 3, 2 * thinkMs);
  const [mostRetried] = aborts
    .filter(({ event }) => event.number > 1 && lostMs < event.endedMs && event.endedMs < soonMs)
    .sort((a, b) => b.event.number - a.event.number);
  return [
    {
      ...running(
        'Read',
        'Clients read, think, and try to commit',
        lastBy(winner?.beganMs ?? lostMs),
      ),
      caption: `Each client reads the counter, thinks for ${thinkMs} ms, and then tries to commit the new value.`,
      code: 'read',
    },
    winner && {
      ...running('Conflict', 'One client commits while others think', lastBy(lostMs)),
      caption: `When one client commits, ${plural(losers.length, 'other client')} ${losers.length === 1 ? 'has' : 'have'} already read the old value, and must abort.`,
      focus: [winner, ...losers].map(partOf),
    },
    mostRetried && {
      ...running('Retry', 'After an abort, a client tries again', mostRetried),
      caption: `After an abort, a client retries at once${program === 'pauses' ? ', and backs off if it keeps aborting' : ''}. This one aborts ${mostRetried.event.number} times in a row.`,
      focus: upTo(mostRetried)
        .filter(({ client }) => client === mostRetried.event.client)
        .slice(-mostRetried.event.number)
        .map(partOf),
      code: { name: program, at: mostRetried },
    },
    total,
  ];
}
