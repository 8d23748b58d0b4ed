// Maps the database versions that a storage server can serve to sequence numbers in its store.
//
//     version     118        121   122              130      the log is applied up to 130
//     sequence    5,010      5,012 5,020            5,020    a read ignores newer entries
//     time        7:00.000   ...
//                 ^ the oldest: the store keeps everything written since
//
// A version without writes for this server has the same sequence number as its predecessor, and is
// not recorded. A version is dropped after the five-second read window, and compaction may then
// discard the entries that only it could see.

import type { Version } from '../records.ts';

interface Mark {
  readonly version: Version;
  /** The last store sequence number that is visible at this version. */
  readonly sequence: number;
  readonly timeMs: number;
  /** The time on the server's clock at which the version was applied. */
  readonly atTicks: number;
}

export class Versions {
  #marks: Mark[] = [];
  /** Every version up to this one has been applied. */
  applied: Version = 0;

  /** Discards all versions, and restarts from the store's current contents. */
  restart(version: Version, sequence: number, timeMs: number, nowTicks: number): void {
    this.#marks = [{ version, sequence, timeMs, atTicks: nowTicks }];
    this.applied = version;
  }

  /** Records that `version` ends at `sequence`. Adding the newest version again replaces it. */
  add(version: Version, sequence: number, timeMs: number, nowTicks: number): void {
    if (this.#marks.at(-1)?.version === version) this.#marks.pop();
    this.#marks.push({ version, sequence, timeMs, atTicks: nowTicks });
  }

  /** The oldest readable version. */
  get oldest(): Mark {
    return this.#marks[0] as Mark;
  }

  /**
   * Returns the sequence number for a read at `version`, or undefined if the version is too old.
   */
  sequenceAt(version: Version): number | undefined {
    let low = 0;
    let high = this.#marks.length - 1;
    if (version < this.oldest.version) return undefined;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if ((this.#marks[middle] as Mark).version <= version) low = middle;
      else high = middle - 1;
    }
    return (this.#marks[low] as Mark).sequence;
  }

  get count(): number {
    return this.#marks.length;
  }

  /**
   * Drops the versions that were superseded at or before `ticks`. Returns true if there were any.
   */
  forget(ticks: number): boolean {
    let count = 0;
    while (count + 1 < this.#marks.length && (this.#marks[count + 1] as Mark).atTicks <= ticks)
      count++;
    if (count > 0) this.#marks.splice(0, count);
    return count > 0;
  }
}
