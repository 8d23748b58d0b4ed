// Strata: what snapshots make of the sequence numbers. No reader can tell two entries of a key
// apart that lie in one stratum, but the newest.
//
//     snapshots         |S=4            |S=9
//     strata      1..4        5..9          10...
//
//     kept after 9:     every number behind it is a stratum of its own, so that one can read as of
//                       any of them, without a snapshot for each

import { SEQUENCE_MAX } from '../entry.ts';

export class Strata {
  readonly #snapshots: readonly number[];
  readonly #keptAfter: number;

  /**
   * @param snapshots sequence numbers that are read at, ascending
   * @param keptAfter whatever was written after this one is kept as it is
   */
  constructor(snapshots: readonly number[] = [], keptAfter = SEQUENCE_MAX) {
    this.#snapshots = snapshots;
    this.#keptAfter = keptAfter;
  }

  /** The stratum of `sequence` begins after this number; 0 for the oldest. */
  bottomOf(sequence: number): number {
    if (sequence > this.#keptAfter) return sequence - 1;
    const first = this.#firstFrom(sequence);
    return first === 0 ? 0 : (this.#snapshots[first - 1] as number);
  }

  /** The stratum of `sequence` ends with this number. */
  topOf(sequence: number): number {
    if (sequence > this.#keptAfter) return sequence;
    const top = this.#snapshots[this.#firstFrom(sequence)] ?? SEQUENCE_MAX;
    return Math.min(top, this.#keptAfter);
  }

  /** Whether somebody may read as of a moment at which `sequence` was there already. */
  isSeen(sequence: number): boolean {
    return this.#keptAfter < SEQUENCE_MAX || sequence <= (this.#snapshots.at(-1) ?? 0);
  }

  /** Which snapshot is the first at or after it. It is asked for each entry, and there may be many. */
  #firstFrom(sequence: number): number {
    let low = 0;
    let high = this.#snapshots.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#snapshots[middle] as number) < sequence) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
