// The queues of pending ReadIndex requests on a leader and on a follower (thesis, 6.4).
//
//     leader   read ─> queue ──── round 7 starts: index = commit index ──┐
//                                   append, append, append               │
//                                   <─ replies ─ a quorum has seen 7 ────┘ readable at index
//
// 1. The read index is the commit index at the start of the round, which is never before the read
//    arrived. The leader must first commit an entry of its own term, because until then it does not
//    know which entries are committed.
// 2. The round starts after the read arrived. An acknowledgment from a quorum proves that no other
//    leader can have committed anything before the round started.
// 3. One round confirms all reads queued so far. Reads that arrive during it wait for the next.
// 4. A lease replaces the round if the last confirmed round is recent enough. Followers vote for no
//    other server until the lease expires, as measured by their own clocks (thesis, 6.4.1).

import type { NodeId } from '../env/program.ts';
import type { LogIndex } from './message.ts';

/** A pending read. `from` is 0 for the local caller. */
export interface Read {
  readonly from: NodeId;
  readonly context: number;
}

/** The limit on unconfirmed rounds tracked. Older rounds could not yield a useful lease. */
const ROUNDS_MAX = 64;

interface Batch {
  readonly round: number;
  readonly index: LogIndex;
  readonly reads: readonly Read[];
}

/** A leader's pending reads. */
export class ReadQueue {
  #queue: Read[] = [];
  #batches: Batch[] = [];
  /** The unconfirmed rounds and their start times, oldest first. */
  #rounds: { readonly round: number; readonly startTicks: number }[] = [];
  #leaseStart = Number.NEGATIVE_INFINITY;

  add(read: Read): void {
    this.#queue.push(read);
  }

  /** True if reads are queued and no batch is in flight. */
  get wantsRound(): boolean {
    return this.#queue.length > 0 && this.#batches.length === 0;
  }

  /** Starts a round. `index` is undefined before the first commit of the term. */
  begin(round: number, index: LogIndex | undefined, nowTicks: number): void {
    this.#rounds.push({ round, startTicks: nowTicks });
    if (this.#rounds.length > ROUNDS_MAX) this.#rounds.shift();
    if (index === undefined || this.#queue.length === 0) return;
    this.#batches.push({ round, index, reads: this.#queue });
    this.#queue = [];
  }

  /** Records that a quorum has acknowledged `round`, and returns the batches that it confirms. */
  confirm(round: number): readonly Batch[] {
    while (this.#rounds.length > 0 && this.#rounds[0]!.round <= round)
      this.#leaseStart = this.#rounds.shift()!.startTicks;
    if (this.#batches.length === 0 || this.#batches[0]!.round > round) return NO_BATCHES;
    const done = this.#batches.filter((batch) => batch.round <= round);
    this.#batches = this.#batches.filter((batch) => batch.round > round);
    return done;
  }

  /** The start time of the latest confirmed round. */
  get leaseStartTicks(): number {
    return this.#leaseStart;
  }

  /** Removes and returns all pending reads. */
  drain(): Read[] {
    const all = [...this.#batches.flatMap((batch) => batch.reads), ...this.#queue];
    this.#queue = [];
    this.#batches = [];
    return all;
  }
}

const NO_BATCHES: readonly Batch[] = [];

/**
 * The reads that a follower has forwarded to the leader. Their numbers on the wire differ from boot
 * to boot, because a reply to a previous boot may still be in flight with an outdated index.
 */
export class ForwardedReads {
  #waiting = new Map<number, { readonly context: number; readonly sinceTicks: number }>();
  #nextNumber: number;

  /** @param firstNumber chosen at random for each boot */
  constructor(firstNumber: number) {
    this.#nextNumber = firstNumber;
  }

  /** Registers a read and returns the number to send. */
  add(context: number, nowTicks: number): number {
    const number = this.#nextNumber++;
    this.#waiting.set(number, { context, sinceTicks: nowTicks });
    return number;
  }

  /** Removes a read and returns its context, or undefined if it is not pending. */
  take(number: number): number | undefined {
    const waiting = this.#waiting.get(number);
    this.#waiting.delete(number);
    return waiting?.context;
  }

  /** Removes the reads sent before `ticks` and returns their contexts, oldest first. */
  expire(ticks: number): number[] {
    const contexts: number[] = [];
    for (const [number, { context, sinceTicks }] of this.#waiting) {
      if (sinceTicks >= ticks) break;
      this.#waiting.delete(number);
      contexts.push(context);
    }
    return contexts;
  }
}
