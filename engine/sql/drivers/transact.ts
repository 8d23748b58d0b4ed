// The asynchronous driver: runs the executor on a `Database`, whether embedded, shared or a cluster.
// It reads and writes bytes below the database's encodings, so it works with any of them.
//
//     statement            runs in
//     SELECT               a snapshot, without a read set or a time limit
//     CREATE INDEX         one `transact` for each batch of rows
//     ANALYZE              one `transact` for each page of rows, and one for each table's statistics
//     any other            one `transact`, which retries after a conflict
//     in `sql.in(tx)`      the caller's transaction, after the statements that were called before it
//
// On a store in this thread, a statement runs synchronously until it is due to yield. A SELECT on a
// snapshot also yields while it only computes. In a transaction, that could make it run out of time.

import type { Backend, SnapshotId } from '../../api/backend.ts';
import { Database } from '../../api/database.ts';
import type { KeyEncoding, ValueEncoding } from '../../api/encoding.ts';
import { returnAfterYield, sleep, yieldIfDue } from '../../api/scheduling.ts';
import type { SubscriptionHome } from '../../api/subscription.ts';
import { runAttempts, TRANSACT_OPTIONS, type TransactOptions } from '../../api/transact.ts';
import { Transaction } from '../../api/transaction.ts';
import { type Attempt, Nesting } from '../../api/transaction-attempt.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { optionsOf } from '../../base/options.ts';
import { type Access, AttemptAccess, NO_ACCESS, SnapshotAccess } from '../api/access.ts';
import { InsertQueues } from '../api/insert-queues.ts';
import { OuterWrites } from '../api/outer-writes.ts';
import { runOrJoin } from '../api/shared-requests.ts';
import type { SqlConnectOptions } from '../api/types.ts';
import {
  autocommitContext,
  createSession,
  reportConflict,
  type SqlContext,
  transactionContext,
} from '../context.ts';
import { Counters } from '../counters.ts';
import { resolveLimits } from '../limits.ts';
import { checkDeferredKeys } from '../modify/deferred-keys.ts';
import {
  type Outcome,
  PAUSE,
  type SeparateRequest,
  type SqlRequest,
  type Steps,
} from '../requests.ts';
import { executeStatement, type StatementResult } from '../statement.ts';
import type { Statement } from '../syntax/ast.ts';
import { changesSetting } from '../system/pragma.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { backoffMs } from './common.ts';

/** A statement and the values of its parameters. */
export interface Bound {
  readonly statement: Statement;
  readonly parameters: readonly SqlValue[];
}

/** Receives the rows of a statement. */
export interface RowSink {
  add(rows: readonly Row[], columns: readonly string[]): void;
  /** Discards the rows so far, because the statement is starting again. */
  clear(): void;
}

/** Some of the rows of a result. */
export type RowBatch = Pick<RowsRequest, 'columns' | 'rows'>;

type AnyDatabase = Database<KeyEncoding, ValueEncoding>;

const NESTING_REMEDY = 'use sql.in(tx), or run this statement after the transaction ends';

/** A pause reads the clock, which costs about as much as computing a row. */
const ROWS_PER_PAUSE = 64;

/** The latest statement of each transaction. The promises never reject. */
const latestStatements = new WeakMap<Attempt, Promise<unknown>>();

export class TransactDriver {
  readonly context: SqlContext;
  /** The context of the statements that read a snapshot. */
  readonly #readContext: SqlContext;
  readonly #db: AnyDatabase;
  readonly #backend: Backend;
  readonly #transactionContexts = new WeakMap<Attempt, SqlContext>();
  readonly #options: TransactOptions;
  readonly #inserts: InsertQueues;
  readonly #outerWrites: OuterWrites;

