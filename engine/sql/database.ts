// `sqlDatabase`, the public API of the SQL layer.
//
//     const sql = sqlDatabase(db);
//     const users = await sql`SELECT * FROM users WHERE id = ${id}`;
//     await db.transact(async (tx) => {
//       await sql.in(tx)`UPDATE users SET name = ${name} WHERE id = ${id}`;
//       tx.put('last change', name);
//     });
//
// This file assembles the parts in api/ around a driver (drivers/transact.ts). The types in
// api/types.ts document the methods.

import type { ChangeStreamOptions } from '../api/change-stream.ts';
import { Database } from '../api/database.ts';
import { ASYNC_DISPOSE } from '../api/dispose.ts';
import type { KeyEncoding, ValueEncoding } from '../api/encoding.ts';
import type { TransactOptions } from '../api/transact.ts';
import { copyOf } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { describeType, type KnownOptions, optionsOf } from '../base/options.ts';
import { Subspace } from '../txn/subspace.ts';
import { streamChanges } from './api/changes.ts';
import { ConnectionScope } from './api/connection.ts';
import { autocommitScope, type Scope, transactionScope } from './api/scopes.ts';
import { StatementCache } from './api/statement-cache.ts';
import { createStatements, createStream, createSubscribe } from './api/statements.ts';
import { SYSTEM_ENV } from './api/system-env.ts';
import type { SqlConnection, SqlConnectOptions, SqlDatabase } from './api/types.ts';
import { createContext } from './context.ts';
import type { Counters } from './counters.ts';
import { checkIsolation, TransactDriver } from './drivers/transact.ts';
import { RaceHistory } from './query/race-history.ts';

export type { SqlDatabase };

/** The options of `sqlDatabase`. */
export interface SqlOptions extends SqlConnectOptions {
  /** The subspace that holds all tables and indexes. Default: `new Subspace(['sql'])`. */
  readonly subspace?: Subspace | undefined;
}

const CONNECT_OPTIONS: KnownOptions<SqlConnectOptions> = { limits: true, transaction: true };
/** A program may call `sqlDatabase` again for each attempt of a transaction. */
const raceHistories = new WeakMap<object, RaceHistory>();

const SQL_OPTIONS: KnownOptions<SqlOptions> = { subspace: true, limits: true, transaction: true };

/** The key is a method of the interface, which is the same behind a proxy. */
const scopes = new WeakMap<SqlDatabase['stream'], Scope>();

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
  if (!raceHistories.has(db)) raceHistories.set(db, new RaceHistory());
  const context = createContext({
    prefix: subspace && copyOf(subspace.prefix),
    limits: limits ?? {},
    env: SYSTEM_ENV,
    mayHaveImports: true,
    races: raceHistories.get(db),
  });
  const driver = new TransactDriver(
    db as Database<KeyEncoding, ValueEncoding>,
    context,
    transactOptions,
  );
  const cache = new StatementCache();
  const scope = autocommitScope(driver);
  const sql = Object.assign(createStatements(scope, cache), {
    stream: createStream(driver, cache, context.limits),
    subscribe: createSubscribe(driver, cache),
    changes: (given?: ChangeStreamOptions) => streamChanges(driver, given),
    in: (tx: unknown) => createStatements(transactionScope(driver, driver.attemptOf(tx)), cache),
    connect: (given?: SqlConnectOptions) =>
      createConnection(driver.newSession(optionsOf('sql.connect', given, CONNECT_OPTIONS)), cache),
  });
  scopes.set(sql.stream, scope);
  return sql;
}

/** Returns the driver behind `sql`, for imports, dumps and adapters. @throws FERRIS_INVALID_ARGUMENT */
export function driverOf(sql: SqlDatabase | SqlConnection): TransactDriver {
  const scope = scopes.get(sql?.stream);
  if (scope === undefined) throw invalidArgument('pass the object that sqlDatabase(db) returned');
  return scope.driver;
}

/** Returns the counters that the next statement of a connection will see. */
export function countersOf(connection: SqlConnection): Counters {
  return (scopes.get(connection.stream) as ConnectionScope).counters;
}

function createConnection(driver: TransactDriver, cache: StatementCache): SqlConnection {
  const scope = new ConnectionScope(driver);
  const close = (): Promise<void> => scope.close();
  const connection = Object.assign(createStatements(scope, cache), {
    stream: createStream(scope, cache, driver.context.limits),
    inTransaction: false,
    close,
    [ASYNC_DISPOSE]: close,
  });
  scopes.set(connection.stream, scope);
  return Object.defineProperty(connection, 'inTransaction', { get: () => scope.inTransaction });
}

function invalidArgument(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
