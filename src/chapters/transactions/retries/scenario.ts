// Scenario: twenty clients contend for one counter for a second, with an event per attempt.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Context, Scenario } from '../../../kit/play/scenario.ts';
import {
  Crowd,
  type CrowdEvent,
  type CrowdSetup,
  PROGRAMS,
  type Program,
  REQUEST_MS,
  RUN_MS,
  type Try,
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
  /** The attempts that ended within the window, in order of completion. */
  readonly recent: readonly Try[];
  readonly committed: number;
  readonly refused: number;
  /** The time that the store has spent serving requests. */
  readonly busyMs: number;
  /** The final value of the counter. */
  readonly counter: number | undefined;
}

const SCRIPT: CrowdAction = { do: 'run', thinkMs: 10, program: 'pauses' };

export const crowd: Scenario<Context<CrowdEvent>, CrowdAction, CrowdState, CrowdEvent> = {
  id: 'crowd',
  version: 1,
  seed: 1,
  script: [SCRIPT],
  create: (context) => context,
  apply: ({ seed, trace }, { do: _, ...setup }) => new Crowd(setup, seed, trace).run(),
  initial: begun(SCRIPT),
  project,
  opening: ['Twenty clients are about to increment the same counter repeatedly.'],
  caption,
  label: ({ thinkMs, program }) => `${thinkMs} ms, ${PROGRAM_NAMES[program]}`,
  buttons: () => [],
  parse,
};

export const PROGRAM_NAMES: Readonly<Record<Program, string>> = {
  pauses: 'get and put',
  'at-once': 'get and put, no backoff',
  add: 'add, without reading',
};

function begun({ thinkMs, program, longMs, requestMs }: CrowdSetup): CrowdState {
  const setup = {
    thinkMs,
    program,
    ...(longMs !== undefined && { longMs }),
    ...(requestMs !== undefined && { requestMs }),
  };
  const counts = { committed: 0, refused: 0, busyMs: 0, counter: undefined };
  return { setup, nowMs: 0, recent: [], ...counts };
}

function project(state: CrowdState, { event }: Recorded<CrowdEvent>): CrowdState {
  if (event.type === 'crowd.begin') return begun(event);
  const { busyMs } = event;
  if (event.type === 'crowd.end')
    return { ...state, nowMs: RUN_MS, busyMs, counter: event.counter };
  const { client, beganMs, endedMs, isCommitted, number } = event;
  const recent = state.recent.filter((one) => one.endedMs > endedMs - WINDOW_MS);
  return {
    ...state,
    nowMs: endedMs,
    recent: [...recent, { client, beganMs, endedMs, isCommitted, number }],
    committed: state.committed + (isCommitted ? 1 : 0),
    refused: state.refused + (isCommitted ? 0 : 1),
    busyMs,
  };
}

function caption({ event }: Recorded<CrowdEvent>, state: CrowdState): Caption {
  if (event.type === 'crowd.begin')
    return [`The clients start. Each thinks for ${event.thinkMs} ms between reading and writing.`];
  if (event.type === 'crowd.end') {
    const total = `After one second, the counter is ${event.counter}. `;
    const { committed, refused } = state;
    if (refused === 0) return [total, 'No attempt conflicted, so no work was wasted.'];
    const percent = Math.round((100 * refused) / (committed + refused));
    return [
      `${total}Of all attempts, ${percent}% `,
      { concept: 'aborted' },
      ', because another client committed between their read and their write.',
    ];
  }
  const { client, beganMs, endedMs, isCommitted, number } = event;
  const who = `Client ${client + 1}, attempt ${number}, from ${beganMs.toFixed(1)} to ${endedMs.toFixed(1)} ms: `;
  return isCommitted
    ? [who, { concept: 'version', text: 'committed' }, '.']
    : [
        who,
        { concept: 'aborted', text: 'aborted' },
        ', because the counter changed after the read.',
      ];
}

function parse(given: unknown): CrowdAction | undefined {
  const { do: what, thinkMs, program, longMs, requestMs } = given as Record<string, unknown>;
  if (what !== 'run' || !isOneOf(THINK_MS, thinkMs) || !isOneOf(PROGRAMS, program))
    return undefined;
  if (longMs !== undefined && !isOneOf(LONG_MS, longMs)) return undefined;
  if (requestMs !== undefined && !isOneOf(REQUEST_MS, requestMs)) return undefined;
  return {
    do: what,
    thinkMs,
    program,
    ...(longMs !== undefined && { longMs }),
    ...(requestMs !== undefined && { requestMs }),
  };
}

function isOneOf<T>(known: readonly T[], given: unknown): given is T {
  return known.includes(given as T);
}
