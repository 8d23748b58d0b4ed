// An intrusive, doubly linked FIFO queue that supports removal from the middle.

/** A queue member. It can be in only one queue at a time. */
export abstract class Queued {
  /** The member's weight, which must not change while it is queued. */
  bytes = 0;
  queue: Fifo<Queued> | undefined;
  /** The adjacent members. */
  older: Queued | undefined;
  newer: Queued | undefined;
}

/** First in, first out. */
export class Fifo<T extends Queued> {
  /** Sum of its members' weights. */
  bytes = 0;
  count = 0;
  #oldest: T | undefined;
  #newest: T | undefined;

  get oldest(): T | undefined {
    return this.#oldest;
  }

  /** Appends a member that is not in any queue. */
  push(one: T): void {
    one.queue = this as unknown as Fifo<Queued>;
    one.older = this.#newest;
    one.newer = undefined;
    if (this.#newest === undefined) this.#oldest = one;
    else this.#newest.newer = one;
    this.#newest = one;
    this.bytes += one.bytes;
    this.count++;
  }

  /** Removes a member from any position. */
  remove(one: T): void {
    if (one.older === undefined) this.#oldest = one.newer as T | undefined;
    else one.older.newer = one.newer;
    if (one.newer === undefined) this.#newest = one.older as T | undefined;
    else one.newer.older = one.older;
    one.queue = undefined;
    one.older = undefined;
    one.newer = undefined;
    this.bytes -= one.bytes;
    this.count--;
  }
}
