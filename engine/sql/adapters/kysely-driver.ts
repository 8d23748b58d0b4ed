// Kysely's driver. Kysely acquires a connection for each statement or transaction, so concurrent
// transactions are isolated from each other, and may conflict.

import {
  CompiledQuery,
  type DatabaseConnection,
  type Driver,
  type KyselyPlugin,
  type QueryResult,
  type RootOperationNode,
} from 'kysely';
import type { ResultRow, SqlConnection, SqlDatabase, SqlParameter } from '../api/types.ts';
import { toResultObject } from '../api/values.ts';
import { driverOf } from '../database.ts';
import { unsupported } from '../errors.ts';
import { quoteName } from '../transfer/quote.ts';

/** The results of queries that need not run; see `respondWith`. */
const responses = new WeakMap<RootOperationNode, ResultRow[]>();

/**
 * Returns a plugin that makes a query return `rows` without running. Executing a query is the only
 * way to apply its other plugins to the rows of a live query.
 */
export function respondWith(rows: readonly ResultRow[]): KyselyPlugin {
  return {
    transformQuery({ node }) {
      const marked = { ...node };
      const copies = rows.map((row) => ({ ...row })); // a plugin may modify them
      responses.set(marked, copies);
      return marked;
    },
    transformResult: async ({ result }) => result,
  };
}

export class FerrisConnection implements DatabaseConnection {
  readonly sql: SqlConnection;
  /** The number of statements since the connection was acquired. */
  statementCount = 0;
  /** The migration lock, if the connection holds it. */
  lock: { confirm(): Promise<void>; release(): Promise<void> } | undefined;

  constructor(sql: SqlConnection) {
    this.sql = sql;
  }

  async executeQuery<R>({ sql, parameters, query }: CompiledQuery): Promise<QueryResult<R>> {
    const response = responses.get(query);
    if (response !== undefined) return { rows: response as R[] };
    this.statementCount++;
    await this.lock?.confirm();
    const result = await this.sql.query(sql, parameters as SqlParameter[]);
    const rows = result.rows.map((row) => toResultObject(row, result.columns) as R);
    if (result.columns.length > 0) return { rows };
    // As in SQLite, a statement that inserts nothing reports the connection's previous ID.
    const insertId = driverOf(this.sql).context.session.lastInsertId;
    return {
      rows,
      numAffectedRows: BigInt(result.changes),
      ...(insertId !== undefined && { insertId }),
    };
  }

  async *streamQuery<R>({ sql, parameters }: CompiledQuery): AsyncIterableIterator<QueryResult<R>> {
    this.statementCount++;
    for await (const row of this.sql.stream<R>(sql, parameters as SqlParameter[]))
      yield { rows: [row] };
  }
}

export class FerrisDriver implements Driver {
  readonly #sql: SqlDatabase;
  /** Consecutive statements reuse a connection, with its plans and its `last_insert_rowid()`. */
  #idle: SqlConnection | undefined;

  constructor(sql: SqlDatabase) {
    this.#sql = sql;
  }

  async init(): Promise<void> {
    this.#idle = this.#sql.connect();
  }

  async acquireConnection(): Promise<DatabaseConnection> {
    const sql = this.#idle ?? this.#sql.connect();
    this.#idle = undefined;
    return new FerrisConnection(sql);
  }

  /** Closes a connection whose state would affect the next caller. */
  async releaseConnection({ sql, statementCount }: FerrisConnection): Promise<void> {
    const { inTransaction } = sql;
    if (!inTransaction && driverOf(sql).hasDefaultSettings) {
      this.#idle = sql;
      return;
    }
    await sql.close();
    // The caller of a lone BEGIN or PRAGMA expects it to apply to later statements.
    if (statementCount > 1) return;
    throw unsupported(
      `${inTransaction ? 'BEGIN' : 'this PRAGMA'} on a pooled connection`,
      undefined,
      `run the statements in Kysely's ${inTransaction ? 'transaction' : 'connection'}().execute()`,
    );
  }

  /** Every transaction is serializable, which satisfies any requested isolation level. */
  beginTransaction(connection: FerrisConnection): Promise<void> {
    return run(connection, 'begin');
  }

  commitTransaction(connection: FerrisConnection): Promise<void> {
    return run(connection, 'commit');
  }

  rollbackTransaction(connection: FerrisConnection): Promise<void> {
    return run(connection, 'rollback');
  }

  savepoint(connection: FerrisConnection, name: string): Promise<void> {
    return run(connection, `savepoint ${quoteName(name)}`);
  }

  rollbackToSavepoint(connection: FerrisConnection, name: string): Promise<void> {
    return run(connection, `rollback to ${quoteName(name)}`);
  }

  releaseSavepoint(connection: FerrisConnection, name: string): Promise<void> {
    return run(connection, `release ${quoteName(name)}`);
  }

  async destroy(): Promise<void> {
    await this.#idle?.close();
  }
}

/** Uses `executeQuery`, so that the statement appears in Kysely's log. */
async function run(connection: FerrisConnection, text: string): Promise<void> {
  await connection.executeQuery(CompiledQuery.raw(text));
}
