// The version at which each key range was last written, for conflict detection. Only the writes of
// the last few seconds are kept.
//
//     keys       ''        b      b'     f         m
//     newest      0    |   9   |   0   |     12    |   0
//
// The key space is divided into segments at the boundaries of writes. A transaction with read
// version R conflicts if it read from a segment that is newer than R. lsm/snapshots.ts performs the
// same check against a store, which a coordinator does not have.

import { compareBytes, copyOf, EMPTY_BYTES, equalBytes } from '../../base/bytes.ts';
import { type KeySpan, spansMeet } from '../../lsm/key-span.ts';
import type { Version } from '../records.ts';

/** For fewer writes than this, shifting the arrays for each is faster than one pass over them. */
const MERGED_WRITES_MIN = 200;

export class WrittenRanges {
  /** The start key of each segment, in ascending order. The first is ''. */
  #starts: Uint8Array[] = [EMPTY_BYTES];
  #versions: Version[] = [0];

  get count(): number {
    return this.#starts.length;
  }

  /** Records a write to the range. `version` must be the newest version. */
  add({ start, end }: KeySpan, version: Version): void {
    const from = this.#indexOf(start);
    const isCut = compareBytes(this.#starts[from] as Uint8Array, start) < 0;
    const next = this.#starts[from + 1];
    // Fast path: the range is already exactly one segment, as it is for any frequently written key.
    if (!isCut && end !== undefined && next !== undefined && equalBytes(next, end)) {
      this.#versions[from] = version;
      return;
    }
    const first = isCut ? from + 1 : from;
    const starts = [copyOf(start)];
    const versions = [version];
    let last = this.#starts.length;
    if (end !== undefined) {
      const to = this.#indexOf(end);
      const endsAtCut = compareBytes(this.#starts[to] as Uint8Array, end) === 0;
      last = endsAtCut ? to : to + 1;
      if (!endsAtCut) {
        starts.push(copyOf(end));
        versions.push(this.#versions[to] as Version);
      }
    }
    this.#starts.splice(first, last - first, ...starts);
    this.#versions.splice(first, last - first, ...versions);
  }

  /**
   * Equivalent to calling `add` for each range. Because `add` shifts all later segments, a large
   * transaction sets them aside, and restores each one when its writes, in key order, reach it.
   */
  addAll(spans: readonly KeySpan[], version: Version): void {
    if (spans.length < MERGED_WRITES_MIN) {
      for (const span of spans) this.add(span, version);
      return;
    }
    const ordered = inKeyOrder(spans);
    const kept = this.#indexOf((ordered[0] as KeySpan).start) + 1;
    const starts = this.#starts.splice(kept);
    const versions = this.#versions.splice(kept);
    let next = 0;
    const restoreThrough = (end: Uint8Array | undefined): void => {
      const last = end === undefined ? starts.length - 1 : lastAtMost(starts, end, next - 1);
      for (; next <= last; next++) {
        this.#starts.push(starts[next] as Uint8Array);
        this.#versions.push(versions[next] as Version);
      }
    };
    for (const span of ordered) {
      restoreThrough(span.end);
      this.add(span, version);
    }
    restoreThrough(undefined);
  }

  /** Returns the version at which the key was last written, or 0 if that was not recently. */
  versionOf(key: Uint8Array): Version {
    return this.#versions[this.#indexOf(key)] as Version;
  }

  /** Returns a key of the range that was written after `since`, or undefined if there is none. */
  changeIn({ start, end }: KeySpan, since: Version): Uint8Array | undefined {
    for (let i = this.#indexOf(start); i < this.#starts.length; i++) {
      const at = this.#starts[i] as Uint8Array;
      if (end !== undefined && compareBytes(at, end) >= 0) return undefined;
      if ((this.#versions[i] as Version) > since) return compareBytes(at, start) < 0 ? start : at;
    }
    return undefined;
  }

  /** Discards the writes at or before `floor`. */
  forget(floor: Version): void {
    const starts: Uint8Array[] = [];
    const versions: Version[] = [];
    for (let i = 0; i < this.#starts.length; i++) {
      const version = this.#versions[i] as Version;
      const kept = version > floor ? version : 0;
      if (kept === 0 && versions.at(-1) === 0) continue;
      starts.push(this.#starts[i] as Uint8Array);
      versions.push(kept);
    }
    this.#starts = starts;
    this.#versions = versions;
  }

  /** Yields all segments in key order. */
  *[Symbol.iterator](): Generator<readonly [start: Uint8Array, version: Version], void, void> {
    for (let i = 0; i < this.#starts.length; i++)
      yield [this.#starts[i] as Uint8Array, this.#versions[i] as Version];
  }

  static from(pieces: Iterable<readonly [start: Uint8Array, version: Version]>): WrittenRanges {
    const ranges = new WrittenRanges();
    const all = [...pieces];
    ranges.#starts = all.map(([start]) => start);
    ranges.#versions = all.map(([, version]) => version);
    return ranges;
  }

  /** Returns the index of the segment that contains `key`. */
  #indexOf(key: Uint8Array): number {
    return lastAtMost(this.#starts, key, 0);
  }
}

/** Returns the last index after `first` whose start is at most `key`, or else `first`. */
function lastAtMost(starts: readonly Uint8Array[], key: Uint8Array, first: number): number {
  let low = first;
  let high = starts.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    if (compareBytes(starts[middle] as Uint8Array, key) <= 0) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Sorts the ranges unless some overlap, in which case their order determines the segments. */
function inKeyOrder(spans: readonly KeySpan[]): readonly KeySpan[] {
  const sorted = spans.toSorted((a, b) => compareBytes(a.start, b.start));
  const overlaps = sorted.some((span, i) => i > 0 && spansMeet(sorted[i - 1] as KeySpan, span));
  return overlaps ? spans : sorted;
}
