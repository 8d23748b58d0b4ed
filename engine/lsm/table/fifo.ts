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
  push(member: T): void {
    member.queue = this as unknown as Fifo<Queued>;
    member.older = this.#newest;
    member.newer = undefined;
    if (this.#newest === undefined) this.#oldest = member;
    else this.#newest.newer = member;
    this.#newest = member;
    this.bytes += member.bytes;
    this.count++;
  }

  /** Removes a member from any position. */
  remove(member: T): void {
    if (member.older === undefined) this.#oldest = member.newer as T | undefined;
    else member.older.newer = member.newer;
    if (member.newer === undefined) this.#newest = member.older as T | undefined;
    else member.newer.older = member.older;
    member.queue = undefined;
    member.older = undefined;
    member.newer = undefined;
    this.bytes -= member.bytes;
    this.count--;
  }
}
