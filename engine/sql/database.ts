// `sqlDatabase`, the public API of the SQL layer.
//
//     const sql = sqlDatabase(db);
//     const users = await sql`SELECT * FROM users WHERE id = ${id}`;
//     await db.transact(async (tx) => {
//       await sql.in(tx)`UPDATE users SET name = ${name} WHERE id = ${id}`;
//       tx.put('last change', name);
//     });
//
// Each call parses its statement or finds it in the cache, binds the parameters, and passes both to
// the driver (drivers/transact.ts). The types in api/types.ts document the methods.

import { Database } from '../api/database.ts';
import { describeType, type KeyEncoding, type ValueEncoding } from '../api/encoding.ts';
import { type KnownOptions, optionsOf } from '../api/known-options.ts';
import type { TransactOptions } from '../api/transact.ts';
import type { Attempt } from '../api/transaction-attempt.ts';
import { copyOf } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { Subspace } from '../txn/subspace.ts';
import { DISCARD, RowCollector } from './api/collector.ts';
import { bind, bindScript, divideScript } from './api/script.ts';
import { StatementCache } from './api/statement-cache.ts';
import type { QueryResult, SqlDatabase, SqlStatements } from './api/types.ts';
import { toResultArray, toResultInteger, toResultObject } from './api/values.ts';
import { createContext } from './context.ts';
import {
  type Bound,
  checkIsolation,
  isReadOnly,
  type RowSink,
  TransactDriver,
} from './drivers/transact.ts';
import { invalid } from './errors.ts';
import type { SqlLimits } from './limits.ts';
import type { StatementResult } from './statement.ts';

export type { SqlDatabase };

/** The options of `sqlDatabase`. */
export interface SqlOptions {
  /** The subspace that holds all tables and indexes. Default: `new Subspace(['sql'])`. */
  readonly subspace?: Subspace | undefined;
  /** Limits on the memory and the writes of one statement. */
  readonly limits?: Partial<SqlLimits> | undefined;
  /** Options for the transactions of statements outside `sql.in(tx)`, such as `sync`. */
  readonly transaction?: Omit<TransactOptions, 'isolation' | 'signal'> | undefined;
}

const SQL_OPTIONS: KnownOptions<SqlOptions> = { subspace: true, limits: true, transaction: true };

/** The key is a method of the interface, which is the same behind a proxy. */
const drivers = new WeakMap<SqlDatabase['in'], TransactDriver>();

/** Runs statements, either each in its own transaction, or all in the caller's. */
interface Scope {
  /** Runs a statement, and then converts its result with `finish`. */
  run<T>(bound: Bound, sink: RowSink, finish: (result: StatementResult) => T): Promise<T>;
  exec(script: string): Promise<void>;
}

/**
 * Returns the SQL interface of a database. The database can be embedded, shared or a cluster, and
 * can have any encodings. Create the interface once, because it caches statements and reserves IDs.
 * @throws FERRIS_INVALID_ARGUMENT
 * @example
 * const sql = sqlDatabase(db);
 * await sql`CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT NOT NULL)`;
 * await sql`INSERT INTO users (name) VALUES (${'Ada'})`;
 * await sql`SELECT * FROM users`; // [{ id: 1, name: 'Ada' }]
 */
