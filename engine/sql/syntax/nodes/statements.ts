// The nodes of schema changes, and of complete statements.

import type { ColumnType } from '../../values/value.ts';
import type { Delete, Insert, Update } from './changes.ts';
import type { Name, Node, Select, SourceExpression } from './queries.ts';

// Schema changes

export interface ColumnDefinition extends Node {
  readonly name: Name;
  readonly type: ColumnType;
  /** The type as written, in uppercase. Only a key that is spelled INTEGER gets generated IDs. */
  readonly typeName: string;
  readonly notNull: boolean;
  /** A constant expression. `parseExpression(text)` parses it again. */
  readonly default?: SourceExpression | undefined;
}

export interface IndexedColumn extends Node {
  readonly name: Name;
  readonly descending: boolean;
}

export type ForeignKeyAction = 'NO ACTION' | 'RESTRICT' | 'CASCADE' | 'SET NULL' | 'SET DEFAULT';

/** How a constraint resolves a conflict if the statement has no OR clause. The default is ABORT. */
export type ConflictClause = 'IGNORE' | 'REPLACE';

/** A constraint, whether it was written on a column or on the table. */
export type Constraint = Node & { readonly name?: Name | undefined } & (
    | { readonly kind: 'primary-key'; readonly columns: readonly IndexedColumn[] }
    | { readonly kind: 'unique'; readonly columns: readonly IndexedColumn[] }
    | { readonly kind: 'check'; readonly condition: SourceExpression }
    | {
        readonly kind: 'foreign-key';
        readonly columns: readonly Name[];
        readonly parent: Name;
        /** Absent if the constraint refers to the parent's primary key. */
        readonly parentColumns?: readonly Name[] | undefined;
        /** The events whose action is RESTRICT instead of NO ACTION. */
        readonly restricts: readonly ('DELETE' | 'UPDATE')[];
      }
  );

export interface CreateTable extends Node {
  readonly kind: 'create-table';
  readonly ifNotExists: boolean;
  readonly name: Name;
  readonly columns: readonly ColumnDefinition[];
  readonly constraints: readonly Constraint[];
}

export interface CreateIndex extends Node {
  readonly kind: 'create-index';
  readonly ifNotExists: boolean;
  readonly unique: boolean;
  readonly name: Name;
  readonly table: Name;
  readonly columns: readonly IndexedColumn[];
}

export interface Drop extends Node {
  readonly kind: 'drop-table' | 'drop-index';
  readonly ifExists: boolean;
  readonly name: Name;
}

export interface AddColumn extends Node {
  readonly kind: 'add-column';
  readonly table: Name;
  readonly column: ColumnDefinition;
  readonly constraints: readonly Constraint[];
}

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
  | CreateTable
  | CreateIndex
  | Drop
  | AddColumn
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
