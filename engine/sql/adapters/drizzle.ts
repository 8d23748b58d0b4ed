// The entry point of `ferrisdb/drizzle`. Schemas and queries are those of Drizzle's SQLite dialect.
//
//     const orm = drizzle(sqlDatabase(db), { schema });
//     await migrate(orm, { migrationsFolder: 'drizzle' });
//
// The adapter imports only names that Drizzle 1.0 also exports. A missing name would fail in the
// module loader or the bundler, before `drizzle` could report the unsupported version.

import { DefaultLogger, type DrizzleConfig, fillPlaceholders, NoopLogger } from 'drizzle-orm';
import type { BaseSQLiteDatabase } from 'drizzle-orm/sqlite-core';
import {
  drizzle as proxyDrizzle,
  type RemotePreparedQuery,
  SqliteRemoteDatabase,
} from 'drizzle-orm/sqlite-proxy';
import { npmVersion } from 'drizzle-orm/version';
import type { SubscribeOptions } from '../../api/subscription.ts';
import { FerrisError } from '../../base/errors.ts';
import { type KnownOptions, optionsOf } from '../../base/options.ts';
import { subscribeToQuery } from '../api/live-query.ts';
import { bind } from '../api/script.ts';
import type { QueryResult, SqlDatabase } from '../api/types.ts';
import { toResultArray } from '../api/values.ts';
import { driverOf } from '../database.ts';
import { parse } from '../syntax/parse.ts';
import { checkLiveQuery, checkSqlDatabase } from './arguments.ts';
import { FerrisSession, type SessionSetup } from './drizzle-session.ts';

export type { MigrationBundle, MigrationFolder } from './drizzle-journal.ts';
export { migrate } from './drizzle-migrator.ts';

/** A Drizzle database. A statement that returns no rows resolves with a `QueryResult`. */
export interface FerrisDrizzle<S extends Record<string, unknown> = Record<string, never>>
  extends BaseSQLiteDatabase<'async', QueryResult, S> {
  /** The object that was passed to `drizzle`. */
  readonly $client: SqlDatabase;
  /** Runs queries in one transaction, which is retried after a conflict. */
  batch: SqliteRemoteDatabase['batch'];
}

const DRIZZLE_OPTIONS: KnownOptions<Omit<DrizzleConfig, 'cache'>> = {
  schema: true,
  casing: true,
  logger: true,
};

/**
 * Returns a Drizzle database that runs its queries on `sql`.
 * @throws FERRIS_INVALID_ARGUMENT unless `sqlDatabase` returned `sql`; FERRIS_UNSUPPORTED with
 *   Drizzle 1.0 or later
 */
export function drizzle<S extends Record<string, unknown> = Record<string, never>>(
  sql: SqlDatabase,
  config?: Omit<DrizzleConfig<S>, 'cache'>,
): FerrisDrizzle<S> {
  if (!npmVersion.startsWith('0.')) {
    const message = `ferrisdb/drizzle supports drizzle-orm 0.45, but ${npmVersion} is installed; install drizzle-orm@0.45 and drizzle-kit@0.31`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }
  const { schema, casing, logger } = optionsOf('drizzle', config, DRIZZLE_OPTIONS);
  const setup: SessionSetup = {
    sql: checkSqlDatabase(sql),
    ...dialectAndSchema({ ...(schema && { schema }), ...(casing && { casing }) }),
    logger: logger === true ? new DefaultLogger() : logger || new NoopLogger(),
  };
  const session = new FerrisSession(setup, sql);
  // The session is not generic, because the type of the schema matters only to the caller.
  const orm = new SqliteRemoteDatabase(
    'async',
    setup.dialect,
    session as never,
    setup.schema as never,
  );
  return Object.assign(orm, { $client: sql }) as unknown as FerrisDrizzle<S>;
}

/**
 * Like `sql.subscribe`, for a Drizzle select or relational query. The listener receives what
 * awaiting the query returns. Returns a function that ends the subscription.
 */
export function subscribe<T>(
  sql: SqlDatabase,
  query: PromiseLike<T> & { prepare(): unknown },
  listener: (result: T) => void,
  options?: SubscribeOptions,
): () => void {
  checkLiveQuery(sql, query?.prepare, listener);
  const prepared = query.prepare() as RemotePreparedQuery;
  const { sql: text, params, method } = prepared.getQuery();
  const driver = driverOf(sql);
  const bound = bind(
    parse(text, driver.context.limits.memoryBytesMax),
    fillPlaceholders(params, {}),
  );
  const deliver = (rows: unknown[]): void =>
    listener(prepared.mapResult(method === 'get' ? rows[0] : rows) as T);
  // Drizzle maps rows by position, because the columns of a join can have the same name.
  return subscribeToQuery(driver, bound, toResultArray, deliver, options);
}

type DialectAndSchema = Pick<SessionSetup, 'dialect' | 'schema'>;

/** Takes both from a database of Drizzle's proxy driver, which never runs a query. */
function dialectAndSchema(config: DrizzleConfig<Record<string, unknown>>): DialectAndSchema {
  const proxy = proxyDrizzle(
    async () => ({ rows: [] }),
    async () => [],
    config,
  );
  const { dialect, schema } = (proxy as unknown as { session: DialectAndSchema }).session;
  return { dialect, schema };
}
