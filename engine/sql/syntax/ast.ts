// The abstract syntax tree. Nodes are immutable plain data, so a parsed statement can be cached
// and run many times. Every node has a `span`, which can be passed to `SqlError` as the position.
//
// The parser normalizes alternative spellings, so that later stages see fewer cases:
//
//   a == b, a != b          a = b, a <> b
//   a ISNULL, a NOT NULL    a IS NULL, a IS NOT NULL (a binary operator with a NULL literal)
//   -5, TRUE, FALSE         the literals -5, 1 and 0
//   (a)                     a
//   LIMIT 10, 5             LIMIT 5 OFFSET 10
//   FROM (a JOIN b), c      a flat list of three tables
//   id INT PRIMARY KEY      a column definition and a table constraint

import type { Position } from '../errors.ts';
import type { ColumnType, SqlValue } from '../values/value.ts';

/** A range of the SQL text, from `offset` up to but not including `end`. */
export interface Span extends Position {
  readonly end: number;
}

interface Node {
  readonly span: Span;
}

/** An identifier. Names are case-insensitive, so compare `key` and display `text`. */
export interface Name extends Node {
  /** The name as written, without quotes. */
  readonly text: string;
  /** The name with its ASCII letters in lowercase. */
  readonly key: string;
}

// Expressions

export type Expression =
  | Literal
  | Parameter
  | ColumnReference
  | Unary
  | Binary
  | Between
  | InList
  | InSelect
  | Like
  | Case
  | Cast
  | Call
  | AggregateCall
  | ScalarSubquery
  | Exists;

export interface Literal extends Node {
  readonly kind: 'literal';
  readonly value: SqlValue;
}

/** `?`, `?N` or `:name`. As in SQLite, a name also has an index, which its occurrences share. */
export interface Parameter extends Node {
  readonly kind: 'parameter';
  /** The zero-based position in the statement's parameter list. */
  readonly index: number;
  /** The name, without its prefix. */
  readonly name?: string;
}

export interface ColumnReference extends Node {
  readonly kind: 'column';
  readonly table?: Name | undefined;
  readonly column: Name;
}

/** `a IS NOT TRUE` is represented as `NOT (a IS TRUE)`. */
export interface Unary extends Node {
  readonly kind: 'unary';
  readonly operator: '-' | '+' | '~' | 'NOT' | 'IS TRUE' | 'IS FALSE';
  readonly operand: Expression;
}

export type ComparisonOperator = '=' | '<>' | '<' | '<=' | '>' | '>=' | 'IS' | 'IS NOT';
export type ArithmeticOperator = '+' | '-' | '*' | '/' | '%' | '&' | '|' | '<<' | '>>';

export interface Binary extends Node {
  readonly kind: 'binary';
  readonly operator: ComparisonOperator | ArithmeticOperator | '||' | 'AND' | 'OR';
  readonly left: Expression;
  readonly right: Expression;
}

export interface Between extends Node {
  readonly kind: 'between';
  readonly negated: boolean;
  readonly operand: Expression;
  readonly low: Expression;
  readonly high: Expression;
}

export interface InList extends Node {
  readonly kind: 'in-list';
  readonly negated: boolean;
  readonly operand: Expression;
  readonly list: readonly Expression[];
}

export interface InSelect extends Node {
  readonly kind: 'in-select';
  readonly negated: boolean;
  readonly operand: Expression;
  readonly select: Select;
}

export interface Like extends Node {
  readonly kind: 'like';
  readonly negated: boolean;
  readonly operand: Expression;
  readonly pattern: Expression;
  readonly escape?: Expression | undefined;
}

export interface Case extends Node {
  readonly kind: 'case';
  readonly operand?: Expression | undefined;
  readonly branches: readonly { readonly when: Expression; readonly result: Expression }[];
  readonly otherwise?: Expression | undefined;
}

export interface Cast extends Node {
  readonly kind: 'cast';
  readonly operand: Expression;
  readonly type: ColumnType | 'NUMERIC';
}

/** A call of a scalar function. `name` is in lowercase. */
export interface Call extends Node {
  readonly kind: 'call';
  readonly name: string;
  readonly args: readonly Expression[];
}

