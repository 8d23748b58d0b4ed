// Runs statements and commands such as `.tables`, from an argument, a script or the prompt.
//
// 1. The database is opened for writing only when a statement may write.
// 2. A SELECT streams its rows, so a result of any size can be piped to another program.
// 3. A cluster retains versions for only five seconds, so no transaction stays open between lines.
//    The statements after BEGIN are collected, and COMMIT runs them in one transaction.
// 4. A SELECT stops once nothing reads its rows. An error in it would have ended the script, so it is
//    run to its end before any later statement may write.

import type { Database } from '../../engine/api/database.ts';
import { FerrisError } from '../../engine/base/errors.ts';
import { RowCollector } from '../../engine/sql/api/collector.ts';
import { ConnectionScope } from '../../engine/sql/api/connection.ts';
import { bind } from '../../engine/sql/api/script.ts';
import { driverOf } from '../../engine/sql/database.ts';
import { checkControl, isControl } from '../../engine/sql/drivers/common.ts';
import { type Bound, isReadOnly } from '../../engine/sql/drivers/transact.ts';
import { invalid } from '../../engine/sql/errors.ts';
import {
  type PlanNode,
  retryConflicts,
  type SqlDatabase,
  SqlError,
  sqlDatabase,
} from '../../engine/sql/index.ts';
import { DEFAULT_LIMITS } from '../../engine/sql/limits.ts';
import { executeStatement, type StatementResult } from '../../engine/sql/statement.ts';
import { parse } from '../../engine/sql/syntax/parse.ts';
import { readRelations, selectTables, streamSteps } from '../../engine/sql/transfer/snapshot.ts';
import type { Piece } from '../../engine/sql/transfer/splitter.ts';
import type { Row } from '../../engine/sql/values/value.ts';
import { Failure, failureOf } from '../failure.ts';
import type { Session } from '../session.ts';
import { counted, isOutputClosed, printable, quoted, tell, write } from '../terminal.ts';
import { type LimitFlags, sqlOptionsOf, withFlagNames } from './flags.ts';
import { caretLines, JsonPrinter, type RowPrinter, TablePrinter } from './print.ts';
import { printRelations } from './schema-commands.ts';

const HELP = `End each statement with a semicolon. A statement can span several lines.
.tables           list the tables and views
.schema [TABLE]   print the CREATE statements of all tables and views, or of one
.help             print this text
.quit             exit
`;

/** The approximate memory of a collected statement, apart from its text. */
const PIECE_BYTES = 200;
const LOAD_REMEDY = 'if the script creates a database, pass it to the load command';

export interface ShellFlags extends LimitFlags {
  readonly json?: boolean;
}

interface ShellOptions extends ShellFlags {
  /** Whether to report each statement that returns no rows, on standard error. */
  readonly confirms: boolean;
  /** Whether positions are counted from the start of the input rather than of the statement. */
  readonly isScript: boolean;
}

interface Opened {
  readonly database: Database;
  readonly sql: SqlDatabase;
}

/** The statements since BEGIN. They are kept as text, because syntax trees are far larger. */
interface Collected {
  readonly pieces: Piece[];
  bytes: number;
  mayWrite: boolean;
}

interface Completed extends StatementResult {
  readonly kind: Bound['statement']['kind'];
  readonly rows: readonly Row[];
}

