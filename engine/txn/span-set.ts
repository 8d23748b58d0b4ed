// Sets of keys that consist of spans. A `SpanSet` stores only the sorted bounds of its spans, so a
// key is in the set if an odd number of bounds are at or before it.
//
//     spans     a-----c     f-----------m
//     bounds    a     c     f           m

import { compareBytes, EMPTY_BYTES, lowerBound } from '../base/bytes.ts';
import { KEY_BYTES_MAX } from '../lsm/entry.ts';
import { isBefore, type KeySpan, successor } from '../lsm/key-span.ts';

export class SpanSet {
  readonly #bounds: Uint8Array[] = [];

  /** Adds or removes the keys of `span`, without copying its bounds. */
  set({ start, end }: KeySpan, isMember: boolean): void {
    if (!isBefore(start, end)) return;
    const from = lowerBound(this.#bounds, start);
    const to = end ? lowerBound(this.#bounds, successor(end)) : this.#bounds.length;
    const bounds = from % 2 === Number(isMember) ? [] : [start];
    if (end && to % 2 !== Number(isMember)) bounds.push(end);
    this.#bounds.splice(from, to - from, ...bounds);
  }

  /** Returns `span` without the members at its two ends. */
  trim(span: KeySpan): KeySpan {
    const from = lowerBound(this.#bounds, successor(span.start));
    const to = span.end ? lowerBound(this.#bounds, span.end) : this.#bounds.length;
    const start = from % 2 === 1 ? this.#bounds[from] : span.start;
    const end = to % 2 === 1 ? this.#bounds[to - 1] : span.end;
    const isEmpty = start === undefined || !isBefore(start, end ?? afterAllKeys());
    return isEmpty ? { start: EMPTY_BYTES, end: EMPTY_BYTES } : { start, end };
  }
}

/** Sorts spans, and joins those that overlap or touch. */
export function union<S extends KeySpan>(spans: readonly S[]): S[] {
  const joined: S[] = [];
  for (const span of spans.toSorted((a, b) => compareBytes(a.start, b.start))) {
    const last = joined.at(-1);
    if (last === undefined || (last.end && isBefore(last.end, span.start))) joined.push(span);
    else if (last.end && isBefore(last.end, span.end))
      joined[joined.length - 1] = { ...last, end: span.end };
  }
  return joined;
}

let highest = EMPTY_BYTES as Uint8Array;

/** Returns a key that sorts after every valid key, because it is longer than any of them. */
export function afterAllKeys(): Uint8Array {
  if (highest.length === 0) highest = new Uint8Array(KEY_BYTES_MAX + 1).fill(0xff);
  return highest;
}
