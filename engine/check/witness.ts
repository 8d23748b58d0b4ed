// Chooses a linearization point for each operation of a valid order.
//
//     a     [-------1--]
//     b       [---2--------]          for the order a, b, c: each point lies inside its
//     c               [--3---]        operation, and none precedes the previous point
//
// An operation's earliest point is the later of its call and its predecessor's earliest point. Its
// latest point is the earlier of its return and its successor's latest point. Both bounds are
// nondecreasing along the order, so their midpoints are too.

import type { Operation } from './history.ts';

/** The moment at which an operation can have taken effect: its linearization point. */
export interface Point {
  readonly id: number;
  /** A position among the events of the history: 3.5 lies between events 3 and 4. */
  readonly order: number;
}

/** The points of `order`, which holds indexes of `operations`. */
export function pointsOf(operations: readonly Operation[], order: readonly number[]): Point[] {
  const placed = order.map((index) => operations[index] as Operation);
  const latest = latestOf(placed);
  let earliest = 0;
  return placed.map(({ id, invokedOrder }, i) => {
    earliest = Math.max(earliest, invokedOrder);
    return { id, order: (earliest + (latest[i] as number)) / 2 };
  });
}

function latestOf(placed: readonly Operation[]): number[] {
  // Trailing operations that never returned are bounded by a point just after the last event.
  const events = placed.map((at) => at.returnedOrder ?? at.invokedOrder);
  let latest = events.reduce((a, b) => Math.max(a, b), 0) + 1;
  return placed
    .toReversed()
    .map(({ returnedOrder }) => (latest = Math.min(latest, returnedOrder ?? latest)))
    .reverse();
}
