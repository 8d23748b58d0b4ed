// State of the memtable figure: the contents of the memtable, the frozen memtable and each table in
// level 0, the logs, and the progress of a lookup.
//
//     memtable.insert ──> memtable ──memtable.freeze──> frozen
//                                                         │ table.block.write, table.finish
//     manifest.edit: table is live, log is obsolete <─────┘

import type { EventOf, Recorded } from '../../../kit/engine.ts';
import { compareBytes, text, utf8 } from '../../../kit/engine.ts';
import type { Row } from '../../../systems/store/tables.ts';
import type { MemtableFigureEvent } from './world.ts';

export type Write = Pick<Row, 'key' | 'value'>;

export interface LogContents {
  readonly number: number;
  readonly records: readonly Row[];
}

export interface MemtableContents {
  readonly number: number;
  /** Sorted by key, newest version first. A range delete sorts by its start key. */
  readonly rows: readonly Row[];
}

export interface TableContents {
  readonly number: number;
  readonly rows: readonly Row[];
  /** True once the manifest lists the table, which makes it part of the database. */
  readonly isInManifest: boolean;
}

/** A memtable or table that a lookup has checked. */
export interface Probe {
  /** `memtable 2` or `table 4`. */
  readonly place: string;
  readonly answer: EventOf<'lookup.ask'>['answer'];
  readonly ends: boolean;
}

export interface Lookup {
  readonly key: string;
  readonly asked: readonly Probe[];
  /** The result: undefined while the lookup is in progress, and null if the key is absent. */
  readonly value: string | null | undefined;
}

export interface MemtableState {
  readonly isOff: boolean;
  readonly memtable: MemtableContents;
  readonly frozen: MemtableContents | undefined;
  readonly logs: readonly LogContents[];
  /** The record that has been appended to the newest log, until a sync stores it. */
  readonly unsynced: Row | undefined;
  /** The logs that a flush has deleted since the last write. */
  readonly deletedLogs: readonly LogContents[];
  /** The number of the oldest log that the manifest says to replay. */
  readonly firstLog: number;
  /** Newest first. */
  readonly tables: readonly TableContents[];
  /** The number of the table that a flush is writing. */
  readonly flushingTo: number | undefined;
  readonly lookup: Lookup | undefined;
  readonly writes: readonly Write[];
  readonly lastSequence: number;
  /** Set from a restart until the next write or freeze, while the memtable holds only replayed entries. */
  readonly isReplayed: boolean;
}

export const NO_STORE: MemtableState = {
  isOff: true,
  memtable: { number: 1, rows: [] },
  frozen: undefined,
  logs: [],
  unsynced: undefined,
  deletedLogs: [],
  firstLog: 0,
  tables: [],
  flushingTo: undefined,
  lookup: undefined,
  writes: [],
  lastSequence: 0,
  isReplayed: false,
};

export function project(
  state: MemtableState,
  { event }: Recorded<MemtableFigureEvent>,
): MemtableState {
  if (event.type.startsWith('client.')) return projectClient(state, event);
  if (/^(store\.open|power|manifest\.load|wal\.replay)/.test(event.type))
    return projectRecovery(state, event);
  if (/^(table|file|manifest|store\.flush)/.test(event.type)) return projectFlush(state, event);
  return projectMemory(state, event);
}

function projectClient(state: MemtableState, event: MemtableFigureEvent): MemtableState {
  switch (event.type) {
    case 'client.write':
    case 'client.delete-range': {
      const [key, value] = 'operations' in event ? event.operations[0]! : ['range', null];
      const writes = [...state.writes, { key, value }];
      return { ...state, writes, deletedLogs: [], lookup: undefined, isReplayed: false };
    }
    case 'client.get':
      return { ...state, lookup: { key: event.key, asked: [], value: undefined } };
    case 'client.read':
      return state.lookup ? { ...state, lookup: { ...state.lookup, value: event.value } } : state;
    case 'client.contents': {
      const { table: number, rows } = event;
      const tables = state.tables.map((one) => (one.number === number ? { ...one, rows } : one));
      return { ...state, tables };
    }
    default:
      return state;
  }
}

