// Merges a transaction's own writes into a scan of its snapshot.
//
//     snapshot      a=1   b=2         d=4
//     own writes          delete b          e=5
//     result        a=1               d=4   e=5
//
// 1. The scan sees only the writes that the transaction had made when the scan began.
// 2. It asks for about as many stored entries as its limit. If deletes hide too many of them, it
//    asks for twice as many from where it stopped.
// 3. It records the spans in which all keys are deleted, and later scans seek past them. A loop
//    that deletes the first key would otherwise step over all of its earlier deletes each time.
// 4. A scan that is given a number of `spare` entries makes one read, and records nothing.

import { compareBytes, copyOf } from '../base/bytes.ts';
import { type Cursor, skipVersions } from '../lsm/cursor.ts';
import { SEQUENCE_MAX } from '../lsm/entry.ts';
import { isBefore, type KeySpan, successor } from '../lsm/key-span.ts';
import { MergeCursor } from '../lsm/merge.ts';
import type { OwnWrites, SortedWrites } from './own-writes.ts';

export type KeyAndValue = readonly [key: Uint8Array, value: Uint8Array];

/** A request for the first `limit` stored entries of a span, in scan order. */
export interface StoredRead extends KeySpan {
  readonly limit: number;
}

/** After this many deleted keys in a row, the scan seeks instead of stepping. */
const STEPS_MAX = 16;

export class OwnScan {
  /** The read whose pages `merge` needs next, or undefined at the end. */
  read: StoredRead | undefined;
  readonly #writes: OwnWrites;
  readonly #runs: readonly SortedWrites[];
  readonly #span: KeySpan;
  readonly #reverse: boolean;
  readonly #readsOnce: boolean;
  readonly #cursor: Cursor;
  /** Whether a write can affect a stored key that the cursor does not stop at. */
  #needsLookups: boolean;
  /** The next key that the transaction has written. */
  #key: Uint8Array | undefined;
  #received = 0;
  /** The number of deleted keys since the last entry. */
  #skipped = 0;
  /** The rest of the scan from the start of those keys, if they are worth recording. */
  #gap: KeySpan | undefined;

  constructor(writes: OwnWrites, request: StoredRead, reverse: boolean, spare: number | undefined) {
    writes.checkReadable(request);
    this.#writes = writes;
    this.#runs = writes.sorted();
    this.#span = request;
    this.#gap = request;
    this.#reverse = reverse;
    this.#readsOnce = spare !== undefined;
    this.#cursor = new MergeCursor(this.#runs.map(({ run }) => run.cursor()));
    this.#needsLookups = writes.deletedMax === Number.POSITIVE_INFINITY;
    const limit = request.limit + (spare ?? Math.min(writes.deletedMax, request.limit));
    this.read = Object.assign(writes.emptySpans(this.#runs).trim(request), { limit });
    this.#seek(this.read);
  }

  /** Yields the merged entries of one page of `read`. Pass the pages in scan order. */
  *merge(page: Iterable<KeyAndValue>, isLast: boolean): Generator<KeyAndValue, void, void> {
    const { limit } = this.read as StoredRead;
    for (const [key, stored] of page) {
      let value: Uint8Array | undefined = stored;
      if (!this.#isUntouched(key)) {
        yield* this.#ownUntil(key);
        value = this.#writes.apply(key, this.#writes.find(key, this.#runs), stored);
        if (this.#key !== undefined && compareBytes(this.#key, key) === 0) this.#next();
      }
      this.#pass(key, value);
      if (value !== undefined) yield [key, value];
      if (++this.#received < limit || this.#readsOnce) continue;
      const hidden = this.#runs.flatMap(({ run, upTo }) => run.rangeDeletes.find(key, upTo) ?? []);
      this.read = { ...this.#after(key, hidden[0]), limit: 2 * limit };
      this.#received = 0;
      return;
    }
    if (!isLast) return;
    yield* this.#ownUntil(undefined);
    this.#endGap(undefined);
    this.read = undefined;
  }

  /** Yields the keys that only the transaction has, and that precede `limit` in scan order. */
  *#ownUntil(limit: Uint8Array | undefined): Generator<KeyAndValue, void, void> {
    for (;;) {
      const key = this.#key;
      if (key === undefined || (limit !== undefined && !this.#comesBefore(key, limit))) return;
      const value = this.#writes.apply(key, this.#writes.find(key, this.#runs), undefined);
      this.#next();
      this.#pass(key, value);
      if (value !== undefined) yield [key, value];
      else if (this.#skipped >= STEPS_MAX) {
        this.#seek(this.#after(key));
        this.#needsLookups = true;
      }
    }
  }

  /** Extends the gap if `key` is deleted, and otherwise ends it. */
  #pass(key: Uint8Array, value: Uint8Array | undefined): void {
    if (value !== undefined) this.#endGap(key);
    else if (++this.#skipped === STEPS_MAX) this.#gap ??= this.#after(key);
  }

  /** Records that the scan has no entries from the start of the gap to `key`, or to its own end. */
  #endGap(key: Uint8Array | undefined): void {
    if (this.#gap && this.#skipped > 0 && !this.#readsOnce) {
      const bound = key && (this.#reverse ? { start: successor(key) } : { end: copyOf(key) });
      this.#writes.emptySpans(this.#runs).set({ ...this.#gap, ...bound }, true);
    }
    this.#gap = undefined;
    this.#skipped = 0;
  }

  /** Returns the part of the scan that follows `key`, or a span `around` it, and may have entries. */
  #after(key: Uint8Array, around: KeySpan = { start: copyOf(key), end: successor(key) }): KeySpan {
    const bound = this.#reverse ? { end: around.start } : { start: around.end as Uint8Array };
    return this.#writes.emptySpans(this.#runs).trim({ ...this.#span, ...bound });
  }

  #seek({ start, end }: KeySpan): void {
    if (!this.#reverse) this.#cursor.seek(start, SEQUENCE_MAX);
    else if (end === undefined) this.#cursor.seekToLast();
    else this.#cursor.seekBefore(end, SEQUENCE_MAX);
    this.#loadKey({ start, end });
  }

  /** Reports, without a lookup, that no write affects the stored `key` or is due before it. */
  #isUntouched(key: Uint8Array): boolean {
    if (this.#needsLookups) return false;
    return this.#key === undefined || this.#comesBefore(key, this.#key);
  }

  #comesBefore(key: Uint8Array, limit: Uint8Array): boolean {
    const order = compareBytes(key, limit);
    return this.#reverse ? order > 0 : order < 0;
  }

  /** Advances to the next key, skipping any other entries for the current one. */
  #next(): void {
    skipVersions(this.#cursor, this.#key as Uint8Array, this.#reverse);
    this.#loadKey();
  }

  #loadKey({ start, end } = this.#span): void {
    const key = this.#cursor.valid ? this.#cursor.key : undefined;
    const isInside = key !== undefined && compareBytes(key, start) >= 0 && isBefore(key, end);
    this.#key = isInside ? key.slice() : undefined;
  }
}
