// `sql.connect`: a connection, on which BEGIN, COMMIT and ROLLBACK are separate statements.
//
//     idle ──BEGIN──> in a transaction ──time limit or takeover──> aborted
//      ^──COMMIT, ROLLBACK──┘                                         │
//      └────────────────────ROLLBACK, or a COMMIT that fails──────────┘
//
// 1. Calls run one at a time, in the order in which they were made.
// 2. Only the application ends a transaction. After an abort, every statement fails until then,
//    because it would otherwise commit without the statements before it.
// 3. A COMMIT that fails ends the transaction, unless a deferred foreign key is violated. ROLLBACK
//    is still accepted next, so that an error handler does not replace the error with another.
//    The same applies after a script with a syntax error, whose BEGIN has not run.

import { FerrisError } from '../../base/errors.ts';
import type { Counters } from '../counters.ts';
import { checkControl, isControl } from '../drivers/common.ts';
import { isSavepoint, outsideTransaction } from '../drivers/savepoints.ts';
import type { Bound, RowBatch, RowSink, TransactDriver } from '../drivers/transact.ts';
import type { StatementResult } from '../statement.ts';
import type { TransactionControl } from '../syntax/ast.ts';
import { DISCARD, RowCollector } from './collector.ts';
import { OpenTransaction } from './open-transaction.ts';
import type { Scope } from './scopes.ts';

export class ConnectionScope implements Scope {
  readonly driver: TransactDriver;
  /** The latest call. It never rejects. */
  #latest: Promise<unknown> = Promise.resolve();
  #open: OpenTransaction | undefined;
  #ignoresRollback = false;
  #closing: Promise<void> | undefined;

  /** @param driver must have its own session */
  constructor(driver: TransactDriver) {
    this.driver = driver;
  }

  get inTransaction(): boolean {
    return this.#open !== undefined;
  }

  get counters(): Counters {
    return this.#open?.counters ?? this.driver.context.counters;
  }

  run<T>(bound: Bound, sink: RowSink, finish: (result: StatementResult) => T): Promise<T> {
    return this.#enqueue(() => this.#run(bound, sink).then(finish));
  }

  exec(statements: readonly Bound[]): Promise<void> {
    return this.#enqueue(async () => {
      for (const bound of statements) await this.#run(bound, DISCARD);
    });
  }

  onInvalidScript(): void {
    this.#latest = this.#latest.then(() => {
      this.#ignoresRollback = !this.inTransaction;
    });
  }

  /** In a transaction, it reads all rows first, so that the consumer can run other statements. */
  async *stream(bound: Bound): AsyncGenerator<RowBatch, void, void> {
    yield* await this.#enqueue(async () => {
      if (this.#open === undefined) return this.driver.stream(bound);
      const sink = new RowCollector((row) => row, this.driver.context.limits.memoryBytesMax);
      const { columns } = await this.#open.run(bound, sink);
      return [{ columns, rows: sink.rows }];
    });
  }

  close(): Promise<void> {
    this.#closing ??= this.#enqueue(() => this.#rollBack());
    return this.#closing;
  }

  #enqueue<T>(job: () => Promise<T>): Promise<T> {
    if (this.#closing !== undefined)
      throw new FerrisError('FERRIS_CLOSED', 'this connection is closed; call sql.connect() again');
    const result = this.#latest.then(job);
    this.#latest = result.catch(() => {});
    // A new promise, so that a failure that the caller ignores is still an unhandled rejection.
    return result.then();
  }

  async #run(bound: Bound, sink: RowSink): Promise<StatementResult> {
    const { statement } = bound;
    const isAlreadyRolledBack = this.#ignoresRollback && statement.kind === 'rollback';
    this.#ignoresRollback = false;
    if (isControl(statement)) {
      if (!isAlreadyRolledBack) await this.#control(statement);
      return { columns: [], changes: 0 };
    }
    if (this.#open !== undefined) return this.#open.run(bound, sink);
    if (isSavepoint(statement)) throw outsideTransaction(statement);
    return this.driver.run(bound, sink);
  }

  async #control(statement: TransactionControl): Promise<void> {
    checkControl(statement, this.inTransaction);
    if (this.#open === undefined) this.#open = new OpenTransaction(this.driver);
    else if (statement.kind === 'commit') await this.#commit(this.#open);
    else await this.#rollBack();
  }

  async #commit(open: OpenTransaction): Promise<void> {
    try {
      await open.check();
      await open.commit();
      this.#endTransaction();
    } catch (error) {
      this.#ignoresRollback = open.isAborted;
      if (open.isAborted) this.#endTransaction();
      throw error;
    }
  }

  async #rollBack(): Promise<void> {
    await this.#open?.abort();
    this.#endTransaction();
  }

  #endTransaction(): void {
    this.#open = undefined;
    this.driver.context.session.defersForeignKeys = false;
  }
}
