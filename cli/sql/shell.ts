// Runs statements and commands such as `.tables`, from an argument, a script or the prompt.
//
// 1. The database is opened for writing only when a statement may write.
// 2. A SELECT streams its rows, so a result of any size can be piped to another program.
// 3. A cluster retains versions for only five seconds, so no transaction stays open between lines.
//    The statements after BEGIN are collected, and COMMIT runs them in one transaction.

import { RowCollector } from '../../engine/sql/api/collector.ts';
import { bindParameters } from '../../engine/sql/api/values.ts';
import { driverOf } from '../../engine/sql/database.ts';
import { checkControl } from '../../engine/sql/drivers/common.ts';
import { type Bound, isReadOnly } from '../../engine/sql/drivers/transact.ts';
import { invalid } from '../../engine/sql/errors.ts';
import { type SqlDatabase, SqlError, sqlDatabase } from '../../engine/sql/index.ts';
import { DEFAULT_LIMITS } from '../../engine/sql/limits.ts';
import { executeStatement, type StatementResult } from '../../engine/sql/statement.ts';
import { parse } from '../../engine/sql/syntax/parse.ts';
import { readSchema, selectTables, streamSteps } from '../../engine/sql/transfer/snapshot.ts';
import type { Piece } from '../../engine/sql/transfer/splitter.ts';
import { SQLITE } from '../../engine/sql/transfer/sqlite.ts';
import type { Row } from '../../engine/sql/values/value.ts';
import { type Database, FerrisError } from '../../package/node.ts';
import { Failure, failureOf } from '../failure.ts';
import type { Session } from '../session.ts';
import { counted, printable, quoted, tell, write } from '../terminal.ts';
import { caretLines, JsonPrinter, type RowPrinter, TablePrinter } from './print.ts';

const HELP = `End each statement with a semicolon. A statement can span several lines.
.tables           list the tables
.schema [TABLE]   print the CREATE statements of all tables, or of one
.help             print this text
.quit             exit
`;

interface ShellOptions {
  readonly isJson: boolean;
  /** Whether to report each statement that returns no rows, on standard error. */
  readonly confirms: boolean;
  /** Whether positions are counted from the start of the input rather than of the statement. */
  readonly isScript: boolean;
}

interface Parsed extends Bound {
  readonly piece: Piece;
}

interface Completed extends StatementResult {
  readonly bound: Bound;
  readonly rows: readonly Row[];
}

export class Shell {
  /** Set by `.quit`. */
  hasQuit = false;
  readonly #session: Session;
  readonly #options: ShellOptions;
  #opened: { database: Database; sql: SqlDatabase } | undefined;
  /** The statements since BEGIN. */
  #transaction: Parsed[] | undefined;
  /** Set if a statement since BEGIN was rejected, so that COMMIT does not run the others. */
  #isAborted = false;

  constructor(session: Session, options: ShellOptions) {
    this.#session = session;
    this.#options = options;
  }

  get isInTransaction(): boolean {
    return this.#transaction !== undefined;
  }

  /** @throws Failure, with an excerpt of the statement if the error has a position */
  async run(piece: Piece): Promise<void> {
    if (piece.kind === 'command') return this.#command(piece.text);
    try {
      const statement = parse(piece.text);
      await this.#statement({ statement, parameters: bindParameters(statement), piece });
    } catch (error) {
      this.#isAborted = this.isInTransaction;
      throw this.#located(error, piece);
    }
  }

  async #statement(parsed: Parsed): Promise<void> {
    const { statement } = parsed;
    if (
      statement.kind === 'begin' ||
      statement.kind === 'commit' ||
      statement.kind === 'rollback'
    ) {
      checkControl(statement, this.isInTransaction);
      const collected = this.#transaction ?? [];
      this.#transaction = statement.kind === 'begin' ? [] : undefined;
      if (statement.kind === 'commit') await this.#commit(collected);
      this.#isAborted = false;
      if (statement.kind === 'begin' && !this.#options.isScript)
        tell('Transaction started. Its statements run, and print their results, at COMMIT.');
    } else if (this.#transaction !== undefined) {
      this.#transaction.push(parsed);
    } else if (isReadOnly(statement)) {
      await this.#stream(parsed);
    } else {
      const { sql } = await this.#open(true);
      const sink = collector();
      const result = await driverOf(sql).run(parsed, sink);
      await this.#print({ ...result, bound: parsed, rows: sink.rows });
    }
  }

