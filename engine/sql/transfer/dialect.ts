// The SQL dialect of the database that will load a dump.

import type { Column, Index, Table } from '../storage/schema.ts';
import type { SqlValue } from '../values/value.ts';
import { quoteName, quoteNames } from './quote.ts';

export interface Dialect {
  /** Returns the statements that start a dump. @throws FERRIS_UNSUPPORTED for an unusable schema */
  prologue(tables: readonly Table[]): string[];
  /** Returns the statements that precede a table's rows. */
  create(table: Table): string[];
  /** Returns the statements that follow the rows of all tables. */
  finish(table: Table): string[];
  /** @throws FERRIS_UNSUPPORTED for a value that the database cannot store */
  literal(value: SqlValue, table: Table, column: Column): string;
  /** Reports whether all rows of the table must be inserted by one statement. */
  needsOneInsert(table: Table): boolean;
}

export function visibleColumns(table: Table): Column[] {
  return table.columns.filter(({ hidden }) => !hidden);
}

/** Reports whether a visible column gets a generated ID in place of NULL. */
export function isGenerated(table: Table, column: Column): boolean {
  return table.generatesIds && table.columns[table.primaryKey.parts[0]!.column] === column;
}

/** Returns the PRIMARY KEY and UNIQUE clauses. PostgreSQL does not allow DESC in them. */
export function keyClauses(table: Table, withDirections: boolean): string[] {
  const hasKey = !table.columns.some(({ hidden }) => hidden);
  const unique = table.indexes.filter(({ origin }) => origin === 'constraint');
  return [
    ...(hasKey ? [`PRIMARY KEY (${keyList(table, table.primaryKey, withDirections)})`] : []),
    ...unique.map((index) => `UNIQUE (${keyList(table, index, withDirections)})`),
  ];
}

export function foreignKeyClauses(table: Table): string[] {
  return table.foreignKeys.map(({ columns, parent, parentColumns, onDelete, onUpdate }) => {
    const names = columns.map((column) => table.columns[column]!.name);
    const actions = [` ON DELETE ${onDelete}`, ` ON UPDATE ${onUpdate}`]
      .filter((clause) => !clause.endsWith('NO ACTION'))
      .join('');
    return `FOREIGN KEY (${quoteNames(names)}) REFERENCES ${quoteName(parent)} (${quoteNames(parentColumns)})${actions}`;
  });
}

export function checkClause(name: string | undefined, condition: string): string {
  return `${name === undefined ? '' : `CONSTRAINT ${quoteName(name)} `}CHECK (${condition})`;
}

/** Returns the CREATE INDEX statements. An index that is still being built is omitted. */
export function createIndexes(table: Table): string[] {
  return table.indexes
    .filter(({ origin, state }) => origin === 'statement' && state === 'readable')
    .map((index) => {
      const kind = index.unique ? 'UNIQUE INDEX' : 'INDEX';
      return `CREATE ${kind} ${quoteName(index.name)} ON ${quoteName(table.name)} (${keyList(table, index, true)});`;
    });
}

export function createTable(table: Table, clauses: readonly string[], suffix = ''): string {
  return `CREATE TABLE ${quoteName(table.name)} (\n  ${clauses.join(',\n  ')}\n)${suffix};`;
}

function keyList(table: Table, { parts }: Index, withDirections: boolean): string {
  return parts
    .map(({ column, descending }) => {
      const name = quoteName(table.columns[column]!.name);
      return descending && withDirections ? `${name} DESC` : name;
    })
    .join(', ');
}
