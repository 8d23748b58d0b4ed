// Kysely's driver. Kysely acquires a connection for each statement or transaction, so concurrent
// transactions are isolated from each other, and may conflict.
//
// A BEGIN or a PRAGMA on the pool cannot apply to later statements, so releasing its connection
// throws. In `connection().execute()`, the same statement is valid, and an error would replace the
// callback's outcome. Kysely does not say why it acquires a connection, but only a callback can
// compile a query after the acquisition, and since 0.29 its acquisition always has options. A
// single statement can have options too, so that case causes a warning.

import {
  CompiledQuery,
  type DatabaseConnection,
  type Driver,
  type KyselyPlugin,
  type QueryId,
  type QueryResult,
  type RootOperationNode,
  SqliteQueryCompiler,
} from 'kysely';
import { warnOnce } from '../../api/arguments.ts';
import type { ResultRow, SqlConnection, SqlDatabase, SqlParameter } from '../api/types.ts';
import { toResultObject } from '../api/values.ts';
import { Counters } from '../counters.ts';
import { countersOf, driverOf } from '../database.ts';
import { unsupported } from '../errors.ts';
import { quoteName } from '../transfer/quote.ts';
import { checkStillOpen } from './arguments.ts';
import type { MigrationRecords } from './kysely-records.ts';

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

/** The number of connections that have been acquired. */
let acquisitions = 0;
/** That number when each raw query was compiled. */
const compiledAt = new WeakMap<RootOperationNode, number>();

export class FerrisCompiler extends SqliteQueryCompiler {
  override compileQuery(node: RootOperationNode, queryId: QueryId): CompiledQuery {
    if (node.kind === 'RawNode') compiledAt.set(node, acquisitions);
    return super.compileQuery(node, queryId);
  }
}

export class FerrisConnection implements DatabaseConnection {
  readonly sql: SqlConnection;
  readonly #acquiredAt = ++acquisitions;
  #statementCount = 0;
  /** True once the connection is known to belong to a callback, and not to a single statement. */
  isReserved = false;
  hasOptions = false;
  /** The migration lock, if the connection holds it. */
  lock: { confirm(): Promise<void>; release(): Promise<void> } | undefined;
  /** Present while a migrator uses the connection. */
  records: MigrationRecords | undefined;

  constructor(sql: SqlConnection) {
    this.sql = sql;
  }

  executeQuery<R>(compiled: CompiledQuery): Promise<QueryResult<R>> {
    const run = (): Promise<QueryResult<R>> => this.#execute(compiled);
    return this.records?.observe(compiled, run) ?? run();
  }

  async #execute<R>({ sql, parameters, query }: CompiledQuery): Promise<QueryResult<R>> {
    const response = responses.get(query);
    if (response !== undefined) return { rows: response as R[] };
    this.isReserved ||=
      ++this.#statementCount > 1 || (compiledAt.get(query) ?? 0) >= this.#acquiredAt;
    // A rollback needs no lock, and its error would replace the one that caused it.
    if (!/^\s*rollback\b/i.test(sql)) await this.lock?.confirm();
    const result = await this.sql.query(sql, parameters as SqlParameter[]);
    const rows = result.rows.map((row) => toResultObject(row, result.columns) as R);
    if (result.columns.length > 0) return { rows };
    // As in SQLite, a statement that inserts nothing reports the connection's previous ID.
    const insertId = countersOf(this.sql).lastInsertId;
    return {
      rows,
      numAffectedRows: BigInt(result.changes),
      ...(insertId !== undefined && { insertId }),
    };
  }

  async *streamQuery<R>({ sql, parameters }: CompiledQuery): AsyncIterableIterator<QueryResult<R>> {
    this.isReserved = true;
    for await (const row of this.sql.stream<R>(sql, parameters as SqlParameter[]))
      yield { rows: [row] };
  }
}

export class FerrisDriver implements Driver {
  readonly #sql: SqlDatabase;
  /** Holds `last_insert_rowid()` and `changes()` between connections. */
  readonly #counters = new Counters();
  /** Consecutive statements reuse a connection, with its plans. */
  #idle: SqlConnection | undefined;

  constructor(sql: SqlDatabase) {
    this.#sql = sql;
  }

  async init(): Promise<void> {
    this.#idle = this.#sql.connect();
  }

  async acquireConnection(options?: object): Promise<DatabaseConnection> {
    const sql = this.#idle ?? this.#sql.connect();
    this.#idle = undefined;
    driverOf(sql).context.counters.copyFrom(this.#counters);
    const connection = new FerrisConnection(sql);
    connection.hasOptions = options !== undefined && 'signal' in options;
    return connection;
  }

  /** Closes a connection whose state would affect the next caller. */
  async releaseConnection(connection: FerrisConnection): Promise<void> {
    const { sql, isReserved, hasOptions } = connection;
    const { inTransaction } = sql;
    const isReusable = !inTransaction && driverOf(sql).hasDefaultSettings;
    if (!isReusable) await sql.close();
    driverOf(sql).context.counters.publishTo(this.#counters);
    if (isReusable) {
      this.#idle = sql;
      return;
    }
    const statement = inTransaction ? 'BEGIN' : 'this PRAGMA';
    const remedy = `run the statements in Kysely's ${inTransaction ? 'transaction' : 'connection'}().execute()`;
    if (!isReserved && !hasOptions)
      throw unsupported(`${statement} on a pooled connection`, undefined, remedy);
    if (inTransaction) warnOnce(`a transaction without a COMMIT was rolled back; ${remedy}`);
    else if (!isReserved) warnOnce(`a PRAGMA had no effect on later statements; ${remedy}`);
  }

  /** Every transaction is serializable, which satisfies any requested isolation level. */
  beginTransaction(connection: FerrisConnection): Promise<void> {
    return run(connection, 'begin');
  }

  async commitTransaction(connection: FerrisConnection): Promise<void> {
    checkStillOpen(connection.sql);
    await run(connection, 'commit');
  }

  /** Kysely also calls this after the transaction has ended, where an error would hide the cause. */
  async rollbackTransaction(connection: FerrisConnection): Promise<void> {
    if (connection.sql.inTransaction) await run(connection, 'rollback');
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
