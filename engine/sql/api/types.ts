// The types of the public SQL API, which `sqlDatabase` (../database.ts) implements.

import type { ChangeStream, ChangeStreamOptions } from '../../api/change-stream.ts';
import type { KeyEncoding, ValueEncoding } from '../../api/encoding.ts';
import type { SubscribeOptions } from '../../api/subscription.ts';
import type { TransactOptions } from '../../api/transact.ts';
import type { Transaction } from '../../api/transaction.ts';
import type { SqlLimits } from '../limits.ts';
import type { PlanNode } from '../plan/explain/plan-node.ts';

/**
 * A value that can be bound to a parameter. A safe integer or a bigint is an INTEGER, any other
 * number is a REAL, and a boolean is 1 or 0.
 */
export type SqlParameter = null | boolean | number | bigint | string | Uint8Array;

/** An array for `?` and `?1` parameters, or an object for `:name` parameters. */
export type SqlParameters = readonly SqlParameter[] | { readonly [name: string]: SqlParameter };

/** A value in a result. An INTEGER is a number if it is a safe integer, and otherwise a bigint. */
export type ResultValue = null | number | bigint | string | Uint8Array;

/** A row as an object. If two columns have the same name, it holds the value of the last one. */
export type ResultRow = Record<string, ResultValue>;

/** The result of one statement. `R` is the type of a row, which is not checked at run time. */
export interface QueryResult<R = ResultValue[]> {
  /** The names of the result columns. */
  readonly columns: string[];
  /** The rows, each of which is an array in the order of `columns`. */
  readonly rows: R[];
  /** The number of rows that were inserted, updated or deleted. */
  readonly changes: number;
  /** The ID of the last row that the statement inserted, if it has one. */
  readonly lastInsertId: number | bigint | undefined;
  /** The query plan, if the statement is an EXPLAIN. */
  readonly plan: PlanNode | undefined;
}

/**
 * A change to the rows or the schema of a table. `table` is the table's name after the change, and
 * `key` is the row's primary key. If the table has no primary key, or a flexible or collated one,
 * its rows are stored under a hidden integer, and `key` is `{ rowid }`.
 */
export type TableChange = { readonly table: string } & (
  | { readonly type: 'put'; readonly key: ResultRow; readonly row: ResultRow }
  | { readonly type: 'delete'; readonly key: ResultRow }
  | { readonly type: 'deleteAll' }
  | { readonly type: 'createTable'; readonly columns: string[]; readonly keyColumns: string[] }
  | { readonly type: 'renameTable'; readonly from: string }
  | { readonly type: 'dropTable' }
  /** `value` is the column's value in the existing rows. */
  | { readonly type: 'addColumn'; readonly column: string; readonly value: ResultValue }
  | { readonly type: 'renameColumn'; readonly column: string; readonly from: string }
  | { readonly type: 'dropColumn'; readonly column: string }
);

/** A copy starts with `reset`, which tells the consumer to discard all of its tables. */
export type SqlChange = TableChange | { readonly type: 'reset'; readonly table?: undefined };

/** Runs SQL statements. A statement that fails writes nothing. */
export interface SqlStatements {
  /**
   * Runs one statement and resolves with its rows as objects. Each `${value}` is bound as a
   * parameter and never becomes SQL text. `R` is the type of a row, which is not checked at run time.
   * @throws FERRIS_SQL_SYNTAX, FERRIS_SQL_INVALID, FERRIS_SQL_CONSTRAINT, FERRIS_UNSUPPORTED,
   *   FERRIS_INVALID_ARGUMENT; the errors of `Database.transact`
   */
  <R = ResultRow>(strings: TemplateStringsArray, ...values: SqlParameter[]): Promise<R[]>;
  /**
   * Runs one statement that is given as a string, and resolves with its columns, its rows as arrays
   * and the number of changes. Throws the same errors as the tagged template.
   */
  query<R = ResultValue[]>(text: string, parameters?: SqlParameters): Promise<QueryResult<R>>;
  /**
   * Runs statements that are separated by semicolons, in order, and discards their rows. It stops at
   * the first error, and does not undo the statements before it. After a syntax error, none runs.
   */
  exec(script: string): Promise<void>;
}

