// Folds the events of a store and its client into the places that hold its entries (state.ts).
//
// The engine's events lack two details, which are derived here. A table's entries are decoded from
// the bytes of its file, and a table that a get passes without an event was ruled out by its range.

import {
  type EventOf,
  MemoryFiles,
  parseFileName,
  type Recorded,
  text,
  utf8,
} from '../../../kit/engine.ts';
import { type Row, readRows } from '../tables.ts';
import {
  compareKeys,
  copiesOf,
  type Entry,
  type LsmState,
  liveTables,
  type Place,
  partOf,
  readPlaces,
  type TablePlace,
  type Verdict,
} from './state.ts';
import type { LsmEvent } from './world.ts';

type FileEvent = Extract<LsmEvent, { file: string }>;
type Change = Partial<LsmState> | undefined;

const emptyMemtable = (number: number): Place => ({ kind: 'memtable', number, entries: [] });
const NO_REQUEST = { request: undefined, write: undefined, returned: [], verdicts: {}, lost: [] };

export const EMPTY_STORE: LsmState = {
  phase: 'running',
  isSyncing: true,
  memtable: emptyMemtable(1),
  frozen: undefined,
  logs: [],
  tables: [],
  manifest: { number: 0, firstLog: 0, keys: [], isSynced: true },
  durableBytes: {},
  putBytes: 0,
  writtenBytes: 0,
  deletedKey: undefined,
  outputLevel: 0,
  lastSequence: 0,
  unflushed: [],
  ...NO_REQUEST,
};

export function projectLsm(state: LsmState, { event }: Recorded<LsmEvent>): LsmState {
  const change =
    'file' in event
      ? changeFile(state, event)
      : (changeRequest(state, event) ?? changeStore(state, event));
  return change ? { ...state, ...change } : state;
}

function changeRequest(state: LsmState, event: LsmEvent): Change {
  switch (event.type) {
    case 'client.request': {
      const { action: request } = event;
      const isSyncing = request.do === 'sync' ? request.isOn : state.isSyncing;
      const logs = state.logs.map((log) => ({
        ...log,
        entries: log.entries.filter(({ record }) => record !== 'lost'),
      }));
      const deletedKey = request.do === 'delete' ? request.key : state.deletedKey;
      return { ...NO_REQUEST, request, isSyncing, logs, deletedKey };
    }
    case 'client.write': {
      const [key, value] = event.operations[0]!;
      const write = { key, value, sequence: state.lastSequence + 1, isAcknowledged: false };
      const putBytes = state.putBytes + utf8(key + (value ?? '')).length;
      return {
        write,
        putBytes,
        lastSequence: write.sequence,
        unflushed: [...state.unflushed, write],
      };
    }
    case 'store.write.acknowledge': {
      const write = { ...state.write!, isAcknowledged: true };
      return { write, unflushed: state.unflushed.with(-1, write) };
    }
    case 'table.bloom':
      return event.verdict === 'no' ? visit(state, 'table', event.table, 'filter') : undefined;
    case 'lookup.ask': {
      const found = event.answer === 'put' ? 'value' : 'tombstone';
      return visit(state, event.run, event.number, event.ends ? found : 'absent');
    }
    case 'store.get':
      return event.found === 'nowhere'
        ? { verdicts: { ...outOfRange(liveTables(state)), ...state.verdicts } }
        : undefined;
    case 'client.read':
    case 'client.scan': {
      const { key, value } = event;
      const sequence = copiesOf(readPlaces(state), key)[0]?.entry.sequence ?? 0;
      return { returned: [...state.returned, { key, value, sequence }] };
    }
    default:
      return undefined;
  }
}

/** Records the first verdict on a place, and rules out the tables that the get has passed. */
function visit(state: LsmState, kind: Place['kind'], number: number, verdict: Verdict): Change {
  const tables = kind === 'table' ? liveTables(state) : [];
  const level = tables.find((table) => table.number === number)?.level ?? 0;
  const passed = tables.filter(
    (table) => table.level <= level && (level > 0 || table.number > number),
  );
  const part = partOf({ kind, number });
  return { verdicts: { ...outOfRange(passed), [part]: verdict, ...state.verdicts } };
}

function outOfRange(tables: readonly Place[]): Record<string, Verdict> {
  return Object.fromEntries(tables.map((table) => [partOf(table), 'range']));
}

function changeStore(state: LsmState, event: LsmEvent): Change {
  switch (event.type) {
    case 'memtable.insert':
      return { memtable: insert(state.memtable, event) };
    case 'memtable.freeze':
      return { frozen: state.memtable, memtable: emptyMemtable(event.memtable + 1) };
    case 'store.flush.begin':
      return { outputLevel: 0 };
    case 'store.flush.end':
      return { frozen: undefined };
    case 'compaction.begin':
      return { outputLevel: event.outputLevel };
    case 'manifest.edit':
      return {
        ...list(state, event, event.added, (table) => event.removed.includes(table)),
        unflushed: state.unflushed.filter(({ sequence }) => sequence > event.lastSequence),
      };
    case 'manifest.load':
      return list(state, event, event.tables, () => true);
    case 'power.cut':
      return { ...NO_REQUEST, phase: 'off', memtable: emptyMemtable(1), frozen: undefined };
    case 'power.restored':
      return { phase: 'recovering' };
    case 'store.open.end': {
      const { lastSequence } = event;
      const lost = state.unflushed.filter(({ sequence }) => sequence > lastSequence);
      const unflushed = state.unflushed.filter((write) => !lost.includes(write));
      return { phase: 'running', lastSequence, lost, unflushed };
    }
    default:
      return undefined;
  }
}

