// Merges a transaction's own writes into a scan of its snapshot.
//
//     snapshot      a=1   b=2         d=4
//     own writes          delete b          e=5
//     result        a=1               d=4   e=5
//
// The snapshot's entries arrive in pages. The scan sees only the writes that the transaction had
// made when the scan began.

import { compareBytes } from '../base/bytes.ts';
import { type Cursor, skipVersions } from '../lsm/cursor.ts';
import { SEQUENCE_MAX } from '../lsm/entry.ts';
import { isBefore, type KeySpan } from '../lsm/key-span.ts';
import type { OwnWrites } from './own-writes.ts';

export type KeyAndValue = readonly [key: Uint8Array, value: Uint8Array];

export class OwnScan {
  readonly #writes: OwnWrites;
  readonly #upTo: number;
  readonly #span: KeySpan;
  readonly #reverse: boolean;
  readonly #cursor: Cursor;
  readonly #hasRangeDeletes: boolean;
  /** The next key that the transaction has written. */
  #key: Uint8Array | undefined;

  constructor(writes: OwnWrites, span: KeySpan, reverse: boolean) {
    writes.checkReadable(span);
    this.#writes = writes;
    this.#upTo = writes.count;
    this.#span = span;
    this.#reverse = reverse;
    const run = writes.sorted();
    this.#cursor = run.cursor();
    this.#hasRangeDeletes = run.rangeDeletes.list.length > 0;
    if (!reverse) this.#cursor.seek(span.start, SEQUENCE_MAX);
    else if (span.end === undefined) this.#cursor.seekToLast();
    else this.#cursor.seekBefore(span.end, SEQUENCE_MAX);
    this.#loadKey();
  }

  /** Yields the merged entries of one page. Pass the pages in scan order. */
  *merge(page: Iterable<KeyAndValue>, isLast: boolean): Generator<KeyAndValue, void, void> {
    for (const entry of page) {
      if (this.#isUntouched(entry[0])) {
        yield entry;
        continue;
      }
      const [key, stored] = entry;
      yield* this.#ownUntil(key);
      const value = this.#writes.apply(key, this.#writes.find(key, this.#upTo), stored);
      if (this.#key !== undefined && compareBytes(this.#key, key) === 0) this.#next();
      if (value !== undefined) yield [key, value];
    }
    if (isLast) yield* this.#ownUntil(undefined);
  }

  /**
   * Yields the keys that exist only in the transaction's writes and precede `limit` in scan order.
   */
  *#ownUntil(limit: Uint8Array | undefined): Generator<KeyAndValue, void, void> {
    for (;;) {
      const key = this.#key;
      if (key === undefined || (limit !== undefined && !this.#comesBefore(key, limit))) return;
      const value = this.#writes.apply(key, this.#writes.find(key, this.#upTo), undefined);
      this.#next();
      if (value !== undefined) yield [key, value];
    }
  }

  /** Reports, without a lookup, that no write affects the stored `key` or is due before it. */
  #isUntouched(key: Uint8Array): boolean {
    if (this.#hasRangeDeletes) return false;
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

  #loadKey(): void {
    const { start, end } = this.#span;
    const key = this.#cursor.valid ? this.#cursor.key : undefined;
    const isInside = key !== undefined && compareBytes(key, start) >= 0 && isBefore(key, end);
    this.#key = isInside ? key.slice() : undefined;
  }
}