export function sqlDatabase<K extends KeyEncoding, V extends ValueEncoding>(
  db: Database<K, V>,
  options?: SqlOptions,
): SqlDatabase {
  if (!(db instanceof Database))
    throw invalidArgument(`sqlDatabase needs an open database, not ${describeType(db)}`);
  const { subspace, limits, transaction } = optionsOf('sqlDatabase', options, SQL_OPTIONS);
  if (subspace !== undefined && !(subspace instanceof Subspace))
    throw invalidArgument("subspace must be a Subspace, such as new Subspace(['shop'])");
  const transactOptions: TransactOptions = { ...transaction };
  checkIsolation(transactOptions.isolation);
  const context = createContext({
    prefix: subspace && copyOf(subspace.prefix),
    limits: limits ?? {},
  });
  const driver = new TransactDriver(
    db as Database<KeyEncoding, ValueEncoding>,
    context,
    transactOptions,
  );
  const cache = new StatementCache();
  const statementsIn = (scope: Scope) => createStatements(scope, cache, context.limits);
  const sql = Object.assign(statementsIn(autocommitScope(driver)), {
    stream: <R>(text: string, parameters?: unknown) =>
      streamRows<R>(driver, () => bind(cache.parse(text), parameters)),
    in: (tx: unknown) => statementsIn(transactionScope(driver, driver.attemptOf(tx))),
  });
  drivers.set(sql.in, driver);
  return sql;
}

/** Returns the driver behind `sql`, for imports and dumps. @throws FERRIS_INVALID_ARGUMENT */
export function driverOf(sql: SqlDatabase): TransactDriver {
  const driver = drivers.get(sql?.in);
  if (driver === undefined) throw invalidArgument('pass the object that sqlDatabase(db) returned');
  return driver;
}

function autocommitScope(driver: TransactDriver): Scope {
  return {
    run: (bound, sink, finish) => driver.run(bound, sink).then(finish),
    async exec(script) {
      for (const part of divideScript(script))
        await (Array.isArray(part) ? driver.runTogether(part, DISCARD) : driver.run(part, DISCARD));
    },
  };
}

function transactionScope(driver: TransactDriver, attempt: Attempt): Scope {
  return {
    run: (bound, sink, finish) =>
      driver.enqueue(attempt, () => driver.runIn(attempt, bound, sink).then(finish)),
    exec(script) {
      const statements = bindScript(script);
      return driver.enqueue(attempt, async () => {
        for (const bound of statements) await driver.runIn(attempt, bound, DISCARD);
      });
    },
  };
}

function createStatements(scope: Scope, cache: StatementCache, limits: SqlLimits): SqlStatements {
  const tag = <R>(strings: TemplateStringsArray, ...values: unknown[]): Promise<R[]> =>
    rejectErrors(() => {
      const sink = new RowCollector(toResultObject, limits.memoryBytesMax);
      return scope.run(bind(cache.parseTemplate(strings), values), sink, () => sink.rows as R[]);
    });
  const query = <R>(text: string, parameters?: unknown): Promise<QueryResult<R>> =>
    rejectErrors(() => {
      const sink = new RowCollector(toResultArray, limits.memoryBytesMax);
      const bound = bind(cache.parse(text), parameters);
      return scope.run(bound, sink, (result) => toQueryResult(result, sink.rows as R[]));
    });
  const exec = (script: string): Promise<void> => rejectErrors(() => scope.exec(script));
  return Object.assign(tag, { query, exec });
}

async function* streamRows<R>(
  driver: TransactDriver,
  prepare: () => Bound,
): AsyncGenerator<R, void, void> {
  const bound = prepare();
  if (!isReadOnly(bound.statement))
    throw invalid('sql.stream can only read; run changes with sql.query', bound.statement.span);
  for await (const { rows, columns } of driver.stream(bound))
    for (const row of rows) yield toResultObject(row, columns) as R;
}

function toQueryResult<R>(result: StatementResult, rows: R[]): QueryResult<R> {
  const { columns, changes, lastInsertId: id, plan } = result;
  const lastInsertId = id === undefined ? undefined : toResultInteger(id);
  return { columns: [...columns], rows, changes, lastInsertId, plan };
}

/**
 * Turns an exception into a rejection. An async function would wrap the promise in another one,
 * which would hide its continuation from the check for nested transactions.
 */
function rejectErrors<T>(start: () => Promise<T>): Promise<T> {
  try {
    return start();
  } catch (error) {
    return Promise.reject(error);
  }
}

function invalidArgument(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
