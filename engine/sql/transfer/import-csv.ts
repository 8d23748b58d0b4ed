// Imports rows of text, such as those of a CSV file, as a table.
//
// 1. The rows are read twice. The first pass validates them and infers the column types, and writes
//    nothing. The second pass inserts them. Neither keeps more than one batch in memory.
// 2. Each batch is its own transaction, because a file can exceed the limit on one commit. Other
//    clients can therefore see the table while it is incomplete.
// 3. If an import fails, it drops the table that it created. An error says what remains.

import { type KnownOptions, optionsOf } from '../../api/known-options.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import type { SqlDatabase } from '../api/types.ts';
import { findColumn, foldName } from '../storage/schema.ts';
import type { CellType } from './cells.ts';
import {
  createStatement,
  type ImportColumn,
  type InsertBatch,
  InsertBatcher,
  TableSurvey,
  type TextRow,
} from './import-plan.ts';
import { quoteName } from './quote.ts';
import { readSchema, selectTables } from './snapshot.ts';

/**
 * The rows to import, starting with the header. Pass an array, or for a large file a function that
 * returns the same rows each time it is called.
 */
export type CsvSource = readonly TextRow[] | (() => Iterable<TextRow> | AsyncIterable<TextRow>);

/** The options of `importCsv`. */
export interface ImportCsvOptions {
  /** The columns of the primary key. By default the table has none, and keeps the rows in order. */
  readonly primaryKey?: readonly string[] | undefined;
  /** Column types that replace the inferred ones, such as `{ version: 'TEXT' }`. */
  readonly types?: Readonly<Record<string, CellType>> | undefined;
  /** Adds the rows to an existing table, whose columns are matched by name. */
  readonly append?: boolean | undefined;
  /** Called after each batch with the number of rows committed. Throw to stop the import. */
  readonly onProgress?: ((rows: number) => void | Promise<void>) | undefined;
}

/** The result of `importCsv`. */
export interface ImportCsvResult {
  readonly columns: readonly ImportColumn[];
  readonly rows: number;
}

const OPTIONS: KnownOptions<ImportCsvOptions> = {
  primaryKey: true,
  types: true,
  append: true,
  onProgress: true,
};
const TYPES: readonly string[] = ['INTEGER', 'REAL', 'TEXT'];

/**
 * Creates a table from rows of text that a CSV parser has produced. A column is INTEGER or REAL only
 * if all of its nonempty cells convert without losing a digit, and otherwise TEXT. The import is not
 * atomic. If it fails, it drops the table that it created, but rows that it has appended remain.
 * @throws FERRIS_INVALID_ARGUMENT for a malformed row; the errors of CREATE TABLE and INSERT
 */
export async function importCsv(
  sql: SqlDatabase,
  table: string,
  source: CsvSource,
  options?: ImportCsvOptions,
): Promise<ImportCsvResult> {
  const { primaryKey, types, append, onProgress } = optionsOf('importCsv', options, OPTIONS);
  if (typeof table !== 'string' || table === '') throw invalid('the table name must be a string');
  if (typeof source !== 'function' && !Array.isArray(source))
    throw invalid('the source must be an array of rows, or a function that returns the rows');
  if (primaryKey !== undefined && !Array.isArray(primaryKey))
    throw invalid('primaryKey must be an array of column names');
  if (append && (primaryKey || types))
    throw invalid('an existing table keeps its primary key and types; omit them to append');
  const read = typeof source === 'function' ? source : () => source;

  const survey = await surveyRows(read());
  const columns = append
    ? await existingColumns(sql, table, survey.columns)
    : withTypes(survey.columns, types ?? {});
  if (!append) await sql.query(createStatement(table, columns, primaryKey)).catch(withoutPosition);

  let rows = 0;
  try {
    for await (const batch of batchesOf(read(), new InsertBatcher(table, columns))) {
      await sql.query(batch.text, batch.parameters).catch((error) => {
        withoutPosition(error, `in rows ${rows + 1} to ${rows + batch.rows}: `);
      });
      rows += batch.rows;
      await onProgress?.(rows);
    }
    if (rows !== survey.rows)
      throw invalid(`the source returned ${survey.rows} rows at first, and then ${rows}`);
  } catch (error) {
    const outcome = append ? appendOutcome(rows, error) : await dropTable(sql, table, rows);
    if (error instanceof Error) error.message += ` (${outcome})`;
    throw error;
  }
  return { columns, rows };
}

type Rows = Iterable<TextRow> | AsyncIterable<TextRow>;

async function surveyRows(rows: Rows): Promise<TableSurvey> {
  let survey: TableSurvey | undefined;
  for await (const row of rows) {
    if (survey === undefined) survey = new TableSurvey(row);
    else survey.add(row);
  }
  return survey ?? new TableSurvey([]);
}

async function* batchesOf(rows: Rows, batcher: InsertBatcher): AsyncGenerator<InsertBatch> {
  let isHeader = true;
  for await (const row of rows) {
    const batch = isHeader ? undefined : batcher.add(row);
    isHeader = false;
    if (batch) yield batch;
  }
  const last = batcher.flush();
  if (last) yield last;
}

function withTypes(
  inferred: readonly ImportColumn[],
  types: Readonly<Record<string, CellType>>,
): ImportColumn[] {
  const columns = [...inferred];
  for (const [name, type] of Object.entries(types)) {
    const index = columns.findIndex((column) => foldName(column.name) === foldName(name));
    if (index < 0) throw invalid(`the header has no column ${quoteName(name)}`);
    if (!TYPES.includes(type))
      throw invalid(`the type of ${quoteName(name)} must be INTEGER, REAL or TEXT`);
    columns[index] = { name: columns[index]!.name, type };
  }
  return columns;
}

async function existingColumns(
  sql: SqlDatabase,
  tableName: string,
  header: readonly ImportColumn[],
): Promise<ImportColumn[]> {
  const table = selectTables(await readSchema(sql), [tableName])[0]!;
  return header.map(({ name }) => {
    const column = table.columns[findColumn(table, name)];
    if (column === undefined)
      throw invalid(`table ${quoteName(table.name)} has no column ${quoteName(name)}`);
    if (column.type === 'BLOB')
      throw invalid(`text cannot go in the BLOB column ${quoteName(name)}`);
    return { name: column.name, type: column.type === 'NUMERIC' ? 'TEXT' : column.type };
  });
}

/** Drops the table, and describes the outcome. */
async function dropTable(sql: SqlDatabase, table: string, rows: number): Promise<string> {
  try {
    await sql.query(`DROP TABLE IF EXISTS ${quoteName(table)}`);
    return 'nothing was imported';
  } catch {
    return `table ${quoteName(table)} remains with at least ${rows} rows; drop it before you retry`;
  }
}

function appendOutcome(rows: number, error: unknown): string {
  const known = rows === 0 ? 'no rows were appended' : `the first ${rows} rows were appended`;
  const isUncertain = isFerrisError(error, 'FERRIS_UNKNOWN_OUTCOME');
  return isUncertain ? `${known}, and the next batch may have been` : known;
}

/** Rethrows an error without its position, which refers to SQL that the caller has never seen. */
function withoutPosition(error: unknown, context = ''): never {
  if (!isFerrisError(error)) throw error;
  const message = error.message
    .replace(`${error.code}: `, '')
    .replace(/ \(line \d+, column \d+\)$/, '');
  throw new FerrisError(error.code, context + message, {}, error);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
