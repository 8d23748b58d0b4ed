// The scenario of the concurrent insert figure: two inserts at the same position, interleaved so
// that one compare-and-swap fails.

import type { Recorded } from '../../../kit/engine.ts';
import { oneOf } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { LOST } from '../../../kit/text/concepts.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import {
  NEW_NODES,
  type NextOperations,
  type NodeInMemory,
  THREADS,
  type Thread,
  type ThreadsAction,
  type ThreadsEvent,
  ThreadsWorld,
} from './threads-world.ts';
import { END } from './world.ts';

export interface ThreadsState {
  readonly swap: 'compare' | 'store';
  readonly nodes: readonly NodeInMemory[];
  readonly next: NextOperations | undefined;
  /** The link that the latest step accessed. */
  readonly touched: { readonly node: string; readonly level: number } | undefined;
  /** The thread whose compare-and-swap failed in the latest step. */
  readonly failed: Thread | undefined;
  /** The keys that cannot be found, set once both threads have finished. */
  readonly lost: readonly string[] | undefined;
}

const NO_THREADS: ThreadsState = {
  swap: 'compare',
  nodes: [],
  next: undefined,
  touched: undefined,
  failed: undefined,
  lost: undefined,
};

const stepsOf = (thread: Thread, count: number): ThreadsAction[] =>
  Array.from({ length: count }, () => ({ do: 'step', thread }));

/** A finds its position, B inserts first, and A's swap fails and resumes from its predecessor. */
export const RACE: readonly ThreadsAction[] = [
  { do: 'begin', swap: 'compare' },
  ...stepsOf('A', 5),
  ...stepsOf('B', 6),
  ...stepsOf('A', 6),
];

export const threads = defineScenario<ThreadsWorld, ThreadsAction, ThreadsState, ThreadsEvent>({
  id: 'threads',
  script: RACE,
  actions: {
    begin: {
      label: ({ swap }) => (swap === 'store' ? 'Start with plain writes' : 'Start over'),
      fields: { swap: oneOf(['compare', 'store']) },
    },
    step: {
      label: ({ thread }) => `Thread ${thread}, one step`,
      fields: { thread: oneOf(THREADS) },
    },
  },

  create: (context) => new ThreadsWorld(context),
  initial: NO_THREADS,
  project: projectThreads,

  opening: 'Two threads are about to insert into the same list, without a lock.',
  poster: () => 1,
  prompt: 'Both threads insert between a and f. Run their steps in any order.',
  narrate,
  events: {
    'threads.begin': ({ swap }) =>
      sentence`Thread A inserts ${code(NEW_NODES.A.name)} and thread B inserts ${code(NEW_NODES.B.name)}, using ${swap === 'store' ? 'plain writes' : 'compare-and-swap'}.`,
    'thread.step': (event, { state }) =>
      sentence`Thread ${event.thread} ${operationText(event, state.swap)}`,
    'threads.end': ({ lost }) =>
      lost.length === 0
        ? 'Both inserts have finished, and a search finds every key.'
        : sentence`Both inserts have finished, but ${code(lost.join(', '))} is ${LOST}: its node is in memory, and no link points to it.`,
  },
  buttons,
});

/** The same interleaving with plain writes. */
export const BROKEN: readonly ThreadsAction[] = [{ do: 'begin', swap: 'store' }, ...RACE.slice(1)];

function projectThreads(state: ThreadsState, { event }: Recorded<ThreadsEvent>): ThreadsState {
  switch (event.type) {
    case 'threads.begin':
      return { ...NO_THREADS, swap: event.swap, nodes: event.nodes, next: event.next };
    case 'thread.step': {
      const { thread, op, level, node, nodes, next, succeeded } = event;
      const touched = op === 'allocate' ? undefined : { node, level };
      const failed = op === 'cas' && !succeeded ? thread : undefined;
      return { ...state, nodes, next, touched, failed };
    }
    case 'threads.end':
      return { ...state, lost: event.lost, touched: undefined };
  }
}

/** Each action is one atomic operation, so each event is a separate step. */
function narrate(passage: Passage<ThreadsAction, ThreadsState, ThreadsEvent>): StepDrafts {
  if (passage.entries.length === 0) return [{ caption: 'This thread has already finished.' }];
  const result = passage.after.lost?.[0] ?? 'list';
  return passage.entries.map((at) =>
    passage.stepAt(at, at.event.type === 'thread.step' ? `thread-${at.event.thread}` : result),
  );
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
      const advances = value !== END && value < NEW_NODES[thread].name;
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
export function nextText(
  { phase, level, before, after }: NextOperations[Thread],
  swap: string,
): string {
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

function buttons({ next, swap }: ThreadsState): ActionButton<ThreadsAction>[] {
  const steps = THREADS.map((thread): ActionButton<ThreadsAction> => {
    const action = { do: 'step', thread } as const;
    if (next === undefined) return { action, unavailable: 'The threads have not started.' };
    // B overtakes A just before A links its node, which provokes the race.
    const isSuggested = thread === 'B' && next.A.phase === 'cas';
    return next[thread].phase === 'done'
      ? { action, unavailable: 'This thread has finished.' }
      : { action, isSuggested };
  });
  return [...steps, { action: { do: 'begin', swap }, label: 'Start over', isManual: true }];
}
