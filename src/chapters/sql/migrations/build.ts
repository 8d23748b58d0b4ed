// Scenario: an online index build that races with writers and power cuts.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Mark, Scenario } from '../../../kit/play/scenario.ts';
import { type BuildAction, type BuildEvent, BuildWorld, SHOP, type Stored } from './build-world.ts';

export interface BuildState extends Stored {
  /** The orders in the latest batch. */
  readonly batch: readonly number[];
  /** The totals that the batch read. */
  readonly batchTotals: readonly number[];
  readonly batchIs: 'open' | 'committed' | 'aborted' | 'lost' | undefined;
  /** Whether the CREATE INDEX statement is running. */
  readonly isRunning: boolean;
}

export const STEP: BuildAction = { do: 'step' };
export const CRASH: BuildAction = { do: 'crash' };
export const update = (id: number): BuildAction => ({ do: 'update', id });
export const stepped = (count: number): BuildAction[] => Array(count).fill(STEP);

/** Adds the index, commits one batch, and reads the second. */
export const MIDWAY = stepped(4);
/** An update that starts before the index exists, and commits after the backfill has passed it. */
export const SLOW_WRITER: BuildAction[] = [{ do: 'start', id: 2 }, ...stepped(3), { do: 'finish' }];

const MARKS: Partial<Record<BuildEvent['type'], Mark>> = {
  'build.add': { kind: 'fork', label: 'write-only' },
  'batch.commit': { kind: 'sync', label: 'a batch commits' },
  'batch.abort': { kind: 'error', label: 'a batch aborts' },
  'build.crash': { kind: 'crash', label: 'power cut' },
  'build.publish': { kind: 'fork', label: 'readable' },
};

const OPENING: Caption = ['The table has eight orders and no index on their totals.'];

export const indexBuild: Scenario<BuildWorld, BuildAction, BuildState, BuildEvent> = {
  id: 'index-build',
  version: 1,
  seed: 1,
  script: [...MIDWAY, update(5), ...stepped(4), CRASH, ...stepped(5)],
  create: ({ seed, trace }) => new BuildWorld(seed, trace),
  apply: (world, action) => world.apply(action),
  initial: {
    state: 'absent',
    orders: [],
    position: undefined,
    batch: [],
    batchTotals: [],
    batchIs: undefined,
    isRunning: false,
  },
  project,
  opening: OPENING,
  caption,
  mark: ({ event }) => MARKS[event.type],
  label(action) {
    if ('id' in action) return `Update order ${action.id}`;
    return { step: 'Continue building', crash: 'Cut the power', finish: 'Commit the update' }[
      action.do
    ];
  },
  buttons: ({ state }) => [
    { action: STEP, ...(state === 'readable' && { unavailable: 'The index is complete.' }) },
    { action: CRASH, kind: 'fault' },
  ],
  parse,
  poster: () => 1 + MIDWAY.length,
  posed: ({ batch }) => [
    `The backfill has read ${ordersText(batch)}, but has not committed their entries. Can you leave a wrong entry in the index?`,
  ],
};

function project(previous: BuildState, { event }: Recorded<BuildEvent>): BuildState {
  const state = { ...previous, ...event.stored };
  switch (event.type) {
    case 'build.add':
    case 'build.resume':
      return { ...state, batch: [], batchIs: undefined, isRunning: true };
    case 'build.publish':
      return { ...state, batch: [], batchIs: undefined, isRunning: false };
    case 'build.crash':
      return { ...state, batchIs: state.batchIs === 'open' ? 'lost' : undefined, isRunning: false };
    case 'batch.read': {
      const batchTotals = event.ids.map((id) => state.orders[id - 1]?.total ?? 0);
      return { ...state, batch: event.ids, batchTotals, batchIs: 'open' };
    }
    case 'batch.commit':
      return { ...state, batchIs: 'committed' };
    case 'batch.abort':
      return { ...state, batchIs: 'aborted' };
    default:
      return state;
  }
}

function caption({ event }: Recorded<BuildEvent>, state: BuildState): Caption {
  const batch = ordersText(state.batch);
  switch (event.type) {
    case 'build.open':
      return OPENING;
    case 'build.add':
      return ['The index is now write-only: every writer maintains it, but no query uses it.'];
    case 'batch.read':
      return [`The backfill reads ${batch}, and prepares the index entries in a transaction.`];
    case 'batch.commit':
      return [
        `The entries for ${batch} are `,
        { concept: 'committed' },
        ', together with the position of the backfill.',
      ];
    case 'batch.abort':
      return [
        { concept: 'corrupt', text: 'The batch aborts' },
        ', because an order changed after it was read. The backfill will retry with a smaller batch.',
      ];
    case 'build.crash':
      return crashCaption(state);
    case 'build.resume':
      return [
        { code: 'CREATE INDEX' },
        ' runs again, finds the unfinished index, and continues at the saved position.',
      ];
    case 'build.publish':
      return ['Every order has one correct entry, and the index is now readable by queries.'];
    case 'writer.start':
      return [
        `A slow writer reads the table’s definition and updates order ${event.id}, but does not commit yet.`,
      ];
    case 'writer.abort':
      return [
        { concept: 'corrupt', text: 'The slow writer aborts' },
        `, because a key that it read, such as the table’s definition, has changed. Order ${event.id} keeps its total.`,
      ];
    case 'writer.commit':
      return updateCaption(event.id, state);
  }
}

function crashCaption({ state, batchIs }: BuildState): Caption {
  const restarted = 'The power fails and the database restarts.';
  if (state !== 'write-only') return [`${restarted} No build was in progress.`];
  return batchIs === 'lost'
    ? [
        `${restarted} The open batch is `,
        { concept: 'lost' },
        ', but the committed entries and the position survive.',
      ]
    : [`${restarted} The committed entries and the position survive.`];
}

function updateCaption(id: number, { state, batch, batchIs }: BuildState): Caption {
  if (state === 'absent')
    return [`A writer updates order ${id}. There is no index to maintain yet.`];
  const isStale = batchIs === 'open' && batch.includes(id);
  return [
    `A writer updates order ${id} and writes its index entry.`,
    isStale ? ' The open batch still holds the old total.' : '',
  ];
}

function ordersText(ids: readonly number[]): string {
  return ids.length === 1 ? `order ${ids[0]}` : `orders ${ids[0]} to ${ids.at(-1)}`;
}

function parse(given: unknown): BuildAction | undefined {
  const { do: verb, id } = (given ?? {}) as Record<string, unknown>;
  if (verb === 'step' || verb === 'crash' || verb === 'finish') return { do: verb };
  const isOrder = typeof id === 'number' && Number.isInteger(id) && id >= 1 && id <= SHOP.orders;
  return (verb === 'update' || verb === 'start') && isOrder ? { do: verb, id } : undefined;
}
