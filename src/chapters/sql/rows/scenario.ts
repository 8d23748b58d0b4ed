// Scenario: an INSERT becomes keys and then one log record, which a power cut keeps or loses whole.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { ActionButton, Scenario } from '../../../kit/play/scenario.ts';
import { plural } from '../../../kit/ui/format.ts';
import {
  INDEXED_COLUMNS,
  ORDERS,
  type RowsAction,
  type RowsEvent,
  RowsWorld,
  type StoredKey,
} from './world.ts';

export interface RowsState {
  readonly indexCount: number;
  /** The keys of earlier statements. */
  readonly keys: readonly StoredKey[];
  readonly statement: string;
  /** The keys of the latest INSERT, in the order of its writes. */
  readonly added: readonly StoredKey[];
  /** The state of the added keys and of their log record. */
  readonly fate: 'volatile' | 'durable' | 'lost';
  readonly record: Uint8Array | undefined;
  /** If a power cut tore the record, the number of its leading bytes that reached the disk. */
  readonly tornAtBytes: number | undefined;
  readonly isOff: boolean;
}

export type RowsScenario = Scenario<RowsWorld, RowsAction, RowsState, RowsEvent>;

const NO_INSERT = {
  statement: '',
  added: [],
  fate: 'volatile',
  record: undefined,
  tornAtBytes: undefined,
} as const;

const LABELS = { insert: 'Insert an order', cut: 'Cut the power', restart: 'Restart' };

export const rows: RowsScenario = {
  id: 'rows',
  version: 1,
  seed: 1,
  script: firstInsert(INDEXED_COLUMNS.length),
  create: (context) => new RowsWorld(context),
  apply: (world, action) => world.apply(action),
  cut: (world) => world.cut(),
  initial: { indexCount: INDEXED_COLUMNS.length, keys: [], isOff: false, ...NO_INSERT },
  project,
  opening: ['The database is empty.'],
  caption,
  mark: ({ event }) => {
    if (event.type === 'file.append') return { kind: 'write', label: 'log record' };
    if (event.type === 'file.durable') return { kind: 'sync', label: 'sync' };
    return event.type === 'power.cut' ? { kind: 'crash', label: 'power cut' } : undefined;
  },
  label: (action) =>
    action.do === 'create' ? plural(action.indexCount, 'index', 'indexes') : LABELS[action.do],
  buttons,
  parse,
  poster: beforeFirstSync,
  posed: ({ added }) => [
    `One INSERT wrote ${added.length} keys. If the power fails now, can the row survive without its index entries?`,
  ],
};

export function firstInsert(indexCount: number): RowsAction[] {
  return [{ do: 'create', indexCount }, { do: 'insert' }];
}

/** Returns the cursor at which the first record is written but not yet durable. */
export function beforeFirstSync(entries: readonly Recorded<RowsEvent>[]): number {
  return entries.findIndex(({ event }) => event.type === 'file.append') + 1;
}

function project(state: RowsState, { event }: Recorded<RowsEvent>): RowsState {
  switch (event.type) {
    case 'shop.create':
      return { ...state, indexCount: event.indexCount, keys: event.keys };
    case 'sql.statement':
      return { ...state, ...NO_INSERT, keys: survivors(state), statement: event.text };
    case 'shop.key':
      return { ...state, added: [...state.added, event.key] };
    case 'file.append':
      return { ...state, record: event.bytes };
    case 'file.durable':
      return { ...state, fate: 'durable' };
    case 'sql.result':
      return state;
    case 'power.cut':
      return { ...state, isOff: true };
    case 'power.file': {
      const tornAt = state.record?.findIndex((byte, offset) => byte !== event.tail[offset]) ?? -1;
      return tornAt < 0 ? state : { ...state, tornAtBytes: tornAt };
    }
    case 'shop.recover': {
      const isAdded = (key: StoredKey) => state.added.some(({ hex }) => hex === key.hex);
      const fate = event.keys.some(isAdded) ? 'durable' : 'lost';
      return { ...state, isOff: false, fate, keys: event.keys.filter((key) => !isAdded(key)) };
    }
  }
}

function survivors({ keys, added, fate }: RowsState): readonly StoredKey[] {
  return fate === 'lost' ? keys : [...keys, ...added];
}

function caption({ event }: Recorded<RowsEvent>, state: RowsState): Caption {
  switch (event.type) {
    case 'shop.create':
      return [
        `The table has ${plural(rowCount(event.keys), 'row')} and ${plural(event.indexCount, 'index', 'indexes')}, so it is stored as ${event.keys.length} keys.`,
      ];
    case 'sql.statement':
      return ['The client inserts one order.'];
    case 'shop.key':
      return keyCaption(event.key);
    case 'file.append':
      return [
        `The commit appends ${plural(state.added.length, 'key')} to the log as one record of ${event.bytes.length} bytes, which is still `,
        { concept: 'volatile' },
        '.',
      ];
    case 'file.durable':
      return ['The log is synced, so the record is ', { concept: 'durable' }, '.'];
    case 'sql.result':
      return ['The INSERT returns. From now on, the order survives any power cut.'];
    case 'power.cut':
      return ['The power fails, and everything in memory is gone. Restart to see what survived.'];
    case 'power.file':
      return [`Only the first ${state.tornAtBytes} bytes of the record reached the disk intact.`];
    case 'shop.recover':
      return recoveryCaption(state);
  }
}

function keyCaption({ column, values }: StoredKey): Caption {
  if (column === undefined)
    return [`The row’s key is its primary key, ${values[0]}. The other columns are the value.`];
  return [
    'The index on ',
    { code: column },
    ` gets a key made of that column, ${values[0]}, and the primary key, ${values[1]}.`,
  ];
}

function recoveryCaption({ added, fate, record, indexCount }: RowsState): Caption {
  const order = indexCount === 0 ? 'The row is ' : 'The row and its index entries are all ';
  if (added.length === 0) return ['Recovery replays the log and restores every committed key.'];
  if (fate === 'durable') return ['Recovery replays the record. ', order, { concept: fate }, '.'];
  const reason = record
    ? 'The torn record fails its checksum, so recovery discards it. '
    : 'Nothing was logged yet. ';
  return [reason, order, { concept: 'lost' }, ', and the INSERT never returned.'];
}

function buttons(state: RowsState): ActionButton<RowsAction>[] {
  const isFull = rowCount(survivors(state)) >= ORDERS.length;
  const unavailable = state.isOff ? 'The power is off.' : isFull && 'The figure is full.';
  return [
    { action: { do: 'insert' }, ...(unavailable && { unavailable }) },
    state.isOff ? { action: { do: 'restart' } } : { action: { do: 'cut' }, kind: 'fault' },
  ];
}

function rowCount(keys: readonly StoredKey[]): number {
  return keys.filter(({ column }) => column === undefined).length;
}

function parse(given: unknown): RowsAction | undefined {
  if (typeof given !== 'object' || given === null) return undefined;
  const { do: verb, indexCount, after } = given as Record<string, unknown>;
  if (verb === 'insert' || verb === 'restart') return { do: verb };
  if (verb === 'create')
    return indexCount === 0 || indexCount === 1 || indexCount === 2
      ? { do: verb, indexCount }
      : undefined;
  if (verb !== 'cut') return undefined;
  if (after === undefined) return { do: verb };
  return Number.isInteger(after) && Number(after) >= 1
    ? { do: verb, after: Number(after) }
    : undefined;
}
