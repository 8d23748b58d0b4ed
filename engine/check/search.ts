// A backtracking search for a linearization of concurrent operations.
//
//     a  [put 1]                    placed so far: put 1            state 1
//     b     [put 2        ]         candidates: put 2, get 2        (called before the first
//     c         [get -> 2]                                           remaining return)
//     d                       [get -> 2]   not yet: unplaced operations returned before its call
//
// The search places a candidate if the model gives the result that the store gave, and backtracks
// when no candidate fits. It succeeds once every completed operation is placed, and fails when no
// choices remain. This is the algorithm of Wing and Gong (1993) with the memoization of Lowe
// (2017); see dead-ends.ts. The problem is NP-complete (Gibbons and Korach, 1997), so the search
// has a step budget.
//
// 1. A candidate is an operation that was called before the first return among the unplaced
//    operations. Calls and returns are linked lists, so placing and backtracking are cheap.
// 2. A read that fits is placed immediately, without trying alternatives, because any order that
//    places it later also works with it placed now. That does not hold for a write that happens to
//    change nothing: a delete of an absent key may be needed later.
// 3. An operation of unknown outcome is optional. It has no result to check, need not be placed,
//    and is tried last.
// 4. An optional operation must affect the operation placed right after it. Otherwise (a put
//    followed by a put, say), the order without it is equivalent and is tried anyway.
//
// Rules 2 to 4 prune only redundant orders; the tests compare against an exhaustive search. Without
// rules 2 and 4, each write of unknown outcome would double the work.

import { Candidates, NONE } from './candidates.ts';
import { type BitSet, DeadEnds, EMPTY } from './dead-ends.ts';
import type { Model } from './model.ts';

/** A call that took effect between `invoked` and `returned`, inclusive. */
export interface Interval<Call, Result> {
  readonly call: Call;
  readonly invoked: number;
  /** Undefined if the call may take effect at any later time, or never. */
  readonly returned: number | undefined;
  /** Ignored if the call did not return. */
  readonly result: Result;
}

/** Limits on the work of one search. */
export interface SearchLimits {
  /** The maximum number of attempts to place an operation. */
  readonly stepsMax: number;
  /** Polled periodically. Returning true ends the search as if the budget had run out. */
  readonly shouldStop?: (() => boolean) | undefined;
}

/** A valid order that cannot be extended, as indexes of intervals. */
export interface Prefix<State> {
  readonly order: readonly number[];
  /** The state after them. */
  readonly state: State;
  /** The completed operations that could come next, whose results all contradict `state`. */
  readonly stuck: readonly number[];
}

export type SearchResult<State> =
  | { readonly found: 'order'; readonly order: readonly number[]; readonly steps: number }
  | { readonly found: 'none'; readonly longest: readonly Prefix<State>[]; readonly steps: number }
  | { readonly found: 'unknown'; readonly steps: number };

/** The maximum number of longest prefixes to report. */
const PREFIXES_MAX = 4;
/** The number of steps between calls to `shouldStop`, which may read a clock. */
const STEPS_PER_POLL = 1024;

/** Searches for an order of `intervals` in which `model` returns the observed results. */
export function search<State, Call, Result>(
  model: Model<State, Call, Result>,
  intervals: readonly Interval<Call, Result>[],
  limits: SearchLimits,
): SearchResult<State> {
  return new Search(model, intervals).run(limits);
}

/** A placed operation, with the information needed to undo it. */
interface Placed<State> {
  readonly index: number;
  readonly stateBefore: State;
  /** True if no alternative needs to be tried (rule 2). */
  readonly isForced: boolean;
}

class Search<State, Call, Result> {
  readonly #model: Model<State, Call, Result>;
  readonly #intervals: readonly Interval<Call, Result>[];
  readonly #left: Candidates;
  readonly #deadEnds = new DeadEnds();
  readonly #placed: Placed<State>[] = [];
  #state: State;
  #spent: BitSet = EMPTY;
  #completedLeft: number;
  #longest: Prefix<State>[] = [];
  #longestCompleted = -1;
  #steps = 0;

  constructor(model: Model<State, Call, Result>, intervals: readonly Interval<Call, Result>[]) {
    this.#model = model;
    this.#intervals = intervals;
    this.#state = model.initial;
    this.#left = new Candidates(intervals);
    this.#completedLeft = this.#left.completedCount;
  }

