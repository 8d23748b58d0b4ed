// State of the log bytes figure: the log's contents and its recovery in each mode, folded from events.
//
//     log.write, file.append, wal.append     build the log, record by record
//     log.frame, log.checksum, wal.sync      advance the reader's append
//     log.change, log.cut, log.discard       edit the log's current bytes
//     log.open, wal.replay.*, log.outcome    recover in one mode and report the outcome

import {
  type BadRecordReason,
  concatBytes,
  type LogVerdict,
  type Recorded,
  type RecoveryMode,
} from '../../../kit/engine.ts';
import type { ClientOperation } from '../../../systems/store/world.ts';
import { type LogEvent, type LogFigureEvent, MODES, WRITES } from './world.ts';

export type LogChange = Extract<LogFigureEvent, { type: 'log.change' }>;

/** A record as the store wrote it, regardless of later edits to its bytes. */
export interface WrittenRecord {
  /** Index of the write that it holds. */
  readonly write: number;
  readonly operation: ClientOperation;
  readonly offset: number;
  readonly size: number;
  /** The length of the log that was durable when the record was written. */
  readonly durableBytes: number;
  /** Set only for the drawing of a copy, to the index of the original's write. */
  readonly copyOf?: number;
}

export interface LogState {
  /** The log's file number, which seeds its checksums. It is 0 before the first record. */
  readonly number: number;
  /** The current contents of the file. `written` holds the original contents. */
  readonly bytes: Uint8Array;
  readonly written: Uint8Array;
  readonly records: readonly WrittenRecord[];
}

export type Phase = 'waiting' | 'opening' | 'opened' | 'refused';

/** The progress of recovery in one mode. */
export interface RecoveryState {
  readonly mode: RecoveryMode;
  readonly phase: Phase;
  /** Offsets of the replayed records. */
  readonly replayed: readonly number[];
  /** Offsets at which recovery found no valid record, in order. */
  readonly bad: readonly { readonly offset: number; readonly reason: BadRecordReason }[];
  readonly verdict: LogVerdict | undefined;
  readonly entries: readonly (readonly [key: string, value: string])[];
  readonly error: { readonly code: string; readonly message: string } | undefined;
}

export interface Append {
  readonly stage: 'framed' | 'checksummed' | 'written' | 'synced' | 'acknowledged';
  /** The log as it will be, which ends with `record`. */
  readonly log: LogState;
  readonly record: WrittenRecord;
}

export interface LogBytesState {
  /** The reader's latest append, until the log is edited. A power cut leaves it at its stage. */
  readonly append?: Append | undefined;
  /** The most recent of these actions. */
  readonly latest?: 'append' | 'cut' | 'edit';
  readonly log: LogState;
  readonly recoveries: readonly RecoveryState[];
  /** The offset of the reader's most recent edit or append. */
  readonly changedAt?: number;
  /** Set while the log ends with a record that a power cut has torn. */
  readonly isTorn?: boolean;
  /** The index of the most recent write. */
  readonly write: number;
}

export const EMPTY_LOG: LogBytesState = {
  log: { number: 0, bytes: new Uint8Array(0), written: new Uint8Array(0), records: [] },
  recoveries: MODES.map(notStarted),
  write: 0,
};

export function recoveryOf({ recoveries }: LogBytesState, mode: RecoveryMode): RecoveryState {
  return recoveries.find((recovery) => recovery.mode === mode) as RecoveryState;
}

