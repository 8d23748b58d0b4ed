// The scenario of the concurrent insert figure: two inserts at the same position, interleaved so
// that one compare-and-swap fails.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, oneOf } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import {
  COMING,
  type NextOf,
  type NodeSeen,
  THREADS,
  type Thread,
  type ThreadsAction,
  type ThreadsEvent,
  ThreadsWorld,
} from './threads.ts';
import { END } from './world.ts';

export interface ThreadsState {
  readonly swap: 'compare' | 'store';
  readonly nodes: readonly NodeSeen[];
  readonly next: NextOf | undefined;
  /** The link that the latest step accessed. */
  readonly touched: { readonly node: string; readonly level: number } | undefined;
  /** The number of failed compare-and-swaps. `turns` counts each thread's operations. */
  readonly retries: number;
  readonly turns: Readonly<Record<Thread, number>>;
  /** The keys that cannot be found, set once both threads have finished. */
  readonly lost: readonly string[] | undefined;
}

const NO_THREADS: ThreadsState = {
  swap: 'compare',
  nodes: [],
  next: undefined,
  touched: undefined,
  retries: 0,
  turns: { A: 0, B: 0 },
  lost: undefined,
};

const turns = (thread: Thread, count: number): ThreadsAction[] =>
  Array.from({ length: count }, () => ({ do: 'step', thread }));

/** A finds its position, B inserts first, and A's swap fails and resumes from its predecessor. */
const TOO_LATE: readonly ThreadsAction[] = [...turns('A', 5), ...turns('B', 6), ...turns('A', 6)];

export const threads: Scenario<ThreadsWorld, ThreadsAction, ThreadsState, ThreadsEvent> = {
  id: 'threads',
  version: 1,
  seed: 1,
  script: [{ do: 'begin', swap: 'compare' }, ...TOO_LATE],
  create: (context) => new ThreadsWorld(context),
  apply: (world, action) => world.apply(action),
  initial: NO_THREADS,
  project: projectThreads,
  opening: ['Two threads are about to insert into the same list, without a lock.'],
  narrate,
  caption,
  mark,
  label,
  buttons,
  parse: actionParser<ThreadsAction>({
    begin: { swap: oneOf(['compare', 'store']) },
    step: { thread: oneOf(THREADS) },
  }),
  poster: (entries) => entries.findIndex(isTooLate) + 1 || entries.length,
};

/** The same interleaving with plain stores. */
export const BROKEN: readonly ThreadsAction[] = [{ do: 'begin', swap: 'store' }, ...TOO_LATE];

function projectThreads(state: ThreadsState, { event }: Recorded<ThreadsEvent>): ThreadsState {
  switch (event.type) {
    case 'threads.begin':
      return { ...NO_THREADS, swap: event.swap, nodes: event.nodes, next: event.next };
    case 'thread.step': {
      const { thread, op, level, node, nodes, next, succeeded } = event;
      const touched = op === 'allocate' ? undefined : { node, level };
      const retries = state.retries + (op === 'cas' && !succeeded ? 1 : 0);
      const counted = { ...state.turns, [thread]: state.turns[thread] + 1 };
      return { ...state, nodes, next, touched, retries, turns: counted };
    }
    case 'threads.end':
      return { ...state, lost: event.lost, touched: undefined };
  }
}

function isTooLate({ event }: Recorded<ThreadsEvent>): boolean {
  return event.type === 'thread.step' && event.op === 'cas' && !event.succeeded;
}

function mark(entry: Recorded<ThreadsEvent>): Mark | undefined {
  const { event } = entry;
  if (isTooLate(entry)) return { kind: 'error', label: 'a compare-and-swap fails' };
  if (event.type === 'thread.step' && event.op === 'cas')
    return { kind: 'write', label: `${event.value} is linked` };
  if (event.type === 'threads.end' && event.lost.length > 0)
    return { kind: 'crash', label: 'a key is lost' };
  return undefined;
}

/** Each action is one atomic operation, so each event is a step of its own. */
function narrate(passage: Passage<ThreadsAction, ThreadsState, ThreadsEvent>): StepDrafts {
  if (passage.entries.length === 0) return [{ caption: 'This thread has already finished.' }];
  return passage.entries.map((at) => ({
    at,
    focus: at.event.type === 'thread.step' ? `thread-${at.event.thread}` : 'list',
    caption: caption(at, passage.stateAfter(at)),
  }));
}

function caption({ event }: Recorded<ThreadsEvent>, { swap }: ThreadsState): Caption {
  switch (event.type) {
    case 'threads.begin':
      return sentence`Thread A inserts ${code(COMING.A.name)} and thread B inserts ${code(COMING.B.name)}, using ${swap === 'store' ? 'plain stores' : 'compare-and-swap'}.`;
    case 'thread.step':
      return sentence`Thread ${event.thread} ${operationText(event, swap)}`;
    case 'threads.end':
      return event.lost.length === 0
        ? ['Both inserts have finished, and a search finds every key.']
        : sentence`Both inserts have finished, but ${code(event.lost.join(', '))} is ${{ concept: 'lost' }}: its node is in memory, and no link points to it.`;
  }
}

function operationText(
  { op, level, node, value, succeeded, thread }: Extract<ThreadsEvent, { type: 'thread.step' }>,
  swap: string,
): Caption {
  const link = sentence`the link from ${code(node)} on level ${level}`;
  const target = value === END ? 'the end' : code(value);
  switch (op) {
    case 'allocate':
      return sentence`allocates a node for ${code(node)} and initializes it. No other thread can see the node yet.`;
    case 'load': {
      const advances = value !== END && value < COMING[thread].name;
      return sentence`reads ${link}, which points to ${target}${advances ? ', and advances to that node.' : '. The new key belongs here.'}`;
    }
    case 'store':
      return sentence`updates its own node: ${link} now points to ${target}.`;
    case 'cas':
      if (swap === 'store')
        return sentence`overwrites ${link} to point to ${target}, without checking its current value.`;
      return succeeded
        ? sentence`swaps ${link}, which still has the expected value, to point to ${target}.`
        : sentence`tries to swap ${link}, but the link has changed. Nothing is written, and the thread retries.`;
  }
}

/** Describes a thread's next operation. */
export function nextText({ phase, level, before, after }: NextOf[Thread], swap: string): string {
  switch (phase) {
    case 'allocate':
      return 'allocate its node';
    case 'load':
      return `read the link from ${before}, level ${level}`;
    case 'store':
      return `point its own link, level ${level}, to ${after}`;
    case 'cas':
      return swap === 'store'
        ? `write the link from ${before}, level ${level}`
        : `swap the link from ${before}, level ${level}, if it still points to ${after}`;
    default:
      return 'done';
  }
}

function label(action: ThreadsAction): string {
  if (action.do === 'step') return `Thread ${action.thread}, one step`;
  return action.swap === 'store' ? 'Start with plain stores' : 'Start over';
}

function buttons({ next, swap }: ThreadsState): ActionButton<ThreadsAction>[] {
  const steps = THREADS.map((thread): ActionButton<ThreadsAction> => {
    const action = { do: 'step', thread } as const;
    if (next === undefined) return { action, unavailable: 'The threads have not started.' };
    return next[thread].phase === 'done'
      ? { action, unavailable: 'This thread has finished.' }
      : { action };
  });
  return [...steps, { action: { do: 'begin', swap } }];
}