/** The tables of a database. Each statement runs in its own serializable transaction. */
export interface SqlDatabase extends SqlStatements {
  /**
   * Runs a SELECT on a snapshot and yields its rows as objects. It reads only as fast as the loop
   * consumes them, has no time limit, and releases the snapshot when the loop ends.
   */
  stream<R = ResultRow>(text: string, parameters?: SqlParameters): AsyncGenerator<R, void, void>;
  /**
   * Calls `listener` with the rows of a SELECT, and again after each commit that changes them.
   * Updates may be combined, but never show part of a transaction. Returns a function that ends the
   * subscription. An error that a later commit can fix, such as a missing table, goes to
   * `options.onError` and does not end the subscription.
   * @throws FERRIS_SQL_SYNTAX, FERRIS_INVALID_ARGUMENT; FERRIS_SQL_INVALID unless it is a SELECT
   */
  subscribe<R = ResultRow>(
    text: string,
    parameters: SqlParameters | undefined,
    listener: (rows: R[]) => void,
    options?: SubscribeOptions,
  ): () => void;
  /** Subscribes to a SELECT that has no parameters. */
  subscribe<R = ResultRow>(
    text: string,
    listener: (rows: R[]) => void,
    options?: SubscribeOptions,
  ): () => void;
  /**
   * Like `Database.changes`, for the rows and the schema of all tables. Its positions include the
   * schema, so they grow with the number of columns. It accepts the position of a snapshot too, if no
   * table of that time has been altered or dropped since.
   * @throws FERRIS_CORRUPTION if a key-value write has damaged a table; the errors of `db.changes`
   */
  changes(options?: ChangeStreamOptions): ChangeStream<SqlChange>;
  /**
   * Returns an object whose statements run in `tx`, so that they commit together with each other
   * and with the transaction's key-value operations. They run in the order of the calls.
   * @throws FERRIS_INVALID_ARGUMENT unless `tx` is a serializable transaction of the same database
   */
  in<K extends KeyEncoding, V extends ValueEncoding>(tx: Transaction<K, V>): SqlStatements;
  /**
   * Returns a new connection. A connection holds no resources outside a transaction.
   * @param options overrides the options of `sqlDatabase` for this connection
   * @throws FERRIS_INVALID_ARGUMENT
   */
  connect(options?: SqlConnectOptions): SqlConnection;
}

/** The options of `sql.connect`. */
export interface SqlConnectOptions {
  /** Limits on the memory and the writes of one statement. */
  readonly limits?: Partial<SqlLimits> | undefined;
  /** Options for the transactions of statements outside `sql.in(tx)`, such as `sync`. */
  readonly transaction?: Omit<TransactOptions, 'isolation' | 'signal'> | undefined;
}

/**
 * Runs statements in the order of the calls, with its own PRAGMA settings. It accepts BEGIN, COMMIT,
 * ROLLBACK and savepoints as separate statements. A transaction that BEGIN started is not retried:
 * after a conflict, COMMIT fails with FERRIS_CONFLICT.
 */
export interface SqlConnection extends SqlStatements {
  /** True from BEGIN until COMMIT or ROLLBACK, even if the transaction has expired. */
  readonly inTransaction: boolean;
  /** Like `sql.stream`. In a transaction, it reads all rows before it yields the first. */
  stream<R = ResultRow>(text: string, parameters?: SqlParameters): AsyncGenerator<R, void, void>;
  /** Waits for earlier calls, and rolls back an open transaction. The database stays open. */
  close(): Promise<void>;
  /** Calls `close`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void>;
}
