// The scenario of the log rotation figure: a store with tiny logs that rotate often and are deleted
// after a flush.
//
// The store is opened before the first visible event, and the first write creates the first log.
// The figure omits file events that do not concern logs.

import type { EventOf, Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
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
  caption,
  mark,
  label: (action) => (action.do === 'flush' ? 'Flush to a table' : 'Write an order'),
  buttons,
  parse,
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'wal.create') + 1,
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

function caption({ event }: Recorded<StoreFigureEvent>, state: StoreState): Caption {
  switch (event.type) {
    case 'client.write':
      return [`The client writes order ${event.write}.`];
    case 'store.write.begin':
      return [`The store assigns sequence number ${event.firstSequence} to the write.`];
    case 'store.write.acknowledge':
      return ['The store acknowledges the write as ', { concept: 'durable' }, '.'];
    case 'memtable.insert':
      return ['The write is in the memtable, where readers can see it.'];
    case 'wal.create':
      return created(event);
    case 'wal.append':
      return [`The write is record ${recordCount(state, event.log)} of log ${event.log}.`];
    case 'wal.sync':
      return [`Log ${event.log} is synced up to byte ${event.size}.`];
    default:
      return fileCaption(event, state);
  }
}

function created({ log, previousLog, previousEndBytes }: EventOf<'wal.create'>): Caption {
  if (previousLog === 0) return [`Log ${log} is the store’s first log.`];
  return [
    `The header of log ${log} records that the previous log, ${previousLog}, ended at byte ${previousEndBytes}.`,
  ];
}

function recordCount({ logs }: StoreState, log: number): number {
  return logs.find(({ number }) => number === log)?.records.length ?? 0;
}

function fileCaption(event: StoreFigureEvent, state: StoreState): Caption {
  switch (event.type) {
    case 'file.create':
      return logCreated(event.file, state);
    case 'file.append':
      return [
        event.offset === 0
          ? `The store writes a header of ${event.bytes.length} bytes to `
          : `The store appends ${event.bytes.length} bytes to `,
        { code: event.file },
        '.',
      ];
    case 'file.sync':
      return ['The store syncs ', { code: event.file }, '.'];
    case 'file.durable':
      return [
        `${event.durableBytes} bytes of `,
        { code: event.file },
        ' are ',
        { concept: 'durable' },
        '.',
      ];
    case 'file.delete':
      return [{ code: event.file }, ' is deleted.'];
    case 'store.obsolete':
      return [{ code: event.file }, ' is obsolete, because its writes are now in a table.'];
    default:
      return flushCaption(event, state);
  }
}

function logCreated(name: string, { logs, files }: StoreState): Caption {
  const before = files.files.findLast((file) => file.name !== name);
  if (logs.length === 0 || before === undefined)
    return ['The first write creates a log, ', { code: name }, '.'];
  const why =
    before.size >= LOG_BYTES
      ? ` has reached ${before.size} bytes (limit ${LOG_BYTES}), so the store creates `
      : ' belongs to the memtable being flushed, so the store creates ';
  return [{ code: before.name }, why, { code: name }, '.'];
}

function flushCaption(event: StoreFigureEvent, { memtable, frozen }: StoreState): Caption {
  switch (event.type) {
    case 'memtable.freeze':
      return [
        `The memtable is frozen with ${event.entries} entries, and a new one accepts writes.`,
      ];
    case 'store.flush.begin':
      return [`The ${frozen.length} entries in memory are written to table ${event.table}.`];
    case 'table.finish':
      return [`Table ${event.table} is written: ${event.entries} entries, ${event.size} bytes.`];
    case 'manifest.edit':
      return [
        `One manifest record adds table ${event.added.join(', ')} and marks logs before ${event.logNumber} as obsolete.`,
      ];
    case 'store.flush.end':
      return [`The flush is complete, and ${memtable.length} entries remain in memory.`];
    case 'client.refused':
      return [event.message];
    default:
      return [event.type];
  }
}
