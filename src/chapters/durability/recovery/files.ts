// The files of the recovery figures as they are drawn: each log's records, and each table's entries.

import { describeLog, FileHeader, tableName, WAL_FORMAT, walName } from '../../../kit/engine.ts';
import { bytesOf, type FileState } from '../../../systems/disk/projection.ts';
import type {
  LogState,
  RecordState,
  WriteState,
} from '../../../systems/store/projections/store.ts';
import type { Row } from '../../../systems/store/tables.ts';
import type { CrashState } from './projection.ts';

export interface DrawnRecord {
  /** The ID of its write. */
  readonly write: number;
  readonly rows: readonly Row[];
  /** A `volatile` record is not on the disk. */
  readonly condition: 'durable' | 'volatile' | 'corrupt' | 'lost';
  /** Set if the running store has replayed it. */
  readonly isReplayed: boolean;
  /** Set if recovery has ended the log before it. */
  readonly isIgnored: boolean;
}

export interface DrawnLog {
  readonly number: number;
  readonly records: readonly DrawnRecord[];
  /** The last write of the previous log, according to this log's header. */
  readonly follows: { readonly log: number; readonly write: number } | undefined;
}

function rowsOf({ operations, firstSequence }: WriteState): Row[] {
  return operations.map(([key, value], nth) => ({ key, value, sequence: firstSequence + nth }));
}

function fileOf({ store }: CrashState, name: string): FileState | undefined {
  return store.files.files.findLast((file) => file.name === name && file.named !== 'lost');
}

export function logsOf(state: CrashState): DrawnLog[] {
  return state.store.logs.map((log) => {
    const file = fileOf(state, walName(log.number));
    const conditionOf = conditionsIn(file, log.number);
    const isOn = state.store.phase !== 'off';
    const records = log.records.flatMap((record) => {
      const write = state.store.writes[record.write ?? -1];
      if (!write) return [];
      const isReplayed = isOn && record.replayed;
      const isIgnored = isOn && (write.fate === 'lost' || (!!log.verdict && !record.replayed));
      const condition = conditionOf(record);
      return { write: write.id, rows: rowsOf(write), condition, isReplayed, isIgnored };
    });
    return { number: log.number, records, follows: file && linkOf(state, log, bytesOf(file)) };
  });
}

export function recordsOf(state: CrashState): DrawnRecord[] {
  return logsOf(state).flatMap(({ records }) => records);
}

/** The engine's reader decides which records are intact, because a torn sector can spare one. */
function conditionsIn(file: FileState | undefined, log: number) {
  const bytes = file ? bytesOf(file) : new Uint8Array();
  const { children: spans = [] } = describeLog(WAL_FORMAT, bytes, undefined, log);
  const durableBytes = file?.named === 'durable' ? file.durableBytes : 0;
  return ({ offset, size }: RecordState): DrawnRecord['condition'] => {
    const span = spans.find((one) => one.offset === offset && one.name === 'record');
    if (span?.children?.every(({ kind }) => kind !== 'corrupt'))
      return offset + size <= durableBytes ? 'durable' : 'volatile';
    return bytes.subarray(offset, offset + size).some(Boolean) ? 'corrupt' : 'lost';
  };
}

function linkOf({ store }: CrashState, { previousLog }: LogState, bytes: Uint8Array) {
  if (bytes.length < FileHeader.size) return undefined;
  const end = new DataView(bytes.buffer, bytes.byteOffset).getUint32(FileHeader.at.linkB, true);
  const previous = store.logs.find(({ number }) => number === previousLog);
  const write = previous?.records.findLast(({ offset }) => offset < end)?.write;
  return write === undefined ? undefined : { log: previousLog, write };
}

/** Returns the tables that a power cut would leave on the disk. */
export function tablesOf(state: CrashState): { number: number; rows: Row[] }[] {
  return state.tables.filter(({ number }) => fileOf(state, tableName(number))?.named === 'durable');
}
