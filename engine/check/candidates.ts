// The operations that the linearizability search has not placed yet, as linked lists in time order.
//
//     entries     call a   call b   return a   call c   call u   return c   return b
//     completed   a  <->  b  <->  c                calls of operations that returned
//     optional    u                                calls whose outcome is unknown
//     returns     a  <->  c  <->  b
//
// 1. A call is a candidate if it precedes the first remaining return, because every operation that
//    returned before the call has then been placed.
// 2. Placing an operation unlinks it in constant time. The operation keeps its own links, so
//    backtracking, always in reverse order, can relink it (Wing and Gong, 1993; Knuth's dancing
//    links use the same technique).
// 3. A call with the same time as a return is ordered first, so the two operations overlap.

import { assert } from '../base/assert.ts';
import { type BitSet, EMPTY } from './dead-ends.ts';

/** The index that stands for "no candidate". */
export const NONE = -1;

interface Times {
  readonly invoked: number;
  readonly returned: number | undefined;
}

/** A doubly linked list of integers below `size`. */
class Links {
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  readonly #end: number;

  constructor(size: number, items: readonly number[]) {
    this.#end = size;
    this.#next = new Int32Array(size + 1).fill(size);
    this.#previous = new Int32Array(size + 1).fill(size);
    let last = size;
    for (const item of items) {
      this.#previous[item] = last;
      this.#next[last] = item;
      last = item;
    }
    this.#previous[size] = last;
  }

  get first(): number {
    return this.after(this.#end);
  }

  after(item: number): number {
    const next = this.#next[item] as number;
    return next === this.#end ? NONE : next;
  }

  unlink(item: number): void {
    this.#next[this.#previous[item] as number] = this.#next[item] as number;
    this.#previous[this.#next[item] as number] = this.#previous[item] as number;
  }

  relink(item: number): void {
    this.#next[this.#previous[item] as number] = item;
    this.#previous[this.#next[item] as number] = item;
  }
}

/** The unplaced operations, identified by their index in `intervals`. */
export class Candidates {
  readonly #completed: Links;
  readonly #optional: Links;
  readonly #returns: Links;
  /** The position of each operation's call and return among all entries. */
  readonly #callAt: Int32Array;
  readonly #returnAt: Int32Array;
  /** Each operation's position among the completed or the optional operations, in call order. */
  readonly #rank: Int32Array;
  /** For each completed operation, how many completed operations were called before it returned. */
  readonly #calledBefore: Int32Array;
  readonly #isOptional: boolean[];
  /** One bit per completed operation, by rank; set if the operation is placed. */
  readonly #placed: Uint32Array;
  readonly completedCount: number;

  constructor(intervals: readonly Times[]) {
    const size = intervals.length;
    this.#callAt = new Int32Array(size);
    this.#returnAt = new Int32Array(size);
    this.#rank = new Int32Array(size);
    this.#calledBefore = new Int32Array(size);
    this.#isOptional = intervals.map(({ returned }) => returned === undefined);
    const completed: number[] = [];
    const optional: number[] = [];
    const returns: number[] = [];
    entriesOf(intervals).forEach(({ index, isCall }, place) => {
      if (isCall) {
        const list = this.#isOptional[index] ? optional : completed;
        this.#callAt[index] = place;
        this.#rank[index] = list.length;
        list.push(index);
      } else {
        this.#returnAt[index] = place;
        this.#calledBefore[index] = completed.length;
        returns.push(index);
      }
    });
    this.#completed = new Links(size, completed);
    this.#optional = new Links(size, optional);
    this.#returns = new Links(size, returns);
    this.#placed = new Uint32Array((completed.length + 31) >>> 5);
    this.completedCount = completed.length;
  }

  isOptional(index: number): boolean {
    return this.#isOptional[index] as boolean;
  }

  /** Returns the set containing just this operation if it is optional, or else the empty set. */
  optionalBit(index: number): BitSet {
    return this.isOptional(index) ? 1n << BigInt(this.#rank[index] as number) : EMPTY;
  }

  /** Returns the first candidate. The earliest unplaced completed operation is always one. */
  first(): number {
    return this.#completed.first;
  }

  /**
   * Returns the candidate after `index`: completed operations first, then optional ones, each in
   * time order. `index` may have been placed and unplaced in the meantime.
   */
  after(index: number): number {
    if (this.isOptional(index)) return this.#ifOpen(this.#optional.after(index));
    const next = this.#ifOpen(this.#completed.after(index));
    return next === NONE ? this.#ifOpen(this.#optional.first) : next;
  }

  /** Returns the candidates that are completed operations. */
  completed(): number[] {
    const found: number[] = [];
    let index = this.#ifOpen(this.#completed.first);
    for (; index !== NONE; index = this.#ifOpen(this.#completed.after(index))) found.push(index);
    return found;
  }

  place(index: number): void {
    if (this.isOptional(index)) {
      this.#optional.unlink(index);
      return;
    }
    this.#completed.unlink(index);
    this.#returns.unlink(index);
    this.#flip(index);
  }

  /** Undoes the most recent `place`, which must have been called with `index`. */
  unplace(index: number): void {
    if (this.isOptional(index)) {
      this.#optional.relink(index);
      return;
    }
    this.#returns.relink(index);
    this.#completed.relink(index);
    this.#flip(index);
  }

  /**
   * Returns a key that identifies the set of placed completed operations. Everything before the
   * first unplaced operation is placed, and nothing called after the first remaining return is, so
   * only the bits in between are included.
   */
  placedKey(): string {
    const first = this.#completed.first;
    if (first === NONE) return 'all';
    const low = this.#rank[first] as number;
    const high = this.#calledBefore[this.#returns.first] as number;
    let name = `${low}`;
    for (let word = low >>> 5; word <= (high - 1) >>> 5; word++) name += `.${this.#placed[word]}`;
    return name;
  }

  #ifOpen(index: number): number {
    if (index === NONE || this.#returns.first === NONE) return NONE;
    const isOpen =
      (this.#callAt[index] as number) < (this.#returnAt[this.#returns.first] as number);
    return isOpen ? index : NONE;
  }

  #flip(index: number): void {
    const rank = this.#rank[index] as number;
    this.#placed[rank >>> 5] = (this.#placed[rank >>> 5] as number) ^ (1 << (rank & 31));
  }
}

interface Entry {
  readonly index: number;
  readonly isCall: boolean;
  readonly time: number;
}

function entriesOf(intervals: readonly Times[]): Entry[] {
  const entries: Entry[] = [];
  intervals.forEach(({ invoked, returned }, index) => {
    entries.push({ index, isCall: true, time: invoked });
    if (returned === undefined) return;
    assert(returned >= invoked, 'an operation must not return before it is called');
    entries.push({ index, isCall: false, time: returned });
  });
  return entries.sort((a, b) => a.time - b.time || Number(b.isCall) - Number(a.isCall));
}
