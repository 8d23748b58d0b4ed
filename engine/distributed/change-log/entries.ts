// Converts committed transactions to the entries of the change log (keys.ts), and back.
//
//     header      retention | oldest position
//     version     time | the position of each commit in its batch | commit | commit | ...
//     commit      the indexes of its unbounded range deletes | its batch
//
// A coordinator or a log server derives the entries from a version's writes, so they are the same on
// every commit path.

import { concatBytes } from '../../base/bytes.ts';
import { Batch, BatchHeader, readBatch } from '../../lsm/batch.ts';
import type { LoggedCommit, Position } from '../../lsm/change-log.ts';
import { ByteReader, ByteWriter } from '../../wire/byte-cursor.ts';
import {
  list,
  shortBytes,
  struct,
  u16,
  u32,
  u64,
  type ValueOf,
  varint,
} from '../../wire/fields.ts';
import type { TailWrites } from '../coordinator/tail.ts';
import { retention, type Version } from '../records.ts';
import { HEAD_PART, parsePartKey, partKey } from './keys.ts';

/** Small enough that a reader can check its position by reading one part again. */
const PART_BYTES = 64 << 10;

export const position = struct({ log: u32(), version: u64(), index: u16(), timeMs: u64() });

export type LogHeader = ValueOf<typeof logHeader>;
export const logHeader = struct({ retention, oldest: position });

const commitFormat = struct({ openEnded: list(varint, varint), batch: shortBytes });
const summaryFormat = struct({ timeMs: varint, indexes: list(varint, varint) });

/** A committed transaction and its position in its batch. */
export interface IndexedWrites extends TailWrites {
  readonly index: number;
}

/**
 * Omits the commits that wrote nothing, which only serve to advance the version.
 * @param skipped the positions in the batch that are not in `committed`, in ascending order
 */
export function commitsToLog(
  committed: readonly TailWrites[],
  skipped: readonly number[],
): IndexedWrites[] {
  const commits: IndexedWrites[] = [];
  let gaps = 0;
  for (const [i, { batch, openEnded }] of committed.entries()) {
    while (skipped[gaps] === i + gaps) gaps++;
    if (batch.length > BatchHeader.size) commits.push({ batch, openEnded, index: i + gaps });
  }
  return commits;
}

// Every coordinator encodes every commit, so these buffers are reused.
const scratch = new ByteWriter();
const smallPuts = new Batch(2 * PART_BYTES);
const scratchKey = partKey(0);

/** Returns the puts that add a version's commits to the log. They are valid until the next call. */
export function entriesOf(
  commits: readonly IndexedWrites[],
  version: Version,
  timeMs: number,
): TailWrites {
  const writer = commits.some(({ batch }) => batch.length > PART_BYTES)
    ? new ByteWriter()
    : scratch;
  writer.clear();
  summaryFormat.write(writer, { timeMs, indexes: commits.map(({ index }) => index) });
  for (const commit of commits) commitFormat.write(writer, commit);
  const bytes = writer.written;
  const isSmall = bytes.length <= PART_BYTES;
  const puts = isSmall ? smallPuts : new Batch(bytes.length + PART_BYTES);
  puts.clear();
  for (let part = 1; part * PART_BYTES < bytes.length; part++)
    puts.put(partKey(version, part), bytes.subarray(part * PART_BYTES, (part + 1) * PART_BYTES));
  const head = isSmall ? bytes : bytes.subarray(0, PART_BYTES);
  puts.put(partKey(version, HEAD_PART, scratchKey), head);
  return { batch: puts.bytes, openEnded: [] };
}

/** Returns the positions of the commits that a version's head lists. */
export function positionsIn(log: number, key: Uint8Array, head: ByteReader): Position[] {
  const { version } = parsePartKey(key);
  const { timeMs, indexes } = summaryFormat.read(head);
  return indexes.map((index) => ({ log, version, index, timeMs }));
}

/** Collects the commits from consecutive pages of the log, which may end within a version. */
export class CommitAssembler {
  readonly commits: LoggedCommit[] = [];
  readonly #log: number;
  #parts: Uint8Array[] = [];

  constructor(log: number) {
    this.#log = log;
  }

  add(page: Uint8Array): void {
    readBatch(page, (_kind, key, value) => {
      if (parsePartKey(key).part === HEAD_PART) this.#finishVersion(key, new ByteReader(value));
      else this.#parts.push(value);
    });
  }

  #finishVersion(key: Uint8Array, head: ByteReader): void {
    const positions = positionsIn(this.#log, key, head);
    const reader = new ByteReader(concatBytes(head.rest(), ...this.#parts));
    this.#parts = [];
    for (const position of positions) {
      const { batch: writes, openEnded } = commitFormat.read(reader);
      this.commits.push({ position, writes, openEnded, isPartial: false });
    }
  }
}