/** The new entry has the highest sequence number, so it precedes the key's other versions. */
function insert(memtable: Place, event: EventOf<'memtable.insert'>): Place {
  const { sequence, height } = event;
  const key = text(event.key);
  const entry = { key, value: event.kind === 'put' ? text(event.value) : null, sequence, height };
  const index = memtable.entries.findLastIndex((other) => compareKeys(other.key, key) < 0) + 1;
  return { ...memtable, entries: memtable.entries.toSpliced(index, 0, entry) };
}

/** Applies a manifest edit, or the whole manifest that recovery has read. */
function list(
  state: LsmState,
  { manifest, levels, logNumber }: EventOf<'manifest.edit' | 'manifest.load'>,
  listed: readonly number[],
  isRemoved: (table: number) => boolean,
): Change {
  const tables = state.tables.map((table): TablePlace => {
    const level = levels[listed.indexOf(table.number)];
    if (level !== undefined) return { ...table, level, status: 'live' };
    return isRemoved(table.number) ? { ...table, status: 'obsolete' } : table;
  });
  const bounds = tables
    .filter(({ status }) => status === 'live')
    .flatMap(({ entries }) => [entries[0]!.key, entries.at(-1)!.key]);
  const earlier = manifest === state.manifest.number ? state.manifest.keys : [];
  const keys = [...new Set([...earlier, ...bounds])];
  return { tables, manifest: { number: manifest, firstLog: logNumber, keys, isSynced: true } };
}

function changeFile(state: LsmState, event: FileEvent): Change {
  if (event.type === 'file.read' || event.type === 'file.sync') return undefined;
  const { kind, number = 0 } = parseFileName(event.file) ?? {};
  const writtenBytes = state.writtenBytes + (event.type === 'file.append' ? event.bytes.length : 0);
  const sizes = { durableBytes: resize(state.durableBytes, event), writtenBytes };
  if (kind === 'wal') return { ...sizes, logs: changeLogs(state, number, event) };
  if (kind === 'table') return { ...sizes, tables: changeTables(state, number, event) };
  if (kind !== 'manifest') return sizes;
  const hasNewEdit = event.type === 'file.durable' && !state.manifest.isSynced;
  const isSynced = event.type !== 'file.append';
  return { ...sizes, manifest: { ...state.manifest, isSynced, hasNewEdit } };
}

function resize(sizes: LsmState['durableBytes'], event: FileEvent): LsmState['durableBytes'] {
  const { file } = event;
  if ('durableBytes' in event) return { ...sizes, [file]: event.durableBytes };
  if (event.type !== 'file.delete') return sizes;
  const { [file]: _, ...others } = sizes;
  return others;
}

function changeLogs({ logs, write }: LsmState, number: number, event: LsmEvent): readonly Place[] {
  const change = (how: (entries: readonly Entry[]) => Entry[]) =>
    logs.map((log) => (log.number === number ? { ...log, entries: how(log.entries) } : log));
  const settle = (record: 'durable' | 'lost') =>
    change((entries) =>
      entries.map((entry) => (entry.record === 'volatile' ? { ...entry, record } : entry)),
    );
  switch (event.type) {
    case 'file.create':
      return [...logs, { kind: 'log', number, entries: [] }];
    case 'file.append': {
      if (event.offset === 0) return logs; // the file's header
      const { key, value, sequence } = write!;
      return change((entries) => [...entries, { key, value, sequence, record: 'volatile' }]);
    }
    case 'file.durable':
      return settle('durable');
    case 'power.file':
      return settle('lost');
    case 'file.delete':
      return logs.filter((log) => log.number !== number);
    default:
      return logs;
  }
}

function changeTables(
  { tables, outputLevel: level }: LsmState,
  number: number,
  event: LsmEvent,
): readonly TablePlace[] {
  const change = (changed: Partial<TablePlace>) =>
    tables.map((table) => (table.number === number ? { ...table, ...changed } : table));
  switch (event.type) {
    case 'file.create':
      return [...tables, { kind: 'table', number, level, entries: [], status: 'unsynced' }];
    case 'file.append':
      return change({ entries: decodeTable(number, event) });
    case 'file.durable':
      return change({ status: 'synced' });
    case 'power.file':
      return event.durableBytes === 0 ? change({ entries: [], status: 'obsolete' }) : tables;
    case 'file.delete':
      return tables.filter((table) => table.number !== number);
    default:
      return tables;
  }
}

/** A table this small is written with a single append. */
function decodeTable(number: number, { file: name, bytes }: EventOf<'file.append'>): Row[] {
  const files = new MemoryFiles();
  const file = files.create(name);
  file.append(bytes);
  file.close();
  return readRows(files, number);
}