export class Shell {
  /** Set by `.quit`. */
  hasQuit = false;
  readonly #session: Session;
  readonly #options: ShellOptions;
  #opened: Opened | undefined;
  #transaction: Collected | undefined;
  /** Set if a statement since BEGIN was rejected, so that COMMIT does not run the others. */
  #isAborted = false;
  /** The SELECTs that have stopped early; see (4). */
  readonly #unfinished: Piece[] = [];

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
      await this.#statement(bind(parse(piece.text, this.#options.memoryBytesMax)), piece);
    } catch (error) {
      this.#isAborted = this.isInTransaction;
      throw this.#located(error, piece);
    }
  }

  async #statement(bound: Bound, piece: Piece): Promise<void> {
    const { statement } = bound;
    // A script that creates a database often starts with a PRAGMA.
    const isSetup = statement.kind === 'pragma' && !this.#session.exists;
    const mayWrite = isSetup || !isReadOnly(statement);
    if (mayWrite) await this.#finishSelects();
    if (isControl(statement)) {
      checkControl(statement, this.isInTransaction);
      const collected = this.#transaction;
      this.#transaction =
        statement.kind === 'begin' ? { pieces: [], bytes: 0, mayWrite: false } : undefined;
      if (statement.kind === 'commit') await this.#commit(collected as Collected);
      this.#isAborted = false;
      if (statement.kind === 'begin' && !this.#options.isScript)
        tell('Transaction started. Its statements run, and print their results, at COMMIT.');
    } else if (this.#transaction !== undefined) {
      this.#collect(this.#transaction, piece, mayWrite);
    } else if (mayWrite) {
      const { sql } = await this.#open(true);
      await this.#print(await runOn(new ConnectionScope(driverOf(sql)), bound));
    } else {
      const hasEnded = await this.#stream(bound, isOutputClosed);
      if (!hasEnded) this.#unfinished.push(piece);
    }
  }

  async #finishSelects(): Promise<void> {
    for (const piece of this.#unfinished.splice(0))
      await this.#stream(bind(parse(piece.text, this.#options.memoryBytesMax))).catch(
        (error: unknown) => {
          throw this.#located(error, piece);
        },
      );
  }

  #collect(transaction: Collected, piece: Piece, mayWrite: boolean): void {
    const { memoryBytesMax = DEFAULT_LIMITS.memoryBytesMax } = this.#options;
    transaction.bytes += PIECE_BYTES + piece.text.length;
    if (transaction.bytes > memoryBytesMax) {
      const message = `the statements since BEGIN need more than ${memoryBytesMax} bytes of memory; raise --memory-bytes-max, or ${LOAD_REMEDY}`;
      throw new FerrisError('FERRIS_TOO_LARGE', message);
    }
    transaction.pieces.push(piece);
    transaction.mayWrite ||= mayWrite;
  }

  /** Returns false if `mayStop` has ended a result of several pages early. */
  async #stream({ statement, parameters }: Bound, mayStop?: () => boolean): Promise<boolean> {
    const { sql } = await this.#open(false);
    const printer = this.#printer();
    let columns: readonly string[] = [];
    let plan: PlanNode | undefined;
    const pages = streamSteps(sql, function* (context) {
      ({ columns, plan } = yield* executeStatement(statement, parameters, context));
    });
    let count = 0;
    for await (const page of pages) {
      if (count++ > 0 && mayStop?.()) return false;
      await printer.add(page.columns, page.rows);
    }
    await printer.finish(columns);
    this.#advise(plan);
    return true;
  }

  async #commit({ pieces, mayWrite }: Collected): Promise<void> {
    if (this.#isAborted) throw invalid('a statement since BEGIN failed, so nothing was written');
    const { sql } = await this.#open(mayWrite);
    const { memoryBytesMax } = this.#options;
    let running: Piece | undefined;

    async function attempt(): Promise<Completed[]> {
      const connection = new ConnectionScope(driverOf(sql));
      const run = (text: string): Promise<Completed> =>
        runOn(connection, bind(parse(text, memoryBytesMax)));
      try {
        const results: Completed[] = [];
        await run('BEGIN');
        for (const piece of pieces) {
          running = piece;
          results.push(await run(piece.text));
        }
        running = undefined;
        await run('COMMIT');
        return results;
      } finally {
        await connection.close();
      }
    }

    const results = await retryConflicts(attempt).catch((error: unknown) => {
      if (running === undefined) throw error;
      const remedy = failureOf(error).code === 'FERRIS_TOO_OLD' ? `; ${LOAD_REMEDY}` : '';
      throw this.#located(error, running, `; the transaction was rolled back${remedy}`);
    });
    for (const result of results) await this.#print(result);
  }

  async #print({ kind, columns, rows, changes, lastInsertId, plan }: Completed): Promise<void> {
    if (columns.length > 0) {
      const printer = this.#printer();
      await printer.add(columns, rows);
      await printer.finish(columns);
      this.#advise(plan);
    } else if (this.#options.json) {
      const id = lastInsertId === undefined ? '' : `,"lastInsertId":${lastInsertId}`;
      await write(`{"changes":${changes}${id}}\n`);
    } else if (this.#options.confirms) {
      const isChange = ['insert', 'update', 'delete'].includes(kind);
      tell(isChange ? `${counted(changes, 'row')} changed` : 'ok');
    }
  }

  /** Prints the index advice of an EXPLAIN, if standard error is a terminal. */
  #advise(plan: PlanNode | undefined): void {
    if (plan === undefined || this.#options.json || !process.stderr.isTTY) return;
    const { advice, children } = plan;
    if (advice) tell(printable(`hint: table ${advice.table}: ${advice.reason}`));
    if (advice?.createIndex) tell(`  ${printable(advice.createIndex)};`);
    for (const child of children) this.#advise(child);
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
    const all = isNew ? [] : await readRelations((await this.#open(false)).sql);
    const tables = argument ? selectTables(all, [argument.replace(/^(["'])(.*)\1$/s, '$2')]) : all;
    await printRelations(tables, {
      withSql: name === '.schema',
      isJson: this.#options.json === true,
    });
  }

  async #open(mayWrite: boolean): Promise<Opened> {
    const database = await (mayWrite ? this.#session.writing() : this.#session.reading());
    if (this.#opened?.database === database) return this.#opened;
    const sql = sqlDatabase(database, sqlOptionsOf(this.#session, this.#options));
    // The first write reopens the database, which must not undo an earlier PRAGMA.
    if (this.#opened !== undefined)
      Object.assign(driverOf(sql).context.session, driverOf(this.#opened.sql).context.session);
    this.#opened = { database, sql };
    return this.#opened;
  }

  #printer(): RowPrinter {
    return this.#options.json ? new JsonPrinter() : new TablePrinter();
  }

  /** Adds the error's position in the input, and an excerpt that marks it. */
  #located(error: unknown, piece: Piece, outcome = ''): Failure {
    if (error instanceof Failure) return error;
    const { code, message: original } = failureOf(error);
    const message = withFlagNames(original);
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
function runOn(connection: ConnectionScope, bound: Bound): Promise<Completed> {
  const sink = new RowCollector((row) => row, connection.driver.context.limits.memoryBytesMax);
  const { kind } = bound.statement;
  return connection.run(bound, sink, (result) => ({ ...result, kind, rows: sink.rows }));
}
