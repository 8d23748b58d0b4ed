// A transaction that spans calls. It is one attempt of `db.transact`, whose function waits for
// COMMIT or ROLLBACK, so it has the same limits, and an abandoned one expires after `ageMsMax`.

import type { Attempt } from '../../api/transaction-attempt.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import type { Counters } from '../counters.ts';
import { isSavepoint, Savepoints } from '../drivers/savepoints.ts';
import type { Bound, RowSink, TransactDriver } from '../drivers/transact.ts';
import type { StatementResult } from '../statement.ts';

export class OpenTransaction {
  readonly #driver: TransactDriver;
  readonly #savepoints = new Savepoints();
  /** The promise of `transact`. */
  readonly #outcome: Promise<void>;
  /** Undefined if `transact` rejected its options. */
  #attempt: Attempt | undefined;
  /** Settles the promise that the transaction's function returned. */
  #finish: PromiseWithResolvers<void> | undefined;
  #isAborted = false;

  constructor(driver: TransactDriver) {
    this.#driver = driver;
    this.#outcome = driver.transactOnce((attempt) => {
      this.#attempt = attempt;
      this.#finish = Promise.withResolvers();
      return this.#finish.promise;
    });
    this.#outcome.catch(() => {
      this.#isAborted = true; // the next statement reports the error
    });
  }

  /** True if the transaction can no longer commit. */
  get isAborted(): boolean {
    return this.#isAborted;
  }

  get counters(): Counters | undefined {
    return this.#attempt && this.#driver.countersOf(this.#attempt);
  }

  /** Runs a statement. Call it only after the previous one has ended. */
  run(bound: Bound, sink: RowSink): Promise<StatementResult> {
    return this.#use(async (attempt) => {
      if (!isSavepoint(bound.statement)) return this.#driver.runIn(attempt, bound, sink);
      this.#savepoints.run(bound.statement, attempt.state.writes);
      return { columns: [], changes: 0 };
    });
  }

  /** Checks the deferred foreign keys. Call it before `commit`. */
  check(): Promise<void> {
    return this.#use((attempt) => this.#driver.checkDeferred(attempt));
  }

  /** @throws FERRIS_CONFLICT, and the other errors of `transact` */
  async commit(): Promise<void> {
    this.#finish?.resolve();
    try {
      await this.#outcome;
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_CONFLICT')) throw error;
      // The remedies in the original message apply only to `transact`.
      const [place = ''] = / on key .*(?=\);)/.exec(error.message) ?? [];
      const message = `the transaction was rolled back because of a concurrent change${place}; run it again from BEGIN, for example with retryConflicts`;
      throw new FerrisError('FERRIS_CONFLICT', message);
    }
  }

  /** Discards the writes and releases the snapshot. Later statements throw `reason`. */
  async abort(reason?: unknown): Promise<void> {
    this.#finish?.reject(reason);
    await this.#outcome.catch(() => {});
  }

  /** Runs `job`. If the transaction has been aborted, throws the reason instead. */
  async #use<T>(job: (attempt: Attempt) => Promise<T>): Promise<T> {
    if (!this.#attempt?.isOpen) await this.#outcome;
    const attempt = this.#attempt as Attempt;
    try {
      return await job(attempt);
    } catch (error) {
      if (attempt.isSnapshotLost || isFerrisError(error, 'FERRIS_TOO_OLD')) await this.abort(error);
      if (!attempt.isOpen) await this.#outcome;
      throw error;
    }
  }
}
