// The state of the rows figure: the stored keys, and what has become of the latest INSERT.

import { describeBatch, type Recorded, RecordFrame } from '../../../kit/engine.ts';
import { insertStatements } from '../../../systems/sql/shop.ts';
import {
  INDEXED_COLUMNS,
  ORDERS,
  ORDERS_AT_START,
  type RowsEvent,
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

const NO_INSERT = {
  added: [],
  fate: 'volatile',
  record: undefined,
  tornAtBytes: undefined,
} as const;

export const INITIAL: RowsState = {
  indexCount: INDEXED_COLUMNS.length,
  keys: [],
  statement: insertStatements('orders', ORDERS.slice(ORDERS_AT_START, ORDERS_AT_START + 1)).join(),
  isInserting: false,
  isOff: false,
  ...NO_INSERT,
};

export function project(state: RowsState, { event }: Recorded<RowsEvent>): RowsState {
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

export function survivors({ keys, added, fate }: RowsState): readonly StoredKey[] {
  return fate === 'lost' ? keys : [...keys, ...added];
}

/** Returns the keys of the index on `column`, or of the table, in order. */
export function keysOf({ keys, added }: RowsState, column?: string): StoredKey[] {
  return [...keys, ...added]
    .filter((key) => key.column === column)
    .sort((a, b) => (a.hex < b.hex ? -1 : 1));
}

/** Returns the parts of the latest INSERT's log record. */
export function recordParts({
  record,
  added,
}: RowsState): { name: string; offset: number; sizeBytes: number }[] {
  if (record === undefined) return [];
  const batch = describeBatch(record.subarray(RecordFrame.size), RecordFrame.size);
  const entries = batch.slice(-added.length);
  return [
    { name: 'header', offset: 0, sizeBytes: entries[0]?.offset ?? record.length },
    ...entries.map(({ offset, size }, at) => ({
      name: added[at]?.column ? 'entry' : 'row',
      offset,
      sizeBytes: size,
    })),
  ];
}
