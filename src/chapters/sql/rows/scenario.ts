// Scenario: an INSERT becomes keys and then one log record, which a power cut keeps or loses whole.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, CUT, integer } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Scenario } from '../../../kit/play/scenario.ts';
import { plural } from '../../../kit/ui/format.ts';
import { insertStatements } from '../../../kit/worlds/sql/shop.ts';
import { caption, narrate } from './story.ts';
import {
  INDEXED_COLUMNS,
  ORDERS,
  ORDERS_AT_START,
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
  readonly isInserting: boolean;
  readonly isOff: boolean;
}

export type RowsScenario = Scenario<RowsWorld, RowsAction, RowsState, RowsEvent>;

const NO_INSERT = {
  added: [],
  fate: 'volatile',
  record: undefined,
  tornAtBytes: undefined,
} as const;

const LABELS = {
  insert: 'Insert an order',
  interrupt: 'Crash mid-INSERT',
  cut: 'Cut the power',
  restart: 'Restart',
};

export const rows: RowsScenario = {
  id: 'rows',
  version: 1,
  seed: 1,
  script: firstInsert(INDEXED_COLUMNS.length),
  create: (context) => new RowsWorld(context),
  apply: (world, action) => world.apply(action),
  cutPower: (world) => world.cut(),
  initial: {
    indexCount: INDEXED_COLUMNS.length,
    keys: [],
    statement: insertStatements(
      'orders',
      ORDERS.slice(ORDERS_AT_START, ORDERS_AT_START + 1),
    ).join(),
    isInserting: false,
    isOff: false,
    ...NO_INSERT,
  },
  project,
  opening: ['The database is empty.'],
  narrate,
  caption,
  mark: ({ event }) => {
    if (event.type === 'file.append') return { kind: 'write', label: 'log record' };
    if (event.type === 'file.durable') return { kind: 'sync', label: 'sync' };
    return event.type === 'power.cut' ? { kind: 'crash', label: 'power cut' } : undefined;
  },
  label: (action) =>
    action.do === 'create' ? plural(action.indexCount, 'index', 'indexes') : LABELS[action.do],
  buttons,
  parse: actionParser<RowsAction>({
    create: { indexCount: integer(0, INDEXED_COLUMNS.length) },
    insert: {},
    interrupt: {},
    restart: {},
    cut: CUT,
  }),
  poster: () => 1,
  prompt: () => [
    'The table has two indexes, whose entries point to its rows. Insert an order, and count the keys that it writes.',
  ],
};

export function firstInsert(indexCount: number): RowsAction[] {
  return [{ do: 'create', indexCount }, { do: 'insert' }];
}

function project(state: RowsState, { event }: Recorded<RowsEvent>): RowsState {
  switch (event.type) {
    case 'shop.create':
      return { ...state, indexCount: event.indexCount, keys: event.keys };
    case 'sql.statement':
      return {
        ...state,
        ...NO_INSERT,
        keys: survivors(state),
        statement: event.text,
        isInserting: true,
      };
    case 'shop.key':
      return { ...state, added: [...state.added, event.key] };
    case 'file.append':
      return { ...state, record: event.bytes };
    case 'file.durable':
      return { ...state, fate: 'durable' };
    case 'sql.result':
      return { ...state, isInserting: false };
    case 'power.cut':
      return { ...state, isInserting: false, isOff: true };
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

function buttons(state: RowsState): ActionButton<RowsAction>[] {
  const insert = { action: { do: 'insert' } } as const;
  if (state.isOff)
    return [{ ...insert, unavailable: 'The power is off.' }, { action: { do: 'restart' } }];
  const isFull = survivors(state).filter(({ column }) => !column).length >= ORDERS.length;
  // An INSERT that is in progress is cut at the current event. Otherwise, the button starts one.
  const crash = { do: state.isInserting || isFull ? 'cut' : 'interrupt' } as const;
  return [
    { ...insert, unavailable: isFull ? 'The figure is full.' : undefined },
    {
      action: crash,
      label: state.isInserting ? LABELS.interrupt : undefined,
      kind: 'fault',
      isSuggested: state.fate === 'durable' && !state.isInserting,
    },
  ];
}
