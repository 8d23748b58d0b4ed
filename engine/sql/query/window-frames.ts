// The frame of a window: the rows of a sorted partition that a function sees for the current row.
// A bound counts rows, groups of peers, or the difference in the sort key:
//
//     sort key                              1   4   4   5  [7]  7   9
//     ROWS 2 PRECEDING                              x   x   x
//     GROUPS 2 PRECEDING                        x   x   x   x   x
//     RANGE 2 PRECEDING                                 x   x   x
//     RANGE UNBOUNDED PRECEDING (default)   x   x   x   x   x   x

import type { PeerGroup, RowRange } from '../expression/window-functions.ts';
import type { Frame } from '../syntax/ast.ts';
import { ARITHMETIC } from '../values/arithmetic.ts';
import { type ColumnOrder, compareRows } from '../values/order.ts';
import type { Row } from '../values/value.ts';

type Edge = 'start' | 'end';

/** The value of the distance of each bound that has one. */
export type Distances = Partial<Record<Edge, bigint | number>>;

/** Divides sorted rows into runs that are equal in `order`. */
export function equalRuns(rows: readonly Row[], order: readonly ColumnOrder[]): PeerGroup[] {
  const runs: PeerGroup[] = [];
  let start = 0;
  for (let end = 1; end <= rows.length; end++) {
    if (end < rows.length && compareRows(order, rows[start]!, rows[end]!) === 0) continue;
    runs.push({ start, end, position: runs.length });
    start = end;
  }
  return runs;
}

/** Finds frames in one partition. */
export class Frames {
  /** The group of each row. */
  readonly peers: PeerGroup[] = [];
  readonly #keys: readonly Row[];
  readonly #order: readonly ColumnOrder[];
  readonly #groups: readonly PeerGroup[];

  /** @param keys the sort keys of each row, in `order` */
  constructor(keys: readonly Row[], order: readonly ColumnOrder[]) {
    this.#keys = keys;
    this.#order = order;
    this.#groups = equalRuns(keys, order);
    for (const group of this.#groups) while (this.peers.length < group.end) this.peers.push(group);
  }

  /** Returns the frame of a row: one range, or with EXCLUDE, several that may be empty. */
  of(row: number, frame: Frame, distances: Distances): RowRange[] {
    const { length } = this.#keys;
    const start = clamp(this.#bound(row, frame, 'start', distances.start), 0, length);
    const end = clamp(this.#bound(row, frame, 'end', distances.end), start, length);
    if (frame.exclude === undefined) return [{ start, end }];
    const part = (from: number, to: number): RowRange => ({
      start: clamp(from, start, end),
      end: clamp(to, start, end),
    });
    const gap = frame.exclude === 'CURRENT ROW' ? part(row, row + 1) : this.peers[row]!;
    const kept = frame.exclude === 'TIES' ? [part(row, row + 1)] : [];
    return [part(start, gap.start), ...kept, part(gap.end, end)];
  }

  /** Returns the position of a frame's start or end, which may be outside the partition. */
  #bound(row: number, frame: Frame, edge: Edge, distance: bigint | number | undefined): number {
    const { side } = frame[edge];
    const sign = side === 'PRECEDING' ? -1 : 1;
    if (distance === undefined && side !== 'CURRENT ROW') return sign * Infinity;
    const steps = sign * Number(distance ?? 0);
    if (frame.unit === 'ROWS') return row + steps + (edge === 'end' ? 1 : 0);
    const group = this.peers[row]!;
    if (distance === undefined) return group[edge];
    if (frame.unit === 'GROUPS')
      return this.#groups[group.position + steps]?.[edge] ?? sign * Infinity;

    // Like SQLite, this always moves the earlier of the two keys, which decides how REALs round.
    const current = this.#keys[row]!;
    return this.#search(edge, (other) =>
      side === 'PRECEDING'
        ? compareRows(this.#order, this.#advance(other, distance), current)
        : compareRows(this.#order, other, this.#advance(current, distance)),
    );
  }

  /** Moves a numeric sort key forward in the order. Any other key is close only to its peers. */
  #advance(keys: Row, distance: bigint | number): Row {
    const { column, descending } = this.#order[0]!;
    const key = keys[column];
    if (typeof key !== 'bigint' && typeof key !== 'number') return keys;
    return keys.with(column, ARITHMETIC[descending ? '-' : '+'](key, distance) ?? key);
  }

  /** Finds the start or the end of the rows for which `compare` returns 0, by binary search. */
  #search(edge: Edge, compare: (keys: Row) => number): number {
    let low = 0;
    let high = this.#keys.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const sign = compare(this.#keys[middle]!);
      if (sign < 0 || (sign === 0 && edge === 'end')) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function clamp(value: number, least: number, greatest: number): number {
  return Math.max(least, Math.min(greatest, value));
}
