// The record format of the Raft log on disk. Each record holds one persist request.
//
//    0       1            5        13      17            25           33
//    +-------+------------+--------+-------+-------------+------------+-------+
//    | flags | generation | term   | vote  | truncate    | first      | count |
//    +-------+------------+--------+-------+-------------+------------+-------+
//    | snapshot mark, if there is one | entries ...
//
// 1. A record is atomic, so a term is never separated from its vote, nor a snapshot mark from the
//    truncation that accompanies it.
// 2. The parts of a record are applied in this order: truncate, discard the entries that the
//    snapshot covers, append. A file starts with a full record, which replaces all earlier state.
// 3. Entries are contiguous and follow the snapshot.

import { assert } from '../base/assert.ts';
import { copyOf } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { layout, type Span, shifted, u8, u32, u64, viewOf } from '../base/layout.ts';
import type { NodeId } from '../env/program.ts';
import type { PersistRequest } from '../raft/effects.ts';
import type { Entry, LogIndex, SnapshotMeta, Term } from '../raft/message.ts';
import { ByteReader, type ByteWriter } from '../wire/byte-cursor.ts';
import {
  type DescribeData,
  describeEntries,
  describeSnapshotMeta,
  readEntries,
  readSnapshotMeta,
  writeEntries,
  writeSnapshotMeta,
} from './entry-codec.ts';

export const RaftRecord = layout('raft record', {
  flags: u8('1: full record; 2: truncates; 4: has a snapshot mark', 'type'),
  generation: u32("the state machine's current generation"),
  term: u64('the current term', 'sequence'),
  vote: u32('the candidate voted for in that term; 0: none'),
  truncateAfter: u64('with flag 2: entries after this index are removed', 'sequence'),
  firstIndex: u64('index of the first entry below', 'sequence'),
  count: u32('number of entries', 'length'),
});

const FULL = 1;
const TRUNCATES = 2;
const HAS_SNAPSHOT = 4;

/** The contents of one record. */
export interface RaftChange {
  readonly isWhole: boolean;
  readonly generation: number;
  readonly term: Term;
  readonly vote: NodeId;
  readonly truncateAfter: LogIndex | undefined;
  readonly snapshot: SnapshotMeta | undefined;
  readonly entries: readonly Entry[];
}

/** Encodes a record. */
export function writeChange(writer: ByteWriter, change: RaftChange): void {
  const { truncateAfter, snapshot, entries } = change;
  const flags =
    (change.isWhole ? FULL : 0) |
    (truncateAfter === undefined ? 0 : TRUNCATES) |
    (snapshot === undefined ? 0 : HAS_SNAPSHOT);
  writer.u8(flags);
  writer.u32(change.generation);
  writer.u64(change.term);
  writer.u32(change.vote);
  writer.u64(truncateAfter ?? 0);
  writer.u64(entries[0]?.index ?? 0);
  writer.u32(entries.length);
  if (snapshot !== undefined) writeSnapshotMeta(writer, snapshot);
  writeEntries(writer, entries);
}

/** Decodes a record, copying the data of its entries. @throws FERRIS_CORRUPTION */
export function readChange(payload: Uint8Array): RaftChange {
  const reader = new ByteReader(copyOf(payload));
  const flags = reader.u8();
  const generation = reader.u32();
  const term = reader.u64();
  const vote = reader.u32();
  const truncateAfter = reader.u64();
  const firstIndex = reader.u64();
  const count = reader.u32();
  const snapshot = (flags & HAS_SNAPSHOT) === 0 ? undefined : readSnapshotMeta(reader);
  const entries = readEntries(reader, firstIndex, count);
  reader.finish();
  return {
    isWhole: (flags & FULL) !== 0,
    generation,
    term,
    vote,
    truncateAfter: (flags & TRUNCATES) === 0 ? undefined : truncateAfter,
    snapshot,
    entries,
  };
}

/** Describes a record that starts at `offset` in its file. An empty record has no spans. */
export function describeChange(
  payload: Uint8Array,
  offset: number,
  describeCommand: DescribeData,
): Span[] {
  if (payload.length === 0) return [];
  if (payload.length < RaftRecord.size) throw damaged('record is too short');
  const view = viewOf(payload);
  const { flags, firstIndex } = RaftRecord.read(view, 0);
  const spans = RaftRecord.spans(view, 0);
  let at = RaftRecord.size;
  if ((flags & HAS_SNAPSHOT) !== 0) {
    const mark = describeSnapshotMeta(payload, at, payload.length);
    if (mark === undefined) throw damaged('snapshot mark is truncated');
    spans.push(mark);
    at += mark.size;
  }
  spans.push(...describeEntries(payload, at, payload.length, firstIndex, describeCommand));
  return spans.map((span) => shifted(span, offset));
}

/** The result of applying all records of a log: the state that a restarted server recovers. */
export class RaftImage {
  term: Term = 0;
  vote: NodeId = 0;
  generation = 0;
  snapshot: SnapshotMeta | undefined;
  #entries: Entry[] = [];

  get entries(): readonly Entry[] {
    return this.#entries;
  }

  get lastIndex(): LogIndex {
    return this.#entries.at(-1)?.index ?? this.snapshot?.index ?? 0;
  }

  /** @throws FERRIS_CORRUPTION if the record is inconsistent with the earlier records */
  apply(change: RaftChange): void {
    const { term, vote, generation, truncateAfter, snapshot, entries } = change;
    if (change.isWhole) this.#clear();
    if (term < this.term) throw damaged(`term ${term} follows term ${this.term}`);
    this.term = term;
    this.vote = vote;
    this.generation = generation;
    if (truncateAfter !== undefined) this.#truncate(truncateAfter);
    if (snapshot !== undefined) this.#compact(snapshot);
    this.#append(entries);
  }

  /** Returns a full record of the current state. */
  whole(): RaftChange {
    const { generation, term, vote, snapshot, entries } = this;
    return { isWhole: true, generation, term, vote, truncateAfter: undefined, snapshot, entries };
  }

  /** Returns the record for a persist request. */
  change(request: PersistRequest): RaftChange {
    const { generation } = this;
    const { term, vote, truncateAfter, snapshot, entries } = request;
    return { isWhole: false, generation, term, vote, truncateAfter, snapshot, entries };
  }

  #clear(): void {
    this.snapshot = undefined;
    this.#entries = [];
  }

  #truncate(after: LogIndex): void {
    const keep = after - (this.lastIndex - this.#entries.length);
    this.#entries.length = Math.max(0, Math.min(this.#entries.length, keep));
  }

  /** Keeps the entries after a snapshot only if the log contains its last entry (paper, 7). */
  #compact(snapshot: SnapshotMeta): void {
    const { index, term } = snapshot;
    const first = this.lastIndex - this.#entries.length + 1;
    const hasLastEntry = this.#entries[index - first]?.term === term;
    const isCurrent = this.snapshot?.index === index && this.snapshot.term === term;
    if (!isCurrent) this.#entries = hasLastEntry ? this.#entries.slice(index - first + 1) : [];
    this.snapshot = snapshot;
  }

  #append(entries: readonly Entry[]): void {
    const first = entries[0];
    if (first === undefined) return;
    if (first.index !== this.lastIndex + 1)
      throw damaged(`entry ${first.index} follows entry ${this.lastIndex}`);
    for (const entry of entries) this.#entries.push(entry);
    assert(this.lastIndex === entries.at(-1)?.index, 'entries must be contiguous');
  }
}

function damaged(what: string): FerrisError {
  return new FerrisError('FERRIS_CORRUPTION', `invalid Raft log: ${what}`);
}