function projectMemory(state: MemtableState, event: MemtableFigureEvent): MemtableState {
  const { memtable, lookup, logs, writes } = state;
  switch (event.type) {
    case 'wal.create':
      return { ...state, logs: [...logs, { number: event.log, records: [] }], deletedLogs: [] };
    case 'wal.append':
      return { ...state, unsynced: { ...writes.at(-1)!, sequence: state.lastSequence + 1 } };
    case 'wal.sync':
      return stored(state);
    case 'memtable.insert': {
      const value = event.kind === 'delete' ? null : text(event.value);
      return inserted(state, { key: text(event.key), sequence: event.sequence, value });
    }
    case 'memtable.range-delete': {
      const { start, end, sequence } = event;
      return inserted(state, { key: text(start), sequence, value: null, end: text(end) });
    }
    case 'memtable.freeze': {
      const next = { number: memtable.number + 1, rows: [] };
      return { ...state, frozen: memtable, memtable: next, lookup: undefined, isReplayed: false };
    }
    case 'lookup.ask': {
      if (!lookup) return state;
      const { run, number, answer, ends } = event;
      const asked = [...lookup.asked, { place: `${run} ${number}`, answer, ends }];
      return { ...state, lookup: { ...lookup, asked } };
    }
    default:
      return state;
  }
}

function projectFlush(state: MemtableState, event: MemtableFigureEvent): MemtableState {
  switch (event.type) {
    case 'store.flush.begin':
      return { ...state, flushingTo: event.table };
    case 'table.finish': {
      const table = { number: event.table, rows: [], isInManifest: false };
      return { ...state, tables: [table, ...state.tables] };
    }
    case 'manifest.edit':
      return listed(
        { ...state, firstLog: event.logNumber },
        ({ number, isInManifest }) => isInManifest || event.added.includes(number),
      );
    case 'store.flush.end':
      return { ...state, frozen: undefined, flushingTo: undefined };
    case 'file.delete': {
      const rest = withoutFile(state, event.file);
      const deleted = state.logs.filter((log) => !rest.logs.includes(log));
      return { ...rest, deletedLogs: [...state.deletedLogs, ...deleted] };
    }
    default:
      return state;
  }
}

function projectRecovery(state: MemtableState, event: MemtableFigureEvent): MemtableState {
  const { tables, logs, unsynced, firstLog, writes } = state;
  switch (event.type) {
    case 'power.cut':
      return { ...NO_STORE, tables, logs, unsynced, firstLog, writes };
    case 'power.file':
      if (event.outcome === 'vanished') return withoutFile(state, event.file);
      return event.file.endsWith('.wal') && isKept(event.sectors) ? stored(state) : state;
    case 'store.open.begin':
      return { ...state, isOff: false, isReplayed: true, unsynced: undefined };
    case 'manifest.load':
      return listed(state, ({ number }) => event.tables.includes(number));
    case 'store.open.end':
      return {
        ...state,
        tables: tables.filter(({ isInManifest }) => isInManifest),
        lastSequence: event.lastSequence,
      };
    default:
      return state;
  }
}

/** Records which tables the manifest lists. */
function listed(state: MemtableState, isListed: (table: TableContents) => boolean): MemtableState {
  return {
    ...state,
    tables: state.tables.map((table) => ({ ...table, isInManifest: isListed(table) })),
  };
}

function inserted(state: MemtableState, row: Row): MemtableState {
  const { memtable } = state;
  const rows = [...memtable.rows, row].sort(byKey);
  return { ...state, memtable: { ...memtable, rows }, lastSequence: row.sequence };
}

/** Moves the unsynced record, if there is one, into the newest log. */
function stored(state: MemtableState): MemtableState {
  const { logs, unsynced } = state;
  const log = logs.at(-1);
  if (!log || !unsynced) return state;
  const records = [...log.records, unsynced];
  return { ...state, logs: logs.with(-1, { ...log, records }), unsynced: undefined };
}

function isKept(sectors: EventOf<'power.file'>['sectors']): boolean {
  return sectors.length > 0 && sectors.every(({ fate }) => fate === 'kept');
}

/** Removes a log or a table. Both take their numbers from one counter. */
function withoutFile(state: MemtableState, file: string): MemtableState {
  const remains = ({ number }: { number: number }) => number !== Number.parseInt(file, 10);
  return { ...state, logs: state.logs.filter(remains), tables: state.tables.filter(remains) };
}

/** Compares the bytes of the keys, as the engine does. */
function byKey(a: Row, b: Row): number {
  return compareBytes(utf8(a.key), utf8(b.key)) || b.sequence - a.sequence;
}

/** Returns the rows of both memtables and of all live tables. */
function allRows({ memtable, frozen: old, tables }: MemtableState): Row[] {
  const inTables = tables.filter(({ isInManifest }) => isInManifest).flatMap(({ rows }) => rows);
  return [...memtable.rows, ...(old?.rows ?? []), ...inTables];
}

/** Reports whether `newer` is a later version of a row's key, or a later range delete over it. */
export function hides(newer: Row, { key, sequence }: Row): boolean {
  const covers = newer.end === undefined ? newer.key === key : newer.key <= key && key < newer.end;
  return covers && newer.sequence > sequence;
}

export function isHidden(state: MemtableState, row: Row): boolean {
  return row.end === undefined && allRows(state).some((other) => hides(other, row));
}
