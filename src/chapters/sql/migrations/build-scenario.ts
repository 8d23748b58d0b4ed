// Scenario: an online index build that races with writers and power cuts.

import type { Recorded } from '../../../kit/engine.ts';
import { integer } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { BUILD_EVENTS, batchText, narrate, OPENING } from './build-story.ts';
import {
  type BuildAction,
  type BuildEvent,
  type BuildState,
  BuildWorld,
  INCREMENT,
  SHOP,
} from './build-world.ts';

export const STEP: BuildAction = { do: 'step' };
export const CRASH: BuildAction = { do: 'crash' };
export const update = (id: number): BuildAction => ({ do: 'update', id });
export const stepped = (count: number): BuildAction[] => Array(count).fill(STEP);

/** Adds the index, commits one batch, and reads the second. */
export const MIDWAY = stepped(4);
/** An update that starts before the index exists, and commits after the backfill has passed it. */
export const SLOW_WRITER: BuildAction[] = [{ do: 'start', id: 2 }, ...stepped(3), { do: 'finish' }];

const UPDATE = {
  label: ({ id }: { id: number }) => `Update order ${id}`,
  fields: { id: integer(1, SHOP.orders) },
};

export const indexBuild = defineScenario<BuildWorld, BuildAction, BuildState, BuildEvent>({
  id: 'index-build',
  script: [...MIDWAY, update(5), ...stepped(4), CRASH, ...stepped(4)],
  actions: {
    step: 'Continue building',
    crash: 'Cut the power',
    finish: 'Commit the update',
    update: UPDATE,
    race: UPDATE,
    start: UPDATE,
  },
  create: ({ seed, trace }) => new BuildWorld(seed, trace),
  initial: {
    state: 'absent',
    orders: [],
    position: undefined,
    batch: [],
    batchTotals: [],
    batchIs: undefined,
    isRunning: false,
    writer: undefined,
    slowWrite: undefined,
  },
  project,
  opening: OPENING,
  narrate,
  events: BUILD_EVENTS,
  buttons,
  poster: () => 1 + MIDWAY.length,
  prompt: ({ batch }) =>
    `The index build has read a batch, ${batchText(batch)}, but not committed it. Try to corrupt the index: update order ${batch[1]}, or press another.`,
});

/** The update is of an order in the open batch, or else of the next order that a batch will read. */
function buttons(now: BuildState): ActionButton<BuildAction>[] {
  const { state, batch, batchIs, position = 0, isRunning, writer } = now;
  const raced = batchIs === 'open' ? (batch[1] ?? batch[0]) : undefined;
  return [
    { action: raced ? { do: 'race', id: raced } : update(Math.min(position + 1, SHOP.orders)) },
    {
      action: STEP,
      label: state === 'write-only' && !isRunning ? 'Resume building' : undefined,
      unavailable: state === 'readable' ? 'The index is complete.' : undefined,
      isSuggested: raced === undefined || writer !== undefined,
    },
    { action: CRASH, kind: 'fault' },
  ];
}

function project(previous: BuildState, { event }: Recorded<BuildEvent>): BuildState {
  const state = { ...previous, ...event.stored };
  switch (event.type) {
    case 'build.add':
    case 'build.resume':
      return { ...state, batch: [], batchIs: undefined, isRunning: true };
    case 'build.publish':
      return { ...state, batch: [], batchIs: undefined, isRunning: false };
    case 'build.crash':
      return {
        ...state,
        batchIs: state.batchIs === 'open' ? 'lost' : undefined,
        isRunning: false,
        writer: state.writer?.is === 'pending' ? undefined : state.writer,
      };
    case 'batch.read': {
      const batchTotals = event.ids.map((id) => state.orders[id - 1]?.total ?? 0);
      return { ...state, batch: event.ids, batchTotals, batchIs: 'open' };
    }
    case 'batch.commit':
      return { ...state, batchIs: 'committed' };
    case 'batch.abort':
      return { ...state, batchIs: 'aborted' };
    case 'writer.commit':
      return { ...state, writer: { id: event.id, is: 'committed' } };
    case 'writer.start': {
      const total = (state.orders[event.id - 1]?.total ?? 0) + INCREMENT;
      const slowWrite = { total, state: state.state };
      return { ...state, writer: { id: event.id, is: 'pending' }, slowWrite };
    }
    case 'writer.abort':
      return { ...state, writer: { id: event.id, is: 'aborted' } };
    default:
      return state;
  }
}
