// Latency distributions, defined by tables of weighted ranges. A table is easy to read, and keeps
// floating-point functions out of the simulation.
//
//     share   from     to        90 in 100 take 200 to 600 ticks, and one in 100 takes
//        90    200    600        up to 10 ms: the long tail of a real network
//         9    600   2000
//         1   2000  10000

import { FerrisError } from '../base/errors.ts';
import type { Random } from '../base/random.ts';

/** Rows of an integer weight and an inclusive range of ticks. */
export type LatencyTable = readonly (readonly [
  share: number,
  fromTicks: number,
  toTicks: number,
])[];

/** A local network: usually 0.2 to 0.6 ms. */
export const LATENCY_NETWORK: LatencyTable = [
  [90, 200, 600],
  [9, 600, 2_000],
  [1, 2_000, 10_000],
];

/** A flush of an SSD without a battery-backed cache. */
export const LATENCY_SYNC: LatencyTable = [
  [90, 500, 1_500],
  [9, 1_500, 4_000],
  [1, 4_000, 30_000],
];

/** Draws latencies from a table, using one random stream. */
export class Latency {
  readonly #table: LatencyTable;
  readonly #random: Random;
  readonly #shares: number;

  /** @throws FERRIS_INVALID_ARGUMENT */
  constructor(table: LatencyTable, random: Random) {
    this.#table = table;
    this.#random = random;
    this.#shares = table.reduce((sum, [share]) => sum + share, 0);
    if (this.#shares > 0 && table.every((row) => row.every(isCount) && row[1] <= row[2])) return;
    const message = `a latency table has rows of (share, from ticks, to ticks), not ${JSON.stringify(table)}`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }

  /** Returns the next latency, in ticks. */
  draw(): number {
    let share = this.#table.length === 1 ? 0 : this.#random.below(this.#shares);
    for (const row of this.#table) {
      if (share < row[0]) return row[1] === row[2] ? row[1] : this.#random.between(row[1], row[2]);
      share -= row[0];
    }
    return 0;
  }
}

function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
