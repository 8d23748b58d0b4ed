// Spans in which scans have found only deleted and expired keys, which later scans seek past.
//
//     jobs    1  2  3  4  5  6  7  8  9
//             x  x  x  x  x  x  .  .  .      x is the tombstone of a finished job
//             [----------------)             each search for the next job would step over these
//
// 1. No key in a span has a value at the span's sequence number and time, or a newer entry. The
//    span is therefore empty for every reader at a later sequence number and time.
// 2. A write to a key in a span splits the span.
// 3. A span that grows keeps its last few versions, for readers with slightly older snapshots.
// 4. The spans belong to a set of runs (runs.ts), so a flush, a compaction or an import drops them.

import { compareBytes, copyOf } from '../base/bytes.ts';
import { walkBatch } from './batch.ts';
import { isBefore, successor } from './key-span.ts';
import { SpanIndex } from './span-index.ts';

/** Every write searches the spans, so only long ones are kept, and all are dropped at a limit. */
const SPAN_KEYS_MIN = 128;
const SPANS_MAX = 256;
const VERSIONS_MAX = 16;

/** The sequence number and the time of a read. */
interface Moment {
  readonly sequence: number;
  readonly nowMs: number;
}

interface EmptySpan extends Moment {
  start: Uint8Array;
  end: Uint8Array;
  /** Earlier versions, which this span contains, newest first. */
  earlier: EmptySpan[];
}

export class EmptySpans {
  /** The number of calls of `wrote`. */
  writeCount = 0;
  #spans = new SpanIndex<EmptySpan>();

  /** Returns a span that contains `key` and is empty for a reader. */
  find(key: Uint8Array, reader: Moment): EmptySpan | undefined {
    const [span] = this.#spans.containing(key);
    if (span === undefined || appliesTo(span, reader)) return span;
    const old = span.earlier.find((each) => appliesTo(each, reader));
    return old && compareBytes(old.start, key) <= 0 && isBefore(key, old.end) ? old : undefined;
  }

  /** Records that a reader found no value and no newer entry in `count` keys, `first` to `last`. */
  add(first: Uint8Array, last: Uint8Array, count: number, { sequence, nowMs }: Moment): void {
    if (this.#spans.size === 0 && count < SPAN_KEYS_MIN) return;
    const span: EmptySpan = { start: first, end: successor(last), sequence, nowMs, earlier: [] };
    const met = this.#spans.overlapping(span);
    if (met.length === 0 && count < SPAN_KEYS_MIN) return;
    if (!met.every((old) => appliesTo(old, span))) return;
    for (const old of met) {
      this.#spans.delete(old);
      if (compareBytes(old.start, span.start) < 0) span.start = old.start;
      if (compareBytes(old.end, span.end) > 0) span.end = old.end;
      span.earlier = [old, ...old.earlier.splice(0)].slice(0, VERSIONS_MAX);
    }
    this.#insert(span);
  }

  /** Removes the key of each entry in some encoded batches from the spans. */
  wrote(payloads: readonly Uint8Array[]): void {
    this.writeCount++;
    if (this.#spans.size === 0) return;
    for (const payload of payloads)
      walkBatch(payload, (_, keyAt, keyEnd) => this.#splitAt(payload.subarray(keyAt, keyEnd)));
  }

  #splitAt(key: Uint8Array): void {
    for (const span of this.#spans.containing(key)) {
      this.#spans.delete(span);
      this.#insert({ ...span, end: copyOf(key), earlier: [] });
      this.#insert({ ...span, start: successor(key), earlier: [] });
    }
  }

  #insert(span: EmptySpan): void {
    if (this.#spans.size === SPANS_MAX) this.#spans = new SpanIndex();
    this.#spans.add(span);
  }
}

function appliesTo(span: Moment, reader: Moment): boolean {
  return span.sequence <= reader.sequence && span.nowMs <= reader.nowMs;
}
