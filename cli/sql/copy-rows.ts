// `ferrisdb TARGET copy-rows DIR --table NAME` copies lost rows from a restored directory back into a
// live database.
//
// 1. It only inserts, so it keeps every write made since the mistake, and it is safe to repeat.
// 2. The rows pass through SQL in small transactions, which maintain the indexes and enforce the
//    constraints. Every row that is neither inserted nor already present is reported.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { bind } from '../../engine/sql/api/script.ts';
import { type SqlDatabase, sqlDatabase } from '../../engine/sql/index.ts';
import { executeStatement } from '../../engine/sql/statement.ts';
import { declaredKey, findColumn, foldName, type Table } from '../../engine/sql/storage/schema.ts';
import { parse } from '../../engine/sql/syntax/parse.ts';
import { quoteName } from '../../engine/sql/transfer/quote.ts';
import { readSchema, selectTables, streamSteps } from '../../engine/sql/transfer/snapshot.ts';
import { literal, planTable } from '../../engine/sql/transfer/sqlite.ts';
import { isFerrisError } from '../../package/node.ts';
import { Failure, failureOf } from '../failure.ts';
import { Session } from '../session.ts';
import { counted, Progress, printable, report, warn, write } from '../terminal.ts';

interface Options {
  readonly table: readonly string[];
  readonly where?: string;
  readonly json?: boolean;
}

/** A row as SQL literals. */
type Literals = readonly string[];

/** An INSERT ends when it reaches either size. */
const INSERT_ROWS = 200;
const INSERT_CHARACTERS = 1 << 17;

/** Resolves with whether every row is now in the target. */
export async function copyRows(session: Session, from: string, options: Options): Promise<boolean> {
  if (existsSync(join(from, 'base.backup')))
    throw new Failure(
      'FERRIS_INVALID_ARGUMENT',
      `${from} is an archive; first restore it into a directory`,
    );
  const restored = new Session(from);
  try {
    const source = sqlDatabase(await restored.reading());
    const tables = selectTables(await readSchema(source), options.table, from);
    await session.reading(); // fails on a mistyped directory, which `writing` would create
    const target = sqlDatabase(await session.writing());
    const incomplete = new Set<string>();
    for (const table of tables) {
      // If a new row has taken a skipped parent's ID, the children would attach to that row.
      if (table.foreignKeys.some(({ parent }) => incomplete.has(parent))) {
        warn(`${table.name} was not copied; first check the skipped rows of its parent table`);
        incomplete.add(table.name);
        continue;
      }
      const counts = await new TableCopy(source, target, table, options).run();
      const sentence = `${table.name}: ${counted(counts.copied, 'row')} copied, ${counts.present} already present, ${counts.skipped} skipped`;
      await report(options, { table: table.name, ...counts }, sentence);
      if (counts.skipped > 0) incomplete.add(table.name);
    }
    return incomplete.size === 0;
  } finally {
    await restored.close();
  }
}

class TableCopy {
  readonly #source: SqlDatabase;
  readonly #target: SqlDatabase;
  readonly #table: Table;
  readonly #options: Options;
  readonly #columns: string[];
  #copied = 0;
  #skipped = 0;

  constructor(source: SqlDatabase, target: SqlDatabase, table: Table, options: Options) {
    this.#source = source;
    this.#target = target;
    this.#table = table;
    this.#options = options;
    this.#columns = planTable(table, true).columns.map(({ name }) => quoteName(name));
    // Without a primary key, only the hidden ID shows whether a row is already present.
    if (declaredKey(table) === undefined) this.#columns.unshift('_rowid_');
  }

