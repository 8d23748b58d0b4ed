// Imports rows of text, such as those of a CSV file, as a table.
//
// 1. The rows are read twice. The first pass validates them and infers the column types, and writes
//    nothing. The second pass inserts them. Neither keeps more than one batch in memory.
// 2. Each batch is its own transaction, because a file can exceed the limit on one commit. A new
//    table is therefore marked as incomplete until it is filled and analyzed (load-session.ts).
// 3. If an import fails, it drops the table that it created. An error says what remains.

import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { copyIfArray, copyOptions, type KnownOptions } from '../../base/options.ts';
import { autocommitScope } from '../api/scopes.ts';
import { StatementCache } from '../api/statement-cache.ts';
import { createStatements } from '../api/statements.ts';
import type { SqlDatabase, SqlStatements } from '../api/types.ts';
import { declaredKey, findColumn, foldName } from '../storage/schema.ts';
import type { CellType } from './cells.ts';
import type { ColumnRule, CsvFormatOptions, Remedies } from './column-survey.ts';
import {
  createStatement,
  type ImportColumn,
  type InsertBatch,
  InsertBatcher,
  LIBRARY_REMEDIES,
  TableSurvey,
  type TextRow,
} from './import-plan.ts';
import { withLoadSession } from './load-session.ts';
import { analyzeStatement, quoteName } from './quote.ts';
import { readSchema, selectTables } from './snapshot.ts';

/**
 * The rows to import, starting with the header. Pass an array, which is copied, or for a large file
 * a function that returns the same rows each time it is called.
 */
export type CsvSource = readonly TextRow[] | (() => Iterable<TextRow> | AsyncIterable<TextRow>);

/** The options of `importCsv`. */
export interface ImportCsvOptions extends CsvFormatOptions {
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
  /** Present if a column that looks numeric stayed text, or if a marker such as `NA` became NULL. */
  readonly warnings?: readonly string[];
}

const OPTIONS: KnownOptions<ImportCsvOptions> = {
  primaryKey: true,
  types: true,
  append: true,
  decimal: true,
  missing: true,
  delimiter: true,
  onProgress: true,
};
const TYPES: readonly string[] = ['INTEGER', 'REAL', 'TEXT'];

/**
 * Creates a table from rows of text that a CSV parser has produced. A column is INTEGER or REAL only
 * if all of its values convert without losing a digit, and otherwise TEXT. The import is not
 * atomic. If it fails, it drops the table that it created, but rows that it has appended remain.
 * @throws FERRIS_INVALID_ARGUMENT for a malformed row or an ambiguous number; the errors of CREATE TABLE and INSERT
 */
export function importCsv(
  sql: SqlDatabase,
  table: string,
  source: CsvSource,
  options?: ImportCsvOptions,
): Promise<ImportCsvResult> {
  return importRows(sql, table, source, options, LIBRARY_REMEDIES);
}

/** Like `importCsv`, for a program whose users set the options in another way. */
export async function importRows(
  sql: SqlDatabase,
  table: string,
  source: CsvSource,
  options: ImportCsvOptions | undefined,
  remedies: Remedies,
  quotedColumns?: ReadonlySet<number>,
): Promise<ImportCsvResult> {
  const { primaryKey, types, append, onProgress, ...format } = copyOptions(
    'importCsv',
    options,
    OPTIONS,
  );
  checkFormat(format);
  if (typeof table !== 'string' || table === '') throw invalid('the table name must be a string');
  if (typeof source !== 'function' && !Array.isArray(source))
    throw invalid('the source must be an array of rows, or a function that returns the rows');
  if (primaryKey !== undefined && !Array.isArray(primaryKey))
    throw invalid('primaryKey must be an array of column names');
  if (append && (primaryKey || types))
    throw invalid('an existing table keeps its primary key and types; omit them to append');
  // The caller may reuse its arguments before they are read. The copies share the cells' text.
  const copiedRows = typeof source === 'function' ? [] : source.map(copyIfArray);
  const copiedTypes = { ...types };
  const read = typeof source === 'function' ? source : () => copiedRows;

  const survey = await surveyRows(read(), format);
  const rules = append
    ? await existingRules(sql, table, survey.names)
    : requestedRules(survey.names, copiedTypes, primaryKey ?? []);
  const layout = survey.conclude(
    rules,
    append ? { ...remedies, text: () => 'declare it as TEXT' } : remedies,
    quotedColumns,
  );
  const { columns, warnings } = layout;
  const { rows } = survey;
  const batches = batchesOf(read(), new InsertBatcher(table, layout));
  const create = append ? undefined : createStatement(table, columns, primaryKey);
  const job: ImportJob = { table, create, batches, rows, warnings, onProgress };
  // Only a database can start a session. A connection may be in a transaction of its own.
  if (append || !('connect' in sql)) await fill(sql, job);
  else
    await withLoadSession(
      sql,
      (driver) => fill(createStatements(autocommitScope(driver), new StatementCache()), job),
      () => [table],
    );
  return warnings.length > 0 ? { columns, rows, warnings } : { columns, rows };
}