  /** @param options the options of the transactions that the driver starts */
  constructor(
    db: AnyDatabase,
    context: SqlContext,
    options: TransactOptions,
    inserts = new InsertQueues(context.tables),
    outerWrites = new OuterWrites(),
  ) {
    this.#db = db;
    this.#backend = Database.backendOf(db);
    this.context = context;
    this.#readContext = { ...context, isInterruptible: true, rowsPerPause: ROWS_PER_PAUSE };
    this.#options = optionsOf('transact', options, TRANSACT_OPTIONS);
    this.#inserts = inserts;
    this.#outerWrites = outerWrites;
  }

  get subscriptionHome(): SubscriptionHome {
    return { backend: this.#backend, isClosed: () => Database.isClosed(this.#db) };
  }

  /** True on a cluster, whose limits on a transaction's time and size cannot be raised. */
  get hasFixedLimits(): boolean {
    return this.#backend.facts.kind === 'cluster';
  }

  /** False if a PRAGMA has changed a setting of the session. */
  get hasDefaultSettings(): boolean {
    const { foreignKeys, defersForeignKeys } = this.context.session;
    return foreignKeys && !defersForeignKeys;
  }

  /**
   * Returns a driver with its own session, so that its settings do not affect the unrelated callers
   * of the `sql` object. It shares descriptors, plans and reserved IDs.
   */
  newSession({ limits, transaction }: SqlConnectOptions = {}): TransactDriver {
    const options: TransactOptions = { ...this.#options, ...transaction };
    checkIsolation(options.isolation);
    const context: SqlContext = {
      ...this.context,
      session: createSession(),
      counters: new Counters(),
      limits: resolveLimits({ ...this.context.limits, ...limits }),
    };
    return new TransactDriver(this.#db, context, options, this.#inserts, this.#outerWrites);
  }

  /** Runs a statement in its own transaction. */
  run(bound: Bound, sink: RowSink): Promise<StatementResult> {
    Nesting.checkAsync(this.#backend, NESTING_REMEDY);
    if (isReadOnly(bound.statement))
      return this.read(
        (context) => executeStatement(bound.statement, bound.parameters, context),
        sink,
      );
    this.#outerWrites.onWrite();
    const { statement } = bound;
    if (statement.kind === 'create-index' || statement.kind === 'analyze')
      return this.#runInSteps(bound, sink);
    const { defersForeignKeys } = this.context.session;
    const initial = { defersForeignKeys, counters: new Counters().copyFrom(this.context.counters) };
    if (statement.kind !== 'insert') return this.#change(bound, sink, initial);
    return this.#inserts.run(statement.table.key, (onAttempt) =>
      this.#change(bound, sink, initial, onAttempt),
    );
  }

  /** Runs several statements in one transaction. */
  async runTogether(statements: readonly Bound[], sink: RowSink): Promise<void> {
    Nesting.checkAsync(this.#backend, NESTING_REMEDY);
    const run = async (tx: Transaction<KeyEncoding, ValueEncoding>): Promise<void> => {
      const attempt = Transaction.attemptOf(tx);
      for (const bound of statements) await this.runIn(attempt, bound, sink);
      await this.checkDeferred(attempt);
    };
    await this.#db.transact(run, this.#options).catch(throwWithSqlRemedy);
    this.context.session.defersForeignKeys = false;
  }

  /**
   * Calls `run` in a transaction, at most once.
   * @throws FERRIS_CONFLICT where `transact` would call it again: after a conflict or a takeover
   */
  transactOnce<T>(run: (attempt: Attempt) => T | Promise<T>): Promise<T> {
    const options: TransactOptions = { ...this.#options, triesMax: 1 };
    let hasStarted = false;
    return this.#db.transact((tx) => {
      if (hasStarted) throw ownerChanged();
      hasStarted = true;
      return run(Transaction.attemptOf(tx));
    }, options);
  }

  /** Checks the foreign keys that `runIn` deferred. @throws FERRIS_SQL_CONSTRAINT */
  async checkDeferred(attempt: Attempt): Promise<void> {
    return this.#drive(checkDeferredKeys(this.#contextOf(attempt)), new AttemptAccess(attempt));
  }

  /** Runs a statement in an existing transaction. Call it only within `enqueue`, or one at a time. */
  async runIn(
    attempt: Attempt,
    { statement, parameters }: Bound,
    sink: RowSink,
  ): Promise<StatementResult> {
    attempt.assertOpen();
    this.#outerWrites.onStatement(attempt, statement.text);
    const steps = executeStatement(statement, parameters, this.#contextOf(attempt));
    return this.#drive(steps, new AttemptAccess(attempt), sink);
  }

  /** Returns the counters that the next statement of a transaction will see. */
  countersOf(attempt: Attempt): Counters {
    return (this.#transactionContexts.get(attempt) ?? this.context).counters;
  }

  /** Returns the state of `tx`. @throws FERRIS_INVALID_ARGUMENT if SQL cannot run in it */
  attemptOf(tx: unknown): Attempt {
    if (!(tx instanceof Transaction)) throw invalid('sql.in needs the tx argument of db.transact');
    const attempt = Transaction.attemptOf(tx);
    if (attempt.backend !== this.#backend)
      throw invalid('sql.in was given a transaction of another database');
    checkIsolation(tx.isolation);
    attempt.assertAsync();
    return attempt;
  }

  /**
   * Runs `job` after the earlier jobs of the same transaction. A statement buffers its writes until
   * it ends, so two that overlapped could each insert the same unique value. Deferred foreign keys
   * are checked when the transaction's function has returned.
   */
  enqueue<T>(attempt: Attempt, job: () => Promise<T>): Promise<T> {
    attempt.assertRunning();
    attempt.beforeCommit ??= new Set();
    attempt.beforeCommit.add(this.#beforeCommit);
    const running = (latestStatements.get(attempt) ?? Promise.resolve()).then(job);
    // If the transaction's function returns before the job has ended, the transaction aborts.
    const result = Nesting.resume(this.#backend, attempt.track(running), ignore);
    const settled = running.then(ignore, (error: unknown) => {
      // `transact` reports the missing `await`, so the rejection need not end the process too.
      if (isFerrisError(error, 'FERRIS_CLOSED')) result.catch(ignore);
    });
    latestStatements.set(attempt, settled);
    return result;
  }

  /** Runs a SELECT on a held snapshot. The executor is suspended until the next batch is requested. */
  stream({ statement, parameters }: Bound): AsyncGenerator<RowsRequest, void, void> {
    return this.streamSteps((context) => executeStatement(statement, parameters, context));
  }

  /** Like `stream`, for any steps that only read. */
  async *streamSteps(
    start: (context: SqlContext) => Steps<unknown>,
  ): AsyncGenerator<RowsRequest, void, void> {
    Nesting.checkAsync(this.#backend, NESTING_REMEDY);
    const access = new SnapshotAccess(this.#backend, await this.#backend.snapshot());
    try {
      const steps = start(this.#readContext);
      for (let step = steps.next(); !step.done;) {
        const request = step.value;
        if (request === PAUSE) this.#backend.direct?.assertOpen();
        else if (request.kind === 'rows') yield request;
        await yieldIfDue();
        step = steps.next(
          request.kind === 'rows' ? undefined : await this.#respond(request, access),
        );
      }
    } finally {
      access.release();
    }
  }

  /**
   * Runs steps that only read, on a snapshot.
   *
   * A cluster keeps a read version for five seconds. Holding it for longer takes a request to every
   * storage server, so a SELECT does that only after it has run out of time once.
   * @param isBackground see `Backend.markBackground`
   */
  async read<T>(
    start: (context: SqlContext) => Steps<T>,
    sink: RowSink,
    isBackground = false,
  ): Promise<T> {
    let access = this.#snapshotAccess(undefined, isBackground);
    try {
      const running = this.#drive(start(this.#readContext), access, sink);
      const result = running instanceof Promise ? await running : running;
      const committing = access.commit(this.#options.sync);
      if (committing !== undefined) await committing;
      return result;
    } catch (error) {
      access.release();
      if (!isFerrisError(error, 'FERRIS_TOO_OLD')) throw error;
    }
    access = this.#snapshotAccess(await this.#backend.snapshot(), isBackground);
    sink.clear();
    try {
      return await this.#drive(start(this.#readContext), access, sink);
    } finally {
      access.release();
    }
  }

  #snapshotAccess(snapshot: SnapshotId | undefined, isBackground: boolean): SnapshotAccess {
    const access = new SnapshotAccess(this.#backend, snapshot);
    if (isBackground) this.#backend.markBackground?.(access.hold());
    return access;
  }

  readonly #beforeCommit = (attempt: Attempt): Promise<void> | undefined => {
    const { transaction } = this.#contextOf(attempt);
    if (transaction?.deferred.length === 0 && !transaction.hasTemporaryTables) return undefined;
    return this.checkDeferred(attempt);
  };

  #contextOf(attempt: Attempt): SqlContext {
    let context = this.#transactionContexts.get(attempt);
    if (context === undefined) {
      const { versionWindowMs = Infinity } = this.#backend.facts;
      const ageMsMax = Math.min(attempt.limits.ageMsMax, versionWindowMs);
      const counters = new Counters().copyFrom(this.context.counters);
      const hasWrites = (): boolean => attempt.state.writes.count > 0;
      context = transactionContext(this.context, hasWrites, ageMsMax, counters);
      this.#transactionContexts.set(attempt, context);
      forwardConflict(attempt, context);
      const publish = (): void => counters.publishTo(this.context.counters);
      attempt.onCommit.push(publish);
      attempt.onRollback ??= [];
      attempt.onRollback.push(publish);
    }
    return context;
  }

  /** Runs a statement that requests its own transactions. */
  async #runInSteps({ statement, parameters }: Bound, sink: RowSink): Promise<StatementResult> {
    return this.#drive(executeStatement(statement, parameters, this.context), NO_ACCESS, sink);
  }

  /** Runs a statement that may write, and commits it. Each attempt starts from `initial`. */
  #change(
    bound: Bound,
    sink: RowSink,
    initial: { readonly defersForeignKeys: boolean; readonly counters: Counters },
    onAttempt?: () => void,
  ): Promise<StatementResult> {
    let access: AttemptAccess;
    const counters = new Counters();
    const run = (attempt: Attempt): StatementResult | Promise<StatementResult> => {
      counters.copyFrom(initial.counters);
      onAttempt?.();
      attempt.checksAwaits = false; // the application has no access to this transaction
      sink.clear();
      this.context.session.defersForeignKeys = initial.defersForeignKeys;
      const context = autocommitContext(this.context, counters);
      forwardConflict(attempt, context);
      const steps = executeStatement(bound.statement, bound.parameters, context);
      access = new AttemptAccess(attempt, true);
      const result = this.#drive(steps, access, sink);
      // The caller's next statement may start before this one has committed.
      counters.publishTo(this.context.counters);
      // With a promise, the signal can still abort the statement right after it was called.
      return this.#options.signal === undefined ? result : Promise.resolve(result);
    };
    const { kind } = bound.statement;
    return runAttempts({ backend: this.#backend, merge: undefined }, run, this.#options).then(
      (result) => {
        counters.publishTo(this.context.counters);
        if (kind === 'insert' || kind === 'update' || kind === 'delete') access.renewDescriptors();
        return result;
      },
      (error: unknown) => {
        counters.publishTo(this.context.counters);
        return throwWithSqlRemedy(error);
      },
    );
  }

  /** Answers each request of `steps`. It returns a promise only if it has to wait. */
  #drive<T>(steps: Steps<T>, access: Access, sink?: RowSink): T | Promise<T> {
    const step = steps.next();
    // A loop of statements that make no request must still yield to the event loop.
    if (step.done) return returnAfterYield(step.value);
    const first = this.#advance(steps, step, access, sink);
    if (!(first instanceof Promise)) return first;
    const finish = async (): Promise<T> => {
      let next: T | Promise<unknown> = first;
      while (next instanceof Promise)
        next = this.#advance(steps, steps.next(await next), access, sink);
      return next;
    };
    return finish();
  }

  /** Resumes `steps`. Returns their result, or a promise of the response that they need next. */
  #advance<T>(
    steps: Steps<T>,
    from: IteratorResult<SqlRequest, T>,
    access: Access,
    sink?: RowSink,
  ): T | Promise<unknown> {
    let step = from;
    while (!step.done) {
      const request = step.value;
      let response: unknown;
      if (request === PAUSE) this.#backend.direct?.assertOpen();
      else if (request.kind === 'rows') sink?.add(request.rows, request.columns);
      else response = this.#respond(request, access);
      if (response instanceof Promise) return response;
      const pause = returnAfterYield(response);
      if (pause instanceof Promise) {
        access.hold?.();
        return pause;
      }
      step = steps.next(response);
    }
    return step.value;
  }

  #respond(request: Exclude<SqlRequest, RowsRequest>, access: Access): unknown {
    switch (request.kind) {
      case 'get':
        return access.get(request);
      case 'scan':
        return access.scan(request);
      case 'write':
        return access.write(request.writes);
      case 'separately':
        access.hold?.(); // throws if the statement's transaction has ended, which stops its retries
        return runOrJoin(request, () => this.#separately(request));
    }
  }

  async #separately({ steps, failures }: SeparateRequest): Promise<Outcome> {
    const pauseMs = backoffMs(failures, Math.floor(Math.random() * 2 ** 32));
    // Even without a pause, the `await` keeps this transaction from counting as a nested one.
    await (pauseMs > 0 ? sleep(pauseMs) : undefined);
    try {
      const value = await this.transactOnce((attempt) =>
        this.#drive(steps, new AttemptAccess(attempt)),
      );
      return { ok: true, value };
    } catch (error) {
      return { ok: false, error };
    }
  }
}

type RowsRequest = Extract<SqlRequest, { kind: 'rows' }>;

/** Reports whether a statement can never write. */
export function isReadOnly(statement: Statement): boolean {
  if (statement.kind === 'pragma') return !changesSetting(statement);
  if (statement.kind !== 'explain') return statement.kind === 'select';
  return !statement.analyze || statement.statement.kind === 'select';
}

/**
 * At a weaker level, a statement's reads do not conflict. Two transactions could then insert the
 * same unique value, and a writer could miss an index that is being built.
 * @throws FERRIS_INVALID_ARGUMENT
 */
export function checkIsolation(isolation: unknown = 'serializable'): void {
  if (isolation === 'serializable') return;
  throw invalid(
    `SQL needs serializable isolation to keep indexes and constraints correct, not ${String(isolation)}; remove the isolation option`,
  );
}

function forwardConflict(attempt: Attempt, context: SqlContext): void {
  attempt.onConflict ??= [];
  attempt.onConflict.push((key) => reportConflict(context, key, attempt.state.writes));
}

/** The remedies that `transact` suggests after its last conflict apply only to keys and values. */
function throwWithSqlRemedy(error: unknown): never {
  if (!isFerrisError(error, 'FERRIS_CONFLICT')) throw error;
  const [problem] = /transaction aborted after .*\);/.exec(error.message) ?? [];
  if (problem === undefined) throw error;
  const remedy =
    'other transactions keep changing rows that it reads; add an index for its condition, change fewer rows at a time, or retry later';
  throw new FerrisError('FERRIS_CONFLICT', `${problem} ${remedy}`);
}

function ownerChanged(): FerrisError {
  const message = 'the shared database changed its owner during the transaction; retry it';
  return new FerrisError('FERRIS_CONFLICT', message);
}

function ignore(): void {}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
