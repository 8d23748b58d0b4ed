// Scenarios for the isolation figures: two or three programs, an interleaving of their steps, and
// an isolation level. Changing any of these starts a new run.

import type { Isolation, Recorded, SerializableVerdict } from '../../../kit/engine.ts';
import type { Scenario } from '../../../kit/play/scenario.ts';
import { isolationCaption } from './caption.ts';
import { doctorsOutcome } from './doctors.ts';
import { isOrderOf, serialOrder } from './schedule.ts';
import { type Finding, STORIES, STORY_NAMES } from './stories.ts';
import { type End, type IsolationAction, type IsolationEvent, IsolationWorld } from './world.ts';

/** From weakest to strongest. */
export const LEVELS: readonly Isolation[] = ['read committed', 'snapshot', 'serializable'];

export interface IsolationState {
  readonly plan: IsolationAction;
  /** The result of each step, in execution order. */
  readonly said: readonly string[];
  /** Keyed by client index. */
  readonly ends: Readonly<Record<number, End>>;
  readonly finding: Finding | undefined;
  readonly verdict: SerializableVerdict | undefined;
}

export type IsolationScenario = Scenario<
  IsolationWorld,
  IsolationAction,
  IsolationState,
  IsolationEvent
>;

const endLabel = (end: End) => (end === 'refused' ? 'aborted' : end);

function isolationScenario(id: string, plan: IsolationAction): IsolationScenario {
  return {
    id,
    version: 1,
    seed: 1,
    script: [plan],
    create: (context) => new IsolationWorld(context),
    apply: (world, action) => world.run(action),
    initial: begun(plan),
    project,
    opening: ['Each column is a program in a transaction. The steps run from top to bottom.'],
    caption: isolationCaption,
    mark: ({ event }) =>
      event.type === 'client.end'
        ? { kind: event.end === 'committed' ? 'sync' : 'error', label: endLabel(event.end) }
        : undefined,
    label: ({ story, isolation, order }) => `${story}, ${isolation}, ${order}`,
    // The controls are on the stage, because they replace the run instead of extending it.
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
  caption: (entry, state) =>
    entry.event.type === 'check.verdict' && state.plan.story === doctors.story
      ? doctorsOutcome(state)
      : isolationCaption(entry, state),
  posed: () => ['Bob checks after Ann has committed, so he stays. What if he checks earlier?'],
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
  return { plan, said: [], ends: {}, finding: undefined, verdict: undefined };
}

function project(state: IsolationState, { event }: Recorded<IsolationEvent>): IsolationState {
  switch (event.type) {
    case 'schedule.begin':
      return begun(event.plan);
    case 'client.step':
      return { ...state, said: [...state.said, event.said] };
    case 'client.end': {
      const ends = { ...state.ends, [event.at.client]: event.end };
      return { ...state, said: [...state.said, endLabel(event.end)], ends };
    }
    case 'rule.check':
      return { ...state, finding: { holds: event.holds, found: event.found } };
    case 'check.verdict':
      return { ...state, verdict: event.verdict };
    default:
      return state;
  }
}

function parse(given: unknown): IsolationAction | undefined {
  if (typeof given !== 'object' || given === null) return undefined;
  const { do: verb, story, isolation: level, order } = given as Record<string, unknown>;
  const name = STORY_NAMES.find((one) => one === story);
  const known = LEVELS.find((one) => one === level);
  if (verb !== 'run' || !name || !known || !isOrderOf(STORIES[name], order)) return undefined;
  return { do: verb, story: name, isolation: known, order };
}
