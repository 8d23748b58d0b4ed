// An index of range deletes (range tombstones) that finds the newest one covering a key.
//
// Range deletes can overlap arbitrarily. For lookups, they are split into disjoint pieces, and each
// piece lists the sequence numbers of the deletes that cover it, newest first:
//
//     written                              pieces
//
//     a-------------m         seq 3        a--f   f--------m   m-----t
//           f--------------t  seq 9        [3]    [9, 3]       [9]
//
// 1. Pieces are disjoint, sorted and non-empty. Adjacent pieces with the same sequence numbers are
//    merged.
// 2. Checking a key takes one binary search. In a scan, a key usually falls in the same piece or
//    gap as the previous key, so that position is checked first.
// 3. A range delete hides entries with lower sequence numbers than its own.
//
// This is RocksDB's FragmentedRangeTombstoneList, where the pieces are called fragments.

import { compareBytes } from '../base/bytes.ts';

/** Deletes all versions below `sequence` of the keys from `start` to `end` (exclusive). */
export interface RangeDelete {
  readonly start: Uint8Array;
  readonly end: Uint8Array;
  readonly sequence: number;
}

/** A key range and the range deletes that cover all of it. */
interface Piece {
  readonly start: Uint8Array;
  readonly end: Uint8Array;
  /** Newest first, without duplicates. */
  readonly sequences: readonly number[];
}

/** Maximum number of pieces to spread into the arguments of `splice`. */
const SPLICE_MAX = 1024;

/** A set of range deletes, searchable by key. */
export class RangeDeletes implements Iterable<RangeDelete> {
  /** The shared empty set, which most tables use. It must not be modified. */
  static readonly EMPTY: RangeDeletes = new RangeDeletes([]);

  #pieces: Piece[] = [];
  /** The piece that the last lookup found; see `#pieceBefore`. */
  #last = -1;

  /** @param list in any order, overlapping or not; empty ranges are skipped */
  constructor(list: Iterable<RangeDelete>) {
    const sorted = [...list].sort((a, b) => compareBytes(a.start, b.start));
    for (const range of sorted) this.add(range);
  }

  /** Number of disjoint pieces, or 0 if nothing is deleted. */
  get pieceCount(): number {
    return this.#pieces.length;
  }

  /**
   * Returns the highest sequence number, at or below `sequence`, of a range delete that covers
   * `key`. Returns 0 if there is none.
   */
  covering(key: Uint8Array, sequence: number): number {
    if (this.#pieces.length === 0) return 0;
    const at = this.#pieceBefore(key);
    if (at < 0) return 0;
    const { end, sequences } = this.#pieces[at] as Piece;
    return compareBytes(key, end) < 0 ? highestUpTo(sequences, sequence) : 0;
  }

  /**
   * Returns the piece that contains `key`, with the result of `covering`; undefined if that is 0.
   */
  covered(key: Uint8Array, sequence: number): RangeDelete | undefined {
    const covering = this.covering(key, sequence);
    if (covering === 0) return undefined;
    const { start, end } = this.#pieces[this.#pieceBefore(key)] as Piece;
    return { start, end, sequence: covering };
  }

  /** Adds a range delete without copying its keys. An empty range is ignored. */
  add({ start, end, sequence }: RangeDelete): void {
    if (compareBytes(start, end) >= 0) return;
    const pieces = this.#pieces;
    let from = this.#pieceBefore(start);
    if (from < 0 || compareBytes((pieces[from] as Piece).end, start) <= 0) from++;
    const cut: Piece[] = [];
    let to = from;
    let at = start;
    for (; to < pieces.length && compareBytes((pieces[to] as Piece).start, end) < 0; to++) {
      at = overlay(cut, pieces[to] as Piece, at, end, sequence);
    }
    push(cut, at, end, [sequence]);
    this.#replace(from, to, cut);
  }

  /** Yields one range per piece and sequence number, by start ascending, then newest first. */
  *[Symbol.iterator](): Generator<RangeDelete, void, void> {
    for (const { start, end, sequences } of this.#pieces) {
      for (const sequence of sequences) yield { start, end, sequence };
    }
  }

  /** Replaces the pieces `[from, to)` with `cut`, merging equal neighbors. */
  #replace(from: number, to: number, cut: readonly Piece[]): void {
    const pieces = this.#pieces;
    const first = Math.max(0, from - 1);
    const end = Math.min(pieces.length, to + 1);
    const joined: Piece[] = [];
    for (let i = first; i < from; i++) join(joined, pieces[i] as Piece);
    for (const piece of cut) join(joined, piece);
    for (let i = to; i < end; i++) join(joined, pieces[i] as Piece);
    this.#last = -1;
    if (joined.length <= SPLICE_MAX) pieces.splice(first, end - first, ...joined);
    else this.#pieces = pieces.slice(0, first).concat(joined, pieces.slice(end));
  }

