// Queues for the inserts into AUTOINCREMENT tables.
//
// Each such insert updates its table's counter, so only one of many concurrent inserts can commit,
// and a large burst would run out of retries. The inserts of one client run serially instead.

import type { SqlContext } from '../context.ts';
import { isTable } from '../storage/catalog.ts';

/** Ends the retries of an insert that belongs in a queue. */
const MUST_QUEUE = Symbol('must queue');

export class InsertQueues {
  readonly #tables: SqlContext['tables'];
  /** The latest insert into each table. The promises never reject. */
  readonly #latest = new Map<string, Promise<unknown>>();

  constructor(tables: SqlContext['tables']) {
    this.#tables = tables;
  }

  /** @param transact runs the insert in its own transaction, and calls `onAttempt` in each attempt */
  run<T>(table: string, transact: (onAttempt?: () => void) => Promise<T>): Promise<T> {
    if (this.#hasCounter(table)) return this.#enqueue(table, transact);
    // The first attempt may be the first statement to read the table's descriptor.
    const running = transact(() => {
      if (this.#hasCounter(table)) throw MUST_QUEUE;
    });
    return running.catch((error: unknown) => {
      if (error !== MUST_QUEUE) throw error;
      return this.#enqueue(table, transact);
    });
  }

  #enqueue<T>(table: string, transact: () => Promise<T>): Promise<T> {
    const running = this.#latest.get(table)?.then(() => transact()) ?? transact();
    this.#latest.set(table, running.then(ignore, ignore));
    return running;
  }

  #hasCounter(table: string): boolean {
    const descriptor = this.#tables.get(table)?.descriptor;
    return descriptor !== undefined && isTable(descriptor) && descriptor.autoincrement === true;
  }
}

function ignore(): void {}
