// Tracks which parts of the log and hard state (term and vote) are requested or durable on disk,
// and holds back the messages that depend on them.
//
//     log in memory    1 2 3 4 5 6 7 8 9
//                      ─────┘ │   │   └── not requested yet: goes into request 9
//              persisted: 3 ──┘   └────── request 8: up to 7;  request 7: up to 5
//
// 1. Persist requests are numbered, and become durable in order.
// 2. A truncation lowers the last index of every pending request. Otherwise, when such a request
//    completed, a new leader's entry at the same index would be acknowledged before it was durable
//    (etcd calls this the ABA problem of asynchronous storage writes).
// 3. Every request includes the hard state, which must be "updated on stable storage before
//    responding to RPCs" (paper, figure 2). `hardStateSequence` is the request to wait for.

import { assert } from '../base/assert.ts';
import type { NodeId } from '../env/program.ts';
import type { Addressed, PersistRequest } from './effects.ts';
import type { RaftLog } from './log.ts';
import type { LogIndex, Message, SnapshotMeta, Term } from './message.ts';

interface HardState {
  readonly term: Term;
  readonly vote: NodeId;
}

/** A request that is not durable yet. */
interface Pending {
  readonly sequence: number;
  lastIndex: LogIndex;
  readonly hardState: HardState;
}

export class Persistence {
  /** The sequence numbers of the latest request issued and the latest that is durable. */
  #requested = 0;
  #durable = 0;
  /** The request that holds the current term and vote. */
  #hardStateSequence = 0;
  /** The last index at which the durable log matches the in-memory log. */
  #persistedIndex: LogIndex;
  /** The first index that is not in any request yet. */
  #firstUnrequested: LogIndex;
  #truncateAfter: LogIndex | undefined;
  #snapshot: SnapshotMeta | undefined;
  readonly #pending: Pending[] = [];
  /** The term and vote that are durable. */
  hardState: HardState;

  /** @param lastIndex the last index of the recovered log */
  constructor(lastIndex: LogIndex, hardState: HardState) {
    this.#persistedIndex = lastIndex;
    this.hardState = hardState;
    this.#firstUnrequested = lastIndex + 1;
  }

  get persistedIndex(): LogIndex {
    return this.#persistedIndex;
  }

  get durableSequence(): number {
    return this.#durable;
  }

  get hardStateSequence(): number {
    return this.#hardStateSequence;
  }

  /** The sequence number of the next request, which will include all changes so far. */
  get nextSequence(): number {
    return this.#requested + 1;
  }

  /** Records that the term or vote has changed. */
  markHardStateChanged(): void {
    this.#hardStateSequence = this.nextSequence;
  }

  /** Records that the entries after `index` were removed. */
  truncate(index: LogIndex): void {
    this.#persistedIndex = Math.min(this.#persistedIndex, index);
    for (const request of this.#pending) request.lastIndex = Math.min(request.lastIndex, index);
    if (index + 1 >= this.#firstUnrequested) return; // the removed entries were never written
    this.#truncateAfter = Math.min(this.#truncateAfter ?? index, index);
    this.#firstUnrequested = index + 1;
  }

  /** Records that a snapshot has replaced the whole log. */
  restart(snapshot: SnapshotMeta): void {
    this.#persistedIndex = 0;
    for (const request of this.#pending) request.lastIndex = 0;
    this.#truncateAfter = snapshot.index;
    this.#firstUnrequested = snapshot.index + 1;
    this.#snapshot = snapshot;
  }

  /** Records that the log on disk can be compacted up to `snapshot`. */
  compact(snapshot: SnapshotMeta): void {
    this.#snapshot = snapshot;
  }

  /** Returns the request that makes the log durable up to `index`, or 0 if it already is. */
  sequenceFor(index: LogIndex): number {
    if (index <= this.#persistedIndex) return 0;
    const request = this.#pending.find(({ lastIndex }) => lastIndex >= index);
    return request?.sequence ?? this.nextSequence;
  }

  /** Returns the next persist request, or undefined if nothing has changed since the last. */
  request(term: Term, vote: NodeId, log: RaftLog): PersistRequest | undefined {
    const lastIndex = log.lastIndex;
    const hasChanged =
      this.#hardStateSequence > this.#requested ||
      this.#firstUnrequested <= lastIndex ||
      this.#truncateAfter !== undefined ||
      this.#snapshot !== undefined;
    if (!hasChanged) return undefined;
    const sequence = ++this.#requested;
    const request: PersistRequest = {
      sequence,
      term,
      vote,
      entries: log.slice(this.#firstUnrequested, lastIndex),
      ...(this.#truncateAfter !== undefined && { truncateAfter: this.#truncateAfter }),
      ...(this.#snapshot !== undefined && { snapshot: this.#snapshot }),
    };
    this.#pending.push({ sequence, lastIndex, hardState: { term, vote } });
    this.#firstUnrequested = lastIndex + 1;
    this.#truncateAfter = undefined;
    this.#snapshot = undefined;
    return request;
  }

  /** Records that all requests up to `sequence` are durable. */
  complete(sequence: number): void {
    assert(sequence <= this.#requested, 'persisted sequence was never requested');
    this.#durable = Math.max(this.#durable, sequence);
    while (this.#pending.length > 0 && this.#pending[0]!.sequence <= sequence) {
      const { lastIndex, hardState } = this.#pending.shift()!;
      this.#persistedIndex = Math.max(this.#persistedIndex, lastIndex);
      this.hardState = hardState;
    }
  }
}

interface Waiting extends Addressed {
  readonly sequence: number;
}

/**
 * Outgoing messages that are held until the state that they depend on is durable.
 *
 * 1. A message is released when its persist request is durable (paper, figure 2: persistent state
 *    is updated before responding). Otherwise a crash could let a server vote twice, or lose an
 *    entry that it had acknowledged.
 * 2. Messages are released in the order in which they were added.
 * 3. Held messages are dropped when the term changes, because an old acknowledgment could refer to
 *    entries that the new leader has since truncated.
 */
export class HeldMessages {
  #waiting: Waiting[] = [];

  add(sequence: number, to: NodeId, message: Message): void {
    this.#waiting.push({ sequence, to, message });
  }

  /** Moves the messages that waited for requests up to `sequence` into `out`. */
  release(sequence: number, out: Addressed[]): void {
    if (this.#waiting.length === 0) return;
    const still: Waiting[] = [];
    for (const held of this.#waiting) {
      if (held.sequence > sequence) still.push(held);
      else out.push({ to: held.to, message: held.message });
    }
    this.#waiting = still;
  }

  clear(): void {
    if (this.#waiting.length > 0) this.#waiting = [];
  }
}
