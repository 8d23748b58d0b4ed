// The nodes of expressions and queries, which contain each other.

import type { Position } from '../../errors.ts';
import type { Collation } from '../../values/collation.ts';
import type { ColumnType, SqlValue } from '../../values/value.ts';

/** A range of the SQL text, from `offset` up to but not including `end`. */
export interface Span extends Position {
  readonly end: number;
}

export interface Node {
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
  | Collate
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

export interface Collate extends Node {
  readonly kind: 'collate';
  readonly operand: Expression;
  readonly collation: Collation;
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

/** The rows of a VALUES clause, which all have the same length. */
export interface Values extends Node {
  readonly kind: 'values';
  readonly rows: readonly (readonly Expression[])[];
}
