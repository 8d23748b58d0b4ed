// A set of key ranges that finds the ones that a write touches.
//
//     span     a..c   b..p   d..e   s..t      sorted by start
//     reach    c      p      p      t         the largest end so far
//
// A search starts at the last span that begins at or before the key, and moves left while the reach
// is beyond the key. A key that is in no span therefore costs one binary search.

import { compareBytes } from '../base/bytes.ts';
import { isBefore, type KeySpan } from './key-span.ts';

interface Slot<T> {
  readonly span: T;
  reach: Uint8Array | undefined;
}

export class SpanIndex<T extends KeySpan> {
  readonly #slots: Slot<T>[] = [];

  get size(): number {
    return this.#slots.length;
  }

  add(span: T): void {
    const index = this.#countStartingBefore(span.start, true);
    this.#slots.splice(index, 0, { span, reach: this.#reachAt(index, span) });
    this.#updateReach(index + 1);
  }

  /** Has no effect if the span is not in the set. */
  delete(span: T): void {
    const end = this.#countStartingBefore(span.start, true);
    for (let index = this.#countStartingBefore(span.start, false); index < end; index++) {
      if (this.#slots[index]?.span !== span) continue;
      this.#slots.splice(index, 1);
      this.#updateReach(index);
      return;
    }
  }

  /** Returns the spans that contain `key`. */
  containing(key: Uint8Array): T[] {
    return this.#endingAfter(key, this.#countStartingBefore(key, true));
  }

  /** Returns the spans that overlap the given one. */
  overlapping({ start, end }: KeySpan): T[] {
    const count = end === undefined ? this.#slots.length : this.#countStartingBefore(end, false);
    return this.#endingAfter(start, count);
  }

  /** Returns the spans among the first `count` that end after `key`. */
  #endingAfter(key: Uint8Array, count: number): T[] {
    const found: T[] = [];
    for (let index = count - 1; index >= 0; index--) {
      const { span, reach } = this.#slots[index] as Slot<T>;
      if (!isBefore(key, reach)) break;
      if (isBefore(key, span.end)) found.push(span);
    }
    return found;
  }

  /** Recomputes the reach from `first` on, up to the first slot in which it does not change. */
  #updateReach(first: number): void {
    for (let index = first; index < this.#slots.length; index++) {
      const slot = this.#slots[index] as Slot<T>;
      const reach = this.#reachAt(index, slot.span);
      if (reach === slot.reach) return;
      slot.reach = reach;
    }
  }

  #reachAt(index: number, { end }: KeySpan): Uint8Array | undefined {
    if (index === 0 || end === undefined) return end;
    const { reach } = this.#slots[index - 1] as Slot<T>;
    return isBefore(end, reach) ? reach : end;
  }

  #countStartingBefore(key: Uint8Array, orAt: boolean): number {
    let low = 0;
    let high = this.#slots.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const order = compareBytes((this.#slots[middle] as Slot<T>).span.start, key);
      if (order < 0 || (orAt && order === 0)) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
