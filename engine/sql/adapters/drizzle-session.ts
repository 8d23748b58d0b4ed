// Drizzle's session. It extends that of Drizzle's proxy driver, which maps rows and implements
// nested transactions with savepoints, and differs from it in two ways:
//
// 1. Each transaction has its own connection, so other statements do not become part of it.
// 2. A raw query returns objects, as it does with Drizzle's other SQLite drivers.

import type { Logger, RelationalSchemaConfig, SQL, TablesRelationalConfig } from 'drizzle-orm';
import type { SQLiteAsyncDialect } from 'drizzle-orm/sqlite-core';
import {
  type AsyncBatchRemoteCallback,
  SQLiteProxyTransaction,
  SQLiteRemoteSession,
  type SqliteRemoteResult,
} from 'drizzle-orm/sqlite-proxy';
import { warnOnce } from '../../api/arguments.ts';
import { isFerrisError } from '../../base/errors.ts';
import { retryConflicts } from '../api/retry.ts';
import { borrowCounters } from '../api/session-counters.ts';
import type {
  QueryResult,
  ResultRow,
  ResultValue,
  SqlDatabase,
  SqlStatements,
} from '../api/types.ts';
import { toResultObject } from '../api/values.ts';
import { driverOf } from '../database.ts';

type Schema = Record<string, unknown>;
type Query = Parameters<AsyncBatchRemoteCallback>[0][number];

/** The state that the sessions of one Drizzle database share. */
export interface SessionSetup {
  readonly sql: SqlDatabase;
  readonly dialect: SQLiteAsyncDialect;
  readonly schema: RelationalSchemaConfig<TablesRelationalConfig> | undefined;
  readonly logger: Logger;
}

export class FerrisSession extends SQLiteRemoteSession<Schema, TablesRelationalConfig> {
  // Not a #private field, which would fail behind the proxy of a reactive framework.
  private readonly setup: SessionSetup;

  /** @param target runs the session's statements */
  constructor(setup: SessionSetup, target: SqlStatements) {
    const savepoints = new Set<string>();
    super(
      (sql, params, method) => {
        trackSavepoints(savepoints, sql);
        return runQuery(target, { sql, params, method });
      },
      setup.dialect,
      setup.schema,
      (queries) => retryConflicts(() => runBatch(setup.sql, queries)),
      { logger: setup.logger },
    );
    this.setup = setup;
  }

  override transaction<T>(
    run: (tx: SQLiteProxyTransaction<Schema, TablesRelationalConfig>) => Promise<T>,
  ): Promise<T> {
    const { sql, dialect, schema } = this.setup;
    return inTransaction(sql, (connection) => {
      const session = new FerrisSession(this.setup, connection);
      return run(new SQLiteProxyTransaction('async', dialect, session, schema));
    });
  }

  /**
   * Drizzle rolls back a nested transaction in a `catch`, where an error would replace that of the
   * callback. If the whole transaction has been aborted, its next statement or commit reports that.
   */
  override async run(query: SQL): Promise<SqliteRemoteResult> {
    try {
      return await super.run(query);
    } catch (error) {
      const { cause, query: text = '' } = error as { cause?: unknown; query?: string };
      const isAborted =
        isFerrisError(cause, 'FERRIS_TOO_OLD') || isFerrisError(cause, 'FERRIS_CONFLICT');
      if (isAborted && /^rollback to savepoint sp\d+$/.test(text)) return {};
      throw error;
    }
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

/** Drizzle names a savepoint after its depth, so overlapping nested transactions repeat a name. */
function trackSavepoints(open: Set<string>, statement: string): void {
  const [, ending, name] = /^(release |rollback to )?savepoint (sp\d+)$/.exec(statement) ?? [];
  if (name === undefined) return;
  if (ending !== undefined) open.delete(name);
  else if (!open.has(name)) open.add(name);
  else
    warnOnce(
      'two nested transactions of the same tx overlap, so a rollback can undo the wrong writes; await each tx.transaction() before you start the next',
    );
}

/** For `get`, Drizzle expects `rows` to be the first row, or undefined. */
async function runQuery(target: SqlStatements, query: Query): Promise<QueryResult<unknown>> {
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
  run: (connection: SqlStatements) => Promise<T>,
): Promise<T> {
  const connection = sql.connect();
  const { session } = driverOf(connection).context;
  const returnCounters = borrowCounters(driverOf(sql).context.session, session);
  try {
    await connection`BEGIN`;
    const result = await run(connection);
    // Closing at once makes a statement that was not awaited fail, instead of committing alone.
    await Promise.all([connection`COMMIT`, connection.close()]);
    return result;
  } finally {
    await connection.close();
    returnCounters();
  }
}
