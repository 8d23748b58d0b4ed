// Dumps tables and views as a SQL script. The schema and all rows come from one snapshot, and only
// one page of rows is in memory at a time.
//
// No single script suits both SQLite and PostgreSQL, because they disagree on the types and literals
// for blobs and infinities. sqlite.ts and postgresql/ define the two dialects.

import { FerrisError } from '../../base/errors.ts';
import { copyOptions, type KnownOptions } from '../../base/options.ts';
import type { SqlDatabase } from '../api/types.ts';
import type { SqlContext } from '../context.ts';
import { type Steps, scanAll } from '../requests.ts';
import { listTables, listViews } from '../storage/catalog.ts';
import { prefixRange } from '../storage/keys.ts';
import { checkUsable } from '../storage/load-marks.ts';
import { rowDecoder } from '../storage/rows.ts';
import type { Table, View } from '../storage/schema.ts';
import type { Row } from '../values/value.ts';
import type { Dialect, DumpPlan, DumpSchema, TablePlan } from './dialect.ts';
import { planForPostgresql } from './postgresql/dialect.ts';
import { quoteName, quoteNames } from './quote.ts';
import { selectTables, streamSteps } from './snapshot.ts';
import { planForSqlite } from './sqlite.ts';

/** The options of `dumpSql`. */
export interface DumpSqlOptions {
  /** The database that will load the dump. FerrisDB also loads `'sqlite'`, which is the default. */
  readonly dialect?: 'sqlite' | 'postgresql' | undefined;
  /** The tables and views to dump, including the parents of their foreign keys. By default, all. */
  readonly tables?: readonly string[] | undefined;
}

const OPTIONS: KnownOptions<DumpSqlOptions> = { dialect: true, tables: true };
const DIALECTS = new Map<string, Dialect>([
  ['sqlite', planForSqlite],
  ['postgresql', planForPostgresql],
]);

/** An INSERT ends when it reaches either size. */
const INSERT_ROWS = 500;
const INSERT_CHARACTERS = 1 << 17;

/**
 * Yields a SQL script that recreates the tables, their rows, indexes and views, in pieces to be
 * concatenated. It reads one snapshot. The last line of a complete dump is `-- End of dump`.
 * @throws FERRIS_SQL_INVALID for an unknown or incomplete table, and FERRIS_UNSUPPORTED for data or
 *   a name that PostgreSQL cannot store
 */
export function dumpSql(
  sql: SqlDatabase,
  options?: DumpSqlOptions,
): AsyncGenerator<string, void, void> {
  return streamDump(sql, copyOptions('dumpSql', options, OPTIONS));
}

async function* streamDump(
  sql: SqlDatabase,
  { dialect: name = 'sqlite', tables }: DumpSqlOptions,
): AsyncGenerator<string, void, void> {
  const dialect = DIALECTS.get(name);
  if (dialect === undefined) throw invalid("dialect must be 'sqlite' or 'postgresql'");
  if (tables !== undefined && !Array.isArray(tables))
    throw invalid('tables must be an array of table names');
  for await (const { rows } of streamSteps(sql, (context) => dump(context, dialect, tables)))
    yield rows.join('');
}

function* dump(context: SqlContext, dialect: Dialect, names?: readonly string[]): Steps<void> {
  const all: DumpSchema = { tables: yield* listTables(context), views: yield* listViews(context) };
  const schema = names ? select(all, names) : all;
  for (const relation of [...schema.tables, ...schema.views]) checkUsable(context, relation);
  const plan = yield* dialect(context, schema);
  yield* emitLines(plan.prologue);
  for (const table of plan.tables) {
    yield* emitLines(table.create);
    yield* dumpRows(table, plan);
  }
  yield* emitLines([...plan.epilogue, '-- End of dump']);
}

function select(all: DumpSchema, names: readonly string[]): DumpSchema {
  const selected = new Set(selectTables<Table | View>([...all.tables, ...all.views], names));
  const tables = all.tables.filter((table) => selected.has(table));
  for (const { name, foreignKeys } of tables) {
    for (const { parent } of foreignKeys) {
      if (all.tables.some((table) => table.name === parent && !selected.has(table)))
        throw invalid(`${quoteName(name)} refers to ${quoteName(parent)}; dump both tables`);
    }
  }
  return { tables, views: all.views.filter((view) => selected.has(view)), isPartial: true };
}

function* dumpRows(
  { table, columns, needsOneInsert }: TablePlan,
  { literal }: DumpPlan,
): Steps<void> {
  const names = quoteNames(columns.map(({ name }) => name));
  const head = `INSERT INTO ${quoteName(table.name)} (${names}) VALUES\n`;
  const positions = columns.map((column) => table.columns.indexOf(column));
  const decode = rowDecoder(table);
  let rows = 0;
  let characters = 0;

  function* append(row: Row): Generator<string> {
    const literals = positions.map((position) => literal(row[position]!));
    const tuple = `(${literals.join(', ')})`;
    yield (rows === 0 ? head : ',\n') + tuple;
    rows++;
    characters += tuple.length;
    if (needsOneInsert || (rows < INSERT_ROWS && characters < INSERT_CHARACTERS)) return;
    rows = 0;
    characters = 0;
    yield ';\n';
  }

  const { source, prefix } = table.primaryKey;
  yield* scanAll(source, prefixRange(prefix), (page) =>
    emit(page.flatMap(([key, value]) => [...append(decode(key, value))]).join('')),
  );
  if (rows > 0) yield* emit(';\n');
}

function emitLines(lines: readonly string[]): Steps<void> {
  return emit(lines.map((line) => `${line}\n`).join(''));
}

/** Outputs a piece of the script as a result with one value. */
function* emit(text: string): Steps<void> {
  if (text !== '') yield { kind: 'rows', columns: ['sql'], rows: [[text]] };
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
