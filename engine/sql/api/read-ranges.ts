// The key ranges that a live query has read, reduced to few enough to watch.
//
//     read       users 3   users 7   users 9      orders 1 to 50   orders 50 to 90
//     watched    [ users 3 to 9            ]      [ orders 1 to 90               ]
//
// Joining two ranges also watches the gap between them, which can only cause a needless update.
// Keys with a long common prefix are in the same index and close together, so they are joined first.

import { compareBytes, sharedPrefixBytes } from '../../base/bytes.ts';
import { successor } from '../../lsm/key-span.ts';
import { union } from '../../txn/span-set.ts';
import {
  type Entry,
  isTracked,
  type KeyRange,
  observable,
  type Steps,
  scannedRange,
} from '../requests.ts';

/** On a cluster, each watch is renewed every second. */
const WATCHES_MAX = 32;
/** Bounds the memory of a query that looks up many keys. */
const RECORDED_MAX = 1024;

export class ReadRanges {
  #ranges: KeyRange[] = [];

  /** Runs `steps`, and records what they read. */
  *record<T>(steps: Steps<T>): Steps<T> {
    let step = steps.next();
    while (!step.done) {
      const request = observable(step.value);
      const response = yield request;
      if (request.kind === 'scan' && isTracked(request.source))
        this.#add(scannedRange(request, (response as Entry[])[request.limit - 1]));
      else if (request.kind === 'get' && isTracked(request.source))
        for (const key of request.keys) this.#add({ start: key, end: successor(key) });
      step = steps.next(response);
    }
    return step.value;
  }

  /** Returns disjoint ranges that contain every key that was read, whether or not it exists. */
  reduce(): KeyRange[] {
    return joinClosest(union(this.#ranges), WATCHES_MAX);
  }

  #add(range: KeyRange): void {
    if (compareBytes(range.start, range.end) >= 0) return;
    if (this.#ranges.push(range) >= RECORDED_MAX) this.#ranges = this.reduce();
  }
}

/** Reduces sorted, disjoint ranges to at most `count`, by keeping only the widest gaps. */
function joinClosest(ranges: readonly KeyRange[], count: number): KeyRange[] {
  const gaps = ranges.slice(1).map((next, i) => ({
    next,
    sharedBytes: sharedPrefixBytes((ranges[i] as KeyRange).end, next.start),
  }));
  gaps.sort((a, b) => a.sharedBytes - b.sharedBytes);
  const afterKeptGap = new Set(gaps.slice(0, count - 1).map(({ next }) => next));
  const joined: { start: Uint8Array; end: Uint8Array }[] = [];
  for (const range of ranges) {
    const last = joined.at(-1);
    if (last === undefined || afterKeptGap.has(range)) joined.push({ ...range });
    else last.end = range.end;
  }
  return joined;
}
