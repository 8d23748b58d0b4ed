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
  | WindowCall
  | RowValue
  | ScalarSubquery
  | Exists;

export interface Literal extends Node {
  readonly kind: 'literal';
  readonly value: SqlValue;
  /** Set for TRUE and FALSE, which are constants only if no column has that name. */
  readonly unless?: ColumnReference | undefined;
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
  /** Set in the references that the planner generates for `*` and USING, which need no lookup. */
  readonly slots?: readonly number[];
}

/** `a IS NOT TRUE` is represented as `NOT (a IS TRUE)`. */
export interface Unary extends Node {
  readonly kind: 'unary';
  readonly operator: '-' | '+' | '~' | 'NOT' | 'IS TRUE' | 'IS FALSE';
  readonly operand: Expression;
  /** As in `Literal`. */
  readonly unless?: ColumnReference | undefined;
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

export type AggregateName =
  | 'avg'
  | 'count'
  | 'group_concat'
  | 'json_group_array'
  | 'json_group_object'
  | 'max'
  | 'min'
  | 'sum'
  | 'total';

/** A call of an aggregate function. `count(*)` has no arguments. */
export interface AggregateCall extends Node {
  readonly kind: 'aggregate';
  readonly name: AggregateName;
  readonly distinct: boolean;
  readonly args: readonly Expression[];
  readonly orderBy: readonly OrderTerm[];
  readonly filter?: Expression | undefined;
}

/** A call with OVER, of an aggregate or of a function such as `rank`. */
export interface WindowCall extends Node {
  readonly kind: 'window';
  readonly call: Call | AggregateCall;
  /** A name refers to the WINDOW clause. */
  readonly over: Window | Name;
}

export interface Window extends Node {
  /** The window of the WINDOW clause that this one extends. */
  readonly base?: Name | undefined;
  readonly partitionBy: readonly Expression[];
  readonly orderBy: readonly OrderTerm[];
  readonly frame?: Frame | undefined;
}

/** The rows of a partition that a window function sees, relative to the current row. */
export interface Frame {
  readonly unit: 'ROWS' | 'GROUPS' | 'RANGE';
  readonly start: FrameBound;
  readonly end: FrameBound;
  readonly exclude?: 'CURRENT ROW' | 'GROUP' | 'TIES' | undefined;
}

export interface FrameBound {
  readonly side: 'PRECEDING' | 'CURRENT ROW' | 'FOLLOWING';
  /** Absent for UNBOUNDED and for CURRENT ROW. */
  readonly distance?: Expression | undefined;
}

/** Two or more values in parentheses, such as `(created, id)`. */
export interface RowValue extends Node {
  readonly kind: 'row';
  readonly elements: readonly Expression[];
}

export interface ScalarSubquery extends Node {
  readonly kind: 'subquery';
  readonly select: Select;
  /** Set if the subquery is a row value, and this node stands for one of its elements. */
  readonly element?: { readonly position: number; readonly width: number };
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

/** A query. If `compound` is not empty, ORDER BY and LIMIT apply to the combined result. */
export interface Select extends Node {
  readonly kind: 'select';
  readonly with?: readonly CommonTable[];
  /** If set, it replaces the clauses from the select list to WINDOW, which are empty. */
  readonly values?: Values;
  readonly distinct: boolean;
  readonly columns: readonly ResultColumn[];
  /** The tables in join order. The list is empty if there is no FROM clause. */
  readonly from: readonly FromItem[];
  readonly where?: Expression | undefined;
  readonly groupBy: readonly Expression[];
  readonly having?: Expression | undefined;
  readonly windows: readonly { readonly name: Name; readonly window: Window }[];
  /** The queries that are combined with this one, from left to right. */
  readonly compound: readonly { readonly operator: SetOperator; readonly select: Select }[];
  readonly orderBy: readonly OrderTerm[];
  readonly limit?: Expression | undefined;
  readonly offset?: Expression | undefined;
  /** The height of the tree, without the views and common tables that it refers to. */
  readonly height: number;
}

export type SetOperator = 'UNION ALL' | 'UNION' | 'INTERSECT' | 'EXCEPT';

/** A query that WITH names: a common table expression. */
export interface CommonTable {
  readonly name: Name;
  readonly columns?: readonly Name[] | undefined;
  readonly select: Select;
  /** True after MATERIALIZED, and false after NOT MATERIALIZED. */
  readonly materialized: boolean | undefined;
  /** The number of references outside its own query. It is final when the parser returns. */
  references: number;
}

/** The name of a table, a view, a common table or a table-valued function. */
export interface TableReference {
  readonly kind: 'table';
  readonly name: Name;
  readonly args?: readonly Expression[] | undefined;
  /** Set by the parser if WITH defines the name. A recursive query makes this link a cycle. */
  common?: CommonTable;
}

export type ResultColumn =
  | (Node & { readonly kind: 'star'; readonly table?: Name | undefined })
  | (SourceExpression & { readonly kind: 'expression'; readonly alias?: Name | undefined });

/** A table or subquery in FROM, and how it is joined to the items before it. */
export interface FromItem extends Node {
  readonly source: TableReference | Select;
  /** True if `source` stands for a join in parentheses, whose tables keep their names. */
  readonly isNestedJoin?: boolean;
  readonly alias?: Name | undefined;
  /** The first item and a comma are `inner`. `cross` is an inner join in the written order. */
  readonly join: 'inner' | 'cross' | 'left' | 'right' | 'full';
  readonly using?: readonly Name[] | 'natural' | undefined;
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