interface ImportJob extends Pick<ImportCsvOptions, 'onProgress'> {
  readonly table: string;
  /** The CREATE TABLE statement, unless the rows are appended. */
  readonly create: string | undefined;
  readonly batches: AsyncIterable<InsertBatch>;
  readonly rows: number;
  readonly warnings: readonly string[];
}

async function fill(sql: SqlStatements, job: ImportJob): Promise<void> {
  const { table, create, batches, warnings, onProgress } = job;
  if (create) await sql.query(create).catch(withoutPosition);
  let rows = 0;
  try {
    for await (const batch of batches) {
      await sql.query(batch.text, batch.parameters).catch((error) => {
        withoutPosition(error, `in rows ${rows + 1} to ${rows + batch.rows}: `);
      });
      rows += batch.rows;
      await onProgress?.(rows);
    }
    if (rows !== job.rows)
      throw invalid(`the source returned ${job.rows} rows at first, and then ${rows}`);
    if (create && rows > 0) await sql.query(analyzeStatement(table));
  } catch (error) {
    const outcome = create ? await dropTable(sql, table, rows) : appendOutcome(rows, error);
    // A cell that was read in the wrong format often explains why a row was rejected.
    if (isFerrisError(error, 'FERRIS_SQL_CONSTRAINT'))
      error.message = [error.message, ...warnings].join('; note: ');
    // An AbortError's message is read-only, so an assignment would throw.
    if (error instanceof Error) Reflect.set(error, 'message', `${error.message} (${outcome})`);
    throw error;
  }
}

function checkFormat({ decimal = '.', missing = [], delimiter = '' }: CsvFormatOptions): void {
  if (decimal !== '.' && decimal !== ',') throw invalid('decimal must be "." or ","');
  if (!Array.isArray(missing) || missing.some((cell) => typeof cell !== 'string'))
    throw invalid('missing must be an array of strings, such as ["NA"]');
  if (typeof delimiter !== 'string') throw invalid('delimiter must be a string');
}

type Rows = Iterable<TextRow> | AsyncIterable<TextRow>;

async function surveyRows(rows: Rows, format: CsvFormatOptions): Promise<TableSurvey> {
  let survey: TableSurvey | undefined;
  for await (const row of rows) {
    if (survey === undefined) survey = new TableSurvey(row, format);
    else survey.add(row);
  }
  return survey ?? new TableSurvey([], format);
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

function requestedRules(
  names: readonly string[],
  types: Readonly<Record<string, CellType>>,
  primaryKey: readonly string[],
): ColumnRule[] {
  const folded = names.map(foldName);
  const keys = new Set(primaryKey.map(foldName));
  const rules: ColumnRule[] = folded.map((name) => ({ isKey: keys.has(name) }));
  for (const [name, type] of Object.entries(types)) {
    const index = folded.indexOf(foldName(name));
    if (index < 0) throw invalid(`the header has no column ${quoteName(name)}`);
    if (!TYPES.includes(type))
      throw invalid(`the type of ${quoteName(name)} must be INTEGER, REAL or TEXT`);
    rules[index] = { ...rules[index], type, isVerbatim: type === 'TEXT' };
  }
  return rules;
}

async function existingRules(
  sql: SqlDatabase,
  tableName: string,
  names: readonly string[],
): Promise<ColumnRule[]> {
  const table = selectTables(await readSchema(sql), [tableName])[0]!;
  return names.map((name) => {
    const position = findColumn(table, name);
    const column = table.columns[position];
    if (column === undefined)
      throw invalid(`table ${quoteName(table.name)} has no column ${quoteName(name)}`);
    if (column.type === 'BLOB' && !column.flexible)
      throw invalid(`text cannot go in the BLOB column ${quoteName(name)}`);
    // A column that stores both numbers and text, such as a DECIMAL or a DATETIME, follows the cells.
    const type = column.type === 'NUMERIC' || column.type === 'BLOB' ? undefined : column.type;
    const isKey = table.primaryKey.parts.some((part) => part.column === position);
    const needsValue =
      column.notNull || declaredKey(table)?.parts.some((part) => part.column === position);
    const isEmptyNull = column.type === 'NUMERIC' && !needsValue;
    return { name: column.name, type, isKey, isEmptyNull };
  });
}

/** Drops the table, and describes the outcome. */
async function dropTable(sql: SqlStatements, table: string, rows: number): Promise<string> {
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
