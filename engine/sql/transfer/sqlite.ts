// The dialect of a dump for SQLite, which FerrisDB also loads.

import { utf8 } from '../../base/bytes.ts';
import { type Column, foldName, type Table } from '../storage/schema.ts';
import { formatLiteral } from '../values/format.ts';
import {
  checkClause,
  createIndexes,
  createTable,
  type Dialect,
  foreignKeyClauses,
  isGenerated,
  keyClauses,
  visibleColumns,
} from './dialect.ts';
import { quoteName } from './quote.ts';

/** NUL would end the statement, and the sqlite3 shell drops a carriage return before a newline. */
const CONTROL = /[^\P{Cc}\n\t]/u;

export const SQLITE: Dialect = {
  prologue: () => [],

  create(table) {
    const clauses = [
      ...visibleColumns(table).map((column) => columnClause(table, column)),
      ...keyClauses(table, true),
      ...table.checks.map(({ name, sql }) => checkClause(name, sql)),
      ...foreignKeyClauses(table),
    ];
    return [createTable(table, clauses, ' STRICT'), ...createIndexes(table)];
  },

  finish: () => [],

  literal(value) {
    if (typeof value === 'string' && CONTROL.test(value))
      return `CAST(${formatLiteral(utf8(value))} AS TEXT)`;
    if (typeof value !== 'number' || !Number.isFinite(value)) return formatLiteral(value);
    const digits = String(value);
    return /[.e]/.test(digits) ? digits : `${digits}.0`;
  },

  // Foreign keys are checked at the end of a statement, and a row may refer to a later one.
  needsOneInsert: ({ name, foreignKeys }) =>
    foreignKeys.some(({ parent }) => foldName(parent) === foldName(name)),
};

function columnClause(table: Table, column: Column): string {
  const { parts } = table.primaryKey;
  const isKey = parts.length === 1 && table.columns[parts[0]!.column] === column;
  // SQLite generates IDs for a key whose type is spelled INTEGER, but not for one spelled INT.
  const isPlainKey = isKey && column.type === 'INTEGER' && !isGenerated(table, column);
  let clause = `${quoteName(column.name)} ${isPlainKey ? 'INT' : column.type}`;
  if (column.notNull) clause += ' NOT NULL';
  if (column.defaultSql !== undefined) clause += ` DEFAULT ${parenthesized(column.defaultSql)}`;
  return clause;
}

/** SQLite requires parentheses around a default that is not a literal. */
function parenthesized(operand: string): string {
  return operand.startsWith('(') ? operand : `(${operand})`;
}
