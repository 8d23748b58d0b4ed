// Converts committed transactions to the entries of the change log (keys.ts), and back.
//
//     header      retention | oldest position
//     commits     for each: the indexes of its unbounded range deletes | its batch
//     last part   time | the position of each commit in its batch | the rest of the commits
//
// A coordinator or a log server derives the entries from a version's writes, so they are the same on
// every commit path and for clients of every release.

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
import { LAST_PART, parsePartKey, partKey } from './keys.ts';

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

/** Omits the commits that wrote nothing, which only serve to advance the version. */
export function commitsToLog(
  committed: readonly TailWrites[],
  skipped: readonly number[],
): IndexedWrites[] {
  const isSkipped = new Set(skipped);
  const commits: IndexedWrites[] = [];
  let index = -1;
  for (const { batch, openEnded } of committed) {
    do index++;
    while (isSkipped.has(index));
    if (batch.length > BatchHeader.size) commits.push({ batch, openEnded, index });
  }
  return commits;
}

const body = new ByteWriter();
const lastPart = new ByteWriter();

/** Returns the puts that add the commits of one version to the log. */
export function entriesOf(
  commits: readonly IndexedWrites[],
  version: Version,
  timeMs: number,
): TailWrites {
  body.clear();
  for (const commit of commits) commitFormat.write(body, commit);
  const bytes = body.written;
  const puts = new Batch(bytes.length + 128);
  let at = 0;
  for (; bytes.length - at > PART_BYTES; at += PART_BYTES)
    puts.put(partKey(version, at / PART_BYTES), bytes.subarray(at, at + PART_BYTES));
  lastPart.clear();
  summaryFormat.write(lastPart, { timeMs, indexes: commits.map(({ index }) => index) });
  lastPart.raw(bytes.subarray(at));
  puts.put(partKey(version, LAST_PART), lastPart.written);
  return { batch: puts.bytes, openEnded: [] };
}

/** Returns the positions of the commits that a version's last part lists. */
export function positionsIn(log: number, key: Uint8Array, last: ByteReader): Position[] {
  const { version } = parsePartKey(key);
  const { timeMs, indexes } = summaryFormat.read(last);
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
      if (parsePartKey(key).part === LAST_PART) this.#finishVersion(key, new ByteReader(value));
      else this.#parts.push(value);
    });
  }

  #finishVersion(key: Uint8Array, last: ByteReader): void {
    const positions = positionsIn(this.#log, key, last);
    const reader = new ByteReader(concatBytes(...this.#parts, last.rest()));
    this.#parts = [];
    for (const position of positions) {
      const { batch: writes, openEnded } = commitFormat.read(reader);
      this.commits.push({ position, writes, openEnded, isPartial: false });
    }
  }
}
