// The nodes of schema changes, and of complete statements.

import type { Collation } from '../../values/collation.ts';
import type { Delete, Insert, Update } from './changes.ts';
import type { Name, Node, Select, SourceExpression } from './queries.ts';

// Schema changes

export interface ColumnDefinition extends Node {
  readonly name: Name;
  /** The type as written, with its size. It is empty if the column has no type. */
  readonly typeName: string;
  readonly collation?: Collation | undefined;
  readonly notNull: boolean;
  /** The ON CONFLICT clause of NOT NULL. */
  readonly onConflict?: ConflictClause | undefined;
  readonly generated?: (SourceExpression & { readonly stored: boolean }) | undefined;
  /** A constant expression. `parseExpression(text)` parses it again. */
  readonly default?: SourceExpression | undefined;
}

/** A term of an index or a key. Its expression and its text exclude the outer COLLATE. */
export interface IndexedColumn extends SourceExpression {
  readonly collation?: Collation | undefined;
  readonly descending: boolean;
}

export type ForeignKeyAction = 'NO ACTION' | 'RESTRICT' | 'CASCADE' | 'SET NULL' | 'SET DEFAULT';

/** How a constraint resolves a conflict if the statement has no OR clause. The default is ABORT. */
export type ConflictClause = 'IGNORE' | 'REPLACE';

/** A constraint, whether it was written on a column or on the table. */
export type Constraint = KeyConstraint | CheckConstraint | ForeignKeyConstraint;

export interface KeyConstraint extends Node {
  readonly kind: 'primary-key' | 'unique';
  readonly name?: Name | undefined;
  readonly columns: readonly IndexedColumn[];
  /** True if the constraint is part of a column's definition. */
  readonly isOnColumn: boolean;
  readonly autoincrement: boolean;
  readonly onConflict?: ConflictClause | undefined;
}

interface CheckConstraint extends Node {
  readonly kind: 'check';
  readonly name?: Name | undefined;
  readonly condition: SourceExpression;
}

export interface ForeignKeyConstraint extends Node {
  readonly kind: 'foreign-key';
  readonly name?: Name | undefined;
  readonly columns: readonly Name[];
  readonly parent: Name;
  /** Absent if the constraint refers to the parent's primary key. */
  readonly parentColumns?: readonly Name[] | undefined;
  readonly onDelete: ForeignKeyAction;
  readonly onUpdate: ForeignKeyAction;
  readonly deferred: boolean;
}

export interface CreateTable extends Node {
  readonly kind: 'create-table';
  readonly temporary: boolean;
  readonly ifNotExists: boolean;
  readonly name: Name;
  readonly columns: readonly ColumnDefinition[];
  readonly constraints: readonly Constraint[];
  readonly strict: boolean;
  readonly withoutRowid: boolean;
}

export interface CreateTableAs extends Node {
  readonly kind: 'create-table-as';
  readonly temporary: boolean;
  readonly ifNotExists: boolean;
  readonly name: Name;
  readonly select: Select;
}

export interface CreateView extends Node {
  readonly kind: 'create-view';
  readonly ifNotExists: boolean;
  readonly name: Name;
  readonly columns?: readonly Name[] | undefined;
  /** The text of the query. */
  readonly query: string;
}

export interface CreateIndex extends Node {
  readonly kind: 'create-index';
  readonly ifNotExists: boolean;
  readonly unique: boolean;
  readonly name: Name;
  readonly table: Name;
  readonly columns: readonly IndexedColumn[];
  readonly where?: SourceExpression | undefined;
}

export interface Drop extends Node {
  readonly kind: 'drop-table' | 'drop-index' | 'drop-view' | 'drop-trigger';
  readonly ifExists: boolean;
  readonly name: Name;
}

export interface AddColumn extends Node {
  readonly kind: 'add-column';
  readonly table: Name;
  readonly column: ColumnDefinition;
  readonly constraints: readonly Constraint[];
}

export interface DropColumn extends Node {
  readonly kind: 'drop-column';
  readonly table: Name;
  readonly column: Name;
}

export interface RenameColumn extends Node {
  readonly kind: 'rename-column';
  readonly table: Name;
  readonly column: Name;
  readonly newName: Name;
}

export interface RenameTable extends Node {
  readonly kind: 'rename-table';
  readonly table: Name;
  readonly newName: Name;
}

export interface Analyze extends Node {
  readonly kind: 'analyze';
  /** A table or an index. It is undefined for the whole database. */
  readonly name?: Name | undefined;
}

/** REINDEX or VACUUM, which have no effect. */
export interface Maintenance extends Node {
  readonly kind: 'maintenance';
}

export type AlterTable = AddColumn | DropColumn | RenameColumn | RenameTable;

export type SchemaChange =
  | CreateTable
  | CreateTableAs
  | CreateIndex
  | CreateView
  | Drop
  | AlterTable
  | Analyze
  | Maintenance;

// Statements

/** EXPLAIN, EXPLAIN QUERY PLAN (a synonym) or EXPLAIN ANALYZE. */
export interface Explain extends Node {
  readonly kind: 'explain';
  readonly analyze: boolean;
  readonly statement: Select | Insert | Update | Delete;
}

export interface TransactionControl extends Node {
  readonly kind: 'begin' | 'commit' | 'rollback';
}

export interface SavepointControl extends Node {
  readonly kind: 'savepoint' | 'release' | 'rollback-to';
  readonly name: Name;
}

/** `PRAGMA name`, or with an argument, `PRAGMA name = argument` or `PRAGMA name(argument)`. */
export interface Pragma extends Node {
  readonly kind: 'pragma';
  readonly name: Name;
  /** A name, a string or a number, without quotes. */
  readonly argument?: string | undefined;
}

export type StatementBody =
  | Select
  | Insert
  | Update
  | Delete
  | SchemaChange
  | Explain
  | Pragma
  | SavepointControl
  | TransactionControl;

/** A complete statement. */
export type Statement = StatementBody & {
  /** The statement's text, without the final semicolon. */
  readonly text: string;
  /** One element for each parameter index: its name, or `undefined` if it is positional. */
  readonly parameters: readonly (string | undefined)[];
};
