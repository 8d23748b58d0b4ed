// Dumps tables as a SQL script. The schema and all rows come from one snapshot, and only one page of
// rows is in memory at a time.
//
// No single script suits both SQLite and PostgreSQL, because they disagree on the types and literals
// for blobs and infinities. sqlite.ts and postgresql.ts define the two dialects.

import { type KnownOptions, optionsOf } from '../../api/known-options.ts';
import { FerrisError } from '../../base/errors.ts';
import type { SqlDatabase } from '../api/types.ts';
import type { SqlContext } from '../context.ts';
import { type Steps, scanAll } from '../requests.ts';
import { listTables } from '../storage/catalog.ts';
import { prefixRange } from '../storage/keys.ts';
import { rowDecoder } from '../storage/rows.ts';
import { findColumn, foldName, type Table } from '../storage/schema.ts';
import type { Row } from '../values/value.ts';
import { type Dialect, visibleColumns } from './dialect.ts';
import { POSTGRESQL } from './postgresql.ts';
import { quoteName, quoteNames } from './quote.ts';
import { selectTables, streamSteps } from './snapshot.ts';
import { SQLITE } from './sqlite.ts';

/** The options of `dumpSql`. */
export interface DumpSqlOptions {
  /** The database that will load the dump. FerrisDB also loads `'sqlite'`, which is the default. */
  readonly dialect?: 'sqlite' | 'postgresql' | undefined;
  /** The tables to dump, which must include those that they refer to. By default, all tables. */
  readonly tables?: readonly string[] | undefined;
}

const OPTIONS: KnownOptions<DumpSqlOptions> = { dialect: true, tables: true };
const DIALECTS = new Map(Object.entries({ sqlite: SQLITE, postgresql: POSTGRESQL }));

/** An INSERT ends when it reaches either size. */
const INSERT_ROWS = 500;
const INSERT_CHARACTERS = 1 << 17;

/**
 * Yields a SQL script that recreates the tables, their rows and their indexes, in pieces to be
 * concatenated. It reads one snapshot. The last line of a complete dump is `-- End of dump`.
 * @throws FERRIS_SQL_INVALID for an unknown table, and FERRIS_UNSUPPORTED for text or a name that
 *   PostgreSQL cannot store
 */
export async function* dumpSql(
  sql: SqlDatabase,
  options?: DumpSqlOptions,
): AsyncGenerator<string, void, void> {
  const { dialect: name = 'sqlite', tables } = optionsOf('dumpSql', options, OPTIONS);
  const dialect = DIALECTS.get(name);
  if (dialect === undefined) throw invalid("dialect must be 'sqlite' or 'postgresql'");
  if (tables !== undefined && !Array.isArray(tables))
    throw invalid('tables must be an array of table names');
  for await (const { rows } of streamSteps(sql, (context) => dump(context, dialect, tables)))
    yield rows.join('');
}

function* dump(context: SqlContext, dialect: Dialect, names?: readonly string[]): Steps<void> {
  const all = yield* listTables(context);
  const tables = parentsFirst(names ? selectTables(all, names) : all);
  yield* emitLines(dialect.prologue(tables));
  for (const table of tables) {
    yield* emitLines(dialect.create(table));
    yield* dumpRows(table, dialect);
  }
  yield* emitLines([...tables.flatMap((table) => dialect.finish(table)), '-- End of dump']);
}

/**
 * Orders tables so that each follows those it refers to, and spells its references as they are
 * declared, because a quoted name is case-sensitive in PostgreSQL.
 */
function parentsFirst(tables: readonly Table[]): Table[] {
  const ordered: Table[] = [];
  const visited = new Set<Table>();
  function visit(table: Table): void {
    if (visited.has(table)) return;
    visited.add(table);
    const foreignKeys = table.foreignKeys.map((key) => {
      const parent = tables.find(({ name }) => foldName(name) === foldName(key.parent));
      if (parent === undefined)
        throw invalid(
          `${quoteName(table.name)} refers to ${quoteName(key.parent)}; dump both tables`,
        );
      visit(parent);
      const parentColumns = key.parentColumns.map(
        (name) => parent.columns[findColumn(parent, name)]!.name,
      );
      return { ...key, parent: parent.name, parentColumns };
    });
    ordered.push({ ...table, foreignKeys });
  }
  tables.forEach(visit);
  return ordered;
}

function* dumpRows(table: Table, dialect: Dialect): Steps<void> {
  const names = quoteNames(visibleColumns(table).map(({ name }) => name));
  const head = `INSERT INTO ${quoteName(table.name)} (${names}) VALUES\n`;
  const maySplit = !dialect.needsOneInsert(table);
  const decode = rowDecoder(table);
  let rows = 0;
  let characters = 0;

  function* append(row: Row): Generator<string> {
    const literals = table.columns.flatMap((column, position) =>
      column.hidden ? [] : dialect.literal(row[position]!, table, column),
    );
    const tuple = `(${literals.join(', ')})`;
    yield (rows === 0 ? head : ',\n') + tuple;
    rows++;
    characters += tuple.length;
    if (!maySplit || (rows < INSERT_ROWS && characters < INSERT_CHARACTERS)) return;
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
