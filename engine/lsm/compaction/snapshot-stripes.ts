// Snapshot stripes: the ranges into which snapshots divide the sequence numbers. Within a stripe,
// readers can see only the newest version of a key.
//
//     snapshots         |S=4            |S=9
//     stripes     1..4        5..9          10...
//
// Each sequence number above `keptAfter` is a separate stripe, so a reader can use any of them
// without holding a snapshot for each.

import { SEQUENCE_MAX } from '../entry.ts';

export class SnapshotStripes {
  readonly #snapshots: readonly number[];
  readonly #keptAfter: number;

  /**
   * @param snapshots the sequence numbers of the live snapshots, ascending
   * @param keptAfter every version written after this sequence number is retained
   */
  constructor(snapshots: readonly number[] = [], keptAfter = SEQUENCE_MAX) {
    this.#snapshots = snapshots;
    this.#keptAfter = keptAfter;
  }

  /** Returns the exclusive lower bound of the stripe of `sequence`, or 0 for the oldest stripe. */
  bottomOf(sequence: number): number {
    if (sequence > this.#keptAfter) return sequence - 1;
    const first = this.#firstFrom(sequence);
    return first === 0 ? 0 : (this.#snapshots[first - 1] as number);
  }

  /** Returns the inclusive upper bound of the stripe of `sequence`. */
  topOf(sequence: number): number {
    if (sequence > this.#keptAfter) return sequence;
    const top = this.#snapshots[this.#firstFrom(sequence)] ?? SEQUENCE_MAX;
    return Math.min(top, this.#keptAfter);
  }

  /** Returns true if a snapshot or a historical read may see an entry with this sequence number. */
  isSeen(sequence: number): boolean {
    return this.#keptAfter < SEQUENCE_MAX || sequence <= (this.#snapshots.at(-1) ?? 0);
  }

  /** Finds the first snapshot at or after `sequence`. Binary search, as it runs for every entry. */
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
