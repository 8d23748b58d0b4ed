// The staging database: a private copy of the input, which SQLite itself reads. SQLite is compiled
// to WebAssembly, and is imported when the first load starts.
//
// A script can loop or generate data forever, so SQLite's work and files are limited in proportion
// to the size of the input.

import type { Database, PreparedStatement, Sqlite3Static } from '@sqlite.org/sqlite-wasm';
import { compareBytes, copyAt, EMPTY_BYTES } from '../../../base/bytes.ts';
import { FerrisError } from '../../../base/errors.ts';
import type { Row, SqlValue } from '../../values/value.ts';
import type { ScratchFile } from './scratch.ts';
import { DATABASE_NAME, ScratchVfs } from './vfs.ts';

/** The limits for an empty input, and their growth with each byte. */
const FILE_BYTES = { base: 256 << 20, perByte: 100 };
const INSTRUCTIONS = { base: 50_000_000, perByte: 200 };
const INSTRUCTIONS_PER_CHECK = 100_000;

const strictUtf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const lenientUtf8 = new TextDecoder('utf-8', { ignoreBOM: true });

let library: Promise<Sqlite3Static> | undefined;

/** An error that SQLite reported. */
export class StagingError extends FerrisError {
  /** SQLite's message. */
  readonly reason: string;
  readonly isDamage: boolean;

  constructor(reason: string, isDamage: boolean) {
    super(
      'FERRIS_INVALID_ARGUMENT',
      isDamage
        ? `the SQLite database is truncated or damaged (${reason}); use another copy`
        : `SQLite cannot read the database: ${reason}`,
    );
    this.reason = reason;
    this.isDamage = isDamage;
  }
}

export class Staging {
  /** The last of the application's own collations in whose place SQLite has compared bytes. */
  replacedCollation: string | undefined;
  readonly #sqlite: Sqlite3Static;
  readonly #vfs: ScratchVfs;
  /** A view of SQLite's memory. */
  #heap: Uint8Array = EMPTY_BYTES;
  #connection: Database | undefined;
  #collationCallback: number | undefined;
  #instructionsMax = INSTRUCTIONS.base;
  /** The approximate number of instructions that the current statement has run. */
  #instructions = 0;

  static async create(createFile: () => ScratchFile): Promise<Staging> {
    library ??= importLibrary().catch((error: unknown) => {
      library = undefined;
      const message = `cannot start SQLite (${String(error)}); check that sqlite3.wasm can be loaded, and retry`;
      throw new FerrisError('FERRIS_IO', message, {}, error);
    });
    return new Staging(await library, createFile);
  }

  private constructor(sqlite: Sqlite3Static, createFile: () => ScratchFile) {
    this.#sqlite = sqlite;
    this.#vfs = new ScratchVfs(sqlite, createFile);
    this.#vfs.fileBytesMax = FILE_BYTES.base;
  }

  /** Returns the database's file or one of its logs. Fill them before the first statement. */
  file(suffix: '' | '-wal' | '-journal'): ScratchFile {
    return this.#vfs.file(DATABASE_NAME + suffix);
  }

  /** Raises the limits for more input. */
  allowFor(inputBytes: number): void {
    this.#vfs.fileBytesMax += inputBytes * FILE_BYTES.perByte;
    this.#instructionsMax += inputBytes * INSTRUCTIONS.perByte;
  }

  get isInTransaction(): boolean {
    return this.#sqlite.wasm.exports.sqlite3_get_autocommit(this.#connect().pointer) === 0;
  }

  /** Runs statements, and discards their rows. @throws StagingError, FERRIS_TOO_LARGE */
  exec(text: string): void {
    this.#instructions = 0;
    const code = this.#sqlite.capi.sqlite3_exec(this.#connect(), text, 0, 0, 0);
    if (code !== 0) throw this.#errorFor(code);
  }

  /** Runs a query, and returns the reason if SQLite cannot run it as the application would. */
  problemOf(query: string): string | undefined {
    this.replacedCollation = undefined;
    try {
      this.exec(query);
    } catch (error) {
      if (error instanceof StagingError && !error.isDamage) return error.reason;
      throw error;
    }
    return this.replacedCollation && `no such collation sequence: ${this.replacedCollation}`;
  }

  /** Returns all rows of a query. The type of a row is not checked. */
  all<R extends Row = Row>(text: string, ...parameters: string[]): R[] {
    return [...this.rows(text, parameters)] as R[];
  }

