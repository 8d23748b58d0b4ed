// The synchronous driver: a SQL connection to a store in the same thread, for figures, labs and tests.
//
//     const connection = new SqlConnection(store, new Committer(store));
//     connection.run('INSERT INTO users VALUES (?, ?)', [7n, 'Ada']);
//     connection.run('SELECT name FROM users').rows;            // [['Ada']]
//
// 1. A statement outside BEGIN and COMMIT runs in its own transaction.
// 2. A transaction takes its snapshot at its first read, and has no time limit.
// 3. Nothing is retried. A commit that conflicts throws `SqlConflict` and ends the transaction.
// 4. Any other statement that fails writes nothing, and leaves an open transaction open.

import type { SyncMode } from '../../lsm/options.ts';
import type { Store } from '../../lsm/store.ts';
import type { Committer } from '../../txn/committer.ts';
import { StoreTransaction } from '../../txn/store-transaction.ts';
import type { Isolation } from '../../txn/transaction-state.ts';
import {
  autocommitContext,
  createContext,
  reportConflict,
  type SqlContext,
  type SqlEnv,
  transactionContext,
} from '../context.ts';
import type { SqlLimits } from '../limits.ts';
import { checkDeferredKeys } from '../modify/deferred-keys.ts';
import {
  type Entry,
  isTracked,
  type Outcome,
  observable,
  type SqlRequest,
  type Steps,
} from '../requests.ts';
import { executeStatement, type StatementResult } from '../statement.ts';
import type { Statement, TransactionControl } from '../syntax/ast.ts';
import { parse, parseScript } from '../syntax/parse.ts';
import type { Row, SqlValue } from '../values/value.ts';
import {
  appendWrites,
  checkControl,
  checkParameterCount,
  isControl,
  readPage,
  SqlConflict,
  scanRangeOf,
} from './common.ts';
import { isSavepoint, outsideTransaction, Savepoints } from './savepoints.ts';

/** The options of a `SqlConnection`. */
export interface ConnectionOptions {
  /**
   * Called after each request has been answered (../requests.ts). The requests of a separate
   * transaction are reported first, and then the `separately` request with its `Outcome`.
   */
  readonly onRequest?: ((request: SqlRequest, response: unknown) => void) | undefined;
  /** Receives each batch of a result, which is then left out of `ConnectionResult.rows`. */
  readonly onRows?: ((rows: readonly Row[]) => void) | undefined;
  /** Makes `start` also pause in a statement that computes for long without a request. */
  readonly isInterruptible?: boolean | undefined;
  /** Adds the plan of EXPLAIN ANALYZE to the result of every SELECT, which is then not cached. */
  readonly measuresQueries?: boolean | undefined;
  /** The prefix of every key. Default: the tuple `('sql')`. */
  readonly prefix?: Uint8Array | undefined;
  readonly limits?: Partial<SqlLimits> | undefined;
  /** The clock and the randomness. Default: a clock that stays at 0, and a fixed seed. */
  readonly env?: SqlEnv | undefined;
  /** The sync mode of commits. Default: the store's. */
  readonly sync?: SyncMode | undefined;
  /** Default 'serializable'. Weaker levels can corrupt indexes, and are only for showing that. */
  readonly isolation?: Isolation | undefined;
}

/** The result of a statement, with its rows. */
export type ConnectionResult = StatementResult & { rows: Row[] };

/** Work that pauses after each request, so that the caller can interleave connections. */
type Pausing<T> = Generator<void, T, void>;

/** A transaction, which does not exist until its first request. */
interface Pending {
  readonly isolation: Isolation;
  readonly context?: SqlContext;
  tx?: StoreTransaction;
}

/** A transaction that BEGIN started. */
interface Open extends Pending {
  readonly context: SqlContext;
  readonly savepoints: Savepoints;
}

export class SqlConnection {
  readonly context: SqlContext;
  readonly #store: Store;
  readonly #committer: Committer;
  readonly #options: ConnectionOptions;
  #open: Open | undefined;

  /** @param committer must be shared by all connections to the store */
  constructor(store: Store, committer: Committer, options: ConnectionOptions = {}) {
    this.context = createContext(options);
    this.#store = store;
    this.#committer = committer;
    this.#options = options;
  }

  /** Whether the connection is between BEGIN and COMMIT or ROLLBACK. */
  get inTransaction(): boolean {
    return this.#open !== undefined;
  }

  /** Runs one statement. @throws SqlError, SqlConflict, and the errors of the store */
  run(statement: string | Statement, parameters: readonly SqlValue[] = []): ConnectionResult {
    return runToEnd(this.start(statement, parameters));
  }

  /** Runs statements that are separated by semicolons, until one fails. */
  exec(script: string): void {
    for (const statement of parseScript(script, this.context.limits.memoryBytesMax))
      this.run(statement);
  }