export function projectLogBytes(
  state: LogBytesState,
  { event }: Recorded<LogEvent>,
): LogBytesState {
  switch (event.type) {
    case 'log.write':
      return { ...state, write: event.write };
    case 'log.frame': {
      const { operation, bytes } = event;
      const offset = state.log.bytes.length;
      const write = (state.log.records.at(-1)?.write ?? -1) + 1;
      const record = { write, operation, offset, size: bytes.length, durableBytes: offset };
      const log = withRecord(grown(state.log, bytes), record);
      const append = { stage: 'framed', log, record } as const;
      return { ...state, changedAt: offset, append, latest: 'append' };
    }
    case 'log.checksum':
      return advanced(state, 'checksummed');
    case 'file.append':
      return { ...advanced(state, 'written'), log: grown(state.log, event.bytes) };
    case 'wal.append': {
      const { write, append } = state;
      const { log: number, offset, size, durableBytes } = event;
      const operation = WRITES[write] as ClientOperation;
      const log =
        append?.log ?? withRecord(state.log, { write, operation, offset, size, durableBytes });
      return { ...state, log: { ...log, number }, recoveries: EMPTY_LOG.recoveries };
    }
    // The files are in memory, so the sync has completed by the time of this event.
    case 'wal.sync':
      return advanced(state, 'synced');
    case 'log.change':
      return {
        ...state,
        log: edited(state.log, event),
        changedAt: event.offset,
        append: undefined,
        latest: 'edit',
        recoveries: EMPTY_LOG.recoveries,
      };
    case 'log.cut':
      return { ...afterCut(state, event.size), latest: 'cut', recoveries: EMPTY_LOG.recoveries };
    case 'log.discard': {
      const log = withoutLast(state.log, event.size);
      return { ...EMPTY_LOG, log, write: state.write, changedAt: Math.max(event.size - 1, 0) };
    }
    // The store's call has returned by the time of the first event of a recovery.
    default: {
      const recoveries = state.recoveries.map((each) => projectRecovery(each, event));
      return { ...advanced(state, 'acknowledged'), recoveries };
    }
  }
}

function advanced(state: LogBytesState, stage: Append['stage']): LogBytesState {
  const { append, latest } = state;
  return append && latest === 'append' ? { ...state, append: { ...append, stage } } : state;
}

function afterCut(state: LogBytesState, size: number): LogBytesState {
  const { append, latest, log } = state;
  if (!append || latest !== 'append' || size >= append.log.bytes.length) return state;
  if (size > append.record.offset)
    return { ...state, log: { ...log, bytes: log.bytes.slice(0, size) }, isTorn: true };
  return { ...state, log: withoutLast({ ...append.log, number: log.number }, size) };
}

function projectRecovery(recovery: RecoveryState, event: LogEvent): RecoveryState {
  if (event.type === 'log.open' && event.case === recovery.mode)
    return { ...notStarted(recovery.mode), phase: 'opening' };
  if (recovery.phase !== 'opening') return recovery;
  switch (event.type) {
    case 'wal.replay.record':
      return { ...recovery, replayed: [...recovery.replayed, event.offset] };
    case 'wal.replay.bad': {
      const { offset, reason } = event;
      return { ...recovery, bad: [...recovery.bad, { offset, reason }] };
    }
    case 'wal.replay.end':
      return { ...recovery, verdict: event.verdict };
    case 'log.outcome': {
      const { entries, error } = event;
      return { ...recovery, phase: error ? 'refused' : 'opened', entries, error };
    }
    default:
      return recovery;
  }
}

function notStarted(mode: RecoveryMode): RecoveryState {
  const nothing = { replayed: [], bad: [], entries: [], verdict: undefined, error: undefined };
  return { mode, phase: 'waiting', ...nothing };
}

function grown(log: LogState, more: Uint8Array): LogState {
  const bytes = concatBytes(log.bytes, more);
  return { ...log, bytes, written: bytes };
}

function withRecord(log: LogState, record: WrittenRecord): LogState {
  return { ...log, records: [...log.records, record] };
}

function withoutLast(log: LogState, size: number): LogState {
  const bytes = log.written.slice(0, size);
  return { ...log, bytes, written: bytes, records: log.records.slice(0, -1) };
}

function edited(log: LogState, { offset, bytes, size }: LogChange): LogState {
  const after = new Uint8Array(size);
  after.set(log.bytes.subarray(0, size));
  after.set(bytes, offset);
  return { ...log, bytes: after };
}