  /**
   * Yields the rows of a query.
   * @param onInvalidText is called before a row in which U+FFFD replaces bytes that are not UTF-8
   * @throws StagingError, FERRIS_TOO_LARGE
   */
  *rows(
    text: string,
    parameters: string[],
    onInvalidText?: (column: number) => void,
  ): Generator<Row, void, void> {
    let statement: PreparedStatement | undefined;
    this.#instructions = 0;
    try {
      statement = this.#connect().prepare(text);
      if (parameters.length > 0) statement.bind(parameters);
      const { pointer, columnCount } = statement;
      while (statement.step()) {
        const row: Row = [];
        for (let column = 0; column < columnCount; column++)
          row.push(this.#value(pointer!, column, onInvalidText));
        yield row;
      }
    } catch (error) {
      throw error instanceof this.#sqlite.SQLite3Error ? this.#errorFor(error.resultCode) : error;
    } finally {
      statement?.finalize();
    }
  }

  close(): void {
    this.#connection?.close();
    this.#vfs.close();
    if (this.#collationCallback) this.#sqlite.wasm.uninstallFunction(this.#collationCallback);
    this.#collationCallback = undefined;
  }

  #connect(): Database {
    if (this.#connection !== undefined) return this.#connection;
    const { capi, oo1 } = this.#sqlite;
    const connection = new oo1.DB(DATABASE_NAME, 'c', this.#vfs.name);
    this.#connection = connection;
    // Older schemas and scripts put strings in double quotes.
    capi.sqlite3_db_config(connection, capi.SQLITE_DBCONFIG_DQS_DDL, 1, 0);
    capi.sqlite3_db_config(connection, capi.SQLITE_DBCONFIG_DQS_DML, 1, 0);
    // The tables of an attached database would not be loaded.
    capi.sqlite3_limit(connection, capi.SQLITE_LIMIT_ATTACHED, 0);
    const shouldStop = (): number => {
      this.#instructions += INSTRUCTIONS_PER_CHECK;
      return Number(this.#instructions > this.#instructionsMax);
    };
    capi.sqlite3_progress_handler(connection, INSTRUCTIONS_PER_CHECK, shouldStop, 0);
    this.#replaceCollations(connection);
    // With an exclusive lock, SQLite reads a write-ahead log without shared memory.
    this.exec('PRAGMA locking_mode = EXCLUSIVE; PRAGMA temp_store = FILE');
    return connection;
  }

  /** SQLite needs the collation of a key even to scan it, which compares nothing. */
  #replaceCollations(connection: Database): void {
    const { capi, wasm } = this.#sqlite;
    const bytesAt = (start: number, length: number): Uint8Array =>
      wasm.heap8u().subarray(start, start + length);
    const define = (_data: number, _db: number, _encoding: number, address: number): void => {
      const name = wasm.cstrToJs(address)!;
      const compare = (_: number, sizeA: number, a: number, sizeB: number, b: number): number => {
        this.replacedCollation = name;
        return compareBytes(bytesAt(a, sizeA), bytesAt(b, sizeB));
      };
      capi.sqlite3_create_collation_v2(connection, name, capi.SQLITE_UTF8, 0, compare, 0);
    };
    this.#collationCallback = wasm.installFunction('v(ppip)', define);
    capi.sqlite3_collation_needed(connection, 0, this.#collationCallback);
  }

  /** Uses the C interface, because the library's own conversion returns 1 and 1.0 alike. */
  #value(statement: number, column: number, onInvalidText?: (column: number) => void): SqlValue {
    const { capi, wasm } = this.#sqlite;
    const { exports } = wasm;
    const type: number = exports.sqlite3_column_type(statement, column);
    if (type === capi.SQLITE_NULL) return null;
    if (type === capi.SQLITE_INTEGER) return exports.sqlite3_column_int64(statement, column);
    if (type === capi.SQLITE_FLOAT) return exports.sqlite3_column_double(statement, column);
    const start: number = exports.sqlite3_column_blob(statement, column);
    const end: number = start + exports.sqlite3_column_bytes(statement, column);
    // Growing the memory detaches the view, which then has no length.
    if (end > this.#heap.length) this.#heap = wasm.heap8u();
    if (type === capi.SQLITE_BLOB) return copyAt(this.#heap, start, end);
    const bytes = this.#heap.subarray(start, end);
    try {
      return strictUtf8.decode(bytes);
    } catch {
      onInvalidText?.(column);
      return lenientUtf8.decode(bytes);
    }
  }

  #errorFor(extendedCode: number): unknown {
    if (this.#vfs.failure !== undefined) return this.#vfs.failure;
    const { capi } = this.#sqlite;
    const code = extendedCode & 0xff;
    if (code === capi.SQLITE_INTERRUPT) {
      const message =
        'a statement in the input runs for too long; run it with sqlite3, and load the database file';
      return new FerrisError('FERRIS_TOO_LARGE', message);
    }
    const isDamage = code === capi.SQLITE_CORRUPT || code === capi.SQLITE_NOTADB;
    return new StagingError(capi.sqlite3_errmsg(this.#connect()), isDamage);
  }
}

async function importLibrary(): Promise<Sqlite3Static> {
  const { default: initialize } = await import('@sqlite.org/sqlite-wasm');
  // The library reads and deletes this global. Without it, failed statements are also logged.
  Object.assign(globalThis, { sqlite3ApiConfig: { warn: () => {} } });
  return initialize();
}
