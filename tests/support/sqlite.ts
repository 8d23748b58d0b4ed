// The SQLite that the tests compare results with. It is the WebAssembly build, whose version is
// pinned in package.json, because the version of `node:sqlite` changes with Node's releases.

import initialize, { type Database, type PreparedStatement } from '@sqlite.org/sqlite-wasm';
import type { Row, SqlValue } from '../../engine/sql/values/value.ts';

// The library reads and deletes this global. Without it, failed statements are also logged.
Object.assign(globalThis, { sqlite3ApiConfig: { warn: () => {} } });
const { capi, oo1, wasm } = await initialize();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** A database in memory, with FerrisDB's values: an INTEGER is a bigint, and a REAL is a number. */
export class Sqlite implements Disposable {
  readonly #database: Database = new oo1.DB(':memory:');

  /** Enforces foreign keys, as FerrisDB does, and runs `script`. */
  constructor(script = '') {
    this.exec(`PRAGMA page_size = 4096; PRAGMA foreign_keys = ON; ${script}`);
  }

  get isTransaction(): boolean {
    return capi.sqlite3_get_autocommit(this.#database) === 0;
  }

  exec(script: string): void {
    this.#database.checkRc(capi.sqlite3_exec(this.#database, script, 0, 0, 0));
  }

  /** Runs one statement. */
  query(text: string, parameters: readonly SqlValue[] = []): { columns: string[]; rows: Row[] } {
    const statement = this.#database.prepare(text);
    try {
      for (const [index, value] of parameters.slice(0, statement.parameterCount).entries()) {
        // The library would bind 1.0 as an INTEGER.
        if (typeof value === 'number') capi.sqlite3_bind_double(statement, index + 1, value);
        else if (typeof value === 'bigint') capi.sqlite3_bind_int64(statement, index + 1, value);
        else statement.bind(index + 1, value);
      }
      const columns = statement.columnCount > 0 ? statement.getColumnNames() : [];
      const rows: Row[] = [];
      while (statement.step()) rows.push(columns.map((_, index) => valueAt(statement, index)));
      return { columns, rows };
    } finally {
      statement.finalize();
    }
  }

  rows(text: string, parameters?: readonly SqlValue[]): Row[] {
    return this.query(text, parameters).rows;
  }

  /** Returns the rows as objects, with integers as numbers, as FerrisDB's API does. */
  objects(text: string): Record<string, unknown>[] {
    return this.#database.selectObjects(text);
  }

  /** Reads text in double quotes as a string if it names no column, as SQLite's default build does. */
  allowDoubleQuotedStrings(): void {
    for (const option of [capi.SQLITE_DBCONFIG_DQS_DDL, capi.SQLITE_DBCONFIG_DQS_DML])
      capi.sqlite3_db_config(this.#database, option, 1, 0);
  }

  defineFunction(name: string, compute: (value: unknown) => string | number): void {
    this.#database.createFunction(name, (_, value) => compute(value), { deterministic: true });
  }

  /** Returns the database's file. */
  export(): Buffer {
    return Buffer.from(capi.sqlite3_js_db_export(this.#database));
  }

  [Symbol.dispose](): void {
    this.#database.close();
  }
}

function valueAt(statement: PreparedStatement, index: number): SqlValue {
  const type = capi.sqlite3_column_type(statement, index);
  if (type === capi.SQLITE_NULL) return null;
  if (type === capi.SQLITE_INTEGER) return capi.sqlite3_column_int64(statement, index);
  if (type === capi.SQLITE_FLOAT) return capi.sqlite3_column_double(statement, index);
  const start = capi.sqlite3_column_blob(statement, index);
  const bytes = wasm.heap8u().slice(start, start + capi.sqlite3_column_bytes(statement, index));
  return type === capi.SQLITE_TEXT ? decoder.decode(bytes) : bytes;
}