  /**
   * Like `run`, but pauses after each request, including each request of a separate transaction and
   * its commit. Calling `return` on the generator abandons the statement, as a client's crash would.
   */
  *start(
    given: string | Statement,
    parameters: readonly SqlValue[] = [],
  ): Pausing<ConnectionResult> {
    const statement =
      typeof given === 'string' ? parse(given, this.context.limits.memoryBytesMax) : given;
    checkParameterCount(statement.parameters.length, parameters.length);
    const rows: Row[] = [];
    if (isControl(statement)) {
      yield* this.#control(statement);
      return { columns: [], changes: 0, rows };
    }
    const open = this.#open;
    if (isSavepoint(statement)) {
      if (open === undefined) throw outsideTransaction(statement);
      open.savepoints.run(statement, this.#started(open).state.writes);
      return { columns: [], changes: 0, rows };
    }
    const context = open?.context ?? autocommitContext(this.context);
    const steps = executeStatement(statement, parameters, context);
    const result = open
      ? yield* this.#drive(steps, open, rows)
      : yield* this.#transact(steps, this.#newTransaction(context), rows);
    return { ...result, rows };
  }

  #newTransaction(context: SqlContext): Pending {
    return { isolation: this.#options.isolation ?? 'serializable', context };
  }

  #started(pending: Pending): StoreTransaction {
    pending.tx ??= new StoreTransaction(this.#store, this.#committer, pending.isolation);
    return pending.tx;
  }

  *#control(statement: TransactionControl): Pausing<void> {
    checkControl(statement, this.inTransaction);
    const open = this.#open;
    if (open === undefined) {
      const hasWrites = (): boolean => (this.#open?.tx?.writes.count ?? 0) > 0;
      const context = transactionContext(this.context, hasWrites);
      this.#open = { ...this.#newTransaction(context), context, savepoints: new Savepoints() };
      return;
    }
    if (statement.kind === 'commit') yield* this.#drive(checkDeferredKeys(open.context), open, []);
    this.#open = undefined;
    this.context.session.defersForeignKeys = false;
    if (statement.kind === 'commit') this.#commit(open);
    else open.tx?.abandon();
  }

  /** Runs `steps` in `pending`, and commits it. */
  *#transact<T>(steps: Steps<T>, pending: Pending, rows: Row[]): Pausing<T> {
    try {
      const result = yield* this.#drive(steps, pending, rows);
      this.#commit(pending);
      return result;
    } finally {
      pending.tx?.abandon();
    }
  }

  #commit({ tx, context }: Pending): void {
    const conflict = tx?.commit(this.#options.sync);
    if (conflict === undefined) return;
    if (context !== undefined) reportConflict(context, conflict, tx!.state.writes);
    throw new SqlConflict(conflict);
  }

  /** Answers each request of `steps` from `pending`, and appends the output to `rows`. */
  *#drive<T>(steps: Steps<T>, pending: Pending, rows: Row[]): Pausing<T> {
    const { onRequest, onRows = (batch) => append(rows, batch) } = this.#options;
    let step = steps.next();
    while (!step.done) {
      const request = onRequest === undefined ? step.value : observable(step.value);
      let response: unknown;
      if (request.kind === 'rows') onRows(request.rows);
      else if (request.kind === 'separately') response = yield* this.#separately(request.steps);
      else response = respond(this.#store, this.#started(pending), request);
      onRequest?.(request, response);
      yield;
      step = steps.next(response);
    }
    return step.value;
  }

  *#separately(steps: Steps<unknown>): Pausing<Outcome> {
    try {
      return { ok: true, value: yield* this.#transact(steps, { isolation: 'serializable' }, []) };
    } catch (error) {
      return { ok: false, error };
    }
  }
}

function runToEnd<T>(running: Pausing<T>): T {
  for (;;) {
    const step = running.next();
    if (step.done) return step.value;
  }
}

function append(rows: Row[], batch: readonly Row[]): void {
  for (const row of batch) rows.push(row);
}

function respond(
  store: Store,
  tx: StoreTransaction,
  request: Extract<SqlRequest, { kind: 'get' | 'scan' | 'write' }>,
): unknown {
  if (request.kind === 'get') return tx.getMany(request.keys, isTracked(request.source));
  if (request.kind === 'write') return appendWrites(tx.writes, request.writes);
  const range = scanRangeOf(request);
  if (!tx.state.writes.mayAffect(request))
    return runToEnd(readPage(store.scan(range, { sequence: tx.since }), request, tx.state));
  const { source, bytesMax = Infinity } = request;
  const entries: Entry[] = [];
  let sizeBytes = 0;
  for (const entry of tx.scan(range, isTracked(source))) {
    entries.push(entry);
    sizeBytes += entry[1].length;
    if (sizeBytes > bytesMax) break;
  }
  return entries;
}
