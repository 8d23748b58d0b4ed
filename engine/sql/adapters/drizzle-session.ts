// Drizzle's session. It extends that of Drizzle's proxy driver, which maps rows, and differs from it
// in five ways:
//
// 1. Each transaction has its own connection, so other statements do not become part of it.
// 2. A raw query returns objects, as it does with Drizzle's other SQLite drivers.
// 3. A nested transaction that fails keeps its error, even if its savepoint no longer exists.
// 4. After a nested transaction has been rolled back, its `tx` runs no more statements. In Node, the
//    callback of a later nested transaction can still run those that it has prepared.
// 5. A rollback undoes every write since its savepoint, so the nested transactions of one `tx` take
//    turns. In Node, the statements of that `tx` wait for them too, unless their callback runs them.

import {
  type Logger,
  type RelationalSchemaConfig,
  sql as rawSql,
  type SQL,
  type TablesRelationalConfig,
} from 'drizzle-orm';
import type { SQLiteAsyncDialect } from 'drizzle-orm/sqlite-core';
import {
  type AsyncBatchRemoteCallback,
  SQLiteProxyTransaction,
  SQLiteRemoteSession,
} from 'drizzle-orm/sqlite-proxy';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { retryConflicts } from '../api/retry.ts';
import type {
  QueryResult,
  ResultRow,
  ResultValue,
  SqlConnection,
  SqlDatabase,
  SqlStatements,
} from '../api/types.ts';
import { toResultObject } from '../api/values.ts';
import { driverOf } from '../database.ts';
import { invalid } from '../errors.ts';
import { checkStillOpen } from './arguments.ts';

type Schema = Record<string, unknown>;
type Transaction = SQLiteProxyTransaction<Schema, TablesRelationalConfig>;
type Target = Pick<SqlStatements, 'query'>;
type Query = Parameters<AsyncBatchRemoteCallback>[0][number];

/** The state that the sessions of one Drizzle database share. */
export interface SessionSetup {
  readonly sql: SqlDatabase;
  readonly dialect: SQLiteAsyncDialect;
  readonly schema: RelationalSchemaConfig<TablesRelationalConfig> | undefined;
  readonly logger: Logger;
}

/** The state of one level of a transaction. */
interface Level {
  readonly parent?: Level;
  readonly depth: number;
  readonly connection: Target;
  /** Runs the statements that `prepare()` returns, which can outlive a nested transaction. */
  readonly prepared: Target;
  /** True once this level, or one that contains it, has failed. */
  isRolledBack(): boolean;
  /** All levels of one transaction share it. */
  readonly shared: { hasLostSavepoint: boolean };
  hasEnded?: boolean;
  /** Resolves when the work that is queued at this level has ended. Undefined if there is none. */
  queue?: Promise<unknown> | undefined;
}

/** Tracks the level whose callback is running, across awaits. Browsers have no equivalent. */
let callers: { run<T>(level: Level, run: () => T): T; getStore(): Level | undefined } | undefined;

/** Ends a wait that could be a deadlock. It equals the default time limit of a transaction. */
const WAIT_MS_MAX = 5000;

export class FerrisSession extends SQLiteRemoteSession<Schema, TablesRelationalConfig> {
  // Not a #private field, which would fail behind the proxy of a reactive framework.
  private readonly setup: SessionSetup;

  /** @param target runs the session's statements */
  constructor(setup: SessionSetup, target: Target) {
    super(
      (sql, params, method) => runQuery(target, { sql, params, method }),
      setup.dialect,
      setup.schema,
      (queries) => retryConflicts(() => runBatch(setup.sql, queries)),
      { logger: setup.logger },
    );
    this.setup = setup;
  }

  override transaction<T>(run: (tx: Transaction) => Promise<T>): Promise<T> {
    return inTransaction(this.setup.sql, async (connection) => {
      const shared = { hasLostSavepoint: false };
      const isRolledBack = (): boolean => false;
      const level: Level = { depth: 0, connection, prepared: connection, isRolledBack, shared };
      const result = await run(createTransaction(this.setup, level));
      if (level.queue) await waitFor(level.queue);
      if (!shared.hasLostSavepoint || !connection.inTransaction) return result;
      throw invalid(
        'a nested transaction could not be rolled back, so nothing was committed; remove the statement that ended its savepoint',
      );
    });
  }

  override async all<T>(query: SQL): Promise<T[]> {
    return this.extractRawAllValueFromBatchResult(await this.run(query)) as T[];
  }

  override async get<T>(query: SQL): Promise<T> {
    return (await this.all<T>(query))[0] as T;
  }

  override extractRawAllValueFromBatchResult(result: unknown): ResultRow[] {
    const { rows, columns } = result as QueryResult;
    return rows.map((row) => toResultObject(row, columns));
  }

  override extractRawGetValueFromBatchResult(result: unknown): ResultRow | undefined {
    const { rows: row, columns } = result as QueryResult<ResultValue>;
    return row && toResultObject(row, columns);
  }
}