  async run(): Promise<{ copied: number; present: number; skipped: number }> {
    const isSame = ({ name }: Table): boolean => foldName(name) === foldName(this.#table.name);
    const live = (await readSchema(this.#target)).find(isSame);
    if (live === undefined) await this.#create();
    else this.#checkColumns(live);
    const progress = new Progress(this.#table.name, 'row');
    let total = 0;
    try {
      for await (const rows of this.#batches('')) {
        const lost = await this.#withoutPresent(rows);
        if (lost.length > 0 && (await this.#insert(lost)) !== lost.length)
          for (const row of await this.#withoutPresent(lost)) await this.#copyOne(row);
        total += rows.length;
        progress.show(total);
      }
    } finally {
      progress.end();
    }
    const present = total - this.#copied - this.#skipped;
    return { copied: this.#copied, present, skipped: this.#skipped };
  }

  /** Creates the table together with its last row, so that no new row gets a lost row's ID. */
  async #create(): Promise<void> {
    const create = `BEGIN; ${planTable(this.#table, true).create.join('\n')}`;
    if (this.#table.generatesIds)
      for await (const last of this.#batches('ORDER BY _rowid_ DESC LIMIT 1')) {
        const script = `${create} ${this.#insertSql(last)}; COMMIT`;
        if (typeof (await this.#target.exec(script).catch(violation)) === 'string') break;
        this.#copied++;
        return;
      }
    await this.#target.exec(`${create} COMMIT`);
  }

  #checkColumns(live: Table): void {
    const gone = planTable(this.#table, true).columns.find(
      ({ name }) => findColumn(live, name) < 0,
    );
    if (gone === undefined) return;
    const message = `the live table ${live.name} has no column ${quoteName(gone.name)}; add the column again, or rename or drop it in the restored directory too`;
    throw new Failure('FERRIS_INVALID_ARGUMENT', message);
  }

  /** Removes the rows that the target already has. One join looks up all of their keys together. */
  async #withoutPresent(rows: readonly Literals[]): Promise<Literals[]> {
    const { columns, name } = this.#table;
    const key = declaredKey(this.#table)?.parts.map(({ column }) =>
      quoteName(columns[column]!.name),
    );
    const same = this.#columns.map((column, i) => {
      const isKey = (key?.includes(column) ?? i === 0) && rows.every((row) => row[i] !== 'NULL');
      return `live.${column} ${isKey ? '=' : 'IS'} lost.column${i + 2}`;
    });
    const values = rows.map((row, at) => `(${at},${row.join()})`).join();
    const found = await this.#target.query(
      `SELECT lost.column1 FROM (VALUES ${values}) lost CROSS JOIN ${quoteName(name)} live WHERE ${same.join(' AND ')}`,
    );
    const present = new Set(found.rows.flat());
    return rows.filter((_, at) => !present.has(at));
  }

  async #copyOne(row: Literals): Promise<void> {
    const table = this.#table.name;
    const inserted = await this.#insert([row]);
    if (inserted === 1) return;
    this.#skipped++;
    const reason = inserted || 'a different row has the same key';
    const values = `(${row.join(', ')})`;
    const line = this.#options.json
      ? JSON.stringify({ table, values, reason })
      : printable(`skipped ${table} ${values}: ${reason}`);
    await write(`${line}\n`);
  }

  /** Resolves with the number of rows inserted, or with the message of a violated constraint. */
  async #insert(rows: readonly Literals[]): Promise<number | string> {
    const result = await this.#target.query(this.#insertSql(rows)).catch(violation);
    if (typeof result === 'string') return result;
    this.#copied += result.changes;
    return result.changes;
  }

  #insertSql(rows: readonly Literals[]): string {
    const into = `${quoteName(this.#table.name)} (${this.#columns.join()})`;
    const values = rows.map((row) => `(${row.join()})`).join();
    return `INSERT INTO ${into} VALUES ${values} ON CONFLICT DO NOTHING`;
  }

  async *#batches(order: string): AsyncGenerator<Literals[], void, void> {
    const where = this.#options.where ?? 'true';
    const select = `SELECT ${this.#columns.join()} FROM ${quoteName(this.#table.name)} WHERE (${where}) ${order}`;
    const { statement, parameters } = bind(parse(select));
    const pages = streamSteps(this.#source, (context) =>
      executeStatement(statement, parameters, context),
    );
    let batch: Literals[] = [];
    let characters = 0;
    for await (const { rows } of pages)
      for (const row of rows.map((values) => values.map(literal))) {
        characters += row.join().length;
        if (batch.push(row) < INSERT_ROWS && characters < INSERT_CHARACTERS) continue;
        yield batch;
        batch = [];
        characters = 0;
      }
    if (batch.length > 0) yield batch;
  }
}

/** Returns the message of a constraint error, and rethrows any other error. */
function violation(error: unknown): string {
  if (!isFerrisError(error, 'FERRIS_SQL_CONSTRAINT')) throw error;
  return failureOf(error).message;
}
