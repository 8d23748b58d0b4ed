// The nodes of INSERT, UPDATE and DELETE.

import type {
  Expression,
  FromItem,
  Name,
  Node,
  OrderTerm,
  ResultColumn,
  Select,
  Values,
} from './queries.ts';

/** The treatment of a row that violates a constraint (modify/conflicts.ts). */
export type Resolution = 'ABORT' | 'IGNORE' | 'REPLACE';

export interface Insert extends Node {
  readonly kind: 'insert';
  /** The OR clause. REPLACE INTO is INSERT OR REPLACE INTO. */
  readonly or?: Resolution | undefined;
  readonly table: Name;
  readonly alias?: Name | undefined;
  /** Absent if the statement lists no columns. DEFAULT VALUES is no columns and one empty row. */
  readonly columns?: readonly Name[] | undefined;
  readonly source: Values | Select;
  readonly onConflict: readonly OnConflict[];
  /** Empty if there is no RETURNING clause. */
  readonly returning: readonly ResultColumn[];
}

/** Identifies a unique key by its columns or expressions, and the condition of a partial index. */
export interface ConflictTarget extends Node {
  readonly terms: readonly Expression[];
  readonly where?: Expression | undefined;
}

export interface OnConflict extends Node {
  /** If absent, the clause applies to every unique key. */
  readonly target?: ConflictTarget | undefined;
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

/** The clauses that end an UPDATE or DELETE. ORDER BY only selects the rows within LIMIT. */
export interface Search {
  readonly where?: Expression | undefined;
  readonly returning: readonly ResultColumn[];
  readonly orderBy: readonly OrderTerm[];
  readonly limit?: Expression | undefined;
  readonly offset?: Expression | undefined;
}

export interface Update extends Node, Search {
  readonly kind: 'update';
  readonly or?: Resolution | undefined;
  readonly table: Name;
  readonly alias?: Name | undefined;
  readonly assignments: readonly Assignment[];
  /** Empty if there is no FROM clause. */
  readonly from: readonly FromItem[];
}

export interface Delete extends Node, Search {
  readonly kind: 'delete';
  readonly table: Name;
  readonly alias?: Name | undefined;
}
