// Writes the CREATE statement of a table, an index or a view, for sqlite_master and for dumps. The
// text is derived from the descriptor, so ALTER TABLE has no second copy of the schema to update.
// Both SQLite and FerrisDB accept the statements, which have no final semicolon.

import { SqlError } from '../errors.ts';
import type { CreateTable } from '../syntax/ast.ts';
import { parse } from '../syntax/parse.ts';
import { quoteName, quoteNames } from '../transfer/quote.ts';
import {
  type Column,
  constraintIndexName,
  declaredKey,
  type ForeignKey,
  type Index,
  type Table,
  type View,
} from './schema.ts';

/** SQLite allows these words as names, except in a type. */
const JOIN_WORD = /\b(CROSS|FULL|INDEXED|INNER|LEFT|NATURAL|OUTER|RIGHT)\b/i;

/** Reports whether SQLite accepts the table as STRICT, and stores the same values in it. */
export function canBeStrict(table: Table): boolean {
  const hasStrictTypes = table.columns.every(({ declaredType = 'INT' }) => declaredType === 'INT');
  const key = declaredKey(table)?.parts ?? [];
  const keyAllowsNull = key.some(({ column }) => !table.columns[column]?.notNull);
  return table.strict === true || (hasStrictTypes && !keyAllowsNull);
}

export function tableSql(table: Table, strict: boolean = table.strict === true): string {
  const keys = [table.primaryKey, ...table.indexes];
  const clauses = [
    ...table.columns.filter(({ hidden }) => !hidden).map((column) => columnSql(table, column)),
    ...keys.flatMap((index) => keyClause(table, index) ?? []),
    ...table.checks.map(({ name, sql }) => named(name, `CHECK (${sql})`)),
    ...table.foreignKeys.map((foreignKey) => foreignKeySql(table, foreignKey)),
  ];
  const options = [
    ...(strict ? [' STRICT'] : []),
    ...(table.withoutRowid ? [' WITHOUT ROWID'] : []),
  ];
  return `CREATE TABLE ${quoteName(table.name)} (\n  ${clauses.join(',\n  ')}\n)${options.join(',')}`;
}

export function indexSql(table: Table, index: Index): string {
  const kind = index.unique ? 'UNIQUE INDEX' : 'INDEX';
  const target = `${quoteName(table.name)} (${partsSql(table, index)})`;
  const where = index.whereSql === undefined ? '' : ` WHERE ${index.whereSql}`;
  return `CREATE ${kind} ${quoteName(index.name)} ON ${target}${where}`;
}

export function viewSql({ name, columnNames, sql }: View): string {
  const columns = columnNames === undefined ? '' : ` (${quoteNames(columnNames)})`;
  return `CREATE VIEW ${quoteName(name)}${columns} AS ${sql}`;
}

/** Returns the name of a column's type. It is empty if the column was declared without a type. */
export function typeName(table: Table, column: Column): string {
  // SQLite generates IDs for a key whose type is spelled INTEGER, but not for one spelled INT.
  const isPlainKey = isWholeKey(table, column) && !table.generatesIds && !table.withoutRowid;
  return column.declaredType ?? (isPlainKey && column.type === 'INTEGER' ? 'INT' : column.type);
}

function isWholeKey({ columns, primaryKey: { parts } }: Table, column: Column): boolean {
  return parts.every((part) => columns[part.column] === column);
}

function columnSql(table: Table, column: Column): string {
  const { name, notNull, defaultSql, collation, generated } = column;
  let sql = `${quoteName(name)} ${typeSql(typeName(table, column))}`.trimEnd();
  // ORMs look for AUTOINCREMENT in the definition of the column.
  if (table.autoincrement && isWholeKey(table, column))
    sql += ` PRIMARY KEY${conflictSql(table.primaryKey)} AUTOINCREMENT`;
  if (generated)
    sql += ` GENERATED ALWAYS AS (${generated.sql}) ${generated.stored ? 'STORED' : 'VIRTUAL'}`;
  if (notNull) sql += ` NOT NULL${conflictSql(column)}`;
  // SQLite requires parentheses around a default that is not a literal.
  if (defaultSql) sql += ` DEFAULT ${defaultSql.startsWith('(') ? defaultSql : `(${defaultSql})`}`;
  if (collation) sql += ` COLLATE ${quoteName(collation)}`;
  return sql;
}

/** Any text can be the name of a type, so a name that would not parse as itself is quoted. */
function typeSql(name: string): string {
  try {
    const { columns } = parse(`CREATE TABLE t (c ${name})`) as CreateTable;
    if (columns[0]?.typeName === name && !JOIN_WORD.test(name)) return name;
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
  }
  return quoteName(name);
}

function keyClause(table: Table, index: Index): string | undefined {
  const columns = `(${partsSql(table, index)})${conflictSql(index)}`;
  if (index === declaredKey(table) && !table.autoincrement) return `PRIMARY KEY ${columns}`;
  if (index.origin !== 'constraint') return undefined;
  const isNamed = index.name !== constraintIndexName(table, index);
  return named(isNamed ? index.name : undefined, `UNIQUE ${columns}`);
}

function conflictSql({ onConflict }: Column | Index): string {
  return onConflict ? ` ON CONFLICT ${onConflict}` : '';
}

function partsSql(table: Table, { parts }: Index): string {
  const terms = parts.map(({ column: position, expressionSql, collation, descending }) => {
    const column = table.columns[position];
    let sql = column === undefined ? `${expressionSql}` : quoteName(column.name);
    if (collation !== column?.collation)
      sql = `${column === undefined ? `(${sql})` : sql} COLLATE ${collation ?? 'BINARY'}`;
    return descending ? `${sql} DESC` : sql;
  });
  return terms.join(', ');
}

export function foreignKeySql(table: Table, foreignKey: ForeignKey): string {
  const { name, columns, parent, parentColumns, onDelete, onUpdate, deferred } = foreignKey;
  const names = columns.map((column) => (table.columns[column] as Column).name);
  let sql = `FOREIGN KEY (${quoteNames(names)}) REFERENCES ${quoteName(parent)}`;
  if (parentColumns.length > 0) sql += ` (${quoteNames(parentColumns)})`;
  if (onDelete !== 'NO ACTION') sql += ` ON DELETE ${onDelete}`;
  if (onUpdate !== 'NO ACTION') sql += ` ON UPDATE ${onUpdate}`;
  if (deferred) sql += ' DEFERRABLE INITIALLY DEFERRED';
  return named(name, sql);
}

function named(name: string | undefined, constraint: string): string {
  return name === undefined ? constraint : `CONSTRAINT ${quoteName(name)} ${constraint}`;
}