export type AggregateName = 'avg' | 'count' | 'group_concat' | 'max' | 'min' | 'sum' | 'total';

/** A call of an aggregate function. `count(*)` has no arguments. */
export interface AggregateCall extends Node {
  readonly kind: 'aggregate';
  readonly name: AggregateName;
  readonly distinct: boolean;
  readonly args: readonly Expression[];
}

export interface ScalarSubquery extends Node {
  readonly kind: 'subquery';
  readonly select: Select;
}

export interface Exists extends Node {
  readonly kind: 'exists';
  readonly select: Select;
}

/** An expression with its source text, which names a result column or is stored in a schema. */
export interface SourceExpression extends Node {
  readonly expression: Expression;
  readonly text: string;
}

// Queries

export interface Select extends Node {
  readonly kind: 'select';
  readonly distinct: boolean;
  readonly columns: readonly ResultColumn[];
  /** The tables in join order. The list is empty if there is no FROM clause. */
  readonly from: readonly FromItem[];
  readonly where?: Expression | undefined;
  readonly groupBy: readonly Expression[];
  readonly having?: Expression | undefined;
  readonly orderBy: readonly OrderTerm[];
  readonly limit?: Expression | undefined;
  readonly offset?: Expression | undefined;
}

export type ResultColumn =
  | (Node & { readonly kind: 'star'; readonly table?: Name | undefined })
  | (SourceExpression & { readonly kind: 'expression'; readonly alias?: Name | undefined });

/** A table or subquery in FROM, and how it is joined to the items before it. */
export interface FromItem extends Node {
  readonly source: { readonly kind: 'table'; readonly name: Name } | Select;
  readonly alias?: Name | undefined;
  /** The first item and a comma are `inner`. `cross` is an inner join in the written order. */
  readonly join: 'inner' | 'cross' | 'left';
  readonly on?: Expression | undefined;
}

export interface OrderTerm extends Node {
  readonly expression: Expression;
  readonly descending: boolean;
  /** Without NULLS FIRST or NULLS LAST, this is `!descending`, because NULL is the least value. */
  readonly nullsFirst: boolean;
}

// Changes

export interface Insert extends Node {
  readonly kind: 'insert';
  readonly table: Name;
  readonly alias?: Name | undefined;
  /** Absent if the statement lists no columns. DEFAULT VALUES is no columns and one empty row. */
  readonly columns?: readonly Name[] | undefined;
  readonly source: Values | Select;
  /** INSERT OR IGNORE and INSERT OR REPLACE are rejected in favor of this clause. */
  readonly onConflict?: OnConflict | undefined;
  /** Empty if there is no RETURNING clause. */
  readonly returning: readonly ResultColumn[];
}

/** The rows of a VALUES clause, which all have the same length. */
export interface Values extends Node {
  readonly kind: 'values';
  readonly rows: readonly (readonly Expression[])[];
}

export interface OnConflict extends Node {
  /** The columns of a unique constraint. If absent, the clause applies to every such constraint. */
  readonly target?: readonly Name[] | undefined;
  /** Absent for DO NOTHING. */
  readonly update?: {
    readonly assignments: readonly Assignment[];
    readonly where?: Expression | undefined;
  };
}

export interface Assignment extends Node {
  readonly column: Name;
  readonly value: Expression;
}

export interface Update extends Node {
  readonly kind: 'update';
  readonly table: Name;
  readonly alias?: Name | undefined;
  readonly assignments: readonly Assignment[];
  readonly where?: Expression | undefined;
  readonly returning: readonly ResultColumn[];
}

export interface Delete extends Node {
  readonly kind: 'delete';
  readonly table: Name;
  readonly alias?: Name | undefined;
  readonly where?: Expression | undefined;
  readonly returning: readonly ResultColumn[];
}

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
  | TransactionControl;

/** A complete statement. */
export type Statement = StatementBody & {
  /** The statement's text, without the final semicolon. */
  readonly text: string;
  /** One element for each parameter index: its name, or `undefined` if it is positional. */
  readonly parameters: readonly (string | undefined)[];
};
