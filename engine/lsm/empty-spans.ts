// Spans in which scans have found only deleted and expired keys, so that later scans can seek past.
//
//     keys    1  2  3  4  5  6  7  8  9      a queue whose first six jobs have finished
//             x  x  x  x  x  x  .  .  .      x is a tombstone
//             [----------------)             each search for the next job would step over these
//
// 1. No key in a span has a value at the span's sequence number and time, or has been written since.
//    The span is therefore empty for every reader at a later sequence number and time.
// 2. A write to a key in a span splits the span. A range delete changes nothing.
// 3. A span that grows keeps its last few versions, for readers with slightly older snapshots.
// 4. The spans belong to a set of runs (runs.ts), so a flush, a compaction or an import drops them.

import { compareBytes, copyOf } from '../base/bytes.ts';
import { walkBatch } from './batch.ts';
import { KIND_DELETE_RANGE } from './entry.ts';
import { spansMeet, successor } from './key-span.ts';

/** Every write is compared with every span, so only a few long ones are kept. */
const SPANS_MAX = 16;
const SPAN_KEYS_MIN = 128;
const VERSIONS_MAX = 16;

/** The sequence number and the time of a read. */
interface Moment {
  readonly sequence: number;
  readonly nowMs: number;
}

interface EmptySpan extends Moment {
  readonly start: Uint8Array;
  readonly end: Uint8Array;
  /** Earlier versions, which this span contains, newest first. */
  readonly earlier: EmptySpan[];
}

export class EmptySpans {
  /** The number of calls of `wrote`. */
  writeCount = 0;
  /** Disjoint spans, starting with the one that has been unchanged the longest. */
  #spans: EmptySpan[] = [];

  /** Returns a span that contains `key` and is empty for a reader. */
  find(key: Uint8Array, reader: Moment): EmptySpan | undefined {
    const span = this.#spans.find((each) => contains(each, key));
    if (span === undefined || appliesTo(span, reader)) return span;
    return span.earlier.find((each) => appliesTo(each, reader) && contains(each, key));
  }

  /** Records that a reader found no value and no newer entry in `keyCount` keys, `first` to `last`. */
  add(first: Uint8Array, last: Uint8Array, keyCount: number, reader: Moment): void {
    const { sequence, nowMs } = reader;
    const span = { start: first, end: successor(last), sequence, nowMs, earlier: [] as EmptySpan[] };
    const met = this.#spans.filter((each) => spansMeet(each, span));
    if (met.length === 0 && keyCount < SPAN_KEYS_MIN) return;
    if (!met.every((each) => appliesTo(each, reader))) return;
    for (const old of met) {
      if (compareBytes(old.start, span.start) < 0) span.start = old.start;
      if (compareBytes(old.end, span.end) > 0) span.end = old.end;
      span.earlier = [old, ...old.earlier.splice(0)].slice(0, VERSIONS_MAX);
    }
    this.#replace(met, [span]);
  }

  /** Removes the keys that encoded batches write from the spans. */
  wrote(payloads: readonly Uint8Array[]): void {
    this.writeCount++;
    if (this.#spans.length === 0) return;
    for (const payload of payloads)
      walkBatch(payload, (kind, keyAt, keyEnd) => {
        if (kind !== KIND_DELETE_RANGE) this.#splitAt(payload.subarray(keyAt, keyEnd));
      });
  }

  #splitAt(key: Uint8Array): void {
    const span = this.#spans.find((each) => contains(each, key));
    if (span === undefined) return;
    const before = { ...span, end: copyOf(key), earlier: [] };
    this.#replace([span], [before, { ...span, start: successor(key), earlier: [] }]);
  }

  #replace(removed: readonly EmptySpan[], added: readonly EmptySpan[]): void {
    const kept = this.#spans.filter((each) => !removed.includes(each));
    this.#spans = [...kept, ...added].slice(-SPANS_MAX);
  }
}

function contains({ start, end }: EmptySpan, key: Uint8Array): boolean {
  return compareBytes(key, end) < 0 && compareBytes(key, start) >= 0;
}

function appliesTo(span: Moment, reader: Moment): boolean {
  return span.sequence <= reader.sequence && span.nowMs <= reader.nowMs;
}
