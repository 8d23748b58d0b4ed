// The values of `last_insert_rowid()` and `changes()`.
//
// Concurrent callers share one `sql` object, but a script, a transaction or a pooled connection must
// see only its own statements. Each of them therefore works on a copy, and publishes it at the end:
//
//     sql ──copy──> script ──copy──> attempt ──> statements
//         <─publish─       <─publish─
//
// A transaction's attempt that is going to be retried publishes nothing, so the next one starts in
// the same way. Of two values, the one from the later statement wins.

/** A logical clock, which orders the statements of all callers. */
let now = 0;

export class Counters {
  #lastInsertId: bigint | undefined = 0n;
  #changes = 0;
  #insertedAt = 0;
  #changedAt = 0;

  /** The ID of the last row inserted, or undefined if only SQLite would have given it one. */
  get lastInsertId(): bigint | undefined {
    return this.#lastInsertId;
  }

  set lastInsertId(id: bigint | undefined) {
    this.#lastInsertId = id;
    this.#insertedAt = ++now;
  }

  /** The number of rows that the last INSERT, UPDATE or DELETE changed. */
  get changes(): number {
    return this.#changes;
  }

  set changes(count: number) {
    this.#changes = count;
    this.#changedAt = ++now;
  }

  copyFrom(other: Counters): this {
    this.#lastInsertId = other.#lastInsertId;
    this.#changes = other.#changes;
    this.#insertedAt = other.#insertedAt;
    this.#changedAt = other.#changedAt;
    return this;
  }

  publishTo(other: Counters): void {
    if (this.#insertedAt > other.#insertedAt) {
      other.#lastInsertId = this.#lastInsertId;
      other.#insertedAt = this.#insertedAt;
    }
    if (this.#changedAt > other.#changedAt) {
      other.#changes = this.#changes;
      other.#changedAt = this.#changedAt;
    }
  }
}
