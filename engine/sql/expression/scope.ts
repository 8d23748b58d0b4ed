// The interface between an expression and the statement that contains it. The compiler knows the
// operators and functions, and it asks a `Scope` for everything else.

import type { Steps } from '../requests.ts';
import type {
  AggregateCall,
  ColumnReference,
  Parameter,
  Select,
  WindowCall,
} from '../syntax/ast.ts';
import type { Affinity } from '../values/affinity.ts';
import type { Collation } from '../values/collation.ts';
import type { Row, SqlValue } from '../values/value.ts';

/** Computes a value from a row. The scope decides the layout of the row. */
export type Evaluator = (row: Row) => SqlValue;

/** The properties of an expression that decide how its values are compared. */
export interface Comparand {
  /** A column's type, or the type of a CAST. Other expressions have no affinity. */
  readonly affinity?: Affinity | undefined;
  /** The collation of a column or of a COLLATE operator. Other expressions have none. */
  readonly collation?: Collation | undefined;
  /** True if the collation comes from a COLLATE operator, which takes precedence over a column's. */
  readonly hasCollate?: boolean | undefined;
}

/** A value that an operator can use. */
export interface Operand extends Comparand {
  readonly evaluate: Evaluator;
  /**
   * Reports whether the value is text that a JSON function produced. Another JSON function embeds
   * such text, and quotes any other. SQLite calls this the value's subtype. Call it directly after
   * `evaluate`, because it describes the most recent result.
   */
  readonly isJson?: ((row: Row) => boolean) | undefined;
}

/** The inputs of functions such as `date('now')`, whose arguments do not determine their result. */
export interface Environment {
  /** Returns the time in milliseconds since 1970. It is the same throughout a statement. */
  now(): number;
  /** Returns a random 32-bit unsigned integer. */
  random(): number;
  /** Returns how far local time is ahead of UTC at a time. */
  utcOffsetMs(timeMs: number): number;
  /** The connection's counters, for `last_insert_rowid()` and `changes()`. */
  readonly session: { readonly lastInsertId: bigint | undefined; readonly changes: number };
  /** True in a CHECK constraint, where the date functions reject 'now', 'localtime' and 'utc'. */
  readonly isCheck?: boolean;
}

/** A planned subquery. */
export interface Subquery {
  /** A row may have one more value, which is 1 if its only column is JSON (`Operand.isJson`). */
  readonly columns: readonly Comparand[];
  /** True if it refers to a column of any enclosing query. Otherwise, it runs at most once. */
  readonly correlated: boolean;
  /** Reports whether the plan that needs the subquery is in a race (query/race.ts). */
  isRacing(): boolean;
  /** Runs the subquery for one outer row, and returns its first `limit` rows (1 or Infinity). */
  run(outer: Row, limit: number): Steps<Row[]>;
}

/** Resolves the names in an expression. */
export interface Scope {
  /** Omit it where an expression must be deterministic, as in an index. */
  readonly environment?: Environment | undefined;
  /**
   * Resolves a column or throws a `SqlError`. To resolve an alias, compile its expression with
   * `compileExpression` and return the result, which may contain subqueries.
   */
  column(reference: ColumnReference): Operand;
  /** Reports whether `column` would succeed. Omit it where there are no columns. */
  hasColumn?(reference: ColumnReference): boolean;
  /** Returns a reader of the value that is bound to a parameter. */
  parameter(parameter: Parameter): Operand;
  /** Returns a reader of the aggregate's result. Omit it where aggregates are not allowed. */
  aggregate?(call: AggregateCall): Operand;
  /** Returns a reader of the window function's result. Omit it where windows are not allowed. */
  window?(call: WindowCall): Operand;
  /** Plans a subquery. Omit it where subqueries are not allowed. */
  subquery?(select: Select, needsOneRow: boolean): Subquery;
  /** Registers a function that discards a value that was computed for one run of the statement. */
  onReset?(discard: () => void): void;
  /** The account for the memory of compiled expressions. */
  readonly memory?: { add(bytes: number): void };
}
