// The entry point of `ferrisdb/kysely`. Kysely compiles and introspects as it does for SQLite, and
// this dialect supplies the connections (kysely-driver.ts) and a migration lock (kysely-lock.ts).
//
//     const orm = new Kysely<Tables>({ dialect: new FerrisDialect(sqlDatabase(db)) });

import {
  type DatabaseIntrospector,
  type Dialect,
  type DialectAdapter,
  type Driver,
  type Kysely,
  type QueryCompiler,
  type SelectQueryBuilder,
  type Simplify,
  SqliteIntrospector,
} from 'kysely';
import type { SubscribeOptions } from '../../api/subscription.ts';
import type { ResultRow, SqlDatabase, SqlParameter } from '../api/types.ts';
import { checkLiveQuery, checkSqlDatabase } from './arguments.ts';
import { FerrisCompiler, FerrisDriver, respondWith } from './kysely-driver.ts';
import { LockingAdapter } from './kysely-lock.ts';

/** A Kysely dialect for FerrisDB. Destroying the Kysely instance leaves the database open. */
export class FerrisDialect implements Dialect {
  readonly #sql: SqlDatabase;

  /** @throws FERRIS_INVALID_ARGUMENT unless `sqlDatabase` returned `sql` */
  constructor(sql: SqlDatabase) {
    this.#sql = checkSqlDatabase(sql);
  }

  /** Returns a driver that gives each transaction its own connection. */
  createDriver(): Driver {
    return new FerrisDriver(this.#sql);
  }

  /** Returns SQLite's adapter, with a lock that makes concurrent migrators take turns. */
  createAdapter(): DialectAdapter {
    return new LockingAdapter(this.#sql);
  }

  /** Returns SQLite's compiler. */
  createQueryCompiler(): QueryCompiler {
    return new FerrisCompiler();
  }

  /** Returns SQLite's introspector. */
  createIntrospector(db: Kysely<unknown>): DatabaseIntrospector {
    return new SqliteIntrospector(db);
  }
}

/**
 * Like `sql.subscribe`, for a Kysely query. The listener receives what `query.execute()` returns,
 * after the query's plugins. Returns a function that ends the subscription.
 */
export function subscribe<DB, TB extends keyof DB, O>(
  sql: SqlDatabase,
  query: SelectQueryBuilder<DB, TB, O>,
  listener: (rows: Simplify<O>[]) => void,
  options?: SubscribeOptions,
): () => void {
  checkLiveQuery(sql, query?.compile, listener);
  const compiled = query.compile();
  const signal = options?.signal;
  let hasEnded = false;
  // Plugins are asynchronous, so a later result could otherwise overtake an earlier one.
  let previous: Promise<unknown> = Promise.resolve();
  const deliver = async (rows: ResultRow[]): Promise<void> => {
    const transforming = previous.then(() => query.withPlugin(respondWith(rows)).execute());
    previous = transforming.catch(() => {});
    const transformed = await transforming;
    if (!hasEnded && !signal?.aborted) return listener(transformed as Simplify<O>[]);
  };
  const parameters = compiled.parameters as SqlParameter[];
  const unsubscribe = sql.subscribe(compiled.sql, parameters, deliver, options);
  return () => {
    hasEnded = true;
    unsubscribe();
  };
}
