// One table of `copy-rows`: its restored and live definitions, its rows, and its report.

import { DISCARD } from '../../../engine/sql/api/collector.ts';
import { bind } from '../../../engine/sql/api/script.ts';
import { type SqlContext, transactionContext } from '../../../engine/sql/context.ts';
import { driverOf } from '../../../engine/sql/database.ts';
import type { SqlDatabase } from '../../../engine/sql/index.ts';
import { idAfterLastRow, readCounter } from '../../../engine/sql/modify/ids.ts';
import { commitSeparately } from '../../../engine/sql/modify/retry.ts';
import { sequenceWrite } from '../../../engine/sql/modify/sequences.ts';
import { ROWID_NAMES } from '../../../engine/sql/plan/resolve/relation.ts';
import { type Steps, write as writeKeys } from '../../../engine/sql/requests.ts';
import { executeStatement } from '../../../engine/sql/statement.ts';
import { readTable } from '../../../engine/sql/storage/catalog.ts';
import {
  declaredKey,
  findColumn,
  foldName,
  type Table,
} from '../../../engine/sql/storage/schema.ts';
import { parse } from '../../../engine/sql/syntax/parse.ts';
import { visibleColumns } from '../../../engine/sql/transfer/dialect.ts';
import { quoteName, quoteNames } from '../../../engine/sql/transfer/quote.ts';
import { literal, planTable } from '../../../engine/sql/transfer/sqlite.ts';
import type { Row } from '../../../engine/sql/values/value.ts';
import { Failure } from '../../failure.ts';
import { counted, printable, report, write } from '../../terminal.ts';

export interface CopyOptions {
  readonly table: readonly string[];
  readonly where?: string;
  readonly json?: boolean;
}

export class TableCopy {
  readonly target: SqlDatabase;
  readonly restored: Table;
  readonly live: Table;
  /** The columns that are compared and inserted. A row starts with their values. */
  readonly columns: readonly string[];
  /** A name for the hidden ID, if neither table has a primary key. A row then ends with that ID. */
  readonly rowid: string | undefined;
  readonly counts = { copied: 0, present: 0, skipped: 0 };
  readonly #source: SqlDatabase;
  readonly #options: CopyOptions;
  /** All columns of a row. Generated columns are read too, because foreign keys can use them. */
  readonly #selected: readonly string[];

  /** Creates the live table if it has been dropped. */
  static async open(
    source: SqlDatabase,
    target: SqlDatabase,
    restored: Table,
    options: CopyOptions,
  ): Promise<TableCopy> {
    // A mistyped condition must fail before the table is created.
    await source.query(`${selectSql(restored, '1', options.where)} LIMIT 0`);
    const lastId = await runSteps(source, (context) => lastIdOf(context, restored));
    const live = await runSteps(target, (context) =>
      commitSeparately('reserve ids', () => findOrCreate(context, restored, lastId)),
    );
    return new TableCopy(source, target, restored, live, options);
  }

  private constructor(
    source: SqlDatabase,
    target: SqlDatabase,
    restored: Table,
    live: Table,
    options: CopyOptions,
  ) {
    this.#source = source;
    this.target = target;
    this.restored = restored;
    this.live = live;
    this.#options = options;
    this.columns = planTable(restored, true).columns.map(({ name }) => name);
    this.rowid = ROWID_NAMES.find((name) =>
      [restored, live].every((table) => !declaredKey(table) && findColumn(table, name) < 0),
    );
    const generated = visibleColumns(restored).flatMap((one) => (one.generated ? [one.name] : []));
    this.#selected = this.columns.concat(generated, this.rowid ?? []);
    const gone = this.columns.find((name) => findColumn(live, name) < 0);
    if (gone === undefined) return;
    const message = `the live table ${live.name} has no column ${quoteName(gone)}; add the column again, or rename or drop it in the restored directory too`;
    throw new Failure('FERRIS_INVALID_ARGUMENT', message);
  }

  get finished(): number {
    return this.counts.copied + this.counts.present + this.counts.skipped;
  }

  /** Translates the positions of columns in `table` to positions in a row, or to -1. */
  positionsOf(table: Table, columns: readonly number[]): number[] {
    const names = this.#selected.map(foldName);
    return columns.map((column) => names.indexOf(foldName(table.columns[column]!.name)));
  }

  selectedRows(): AsyncGenerator<Row[], void, void> {
    return this.restoredRows(this.#options.where);
  }

  restoredRows(where?: string): AsyncGenerator<Row[], void, void> {
    return pagesOf(this.#source, selectSql(this.restored, quoteNames(this.#selected), where));
  }

  /** Yields rows without their generated columns. */
  liveRows(): AsyncGenerator<Row[], void, void> {
    const columns = quoteNames(this.columns.concat(this.rowid ?? []));
    return pagesOf(this.target, selectSql(this.live, columns));
  }

  async reportSkipped(row: Row, reason: string): Promise<void> {
    this.counts.skipped++;
    const table = this.restored.name;
    const shown = [...(this.rowid ? row.slice(-1) : []), ...row.slice(0, this.columns.length)];
    const values = `(${shown.map(literal).join(', ')})`;
    const line = this.#options.json
      ? JSON.stringify({ table, values, reason })
      : printable(`skipped ${table} ${values}: ${reason}`);
    await write(`${line}\n`);
  }

  report(): Promise<void> {
    const table = this.restored.name;
    const { copied, present, skipped } = this.counts;
    const sentence = `${table}: ${counted(copied, 'row')} copied, ${present} already present, ${skipped} skipped`;
    return report(this.#options, { table, ...this.counts }, sentence);
  }
}

export function runSteps<T>(
  sql: SqlDatabase,
  start: (context: SqlContext) => Steps<T>,
): Promise<T> {
  const driver = driverOf(sql);
  return driver.read(() => start(driver.context), DISCARD);
}

function selectSql({ name }: Table, columns: string, where = '1'): string {
  return `SELECT ${columns} FROM ${quoteName(name)} WHERE (${where})`;
}

async function* pagesOf(sql: SqlDatabase, select: string): AsyncGenerator<Row[], void, void> {
  for await (const { rows } of driverOf(sql).stream(bind(parse(select)))) yield rows;
}

function* lastIdOf(context: SqlContext, table: Table): Steps<bigint> {
  const largest = table.generatesIds ? (yield* idAfterLastRow(table)) - 1n : 0n;
  const sequence = table.autoincrement && (yield* readCounter(context, table));
  return sequence !== undefined && sequence > largest ? sequence : largest;
}

/** A new table gets its ID counter in the same transaction, so no new row takes a lost row's ID. */
function* findOrCreate(outer: SqlContext, table: Table, lastId: bigint): Steps<Table> {
  const context = transactionContext(outer, () => true);
  const existing = yield* readTable(context, table.name);
  if (existing !== undefined) return existing;
  for (const sql of planTable(table, true).create) yield* executeStatement(parse(sql), [], context);
  const created = (yield* readTable(context, table.name)) as Table;
  if (lastId > 0n) yield* writeKeys([sequenceWrite(context, created, lastId)]);
  return created;
}
