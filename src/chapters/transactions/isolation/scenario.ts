// Scenarios for the isolation figures: two or three programs, an interleaving of their steps, and
// an isolation level. Changing any of these starts a new run.

import type { Isolation, Recorded, SerializableVerdict } from '../../../kit/engine.ts';
import { actionParser, matching, oneOf } from '../../../kit/play/action-schema.ts';
import type { Context, Scenario } from '../../../kit/play/scenario.ts';
import type { Passage } from '../../../kit/play/steps.ts';
import { isolationCaption, narrateSchedule } from './caption.ts';
import { narrateDoctors } from './doctors.ts';
import { isOrderOf, serialOrder } from './schedule.ts';
import { type Finding, STORIES, STORY_NAMES } from './stories.ts';
import { type End, type IsolationAction, type IsolationEvent, runSchedule } from './world.ts';

/** From weakest to strongest. */
export const LEVELS: readonly Isolation[] = ['read committed', 'snapshot', 'serializable'];

export interface IsolationState {
  readonly plan: IsolationAction;
  /** The result of each step, in execution order. */
  readonly results: readonly string[];
  /** Keyed by client index. */
  readonly ends: Readonly<Record<number, End>>;
  readonly finding: Finding | undefined;
  readonly verdict: SerializableVerdict | undefined;
}

export type IsolationScenario = Scenario<
  Context<IsolationEvent>,
  IsolationAction,
  IsolationState,
  IsolationEvent
>;

export type IsolationPassage = Passage<IsolationAction, IsolationState, IsolationEvent>;

const endLabel = (end: End) => (end === 'refused' ? 'aborted' : end);

function isolationScenario(id: string, plan: IsolationAction): IsolationScenario {
  return {
    id,
    version: 1,
    seed: 1,
    script: [plan],
    create: (context) => context,
    apply: runSchedule,
    initial: begun(plan),
    project,
    opening: ['Each column is a program in a transaction. The steps run from top to bottom.'],
    narrate: narrateSchedule,
    caption: isolationCaption,
    mark: ({ event }) =>
      event.type === 'client.end'
        ? { kind: event.end === 'committed' ? 'sync' : 'error', label: endLabel(event.end) }
        : undefined,
    label: ({ story, isolation, order }) => `${story}, ${isolation}, ${order}`,
    // The figure's controls replace the run instead of extending it.
    buttons: () => [],
    parse,
  };
}

const doctors: IsolationAction = {
  do: 'run',
  story: 'Write skew',
  isolation: 'snapshot',
  order: serialOrder(STORIES['Write skew']),
};

/** Starts with the two doctors in serial order. The reader interleaves their steps. */
export const isolation: IsolationScenario = {
  ...isolationScenario('isolation', doctors),
  narrate: (passage) =>
    passage.action.story === doctors.story ? narrateDoctors(passage) : narrateSchedule(passage),
  prompt: () => [
    'Bob checks after Ann has committed, so he stays. Press “Overlap” to have both check before either commits.',
  ],
};

/** The interleaving in which both doctors leave. */
export const BOTH_LEAVE: IsolationAction = { ...doctors, order: STORIES['Write skew'].order };

export const anomalies = isolationScenario('anomalies', {
  do: 'run',
  story: 'Lost update',
  isolation: 'read committed',
  order: STORIES['Lost update'].order,
});

function begun(plan: IsolationAction): IsolationState {
  return { plan, results: [], ends: {}, finding: undefined, verdict: undefined };
}

function project(state: IsolationState, { event }: Recorded<IsolationEvent>): IsolationState {
  switch (event.type) {
    case 'schedule.begin':
      return begun(event.plan);
    case 'client.step':
      return { ...state, results: [...state.results, event.result] };
    case 'client.end': {
      const ends = { ...state.ends, [event.at.client]: event.end };
      return { ...state, results: [...state.results, endLabel(event.end)], ends };
    }
    case 'rule.check':
      return { ...state, finding: { holds: event.holds, found: event.found } };
    case 'check.verdict':
      return { ...state, verdict: event.verdict };
    default:
      return state;
  }
}

const parseFields = actionParser<IsolationAction>({
  run: { story: oneOf(STORY_NAMES), isolation: oneOf(LEVELS), order: matching(/^[a-c]{1,9}$/) },
});

function parse(given: unknown): IsolationAction | undefined {
  const plan = parseFields(given);
  return plan && isOrderOf(STORIES[plan.story], plan.order) ? plan : undefined;
}
