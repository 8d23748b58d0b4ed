// Tables, columns and indexes as the planner and the executor see them. These objects are
// immutable: a schema change stores a new descriptor (catalog.ts), which decodes to a new `Table`.
//
// A table is stored in the order of its primary key, so the primary key is described as an index
// too. A table that declares no primary key gets a hidden INTEGER column as its key. So does a
// table whose primary key is flexible or collated, because such a key cannot be decoded to the
// values that were stored (key-parts.ts). A unique index then enforces the declared key.

import { invalid } from '../errors.ts';
import type { Source } from '../requests.ts';
import type { ConflictClause, ForeignKeyAction, Name, Select } from '../syntax/ast.ts';
import type { Affinity } from '../values/affinity.ts';
import type { Collation } from '../values/collation.ts';
import type { ColumnType, SqlValue } from '../values/value.ts';

export interface Column {
  readonly name: string;
  /** The column's affinity, which is BLOB if it converts nothing. */
  readonly type: Affinity;
  /** Set if the column also stores values that cannot be converted to `type`. */
  readonly flexible?: true;
  /** The type as written, unless that is `type` itself. It is empty for a column without a type. */
  readonly declaredType?: string;
  /** Absent for BINARY. */
  readonly collation?: Collation;
  readonly notNull: boolean;
  /** Set if a generated ID, which is never NULL in any case, was declared NOT NULL. */
  readonly declaredNotNull?: true;
  /** The ON CONFLICT clause of NOT NULL. */
  readonly onConflict?: ConflictClause;
  /** True for the key of a table without a primary key. Statements cannot name it; `*` omits it. */
  readonly hidden: boolean;
  /** The SQL text of the DEFAULT expression. */
  readonly defaultSql?: string;
  /** The expression of a generated column. Rows store its value even if it is declared VIRTUAL. */
  readonly generated?: { readonly sql: string; readonly stored: boolean };
  /** The column's value in rows that were written before ADD COLUMN added it. */
  readonly missing: SqlValue;
}

/** One column of a key. NULL sorts first in an ascending column, and last in a descending one. */
export interface KeyPart {
  /** The column's position in `Table.columns`, and therefore in a row, or -1 for an expression. */
  readonly column: number;
  /** ANY for a flexible column or an expression. */
  readonly type: ColumnType | 'ANY';
  readonly descending: boolean;
  /** The SQL text of the expression, without its outer COLLATE. */
  readonly expressionSql?: string;
  /** The collation of the key, whether it is explicit or the column's. Absent for BINARY. */
  readonly collation?: Collation;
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
  /** The SQL text of a partial index's condition. */
  readonly whereSql?: string;
  /** The ON CONFLICT clause of the constraint. */
  readonly onConflict?: ConflictClause;
  /** The prefix of every key in the index. */
  readonly prefix: Uint8Array;
  readonly source: Source;
}

export interface ForeignKey {
  /** Positions of the referencing columns. */
  readonly columns: readonly number[];
  /** The name of the referenced table. If that table exists, this is exactly its `name`. */
  readonly parent: string;
  /** The names of the referenced columns, in the order of `columns`, or none for the primary key. */
  readonly parentColumns: readonly string[];
  readonly onDelete: ForeignKeyAction;
  readonly onUpdate: ForeignKeyAction;
  /** True if the constraint is checked at the commit instead of after each statement. */
  readonly deferred: boolean;
  readonly name?: string;
  /** Set if the parent may lack a unique key of the same types. */
  readonly unmatched?: true;
}

export interface Check {
  readonly name?: string;
  /** The SQL text of the condition. */
  readonly sql: string;
}

/** Identifies the unfinished load or import that created a table or a view (load-marks.ts). */
export interface LoadMark {
  readonly id: string;
  /** The time in ISO 8601 format. */
  readonly started: string;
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
  readonly autoincrement?: true;
  readonly withoutRowid?: true;
  /** Set for a table that must be dropped before its transaction commits. */
  readonly temporary?: true;
  /** Set if the table was declared STRICT. */
  readonly strict?: true;
  /** The positions in a row's stored value that belonged to dropped columns, in ascending order. */
  readonly droppedFields?: readonly number[];
  readonly load?: LoadMark;
}

export interface View {
  readonly kind: 'view';
  readonly name: string;
  /** The names in `CREATE VIEW v (a, b)`. Otherwise, the query names the columns. */
  readonly columnNames?: readonly string[];
  /** The SQL text of the query, to which the spans in `select` refer. */
  readonly sql: string;
  readonly select: Select;
  /** Views and tables are numbered together, in the order of their creation. */
  readonly id: number;
  /** The tables that have a foreign key to this name, which only a table can satisfy. */
  readonly referencedBy: readonly string[];
  readonly load?: LoadMark;
}

