// The dialect of a dump for SQLite, which FerrisDB also loads.
//
// Parent tables come first, and a table that refers to itself has one INSERT, so foreign keys usually
// hold after every statement. Otherwise, the dump turns them off, and must run on one connection.

import { utf8 } from '../../base/bytes.ts';
import type { SqlContext } from '../context.ts';
import { DEFAULT_LIMITS } from '../limits.ts';
import { foreignKeyViolations } from '../modify/foreign-key-check.ts';
import { readCounter } from '../modify/ids.ts';
import { WRITE_OVERHEAD_BYTES } from '../modify/pending-writes.ts';
import { type Steps, scanAll } from '../requests.ts';
import { dataPrefix, prefixRange } from '../storage/keys.ts';
import { rowDecoder } from '../storage/rows.ts';
import { referencedKey, type Table } from '../storage/schema.ts';
import { canBeStrict, indexSql, tableSql, viewSql } from '../storage/schema-sql.ts';
import { SYNTAX_LIMITS } from '../syntax/parser.ts';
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
    const sequence = table.autoincrement && (yield* readCounter(context, table));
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
  const isEnforced = yield* canEnforceForeignKeys(context, tables);
  if (!isEnforced) epilogue.push('PRAGMA foreign_keys = ON;');
  const prologue = isEnforced ? [] : SUSPEND_FOREIGN_KEYS;
  return {
    prologue,
    tables: tables.map((table) => planTable(table, isEnforced)),
    epilogue,
    literal,
  };
}

/** Reports whether the tables can be loaded in this order while foreign keys are on. */
function* canEnforceForeignKeys(context: SqlContext, tables: readonly Table[]): Steps<boolean> {
  const created = new Map<string, Table>();
  for (const table of tables) {
    created.set(table.name, table);
    for (const foreignKey of table.foreignKeys) {
      const parent = created.get(foreignKey.parent);
      if (!parent || foreignKey.unmatched || !referencedKey(parent, foreignKey)) return false;
    }
    if (refersToItself(table) && !(yield* fitsOneInsert(context, table))) return false;
    let hasViolations = false;
    yield* foreignKeyViolations(context, table, () => {
      hasViolations = true;
    });
    if (hasViolations) return false;
  }
  return true;
}

function refersToItself({ name, foreignKeys }: Table): boolean {
  return foreignKeys.some(({ parent }) => parent === name);
}

/** Reports whether an INSERT of all rows stays well within the limits on its text and its writes. */
function* fitsOneInsert({ prefix, limits }: SqlContext, table: Table): Steps<boolean> {
  const { source, prefix: rowPrefix } = table.primaryKey;
  const decode = rowDecoder(table);
  let characters = 0;
  yield* scanAll(source, prefixRange(rowPrefix), (page) => {
    for (const [key, value] of page)
      characters += decode(key, value).map(literal).join(', ').length;
  });
  if (characters > SYNTAX_LIMITS.length / 2) return false;
  let bytes = 0;
  yield* scanAll(source, prefixRange(dataPrefix(prefix, table.id)), (page) => {
    for (const [key, value] of page) bytes += WRITE_OVERHEAD_BYTES + key.length + value.length;
  });
  return bytes <= Math.min(limits.writeBytesMax, DEFAULT_LIMITS.writeBytesMax) / 2;
}

export function planTable(table: Table, enforcesForeignKeys: boolean): TablePlan {
  const indexes = createdIndexes(table).map((index) => `${indexSql(table, index)};`);
  return {
    table,
    create: [`${tableSql(table, canBeStrict(table))};`, ...indexes],
    columns: visibleColumns(table).filter(({ generated }) => generated === undefined),
    needsOneInsert: enforcesForeignKeys && refersToItself(table),
  };
}

export function literal(value: SqlValue): string {
  if (typeof value === 'string' && CONTROL.test(value))
    return `CAST(${formatLiteral(utf8(value))} AS TEXT)`;
  if (typeof value !== 'number' || !Number.isFinite(value)) return formatLiteral(value);
  const digits = String(value);
  return /[.e]/.test(digits) ? digits : `${digits}.0`;
}
