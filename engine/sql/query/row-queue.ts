// The queue of a recursive query: a binary heap in the order of its ORDER BY. Rows that tie leave in
// the order of their arrival, so without ORDER BY, the recursion is a breadth-first search.

import { type ColumnOrder, compareRows } from '../values/order.ts';
import type { Row } from '../values/value.ts';

interface Entry {
  readonly row: Row;
  readonly arrival: number;
}

export class RowQueue {
  /** The entry at position `i` precedes those at `2i + 1` and `2i + 2`. */
  readonly #heap: Entry[] = [];
  readonly #order: readonly ColumnOrder[];
  #arrivals = 0;

  constructor(order: readonly ColumnOrder[]) {
    this.#order = order;
  }

  get size(): number {
    return this.#heap.length;
  }

  push(row: Row): void {
    this.#siftUp({ row, arrival: this.#arrivals++ }, this.size);
  }

  /** Removes the first row. The queue must not be empty. */
  pop(): Row {
    const heap = this.#heap;
    const { row } = heap[0]!;
    const last = heap.pop()!;
    let hole = 0;
    for (let child = 1; child < heap.length; child = 2 * hole + 1) {
      if (child + 1 < heap.length && this.#precedes(heap[child + 1]!, heap[child]!)) child++;
      heap[hole] = heap[child]!;
      hole = child;
    }
    if (heap.length > 0) this.#siftUp(last, hole);
    return row;
  }

  /** Places `entry` at the free position `leaf`, or above the ancestors that it precedes. */
  #siftUp(entry: Entry, leaf: number): void {
    const heap = this.#heap;
    let hole = leaf;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      if (!this.#precedes(entry, heap[parent]!)) break;
      heap[hole] = heap[parent]!;
      hole = parent;
    }
    heap[hole] = entry;
  }

  #precedes(a: Entry, b: Entry): boolean {
    return (compareRows(this.#order, a.row, b.row) || a.arrival - b.arrival) < 0;
  }
}
