// An index of range deletes (range tombstones) that finds the newest one covering a key.
//
// Range deletes can overlap arbitrarily. Their *skyline* is a sorted list of disjoint ranges, each
// with the newest delete that covers it, so a reader of the latest state needs one binary search:
//
//     written                              skyline
//
//     a-------------m         seq 3        a-----f--------------t
//           f--------------t  seq 9           3         9
//
// A reader at sequence number 5 needs the part of delete 3 that this skyline omits. The deletes are
// therefore the leaves of a binary tree, ordered by sequence number, and each node has the skyline
// of its leaves. A search that finds a delete that is too new continues in the node's children.
//
// 1. A range delete hides entries with lower sequence numbers than its own.
// 2. A skyline of n deletes has fewer than 2n ranges, so the index takes O(n log n) time and space.
// 3. A new delete starts a separate tree, and trees of equal size are merged.
//
// RocksDB instead cuts the deletes into *pieces* at every bound, and lists all deletes that cover
// each piece. That takes quadratic space when a log is repeatedly trimmed from a fixed start.

import { compareBytes, equalBytes } from '../base/bytes.ts';
import { SEQUENCE_MAX } from './entry.ts';

/** Deletes all versions below `sequence` of the keys from `start` to `end` (exclusive). */
export interface RangeDelete {
  readonly start: Uint8Array;
  readonly end: Uint8Array;
  readonly sequence: number;
}

/** A tree over range deletes that are consecutive in sequence order. */
interface Tree {
  readonly skyline: readonly RangeDelete[];
  readonly count: number;
  readonly oldestSequence: number;
  /** Both are undefined in a leaf. */
  readonly older: Tree | undefined;
  readonly newer: Tree | undefined;
  /** The position in `skyline` of the last search. In a scan, the next key usually has the same. */
  position: number;
}

/** A set of range deletes, searchable by key. */
export class RangeDeletes implements Iterable<RangeDelete> {
  /** The shared empty set, which most tables use. It must not be modified. */
  static readonly EMPTY: RangeDeletes = new RangeDeletes([]);

  /** Oldest first, and so are the trees. */
  #list: RangeDelete[] = [];
  #trees: Tree[] = [];
  /** The deletes that were added out of order, with which the next use rebuilds the index. */
  #unsorted: RangeDelete[];
  #pieces: readonly RangeDelete[] | undefined;

  /** @param list in any order, overlapping or not; empty ranges are skipped */
  constructor(list: Iterable<RangeDelete>) {
    this.#unsorted = [...list].filter(({ start, end }) => compareBytes(start, end) < 0);
  }

