// The dialect of a dump for SQLite, which FerrisDB also loads.
//
// As in `sqlite3 .dump`, foreign keys are off while the rows load. No order would satisfy them all:
// tables and rows can refer to each other in a cycle, and a row may already lack its parent.

import { utf8 } from '../../base/bytes.ts';
import { readSequence } from '../change/sequences.ts';
import type { SqlContext } from '../context.ts';
import type { Steps } from '../requests.ts';
import type { Table } from '../storage/schema.ts';
import { canBeStrict, indexSql, tableSql, viewSql } from '../storage/schema-sql.ts';
import { readSetting, STORED_SETTINGS } from '../system/settings.ts';
import { formatLiteral } from '../values/format.ts';
import type { SqlValue } from '../values/value.ts';
import {
  createdIndexes,
  type DumpPlan,
  type DumpSchema,
  type TablePlan,
  visibleColumns,
} from './dialect.ts';

/** NUL would end the statement, and the sqlite3 shell drops a carriage return before a newline. */
const CONTROL = /[^\P{Cc}\n\t]/u;

/** Inside the caller's transaction, the first statement has no effect, but the second does. */
const SUSPEND_FOREIGN_KEYS = ['PRAGMA foreign_keys = OFF;', 'PRAGMA defer_foreign_keys = ON;'];

export function* planForSqlite(
  context: SqlContext,
  { tables, views, isPartial }: DumpSchema,
): Steps<DumpPlan> {
  const epilogue: string[] = [];
  for (const table of tables) {
    const sequence = table.autoincrement && (yield* readSequence(context, table));
    if (sequence === undefined) continue;
    epilogue.push(
      `DELETE FROM sqlite_sequence WHERE name = ${literal(table.name)};`,
      `INSERT INTO sqlite_sequence VALUES (${literal(table.name)}, ${sequence});`,
    );
  }
  for (const view of views) epilogue.push(`${viewSql(view)};`);
  for (const name of isPartial ? [] : STORED_SETTINGS) {
    const value = yield* readSetting(context, name);
    if (value !== 0n) epilogue.push(`PRAGMA ${name} = ${value};`);
  }
  const hasForeignKeys = tables.some(({ foreignKeys }) => foreignKeys.length > 0);
  if (hasForeignKeys) epilogue.push('PRAGMA foreign_keys = ON;');
  const prologue = hasForeignKeys ? SUSPEND_FOREIGN_KEYS : [];
  return { prologue, tables: tables.map(planTable), epilogue, literal };
}

function planTable(table: Table): TablePlan {
  const indexes = createdIndexes(table).map((index) => `${indexSql(table, index)};`);
  return {
    table,
    create: [`${tableSql(table, canBeStrict(table))};`, ...indexes],
    columns: visibleColumns(table).filter(({ generated }) => generated === undefined),
  };
}

function literal(value: SqlValue): string {
  if (typeof value === 'string' && CONTROL.test(value))
    return `CAST(${formatLiteral(utf8(value))} AS TEXT)`;
  if (typeof value !== 'number' || !Number.isFinite(value)) return formatLiteral(value);
  const digits = String(value);
  return /[.e]/.test(digits) ? digits : `${digits}.0`;
}
