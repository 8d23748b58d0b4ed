// Runs transactions on a lock manager one statement at a time, in an order that the caller chooses,
// and searches all such orders for deadlocks.

import { assert } from '../../base/assert.ts';
import { type Deadlock, findDeadlock } from './deadlock.ts';
import { type Lock, LockManager, type LockMode, type TransactionId } from './lock-manager.ts';

/** The locks that a transaction's statements request, in order. A commit follows the last one. */
export type LockProgram = readonly { readonly row: string; readonly mode: LockMode }[];

export type LockStatus = 'running' | 'waiting' | 'aborted' | 'committed';

export interface LockProgress {
  readonly status: LockStatus;
  /** The number of statements that have completed. */
  readonly done: number;
}

/** The result of a step. `granted` lists the waiting requests that the step unblocked. */
export type LockStep =
  | { readonly outcome: 'granted' | 'waiting'; readonly lock: Lock }
  | { readonly outcome: 'committed' | 'aborted'; readonly granted: readonly Lock[] };

/** A transaction's ID is the index of its program. */
export class LockSchedule {
  readonly locks = new LockManager();
  readonly #programs: readonly LockProgram[];
  readonly #progress: LockProgress[];

  constructor(programs: readonly LockProgram[]) {
    this.#programs = programs;
    this.#progress = programs.map(() => ({ status: 'running', done: 0 }));
  }

  get progress(): LockProgress[] {
    return [...this.#progress];
  }

  get deadlock(): Deadlock | undefined {
    return findDeadlock(this.locks.waitForGraph());
  }

  canStep(transaction: TransactionId): boolean {
    const status = this.#progress[transaction]?.status;
    return status === 'running' || status === 'aborted';
  }

  /** Runs the transaction's next statement or its commit. An aborted transaction starts again. */
  step(transaction: TransactionId): LockStep {
    assert(this.canStep(transaction), 'the transaction must be neither waiting nor committed');
    const { done } = this.#progress[transaction]!;
    const statement = this.#programs[transaction]![done];
    if (statement === undefined) return this.#end(transaction, 'committed', done + 1);
    const lock = { transaction, row: statement.row, mode: statement.mode };
    const outcome = this.locks.acquire(lock);
    if (outcome === 'granted') this.#complete(lock);
    else this.#progress[transaction] = { status: 'waiting', done };
    return { outcome, lock };
  }

  abort(transaction: TransactionId): LockStep {
    return this.#end(transaction, 'aborted', 0);
  }

  #end(transaction: TransactionId, status: 'committed' | 'aborted', done: number): LockStep {
    this.#progress[transaction] = { status, done };
    const granted = this.locks.release(transaction);
    for (const lock of granted) this.#complete(lock);
    return { outcome: status, granted };
  }

  #complete({ transaction }: Lock): void {
    const { done } = this.#progress[transaction]!;
    this.#progress[transaction] = { status: 'running', done: done + 1 };
  }
}

export interface DeadlockSearch {
  /** The number of interleavings, each of which ends in a deadlock or with every commit. */
  readonly interleavings: number;
  readonly deadlocks: number;
  /** The transactions to step, in order, to reach a deadlock soonest. */
  readonly shortest: readonly TransactionId[] | undefined;
}

/** Runs every interleaving. Their number grows exponentially, so the programs must be short. */
export function searchDeadlocks(programs: readonly LockProgram[]): DeadlockSearch {
  let interleavings = 0;
  let deadlocks = 0;
  let shortest: readonly TransactionId[] | undefined;

  function explore(order: readonly TransactionId[]): void {
    const schedule = new LockSchedule(programs);
    for (const transaction of order) schedule.step(transaction);
    if (schedule.deadlock) {
      interleavings++;
      deadlocks++;
      if (shortest === undefined || order.length < shortest.length) shortest = order;
      return;
    }
    const runnable = [...programs.keys()].filter((transaction) => schedule.canStep(transaction));
    if (runnable.length === 0) interleavings++;
    for (const transaction of runnable) explore([...order, transaction]);
  }

  explore([]);
  return { interleavings, deadlocks, shortest };
}
