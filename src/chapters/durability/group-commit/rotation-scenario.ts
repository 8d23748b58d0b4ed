// The scenario of the log rotation figure: a store with tiny logs that rotate often and are deleted
// after a flush.
//
// The store is opened before the first visible event, and the first write creates the first log.
// The figure omits file events that do not concern logs.

import type { Recorded } from '../../../kit/engine.ts';
import type { ActionButton, Context, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { NO_STORE, projectStore, type StoreState } from '../../../kit/worlds/projections/store.ts';
import {
  applyStoreAction,
  createStoreWorld,
  parseStoreAction,
  type StoreAction,
  type StoreFigureEvent,
  type StoreWorld,
} from '../../../kit/worlds/store/world.ts';
import { caption, narrate } from './rotation-story.ts';

export type RotationAction = Extract<StoreAction, { do: 'write' | 'flush' }>;

/** The log size limit. The engine's default is 16 MiB. */
export const LOG_BYTES = 256;
const WRITES_MAX = 24;
const CUSTOMERS = ['ann', 'bob', 'cy', 'dee', 'eve'];

interface World {
  readonly store: StoreWorld;
}

function order(number: number): RotationAction {
  const customer = CUSTOMERS[number % CUSTOMERS.length] as string;
  return {
    do: 'write',
    operations: [[customer, `order ${number}: crab`]],
    sync: 'full',
  };
}

function create({ seed, trace, stamp }: Context<StoreFigureEvent>): World {
  let begun = false;
  const onEvent = (event: StoreFigureEvent) => {
    if (begun && isShown(event)) trace(event);
  };
  const sizes = { logBytes: LOG_BYTES, memtableBytes: 1 << 20, blockBytes: 128 };
  const store = createStoreWorld({ seed, trace: onEvent, stamp }, sizes);
  begun = true;
  return { store };
}

/** Filters out events that other pages cover, such as those about files other than logs. */
function isShown(event: StoreFigureEvent): boolean {
  if ('file' in event) return String(event.file).endsWith('.wal');
  if (event.type === 'manifest.edit') return event.added.length > 0;
  return !/^(directory|superblock|manifest\.(create|load)|table\.(create|block|bloom|open))/.test(
    event.type,
  );
}

export const rotation: Scenario<World, RotationAction, StoreState, StoreFigureEvent> = {
  id: 'rotation',
  version: 1,
  seed: 1,
  script: [...Array.from({ length: 10 }, (_, number) => order(number)), { do: 'flush' }, order(10)],
  create,
  apply: ({ store }, action) => applyStoreAction(store, action),
  initial: { ...NO_STORE, phase: 'running' },
  project: projectStore,
  opening: ['A client is about to write orders to a store whose logs hold a few hundred bytes.'],
  narrate,
  caption,
  mark,
  label: (action) => (action.do === 'flush' ? 'Flush to a table' : 'Write an order'),
  buttons,
  parse,
  // Just before the write that causes the first rotation.
  poster(entries) {
    const rotated = entries.findIndex(
      ({ event }) => event.type === 'wal.create' && event.previousLog > 0,
    );
    return entries.slice(0, rotated).findLastIndex(({ event }) => event.type === 'client.write');
  },
  prompt: () => [`The log has reached the limit of ${LOG_BYTES} bytes. Write another order.`],
};

function parse(given: unknown): RotationAction | undefined {
  const action = parseStoreAction(given);
  return action?.do === 'write' || action?.do === 'flush' ? action : undefined;
}

function buttons({ writes, memtable }: StoreState): ActionButton<RotationAction>[] {
  const full = { unavailable: 'The figure is full.' };
  const empty = { unavailable: 'Nothing is in memory.' };
  return [
    { action: order(writes.length), ...(writes.length >= WRITES_MAX && full) },
    { action: { do: 'flush' }, ...(memtable.length === 0 && empty) },
  ];
}

function mark({ event }: Recorded<StoreFigureEvent>): Mark | undefined {
  switch (event.type) {
    case 'client.write':
      return { kind: 'write', label: `order ${event.write}` };
    case 'wal.create':
      return { kind: 'fork', label: `log ${event.log} begins` };
    case 'store.flush.end':
      return { kind: 'sync', label: `table ${event.table} is part of the database` };
    default:
      return undefined;
  }
}
