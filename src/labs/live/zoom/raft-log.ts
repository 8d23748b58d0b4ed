// Reads a coordinator's Raft log: from memory while it runs, and from its disk while it is down.

import {
  type CoordinatorView,
  decodeRecord,
  EntryHead,
  type FaultyFiles,
  type LogRecord,
  RaftRecord,
  RecordFrame,
  SnapshotHead,
} from '../../../kit/engine.ts';
import type { FilePlace, Instant } from './instant.ts';
import { attempt, type FileRecord, recordsIn, viewOf } from './records.ts';
import { putsIn, type Write } from './writes.ts';

export interface RaftEntry {
  readonly index: number;
  readonly term: number;
  /** Undefined for Raft's own entries, such as a new leader's no-op. */
  readonly record: LogRecord | undefined;
  readonly writes: readonly Write[];
  readonly isDurable: boolean;
  /** Undefined if the entry is only in memory. */
  readonly place: FilePlace | undefined;
}

export interface RaftLogView {
  /** Undefined while the coordinator is not running. */
  readonly status: { role: string; term: number; commitIndex: number } | undefined;
  /** The newest entries, oldest first. */
  readonly entries: readonly RaftEntry[];
}

type Contents = Pick<RaftEntry, 'record' | 'writes'>;

interface RawEntry extends Omit<RaftEntry, keyof Contents> {
  readonly data: Uint8Array;
}

/** Older entries are not decoded, which bounds the work per frame. */
const ENTRIES_MAX = 400;
/** An entry's data never changes, so each entry in memory is decoded once. */
const DECODED = new WeakMap<Uint8Array, Contents>();
/** Flags of a record; see engine/replication/raft-record.ts. */
const TRUNCATES = 2;
const HAS_SNAPSHOT = 4;

export function raftLogOf({ world }: Instant, node: number): RaftLogView {
  const { disk, program } = world.simulator.node(node);
  const onDisk = entriesOnDisk(disk);
  const status = (program as CoordinatorView | undefined)?.raft?.status();
  if (status === undefined) return { status, entries: onDisk.slice(-ENTRIES_MAX).map(decoded) };
  const { log, role, term, commitIndex, persistedIndex } = status;
  const entries: RaftEntry[] = [];
  const first = Math.max(log.startIndex, log.lastIndex - ENTRIES_MAX) + 1;
  for (let index = first; index <= log.lastIndex; index++) {
    const entry = log.entryAt(index);
    if (entry === undefined) continue;
    const stored = onDisk[index - (onDisk[0]?.index ?? 0)];
    const place = stored?.term === entry.term ? stored.place : undefined;
    const isDurable = index <= persistedIndex;
    entries.push(decoded({ index, term: entry.term, data: entry.data, isDurable, place }));
  }
  return { status: { role, term, commitIndex }, entries };
}

function decoded({ data, ...entry }: RawEntry): RaftEntry {
  const contents = DECODED.get(data) ?? contentsOf(data);
  DECODED.set(data, contents);
  return { ...entry, ...contents };
}

function contentsOf(data: Uint8Array): Contents {
  const record = data.length === 0 ? undefined : attempt(() => decodeRecord(data).record);
  const writes = record?.type === 'commit' ? attempt(() => putsIn(record.writes)) : undefined;
  return { record, writes: writes ?? [] };
}

/** Replays the newest log file that has a record. Each file starts with the whole log. */
function entriesOnDisk(disk: FaultyFiles): RawEntry[] {
  const names = disk.namesNow.filter((name) => name.endsWith('.rft'));
  const records = names.map((name) => recordsIn(disk, name)).findLast(({ length }) => length > 0);
  const entries: RawEntry[] = [];
  for (const record of records ?? []) {
    if (record.payload.length < RaftRecord.size) break;
    const { flags, truncateAfter } = RaftRecord.read(viewOf(record.payload), 0);
    if (flags & TRUNCATES) while ((entries.at(-1)?.index ?? 0) > truncateAfter) entries.pop();
    for (const entry of entriesIn(record)) {
      // A gap means that a snapshot has replaced the earlier entries.
      if (entry.index !== (entries.at(-1)?.index ?? 0) + 1) entries.length = 0;
      entries.push(entry);
    }
  }
  return entries;
}

function entriesIn({ file, offset, payload, isDurable }: FileRecord): RawEntry[] {
  const view = viewOf(payload);
  const { flags, firstIndex } = RaftRecord.read(view, 0);
  let at = RaftRecord.size;
  if (flags & HAS_SNAPSHOT && at + SnapshotHead.size <= payload.length)
    at += SnapshotHead.size + SnapshotHead.read(view, at).configurationBytes;
  const entries: RawEntry[] = [];
  while (at + EntryHead.size <= payload.length) {
    const { term, length } = EntryHead.read(view, at);
    const data = payload.subarray(at + EntryHead.size, at + EntryHead.size + length);
    const place = { file, offset: offset + RecordFrame.size + at };
    entries.push({ index: firstIndex + entries.length, term, data, isDurable, place });
    at += EntryHead.size + length;
  }
  return entries;
}
