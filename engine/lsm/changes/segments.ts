// The index of a store's change log, which records where each retained commit is.
//
//     000007.wal            000009.sst      000012.wal
//     |. . . .|== a ==|     |=== b ===|     |== c ==|== d ==|      a to d are segments
//             ^ oldest                ^ flushed             ^ newest
//
// The change log is not a second copy of the writes. It consists of the write-ahead logs and the
// imported tables, which the store keeps until no segment refers to them.
//
// 1. The edit that retires a log or installs an import also records its segments, so the two cannot
//    disagree after a crash. Recovery rebuilds the later segments as it replays the logs.
// 2. Segments are discarded whole, oldest first. A segment of a log spans a small fraction of each
//    limit, so the limits hold however large or old the file is.
// 3. Only durable commits are discarded, so `oldest` is a position that survives a crash.
// 4. If a browser cannot open more files, the oldest ones are discarded early, so writes continue.

import { entryCountOf, sequenceAt } from '../batch.ts';
import { comparePositions, exceedsSize, type Position, type Retention } from '../change-log.ts';
import type { RetainedLog, Segment } from '../manifest/retained-log.ts';
import type { Settings } from '../options.ts';
import type { RecordPosition } from '../wal/replay.ts';
import { decodeTime, encodeTime, isTimeRecord } from '../wal/time-record.ts';

/** A segment of a log ends once it spans this fraction of the size or age limit. */
const SEGMENT_FRACTION = 1 / 16;

/** The newest segment grows in place, so that a write allocates as little as possible. */
type GrowingSegment = { -readonly [K in keyof Segment]: Segment[K] };

export class Segments {
  retention: Retention;
  #oldest: Position;
  #newest: Position;
  readonly #list: GrowingSegment[];
  #bytes = 0;
  /** The time of the first commit in the newest segment. */
  #segmentTimeMs = 0;
  /** The time of the batches that are being written or replayed. */
  #timeMs: number;
  /** The time record that was just replayed, with which a segment would have to start. */
  #timeRecord: RecordPosition | undefined;

  constructor({ retention, oldest, flushed, segments }: RetainedLog) {
    this.retention = retention;
    this.#oldest = oldest;
    this.#newest = comparePositions(oldest, flushed) > 0 ? oldest : flushed;
    this.#timeMs = this.#newest.timeMs;
    this.#list = [...segments];
    for (const { startBytes, endBytes } of segments) this.#bytes += endBytes - startBytes;
  }

  get oldest(): Position {
    return this.#oldest;
  }

  /** The last commit, which may not be durable yet. */
  get newest(): Position {
    return this.#newest;
  }

  get list(): readonly Segment[] {
    return this.#list;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the time for the next commit, which ignores a clock that has stepped back. */
  commitTime(nowMs: number): number {
    return Math.max(this.#newest.timeMs, Math.floor(nowMs));
  }

  /** Returns the records for a group of batches: a time record if one is due, and the batches. */
  withTime(batches: readonly Uint8Array[], log: number, nowMs: number): readonly Uint8Array[] {
    this.#timeMs = this.commitTime(nowMs);
    const isKnown = this.#timeMs === this.#newest.timeMs && this.#list.at(-1)?.number === log;
    return isKnown ? batches : [encodeTime(this.#timeMs), ...batches];
  }

  /** Indexes the records from `withTime`, which now occupy this range of a log. */
  wrote(batches: readonly Uint8Array[], log: number, startBytes: number, endBytes: number): void {
    const batch = batches.findLast(hasEntries) as Uint8Array;
    const last = this.#positionOf(batch);
    const segment = this.#list.at(-1);
    if (segment?.number === log && !this.#isComplete(segment)) {
      this.#bytes += endBytes - segment.endBytes;
      segment.endBytes = endBytes;
      segment.last = this.#newest = last;
    } else this.add({ kind: 'wal', number: log, startBytes, endBytes, last });
  }

  /** Indexes a record during recovery, unless its commit has been discarded. */
  replayed(payload: Uint8Array, place: RecordPosition): void {
    if (isTimeRecord(payload)) {
      this.#timeMs = decodeTime(payload);
      this.#timeRecord = place;
    } else if (hasEntries(payload)) {
      const { offset } = this.#timeRecord?.log === place.log ? this.#timeRecord : place;
      this.#timeRecord = undefined;
      if (sequenceAt(payload) > this.#newest.version)
        this.wrote([payload], place.log, offset, place.offset + place.size);
    }
  }

  add(segment: Segment): void {
    this.#list.push(segment);
    this.#bytes += segment.endBytes - segment.startBytes;
    this.#newest = segment.last;
    this.#segmentTimeMs = segment.last.timeMs;
  }

  /** Discards the segments that exceed a limit, as far as they are durable. */
  applyLimits({ clock, files }: Settings, durableSequence: number): void {
    const expiredBeforeMs = clock.nowMs() - this.retention.ageMsMax;
    const excess = this.#oldestFiles(files.excessFiles ?? 0);
    this.discardWhile(({ number, last, startBytes, endBytes }) => {
      if (last.version > durableSequence) return false;
      const isTooLarge = exceedsSize(this.retention, this.#bytes, endBytes - startBytes);
      return isTooLarge || last.timeMs < expiredBeforeMs || excess.includes(number);
    });
  }

  /** Discards the oldest segments. The tables of one import are discarded together. */
  discardWhile(isUnwanted: (segment: Segment) => boolean): void {
    let count = 0;
    for (const segment of this.#list) {
      if (segment.last.version > this.#oldest.version && !isUnwanted(segment)) break;
      this.#oldest = segment.last;
      this.#bytes -= segment.endBytes - segment.startBytes;
      count++;
    }
    this.#list.splice(0, count);
  }

  /** Returns what the manifest must record when its tables contain the commits up to `flushed`. */
  upTo(flushed: Position): RetainedLog {
    const segments = this.#list.filter(({ last }) => comparePositions(last, flushed) <= 0);
    return { retention: this.retention, oldest: this.#oldest, flushed, segments };
  }

  /** Returns the numbers of the oldest files, but never that of the newest. */
  #oldestFiles(count: number): number[] {
    if (count === 0) return [];
    return [...new Set(this.#list.map(({ number }) => number))].slice(0, -1).slice(0, count);
  }

  #positionOf(batch: Uint8Array): Position {
    return { log: this.#oldest.log, version: sequenceAt(batch), index: 0, timeMs: this.#timeMs };
  }

  #isComplete({ startBytes, endBytes }: Segment): boolean {
    const { bytesMax, ageMsMax } = this.retention;
    return (
      endBytes - startBytes >= bytesMax * SEGMENT_FRACTION ||
      this.#timeMs - this.#segmentTimeMs >= ageMsMax * SEGMENT_FRACTION
    );
  }
}

/** A group can include empty batches, which are not commits. */
function hasEntries(batch: Uint8Array): boolean {
  return entryCountOf(batch) > 0;
}