  async #stream({ statement, parameters }: Bound): Promise<void> {
    const { sql } = await this.#open(false);
    const printer = this.#printer();
    let columns: readonly string[] = [];
    const pages = streamSteps(sql, function* (context) {
      ({ columns } = yield* executeStatement(statement, parameters, context));
    });
    for await (const page of pages) await printer.add(page.columns, page.rows);
    await printer.finish(columns);
  }

  async #commit(statements: readonly Parsed[]): Promise<void> {
    if (this.#isAborted) throw invalid('a statement since BEGIN failed, so nothing was written');
    const { database, sql } = await this.#open(
      statements.some((one) => !isReadOnly(one.statement)),
    );
    const driver = driverOf(sql);
    let running: Piece | undefined;
    const runAll = database.transact(async (tx) => {
      const results: Completed[] = [];
      for (const bound of statements) {
        running = bound.piece;
        const sink = collector();
        const result = await driver.runIn(driver.attemptOf(tx), bound, sink);
        results.push({ ...result, bound, rows: sink.rows });
      }
      running = undefined;
      return results;
    });
    const results = await runAll.catch((error) => {
      throw running ? this.#located(error, running, '; the transaction was rolled back') : error;
    });
    for (const result of results) await this.#print(result);
  }

  async #print({ bound, columns, rows, changes, lastInsertId }: Completed): Promise<void> {
    if (columns.length > 0) {
      const printer = this.#printer();
      await printer.add(columns, rows);
      await printer.finish(columns);
    } else if (this.#options.isJson) {
      const id = lastInsertId === undefined ? '' : `,"lastInsertId":${lastInsertId}`;
      await write(`{"changes":${changes}${id}}\n`);
    } else if (this.#options.confirms) {
      const isChange = ['insert', 'update', 'delete'].includes(bound.statement.kind);
      tell(isChange ? `${counted(changes, 'row')} changed` : 'ok');
    }
  }

  async #command(line: string): Promise<void> {
    const [, name = '', argument = ''] = /^(\S*)\s*(.*)$/s.exec(line.replace(/;$/, ''))!;
    if (name === '.quit' || name === '.exit') {
      this.hasQuit = true;
      return;
    }
    if (name === '.help') return write(HELP);
    if (name !== '.schema' && (name !== '.tables' || argument !== ''))
      throw new FerrisError(
        'FERRIS_INVALID_ARGUMENT',
        `unknown command ${quoted(line)}; see .help`,
      );

    const isNew = !this.#options.isScript && !this.#session.exists;
    const all = isNew ? [] : await readSchema((await this.#open(false)).sql);
    const tables = argument ? selectTables(all, [argument.replace(/^(["'])(.*)\1$/s, '$2')]) : all;
    for (const table of tables.toSorted((a, b) => a.name.localeCompare(b.name, 'en'))) {
      const sql = name === '.schema' ? SQLITE.create(table).join('\n') : undefined;
      const text = this.#options.isJson ? JSON.stringify({ table: table.name, sql }) : sql;
      await write(`${text ?? printable(table.name)}\n`);
    }
  }

  async #open(mayWrite: boolean): Promise<{ database: Database; sql: SqlDatabase }> {
    const database = await (mayWrite ? this.#session.writing() : this.#session.reading());
    if (this.#opened?.database !== database)
      this.#opened = { database, sql: sqlDatabase(database) };
    return this.#opened;
  }

  #printer(): RowPrinter {
    return this.#options.isJson ? new JsonPrinter() : new TablePrinter();
  }

  /** Adds the error's position in the input, and an excerpt that marks it. */
  #located(error: unknown, piece: Piece, outcome = ''): Failure {
    if (error instanceof Failure) return error;
    const { code, message } = failureOf(error);
    const start = this.#options.isScript ? piece : { line: 1, column: 1 };
    const at = error instanceof SqlError ? error.position : undefined;
    if (at === undefined) {
      const where = start.line > 1 ? ` (line ${start.line})` : '';
      return new Failure(code, message + where + outcome, { line: start.line });
    }
    const line = start.line + at.line - 1;
    const column = at.line === 1 ? start.column + at.column - 1 : at.column;
    const text = message.replace(/\(line \d+, column \d+\)$/, `(line ${line}, column ${column})`);
    return new Failure(code, text + outcome, { line, column }, caretLines(piece.text, at.offset));
  }
}

/** Keeps SQL values unconverted, so that the REAL 1.0 is not printed as the INTEGER 1. */
function collector(): RowCollector<Row> {
  return new RowCollector((row) => row, DEFAULT_LIMITS.memoryBytesMax);
}
