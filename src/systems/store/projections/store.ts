// Projects the events of a store and its client into the progress of each write.
//
//     client    asked ─────────────────────────────> told       after a restart:
//     log              appended ──> synced                       is it still there?
//     memtable                            inserted
//
// The state separates what the client was told from what survives a crash. A write that was
// acknowledged as durable and then lost is a "broken promise".

import type { EventOf, LogVerdict, Recorded } from '../../../kit/engine.ts';
import { text } from '../../../kit/engine.ts';
import { type FilesState, NO_FILES, projectFiles } from '../../disk/projection.ts';
import type { ClientOperation, StoreFigureEvent } from '../world.ts';

/** The progress of a write. `cut short` means that the power failed before the acknowledgment. */
export type WriteStage = 'asked' | 'logged' | 'inserted' | 'acknowledged' | 'refused' | 'cut short';

/** One write of the client. */
export interface WriteState {
  readonly id: number;
  readonly operations: readonly ClientOperation[];
  readonly sync: string;
  /** The write's sequence numbers, or 0 until the store has assigned them. */
  readonly firstSequence: number;
  readonly lastSequence: number;
  readonly stage: WriteStage;
  /** Set if the store acknowledged the write as durable. */
  readonly promised: boolean;
  /** The outcome after recovery, or undefined if no recovery has run. */
  readonly fate: 'survived' | 'lost' | undefined;
}

/** One record of a log, as the store wrote it or as recovery found it. */
export interface RecordState {
  readonly log: number;
  readonly offset: number;
  readonly size: number;
  /** ID of the write in this record, if known. */
  readonly write: number | undefined;
  readonly replayed: boolean;
}

export interface LogState {
  readonly number: number;
  readonly previousLog: number;
  readonly records: readonly RecordState[];
  /** Recovery's verdict on the log. */
  readonly verdict: LogVerdict | undefined;
}

/** One version of a key, in the memtable. */
export interface EntryState {
  readonly key: string;
  readonly value: string | null;
  readonly sequence: number;
}

export interface TableState {
  readonly number: number;
  readonly entries: number;
  readonly size: number;
  /** Set if the manifest lists the table. */
  readonly live: boolean;
}

export type Phase = 'off' | 'recovering' | 'running' | 'refused';

export interface StoreState {
  readonly phase: Phase;
  readonly files: FilesState;
  readonly writes: readonly WriteState[];
  readonly logs: readonly LogState[];
  readonly memtable: readonly EntryState[];
  readonly frozen: readonly EntryState[];
  readonly tables: readonly TableState[];
  readonly lastSequence: number;
  /** Number of times the store has been opened. */
  readonly opens: number;
  /** The store's most recent error. */
  readonly refusal: { readonly code: string; readonly message: string } | undefined;
}

export const NO_STORE: StoreState = {
  phase: 'off',
  files: NO_FILES,
  writes: [],
  logs: [],
  memtable: [],
  frozen: [],
  tables: [],
  lastSequence: 0,
  opens: 0,
  refusal: undefined,
};

/** A pure fold over the events of a store and its client. */
export function projectStore(state: StoreState, entry: Recorded<StoreFigureEvent>): StoreState {
  const { event } = entry;
  if (event.type.startsWith('client.')) return projectClient(state, event);
  const files = projectFiles(
    state.files,
    entry as Recorded<Exclude<StoreFigureEvent, { type: `client.${string}` }>>,
  );
  return projectEngine(files === state.files ? state : { ...state, files }, event);
}

function projectClient(state: StoreState, event: StoreFigureEvent): StoreState {
  switch (event.type) {
    case 'client.write':
      return { ...state, refusal: undefined, writes: [...state.writes, asked(event)] };
    case 'client.refused': {
      const { code, message } = event;
      const phase = state.phase === 'recovering' ? 'refused' : state.phase;
      return { ...state, phase, writes: refused(state.writes), refusal: { code, message } };
    }
    default:
      return state;
  }
}

function projectEngine(state: StoreState, event: StoreFigureEvent): StoreState {
  switch (event.type) {
    case 'store.open.begin':
      return {
        ...state,
        phase: 'recovering',
        memtable: [],
        frozen: [],
        tables: state.tables.map((table) => ({ ...table, live: false })),
        opens: state.opens + 1,
      };
    case 'store.open.end':
      return opened(state, event.lastSequence);
    case 'store.write.begin':
      return numbered(state, event);
    case 'store.write.acknowledge':
      return acknowledged(state, event);
    case 'power.cut':
      return powerCut(state);
    case 'wal.create':
    case 'wal.append':
    case 'wal.replay.begin':
    case 'wal.replay.record':
    case 'wal.replay.end':
      return projectLog(state, event);
    case 'memtable.insert':
      return inserted(state, event);
    case 'memtable.freeze':
      return { ...state, frozen: state.memtable, memtable: [] };
    case 'store.flush.end':
      return { ...state, frozen: [] };
    case 'table.finish':
      return { ...state, tables: [...others(state.tables, event.table), finishedTable(event)] };
    case 'manifest.edit':
      return { ...state, tables: state.tables.map((table) => enlist(table, event.added)) };
    case 'manifest.load':
      return { ...state, tables: state.tables.map((table) => enlist(table, event.tables)) };
    case 'store.obsolete':
      return {
        ...state,
        logs: state.logs.filter(({ number }) => !event.file.startsWith(paddedLog(number))),
      };
    default:
      return state;
  }
}

function asked({
  write,
  operations,
  sync,
}: Extract<StoreFigureEvent, { type: 'client.write' }>): WriteState {
  const numbers = { firstSequence: 0, lastSequence: 0 };
  return {
    id: write,
    operations,
    sync,
    ...numbers,
    stage: 'asked',
    promised: false,
    fate: undefined,
  };
}