  /** The range deletes, oldest first. The parts of one delete are joined where they touch. */
  get list(): readonly RangeDelete[] {
    if (this.#unsorted.length > 0) this.#rebuild();
    return this.#list;
  }

  /** Adds a range delete without copying its keys. An empty range is ignored. */
  add({ start, end, sequence }: RangeDelete): void {
    if (compareBytes(start, end) >= 0) return;
    const range = { start, end, sequence };
    this.#pieces = undefined;
    if (sequence <= (this.#list.at(-1)?.sequence ?? 0)) {
      this.#unsorted.push(range);
      return;
    }
    this.#list.push(range);
    let tree = treeOf([range]);
    while (this.#trees.at(-1)?.count === tree.count)
      tree = parentOf(this.#trees.pop() as Tree, tree);
    this.#trees.push(tree);
  }

  /**
   * Returns the highest sequence number, at or below `sequence`, of a range delete that covers
   * `key`. Returns 0 if there is none.
   */
  covering(key: Uint8Array, sequence: number): number {
    return this.list.length === 0 ? 0 : (this.find(key, sequence)?.sequence ?? 0);
  }

  /** Like `covering`, but returns the range delete, or a part of it that contains `key`. */
  find(key: Uint8Array, sequence: number): RangeDelete | undefined {
    if (this.#unsorted.length > 0) this.#rebuild();
    for (let i = this.#trees.length - 1; i >= 0; i--) {
      const range = search(this.#trees[i], key, sequence);
      if (range !== undefined) return range;
    }
    return undefined;
  }

  /** Number of disjoint pieces, or 0 if nothing is deleted. */
  get pieceCount(): number {
    return this.#cut().length;
  }

  /**
   * Returns the piece that contains `key`, with the result of `covering`; undefined if that is 0.
   */
  covered(key: Uint8Array, sequence: number): RangeDelete | undefined {
    const covering = this.covering(key, sequence);
    if (covering === 0) return undefined;
    const pieces = this.#cut();
    return { ...(pieces[positionOf(pieces, key, 0) - 1] as RangeDelete), sequence: covering };
  }

  /**
   * Yields one range per piece and sequence number, by start ascending, then newest first. Their
   * number can be quadratic in the length of `list`.
   */
  *[Symbol.iterator](): Generator<RangeDelete, void, void> {
    for (const { start, end, sequence: newest } of this.#cut()) {
      for (let sequence = newest; sequence > 0; sequence = this.covering(start, sequence - 1))
        yield { start, end, sequence };
    }
  }

  #rebuild(): void {
    this.#list = joinParts([...this.#list, ...this.#unsorted]);
    this.#trees = [treeOf(this.#list)];
    this.#unsorted = [];
  }

  /** Returns the pieces in order, each with the sequence number of its newest delete. */
  #cut(): readonly RangeDelete[] {
    this.#pieces ??= this.list
      .flatMap(({ start, end }) => [start, end])
      .sort((a, b) => compareBytes(a, b))
      .map((start, i, bounds) => ({
        start,
        end: bounds[i + 1] ?? start,
        sequence: this.covering(start, SEQUENCE_MAX),
      }))
      .filter(({ start, end, sequence }) => sequence > 0 && !equalBytes(start, end));
    return this.#pieces;
  }
}

/** Returns the skyline of one or more range deletes, which must be ordered oldest first. */
export function skylineOf(list: readonly RangeDelete[]): readonly RangeDelete[] {
  return treeOf(list).skyline;
}

/**
 * Truncates each range delete to `[from, to)`, where undefined means unbounded. Compaction uses
 * this to split range deletes at the boundaries of its output tables.
 */
export function clip(
  list: Iterable<RangeDelete>,
  from: Uint8Array | undefined,
  to: Uint8Array | undefined,
): RangeDelete[] {
  const clipped: RangeDelete[] = [];
  for (const range of list) {
    const start = from !== undefined && compareBytes(from, range.start) > 0 ? from : range.start;
    const end = to !== undefined && compareBytes(to, range.end) < 0 ? to : range.end;
    if (compareBytes(start, end) < 0) clipped.push({ start, end, sequence: range.sequence });
  }
  return clipped;
}

/** Sorts the ranges by sequence number, and joins those of one delete that overlap or touch. */
function joinParts(ranges: RangeDelete[]): RangeDelete[] {
  ranges.sort((a, b) => a.sequence - b.sequence || compareBytes(a.start, b.start));
  const joined: RangeDelete[] = [];
  for (const range of ranges) {
    const last = joined.at(-1);
    if (last?.sequence !== range.sequence || compareBytes(last.end, range.start) < 0)
      joined.push(range);
    else if (compareBytes(last.end, range.end) < 0)
      joined[joined.length - 1] = { ...last, end: range.end };
  }
  return joined;
}

function treeOf(list: readonly RangeDelete[], from = 0, to = list.length): Tree {
  const middle = (from + to) >>> 1;
  if (middle > from) return parentOf(treeOf(list, from, middle), treeOf(list, middle, to));
  const range = list[from] as RangeDelete;
  return {
    skyline: [range],
    count: 1,
    oldestSequence: range.sequence,
    older: undefined,
    newer: undefined,
    position: 0,
  };
}

function parentOf(older: Tree, newer: Tree): Tree {
  const skyline = overlay(older.skyline, newer.skyline);
  const count = older.count + newer.count;
  return { skyline, count, oldestSequence: older.oldestSequence, older, newer, position: 0 };
}

/** Merges two skylines. The older one remains only in the gaps of the newer one. */
function overlay(older: readonly RangeDelete[], newer: readonly RangeDelete[]): RangeDelete[] {
  const merged: RangeDelete[] = [];
  let at = 0;
  let under = older[0];
  for (const over of newer) {
    while (under !== undefined && compareBytes(under.start, over.end) < 0) {
      if (compareBytes(under.end, over.start) <= 0) merged.push(under);
      else if (compareBytes(under.start, over.start) < 0)
        merged.push({ ...under, end: over.start });
      under = compareBytes(over.end, under.end) < 0 ? { ...under, start: over.end } : older[++at];
    }
    merged.push(over);
  }
  return under === undefined ? merged : merged.concat(under, older.slice(at + 1));
}

function search(
  tree: Tree | undefined,
  key: Uint8Array,
  sequence: number,
): RangeDelete | undefined {
  if (tree === undefined || tree.oldestSequence > sequence) return undefined;
  tree.position = positionOf(tree.skyline, key, tree.position);
  if (tree.position === 0) return undefined;
  const range = tree.skyline[tree.position - 1] as RangeDelete;
  if (compareBytes(range.end, key) <= 0) return undefined;
  if (range.sequence <= sequence) return range;
  return search(tree.newer, key, sequence) ?? search(tree.older, key, sequence);
}

/** Returns the number of sorted ranges that start at or before `key`. It tries `guess` first. */
function positionOf(ranges: readonly RangeDelete[], key: Uint8Array, guess: number): number {
  let low = 0;
  let high = ranges.length;
  if (guess > low && !startsAfter(ranges, guess - 1, key)) low = guess;
  if (guess < high && startsAfter(ranges, guess, key)) high = guess;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (startsAfter(ranges, middle, key)) high = middle;
    else low = middle + 1;
  }
  return low;
}

function startsAfter(ranges: readonly RangeDelete[], index: number, key: Uint8Array): boolean {
  return compareBytes((ranges[index] as RangeDelete).start, key) > 0;
}
