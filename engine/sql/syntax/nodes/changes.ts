// The nodes of INSERT, UPDATE and DELETE.

import type { Expression, Name, Node, ResultColumn, Select, Values } from './queries.ts';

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