  /** Returns the index of the last piece that starts at or before `key`, or -1. */
  #pieceBefore(key: Uint8Array): number {
    if (this.#isBetween(key, this.#last)) return this.#last;
    let low = 0;
    let high = this.#pieces.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compareBytes((this.#pieces[middle] as Piece).start, key) <= 0) low = middle + 1;
      else high = middle;
    }
    this.#last = low - 1;
    return this.#last;
  }

  /** True when `at` is the last piece that starts at or before `key`. */
  #isBetween(key: Uint8Array, at: number): boolean {
    const pieces = this.#pieces;
    if (at >= 0 && compareBytes((pieces[at] as Piece).start, key) > 0) return false;
    return at + 1 >= pieces.length || compareBytes(key, (pieces[at + 1] as Piece).start) < 0;
  }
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

/**
 * Overlays the remainder `[at, end)` of a new range on an old piece that starts before `end`.
 * Returns the start of what then remains of the new range.
 */
function overlay(
  into: Piece[],
  old: Piece,
  at: Uint8Array,
  end: Uint8Array,
  sequence: number,
): Uint8Array {
  const begin = compareBytes(old.start, at) < 0 ? at : old.start;
  const stop = compareBytes(old.end, end) < 0 ? old.end : end;
  push(into, old.start, at, old.sequences);
  push(into, at, old.start, [sequence]);
  push(into, begin, stop, including(old.sequences, sequence));
  push(into, end, old.end, old.sequences);
  return stop;
}

/** Appends a piece unless it is empty. */
function push(into: Piece[], start: Uint8Array, end: Uint8Array, sequences: readonly number[]) {
  if (compareBytes(start, end) < 0) into.push({ start, end, sequences });
}

/** Appends a piece, or extends the last one if they are adjacent and have the same sequences. */
function join(into: Piece[], piece: Piece): void {
  const last = into.at(-1);
  if (last === undefined || compareBytes(last.end, piece.start) !== 0) into.push(piece);
  else if (!sameNumbers(last.sequences, piece.sequences)) into.push(piece);
  else into[into.length - 1] = { ...last, end: piece.end };
}

function sameNumbers(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((value, i) => value === b[i]);
}

/** Returns the descending list with `sequence` inserted, unless it is already present. */
function including(sequences: readonly number[], sequence: number): readonly number[] {
  const at = indexUpTo(sequences, sequence);
  if (sequences[at] === sequence) return sequences;
  return [...sequences.slice(0, at), sequence, ...sequences.slice(at)];
}

function highestUpTo(sequences: readonly number[], sequence: number): number {
  return sequences[indexUpTo(sequences, sequence)] ?? 0;
}

/** Returns the index of the first number at or below `sequence` in a descending list. */
function indexUpTo(sequences: readonly number[], sequence: number): number {
  let low = 0;
  let high = sequences.length;
  if (high > 0 && (sequences[0] as number) <= sequence) return 0;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sequences[middle] as number) <= sequence) high = middle;
    else low = middle + 1;
  }
  return low;
}