/** Fails all pending writes after a store error. Whether they reached the log is unknown. */
function refused(writes: readonly WriteState[]): readonly WriteState[] {
  return writes.map((write) =>
    isInFlight(write) ? { ...write, stage: 'refused' as const } : write,
  );
}

function awaitsLog({ stage, operations }: WriteState): boolean {
  return stage === 'asked' && operations.length > 0;
}

export function isInFlight({ stage }: WriteState): boolean {
  return stage === 'asked' || stage === 'logged' || stage === 'inserted';
}

/** Divides a group's sequence numbers among the writes that are waiting. */
function numbered(state: StoreState, event: EventOf<'store.write.begin'>): StoreState {
  let lastSequence = event.firstSequence - 1;
  const writes = state.writes.map((write) => {
    if (!awaitsLog(write)) return write;
    const firstSequence = lastSequence + 1;
    lastSequence += write.operations.length;
    return { ...write, firstSequence, lastSequence };
  });
  return { ...state, writes };
}

function acknowledged(
  state: StoreState,
  { lastSequence, durable }: EventOf<'store.write.acknowledge'>,
): StoreState {
  const writes = state.writes.map((write) => {
    const now = write.stage === 'inserted' && write.lastSequence <= lastSequence;
    return now ? { ...write, stage: 'acknowledged' as const, promised: durable } : write;
  });
  return { ...state, writes };
}

function inserted(state: StoreState, event: EventOf<'memtable.insert'>): StoreState {
  const { sequence, kind } = event;
  const key = text(event.key);
  const entry: EntryState = { key, sequence, value: kind === 'put' ? text(event.value) : null };
  const memtable = [...state.memtable, entry].sort(byKey);
  const writes = state.writes.map((write) =>
    isInFlight(write) && write.lastSequence === sequence
      ? { ...write, stage: 'inserted' as const }
      : write,
  );
  return { ...state, memtable, writes, lastSequence: Math.max(state.lastSequence, sequence) };
}

function powerCut(state: StoreState): StoreState {
  const writes = state.writes.map((write) =>
    isInFlight(write) ? { ...write, stage: 'cut short' as const } : write,
  );
  return { ...state, phase: 'off', writes, memtable: [], frozen: [], lastSequence: 0 };
}

/** Marks each write as survived or lost after recovery. */
function opened(state: StoreState, lastSequence: number): StoreState {
  const writes = state.writes.map((write): WriteState => {
    // A write without a sequence number never reached the log. Lost numbers are reused.
    if (write.fate === 'lost' || write.firstSequence === 0) return { ...write, fate: 'lost' };
    return { ...write, fate: write.lastSequence <= lastSequence ? 'survived' : 'lost' };
  });
  return { ...state, phase: 'running', writes, lastSequence };
}

type LogEvent = Extract<StoreFigureEvent, { type: `wal.${string}` }>;

function projectLog(state: StoreState, event: LogEvent): StoreState {
  switch (event.type) {
    case 'wal.create':
      return {
        ...state,
        logs: [...state.logs.filter(({ number }) => number !== event.log), newLog(event)],
      };
    case 'wal.append':
      return appended(state, event);
    case 'wal.replay.begin':
      return changeLog(state, event.log, (log) => ({
        ...log,
        verdict: undefined,
        records: unreplayed(log),
      }));
    case 'wal.replay.record':
      return changeLog(state, event.log, (log) => ({ ...log, records: replayed(log, event) }));
    case 'wal.replay.end':
      return changeLog(state, event.log, (log) => ({ ...log, verdict: event.verdict }));
    default:
      return state;
  }
}

function newLog({ log, previousLog }: EventOf<'wal.create'>): LogState {
  return { number: log, previousLog, records: [], verdict: undefined };
}

function appended(state: StoreState, { log, offset, size }: EventOf<'wal.append'>): StoreState {
  const write = state.writes.find(awaitsLog);
  const writes = state.writes.map((one) =>
    one === write ? { ...one, stage: 'logged' as const } : one,
  );
  const record: RecordState = { log, offset, size, write: write?.id, replayed: false };
  return changeLog({ ...state, writes }, log, (old) => ({
    ...old,
    records: [...old.records, record],
  }));
}

function changeLog(
  state: StoreState,
  number: number,
  how: (log: LogState) => LogState,
): StoreState {
  return { ...state, logs: state.logs.map((log) => (log.number === number ? how(log) : log)) };
}

function unreplayed(log: LogState): RecordState[] {
  return log.records.map((record) => ({ ...record, replayed: false }));
}

function replayed(log: LogState, { offset }: EventOf<'wal.replay.record'>): RecordState[] {
  return log.records.map((record) =>
    record.offset === offset ? { ...record, replayed: true } : record,
  );
}

function finishedTable({ table, entries, size }: EventOf<'table.finish'>): TableState {
  return { number: table, entries, size, live: false };
}

/** Removes a table by number. The number of a table lost in a power cut may be reused. */
function others(tables: readonly TableState[], number: number): TableState[] {
  return tables.filter((table) => table.number !== number);
}

function enlist(table: TableState, added: readonly number[]): TableState {
  return added.includes(table.number) ? { ...table, live: true } : table;
}

function paddedLog(number: number): string {
  return `${String(number).padStart(6, '0')}.wal`;
}

function byKey(a: EntryState, b: EntryState): number {
  if (a.key !== b.key) return a.key < b.key ? -1 : 1;
  return b.sequence - a.sequence;
}
