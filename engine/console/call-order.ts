// Runs the calls on the distributed database in the order in which they were entered, even without
// `await`. A method that returns its result directly returns a promise instead if it has to wait.
//
// A call waits until the earlier calls have ended, except where a program overlaps calls on purpose:
//
// 1. Calls on `d.db` do not wait for each other, as on any database.
// 2. A transaction does not wait for another whose promise is in use, as in `Promise.all`.
// 3. Only the calls that were entered before a transaction or a call on `d.db` had started wait
//    for it. A transaction's function can therefore make calls, and so can other parts of a program.
// 4. Those calls stop waiting when it needs something other than the cluster, which they may supply.

import type { ClusterBackend } from '../api/cluster/cluster-backend.ts';
import { Database } from '../api/database.ts';
import { later } from '../api/scheduling.ts';
import { Nesting } from '../api/transaction-attempt.ts';
import { isThenable } from '../base/options.ts';

type Kind = 'db' | 'transact' | 'other';
type Run = (given: unknown[]) => unknown;

interface Call {
  readonly kind: Kind;
  /** Undefined if the call did not wait. */
  readonly turn: Promise<void> | undefined;
  isUsed(): boolean;
  /** Whether a call that is entered now must wait for this one. */
  isPending: boolean;
  /** Resolves when this call and those that it may overlap have settled. */
  ended?: Promise<unknown>;
}

export class CallOrder {
  readonly #backend: ClusterBackend;
  #last: Call | undefined;
  #runningFunctions = 0;

  constructor(db: Database<'utf8'>) {
    this.#backend = Database.backendOf(db) as ClusterBackend;
  }

  /** @param name as in `d.put` or `db.add` */
  enter(name: string, given: unknown[], run: Run, isUsed: () => boolean): unknown {
    if (name === 'd.toString') return run(given); // a conversion to a string cannot wait
    const kind = name === 'd.transact' ? 'transact' : name.startsWith('db.') ? 'db' : 'other';
    if (kind === 'transact') Nesting.check(this.#backend);
    const last = this.#last?.isPending ? this.#last : undefined;
    const call: Call = { kind, turn: this.#turnAfter(last, kind), isUsed, isPending: true };
    const start = async (): Promise<unknown> => {
      await call.turn;
      if (kind === 'other') return run(await resultsOf(given));
      return run(kind === 'db' ? given : [this.#tracked(call, given[0]), ...given.slice(1)]);
    };
    const result = call.turn ? start() : run(given);
    // A watch waits for a later write, so later calls must not wait for the watch.
    if (!isThenable(result) || name === 'db.watch') return result;
    const leave = (): void => {
      call.isPending = false;
    };
    if (kind === 'db') void Promise.resolve(call.turn).then(leave);
    const settled = Promise.resolve(result).finally(leave);
    call.ended = Promise.allSettled([settled, last?.kind === kind && last.ended]).then(() => {});
    this.#last = call;
    return settled;
  }

  #turnAfter(last: Call | undefined, kind: Kind): Promise<void> | undefined {
    // A function starts after the lines that were pasted with it, so that rule 3 can tell them apart.
    if (last === undefined) return kind === 'transact' ? Promise.resolve() : undefined;
    return kind === 'db' && last.kind === 'db' ? last.turn : this.#waitFor(last, kind);
  }

  async #waitFor(last: Call, kind: Kind): Promise<void> {
    if (last.kind === 'other') return void (await last.ended);
    await last.turn;
    await undefined; // `Promise.all` subscribes to a promise one microtask after the call
    if (kind === 'transact' && last.kind === 'transact' && last.isUsed()) return;
    let hasEnded = false;
    void last.ended?.then(() => {
      hasEnded = true;
    });
    // Between its attempts, a transaction needs only time.
    const isBlocked = (): boolean =>
      this.#backend.isIdle && (last.kind === 'db' || this.#runningFunctions > 0);
    do await new Promise<void>(later);
    while (!hasEnded && !isBlocked());
  }

  /** Wraps a transaction's function, so that its calls overtake those that wait for it. */
  #tracked(call: Call, run: unknown): unknown {
    if (typeof run !== 'function') return run;
    return async (tx: unknown) => {
      const waiting = this.#last;
      call.isPending = false;
      this.#last = undefined;
      this.#runningFunctions++;
      try {
        return await run(tx);
      } finally {
        this.#runningFunctions--;
        if (waiting?.isPending) this.#last = waiting;
      }
    };
  }
}

/** Awaits the arguments that earlier calls have returned, as in `d.partition([d.leader()])`. */
function resultsOf(given: readonly unknown[]): Promise<unknown[]> {
  return Promise.all(given.map((one) => (Array.isArray(one) ? resultsOf(one) : one)));
}
