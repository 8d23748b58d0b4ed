// Tables, columns and indexes as the planner and the executor see them. These objects are
// immutable: a schema change stores a new descriptor (catalog.ts), which decodes to a new `Table`.
//
// A table is stored in the order of its primary key, so the primary key is described as an index
// too. A table that declares no primary key gets a hidden INTEGER column as its key.

import type { Source } from '../requests.ts';
import type { ColumnType, SqlValue } from '../values/value.ts';

export interface Column {
  readonly name: string;
  readonly type: ColumnType;
  readonly notNull: boolean;
  /** True for the key of a table without a primary key. Statements cannot name it; `*` omits it. */
  readonly hidden: boolean;
  /** The SQL text of the DEFAULT expression. */
  readonly defaultSql?: string;
  /** The column's value in rows that were written before ADD COLUMN added it. */
  readonly missing: SqlValue;
}

/** One column of a key. NULL sorts first in an ascending column, and last in a descending one. */
export interface KeyPart {
  /** The column's position in `Table.columns`, and therefore in a row. */
  readonly column: number;
  readonly type: ColumnType;
  readonly descending: boolean;
}

/** Writers maintain an index in both states, but queries may use only a readable one. */
export type IndexState = 'write-only' | 'readable';

/** A secondary index or a primary key. Entries with equal `parts` are in primary key order. */
export interface Index {
  /** Zero for the primary key. */
  readonly id: number;
  readonly name: string;
  readonly parts: readonly KeyPart[];
  readonly unique: boolean;
  readonly state: IndexState;
  /** The origin of the index: PRIMARY KEY, a UNIQUE constraint or CREATE INDEX. */
  readonly origin: 'primary key' | 'constraint' | 'statement';
  /** The prefix of every key in the index. */
  readonly prefix: Uint8Array;
  readonly source: Source;
}

export interface ForeignKey {
  /** Positions of the referencing columns. */
  readonly columns: readonly number[];
  /** The name of the referenced table. */
  readonly parent: string;
  /** The names of the referenced columns, in the order of `columns`. */
  readonly parentColumns: readonly string[];
  /** The events whose action is RESTRICT, which applies as each row changes. */
  readonly restricts: readonly ('DELETE' | 'UPDATE')[];
}

export interface Check {
  readonly name?: string;
  /** The SQL text of the condition. */
  readonly sql: string;
}

export interface Table {
  readonly id: number;
  readonly name: string;
  /** A row has one value for each column, including a hidden one. */
  readonly columns: readonly Column[];
  /** The index whose entries are the rows themselves. */
  readonly primaryKey: Index;
  /** Secondary indexes, oldest first. A query must skip those that are not readable. */
  readonly indexes: readonly Index[];
  /** The highest index ID ever assigned. IDs are not reused, so a build can detect DROP INDEX. */
  readonly lastIndexId: number;
  /** True if the primary key is one INTEGER column that gets a generated ID in place of NULL. */
  readonly generatesIds: boolean;
  readonly checks: readonly Check[];
  readonly foreignKeys: readonly ForeignKey[];
  /** The names of the tables that have a foreign key to this table. */
  readonly referencedBy: readonly string[];
}

/** Returns the form in which names are compared. As in SQLite, only ASCII letters are folded. */
export function foldName(name: string): string {
  for (let i = 0; i < name.length; i++)
    if (name.charCodeAt(i) > 0x7f) return name.replace(/[A-Z]+/g, (run) => run.toLowerCase());
  return name.toLowerCase();
}

/** Returns the position of the visible column with this name, or -1. */
export function findColumn(table: Pick<Table, 'columns'>, name: string): number {
  const folded = foldName(name);
  return table.columns.findIndex((column) => !column.hidden && foldName(column.name) === folded);
}

/** Returns the index that CREATE INDEX created with this name. */
export function findIndex(table: Table, name: string): Index | undefined {
  const folded = foldName(name);
  return table.indexes.find(
    (index) => index.origin === 'statement' && foldName(index.name) === folded,
  );
}

/** Returns the names of the columns of a key. */
export function columnNames(table: Pick<Table, 'columns'>, parts: readonly KeyPart[]): string[] {
  return parts.map(({ column }) => (table.columns[column] as Column).name);
}

/** Returns the primary key or readable unique index that has exactly these columns, in any order. */
export function findUniqueKey(table: Table, columns: readonly number[]): Index | undefined {
  return [table.primaryKey, ...table.indexes].find(
    ({ unique, state, parts }) =>
      unique &&
      state === 'readable' &&
      parts.length === columns.length &&
      parts.every(({ column }) => columns.includes(column)) &&
      columns.every((column) => parts.some((part) => part.column === column)),
  );
}
