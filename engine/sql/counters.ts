// The values of `last_insert_rowid()` and `changes()`.
//
// Concurrent callers share one `sql` object, but a script, a transaction or a pooled connection must
// see only its own statements. Each of them therefore works on a copy, and publishes it at the end:
//
//     sql ──copy──> script ──copy──> attempt ──> statements
//         <─publish─       <─publish─
//
// An attempt that is going to be retried publishes nothing, so the next one starts in the same way.

export class Counters {
  #lastInsertId: bigint | undefined = 0n;
  #changes = 0;
  #hasNewId = false;
  #hasNewChanges = false;

  /** The ID of the last row inserted, or undefined if only SQLite would have given it one. */
  get lastInsertId(): bigint | undefined {
    return this.#lastInsertId;
  }

  set lastInsertId(id: bigint | undefined) {
    this.#lastInsertId = id;
    this.#hasNewId = true;
  }

  /** The number of rows that the last INSERT, UPDATE or DELETE changed. */
  get changes(): number {
    return this.#changes;
  }

  set changes(count: number) {
    this.#changes = count;
    this.#hasNewChanges = true;
  }

  copyFrom(other: Counters): this {
    this.#lastInsertId = other.#lastInsertId;
    this.#changes = other.#changes;
    this.#hasNewId = false;
    this.#hasNewChanges = false;
    return this;
  }

  /** Passes on only the values that have been set since `copyFrom`. */
  publishTo(other: Counters): void {
    if (this.#hasNewId) other.lastInsertId = this.#lastInsertId;
    if (this.#hasNewChanges) other.changes = this.#changes;
  }
}