  /** Places one operation after another, and backtracks at a dead end. */
  run({ stepsMax, shouldStop }: SearchLimits): SearchResult<State> {
    let candidate = this.#firstCandidate();
    while (this.#completedLeft > 0) {
      if (this.#steps >= stepsMax) return { found: 'unknown', steps: this.#steps };
      if (this.#steps % STEPS_PER_POLL === 0 && shouldStop?.() === true)
        return { found: 'unknown', steps: this.#steps };
      this.#steps++;
      if (candidate === NONE) {
        this.#recordDeadEnd();
        const next = this.#backtrack();
        if (next === undefined)
          return { found: 'none', longest: this.#longest, steps: this.#steps };
        candidate = next;
      } else if (this.#place(candidate)) candidate = this.#firstCandidate();
      else candidate = this.#left.after(candidate);
    }
    return { found: 'order', order: this.#order(), steps: this.#steps };
  }

  #order(): number[] {
    return this.#placed.map(({ index }) => index);
  }

  /** Prefers a read that fits (rule 2). */
  #firstCandidate(): number {
    for (const index of this.#left.completed())
      if (this.#isRead(index) && this.#fits(this.#state, index)) return index;
    return this.#left.first();
  }

  /** The operation must be completed. */
  #isRead(index: number): boolean {
    const { call, result } = this.#interval(index);
    return this.#model.isRead(call, result);
  }

  /** Reports whether a completed operation's result is correct in this state. */
  #fits(state: State, index: number): boolean {
    const { call, result } = this.#interval(index);
    return this.#model.agree(this.#model.answer(state, call), result);
  }

  /** Places an operation. Returns false if it does not fit or the resulting order is pruned. */
  #place(index: number): boolean {
    const isOptional = this.#left.isOptional(index);
    if (!isOptional && !this.#fits(this.#state, index)) return false;
    const after = this.#model.apply(this.#state, this.#interval(index).call);
    if (isOptional && this.#model.equal(after, this.#state)) return false;
    if (this.#isLastRedundant(index, after)) return false;
    this.#left.place(index);
    const spent = this.#spent | this.#left.optionalBit(index);
    if (!this.#deadEnds.visit(`${this.#left.placedKey()} ${this.#model.nameOf(after)}`, spent)) {
      this.#left.unplace(index);
      return false;
    }
    this.#placed.push({
      index,
      stateBefore: this.#state,
      isForced: !isOptional && this.#isRead(index),
    });
    this.#state = after;
    this.#spent = spent;
    if (!isOptional) this.#completedLeft--;
    return true;
  }

  /** Rule 4: true if `index` behaves the same without the optional operation just before it. */
  #isLastRedundant(index: number, after: State): boolean {
    const last = this.#placed.at(-1);
    if (last === undefined || !this.#left.isOptional(last.index)) return false;
    const without = this.#model.apply(last.stateBefore, this.#interval(index).call);
    if (!this.#model.equal(without, after)) return false;
    return this.#left.isOptional(index) || this.#fits(last.stateBefore, index);
  }

  /**
   * Undoes the last choice. Returns the next candidate, or undefined if the search is exhausted.
   */
  #backtrack(): number | undefined {
    for (let last = this.#placed.pop(); last !== undefined; last = this.#placed.pop()) {
      this.#left.unplace(last.index);
      this.#state = last.stateBefore;
      this.#spent &= ~this.#left.optionalBit(last.index);
      if (!this.#left.isOptional(last.index)) this.#completedLeft++;
      if (!last.isForced) return this.#left.after(last.index);
    }
    return undefined;
  }

  #recordDeadEnd(): void {
    const completed = this.#left.completedCount - this.#completedLeft;
    if (completed < this.#longestCompleted) return;
    if (completed > this.#longestCompleted) this.#longest = [];
    this.#longestCompleted = completed;
    if (this.#longest.length === PREFIXES_MAX) return;
    const stuck = this.#left.completed();
    // Many orders stop at the same operations, so only the first is kept.
    if (this.#longest.some((other) => `${other.stuck}` === `${stuck}`)) return;
    this.#longest.push({ order: this.#order(), state: this.#state, stuck });
  }

  #interval(index: number): Interval<Call, Result> {
    return this.#intervals[index]!;
  }
}