/** Takes the place of a table that does not exist, for as long as foreign keys refer to it. */
export interface MissingTable {
  readonly kind: 'missing';
  readonly name: string;
  readonly referencedBy: readonly string[];
}

/** The catalog entry for a name. */
export type Descriptor = Table | View | MissingTable;

/** An index without the fields that are derived from the others. */
export type IndexDefinition = Omit<Index, 'prefix' | 'source'>;

/** A table without derived fields. Every `Table` is also a definition. */
export interface TableDefinition extends Omit<Table, 'primaryKey' | 'indexes'> {
  readonly primaryKey: IndexDefinition;
  readonly indexes: readonly IndexDefinition[];
}

export type NamedColumns = Pick<Table, 'name' | 'columns'>;

/** Returns the form in which names are compared. As in SQLite, only ASCII letters are folded. */
export function foldName(name: string): string {
  return name.replace(/[A-Z]+/g, (run) => run.toLowerCase());
}

/** Returns the position of the visible column with this name, or -1. */
export function findColumn(table: Pick<Table, 'columns'>, name: string): number {
  const folded = foldName(name);
  return table.columns.findIndex((column) => !column.hidden && foldName(column.name) === folded);
}

/** Returns the position of a column. @throws FERRIS_SQL_INVALID if there is no such column */
export function requireColumn(table: NamedColumns, name: Name): number {
  const column = findColumn(table, name.text);
  if (column >= 0) return column;
  throw invalid(`table ${table.name} has no column named ${name.text}`, name.span);
}

/** Returns the index that CREATE INDEX created with this name. */
export function findIndex(table: Table, name: string): Index | undefined {
  const folded = foldName(name);
  return table.indexes.find(
    (index) => index.origin === 'statement' && foldName(index.name) === folded,
  );
}

/** Returns the name of each column of a key, or the text of its expression. */
export function columnNames(table: Pick<Table, 'columns'>, parts: readonly KeyPart[]): string[] {
  return parts.map((part) => part.expressionSql ?? (table.columns[part.column] as Column).name);
}

/** Returns the name of the index of a constraint that has no name of its own. */
export function constraintIndexName(
  table: NamedColumns,
  { origin, parts }: Pick<Index, 'origin' | 'parts'>,
): string {
  if (origin === 'primary key') return `${table.name}_pkey`;
  return [table.name, ...columnNames(table, parts), 'key'].join('_');
}

/** Returns text that two constraints share if they have the same columns and collations. */
export function keyIdentity(parts: readonly KeyPart[]): string {
  return parts.map(({ column, collation }) => `${column} ${collation}`).join();
}

/** Reports whether an index contains every row, and no expressions. */
export function isPlainIndex({ parts, whereSql }: IndexDefinition): boolean {
  return whereSql === undefined && parts.every(({ column }) => column >= 0);
}

/** Returns the index that enforces the PRIMARY KEY constraint, if the table declares one. */
export function declaredKey({ columns, primaryKey, indexes }: Table): Index | undefined {
  const isHidden = primaryKey.parts.some(({ column }) => columns[column]?.hidden);
  return isHidden ? indexes.find(({ origin }) => origin === 'primary key') : primaryKey;
}

/**
 * Returns the primary key or readable unique index that has exactly these columns, in any order.
 * The index must contain every row, and use the collations of the columns.
 */
export function findUniqueKey(table: Table, columns: readonly number[]): Index | undefined {
  const isWanted = ({ column, collation }: KeyPart): boolean =>
    columns.includes(column) && collation === table.columns[column]?.collation;
  return [table.primaryKey, ...table.indexes].find(
    (index) =>
      index.unique &&
      index.state === 'readable' &&
      isPlainIndex(index) &&
      index.parts.length === columns.length &&
      index.parts.every(isWanted) &&
      columns.every((column) => index.parts.some((part) => part.column === column)),
  );
}

/**
 * Returns the key of `parent` that a foreign key references, and the positions of its columns in
 * the order of `foreignKey.columns`. If there is none, SQLite reports a "foreign key mismatch".
 */
export function referencedKey(
  parent: Table,
  { columns, parentColumns }: ForeignKey,
): { index: Index; positions: number[] } | undefined {
  const named = parentColumns.map((name) => findColumn(parent, name));
  const index = named.length > 0 ? findUniqueKey(parent, named) : declaredKey(parent);
  if (index?.parts.length !== columns.length) return undefined;
  return { index, positions: named.length > 0 ? named : index.parts.map(({ column }) => column) };
}
