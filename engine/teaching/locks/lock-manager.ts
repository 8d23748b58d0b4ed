// A lock manager with shared and exclusive row locks. FerrisDB takes no locks; the book uses this
// one to show how databases such as PostgreSQL and MySQL make transactions wait.
//
//     row     holders              queue
//     ann     1 shared, 2 shared   3 exclusive, 4 shared
//     bob     3 exclusive          1 exclusive
//
// 1. A row has either one exclusive holder or any number of shared holders.
// 2. Requests are granted in arrival order. Transaction 4 could share `ann` with its holders, but it
//    waits behind 3, because a steady stream of readers would otherwise starve the writer.
// 3. An upgrade from shared to exclusive goes to the front of the queue. Behind a writer that waits
//    for the upgrader's shared lock, it would always deadlock.
// 4. A transaction waits for at most one lock, and keeps its locks until it ends (strict two-phase
//    locking).

import { assert } from '../../base/assert.ts';

export type LockMode = 'shared' | 'exclusive';

/** Transactions are numbered in the order in which they first began. */
export type TransactionId = number;

/** A lock that a transaction holds or is waiting for. */
export interface Lock {
  readonly transaction: TransactionId;
  readonly row: string;
  readonly mode: LockMode;
}

/** For each waiting transaction, the transactions that must end before it can continue. */
export type WaitForGraph = ReadonlyMap<TransactionId, readonly TransactionId[]>;

interface RowLocks {
  holders: Lock[];
  queue: Lock[];
}

export class LockManager {
  readonly #rows = new Map<string, RowLocks>();

  /** Requests a lock. A request that waits is granted by a later call of `release`. */
  acquire(request: Lock): 'granted' | 'waiting' {
    const { transaction, row, mode } = request;
    assert(
      this.waiting.every((lock) => lock.transaction !== transaction),
      'a waiting transaction must not request another lock',
    );
    const locks = this.#rows.get(row) ?? { holders: [], queue: [] };
    this.#rows.set(row, locks);
    const held = locks.holders.find((lock) => lock.transaction === transaction);
    if (held?.mode === 'exclusive' || held?.mode === mode) return 'granted';
    if (held) locks.queue.unshift(request);
    else locks.queue.push(request);
    return grantFromQueue(locks).length > 0 ? 'granted' : 'waiting';
  }

  /** Ends a transaction, and returns the waiting requests that are granted as a result. */
  release(transaction: TransactionId): Lock[] {
    const granted: Lock[] = [];
    for (const [row, locks] of this.#rows) {
      locks.holders = locks.holders.filter((lock) => lock.transaction !== transaction);
      locks.queue = locks.queue.filter((lock) => lock.transaction !== transaction);
      granted.push(...grantFromQueue(locks));
      if (locks.holders.length === 0) this.#rows.delete(row);
    }
    return granted;
  }

  get held(): Lock[] {
    return [...this.#rows.values()].flatMap(({ holders }) => holders);
  }

  /** The waiting requests, in queue order for each row. */
  get waiting(): Lock[] {
    return [...this.#rows.values()].flatMap(({ queue }) => queue);
  }

  /** A request waits for the conflicting holders, and for conflicting requests ahead of it. */
  waitForGraph(): WaitForGraph {
    const graph = new Map<TransactionId, TransactionId[]>();
    for (const { holders, queue } of this.#rows.values()) {
      for (const [position, request] of queue.entries()) {
        const ahead = [...holders, ...queue.slice(0, position)];
        const blockers = ahead.filter((lock) => conflicts(lock, request));
        graph.set(request.transaction, [...new Set(blockers.map((lock) => lock.transaction))]);
      }
    }
    return graph;
  }
}

/** Grants requests from the front of the queue until one conflicts with a holder. */
function grantFromQueue(locks: RowLocks): Lock[] {
  const granted: Lock[] = [];
  for (const request of locks.queue) {
    if (locks.holders.some((lock) => conflicts(lock, request))) break;
    const others = locks.holders.filter((lock) => lock.transaction !== request.transaction);
    locks.holders = [...others, request];
    granted.push(request);
  }
  locks.queue = locks.queue.slice(granted.length);
  return granted;
}

function conflicts(a: Lock, b: Lock): boolean {
  return a.transaction !== b.transaction && (a.mode === 'exclusive' || b.mode === 'exclusive');
}