function createTransaction(setup: SessionSetup, level: Level): Transaction {
  const queued = (target: Target): Target => ({
    query<R>(...given: Parameters<Target['query']>) {
      const active = callers && !level.isRolledBack() ? activeLevel(level) : undefined;
      const run = (): Promise<QueryResult<R>> => target.query(...given);
      return active?.queue ? enqueue(active, run) : run();
    },
  });
  const session = new FerrisSession(setup, queued(level.prepared));
  const oneTime = new FerrisSession(setup, queued(level.connection));
  session.prepareOneTimeQuery = oneTime.prepareQuery.bind(oneTime);
  const tx: Transaction = new SQLiteProxyTransaction('async', setup.dialect, session, setup.schema);
  tx.transaction = (run) => {
    const hooks = globalThis.process?.getBuiltinModule?.('node:async_hooks');
    callers ??= hooks && new hooks.AsyncLocalStorage<Level>();
    const parent = level.isRolledBack() ? level : activeLevel(level);
    return enqueue(parent, () => runNested(setup, parent, run));
  };
  return tx;
}

/** Runs a nested transaction in a savepoint, which is named by its depth as in Drizzle. */
async function runNested<T>(
  setup: SessionSetup,
  parent: Level,
  run: (nested: Transaction) => Promise<T>,
): Promise<T> {
  const { depth, connection, prepared, shared } = parent;
  const savepoint = `savepoint sp${depth}`;
  const session = new FerrisSession(setup, connection);
  const execute = async (text: string): Promise<unknown> => session.run(rawSql.raw(text));
  // If one branch of a `Promise.all` fails, the others keep running after the rollback.
  let hasFailed = false;
  const level: Level = {
    parent,
    depth: depth + 1,
    connection: guard(connection, () => hasFailed),
    prepared: guard(prepared, () => hasFailed && !isCalledByLiveLevel(shared)),
    isRolledBack: () => hasFailed || parent.isRolledBack(),
    shared,
  };
  await execute(savepoint);
  try {
    const tx = createTransaction(setup, level);
    // A query runs only when it is awaited, so the await must be inside the context too.
    const call = async (): Promise<T> => await run(tx);
    const result = await (callers ? callers.run(level, call) : call());
    if (level.queue) await waitFor(level.queue);
    await execute(`release ${savepoint}`);
    return result;
  } catch (error) {
    hasFailed = true;
    try {
      await execute(`rollback to ${savepoint}`);
      // ROLLBACK TO keeps the savepoint, which could then be mistaken for another of the same name.
      await connection.query(`release ${savepoint}`);
    } catch (failure) {
      // Any other error has ended the whole transaction, whose commit reports it.
      if (isFerrisError((failure as Error).cause, 'FERRIS_SQL_INVALID'))
        shared.hasLostSavepoint = true;
    }
    throw error;
  } finally {
    level.hasEnded = true;
  }
}

/** Returns the level to which a call belongs. A nested callback may use the outer `tx`. */
function activeLevel(level: Level): Level {
  const caller = callers?.getStore();
  const own = openLevel(level);
  const calling = caller?.shared === level.shared ? openLevel(caller) : own;
  return calling.depth > own.depth ? calling : own;
}

function openLevel(level: Level): Level {
  const isOver = level.hasEnded || level.isRolledBack();
  return isOver && level.parent ? openLevel(level.parent) : level;
}

/** Runs `job` after the work that is already queued at this level. */
function enqueue<T>(level: Level, job: () => Promise<T>): Promise<T> {
  const earlier = level.queue;
  const result = earlier ? waitFor(earlier).then(job) : job();
  const queue = Promise.allSettled([earlier, result]).then(() => {
    if (level.queue === queue) level.queue = undefined;
  });
  level.queue = queue;
  return result;
}

function waitFor(queue: Promise<unknown>): Promise<unknown> {
  const message = `a nested transaction did not end within ${WAIT_MS_MAX} ms; await each tx.transaction() before you use its outer tx again`;
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new FerrisError('FERRIS_TOO_OLD', message)), WAIT_MS_MAX);
    void queue.then(resolve).then(() => clearTimeout(timer));
  });
}

/** Tells a later nested transaction from a remaining branch of one that has failed. */
function isCalledByLiveLevel(shared: Level['shared']): boolean {
  const caller = callers?.getStore();
  return caller?.shared === shared && !caller.isRolledBack();
}

function guard(target: Target, isRolledBack: () => boolean): Target {
  const message =
    'this nested transaction was rolled back; use its tx only while its callback runs, and prepare shared statements on the outer tx';
  return {
    query: (...given) =>
      isRolledBack()
        ? Promise.reject(new FerrisError('FERRIS_CLOSED', message))
        : target.query(...given),
  };
}

/** For `get`, Drizzle expects `rows` to be the first row, or undefined. */
async function runQuery(target: Target, query: Query): Promise<QueryResult<unknown>> {
  const result = await target.query(query.sql, query.params);
  return query.method === 'get' ? { ...result, rows: result.rows[0] as ResultValue[] } : result;
}

function runBatch(sql: SqlDatabase, queries: readonly Query[]): Promise<QueryResult<unknown>[]> {
  return inTransaction(sql, async (connection) => {
    const results: QueryResult<unknown>[] = [];
    for (const query of queries) results.push(await runQuery(connection, query));
    return results;
  });
}

async function inTransaction<T>(
  sql: SqlDatabase,
  run: (connection: SqlConnection) => Promise<T>,
): Promise<T> {
  const connection = sql.connect();
  const shared = driverOf(sql).context.counters;
  const counters = driverOf(connection).context.counters.copyFrom(shared);
  try {
    await connection`BEGIN`;
    const result = await run(connection);
    checkStillOpen(connection);
    // Closing at once makes a statement that was not awaited fail, instead of committing alone.
    await Promise.all([connection`COMMIT`, connection.close()]);
    return result;
  } finally {
    await connection.close();
    counters.publishTo(shared);
  }
}
