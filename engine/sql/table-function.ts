// A table whose rows are computed instead of stored, such as sqlite_master or json_each(text).

import type { SqlContext } from './context.ts';
import type { Position } from './errors.ts';
import type { Steps } from './requests.ts';
import type { View } from './storage/schema.ts';
import type { Affinity } from './values/affinity.ts';
import type { Row } from './values/value.ts';

export interface TableFunction {
  readonly columns: readonly TableFunctionColumn[];
  readonly argumentsMin: number;
  readonly argumentsMax: number;
  /** Computes the rows. In a join, it is called for each row that supplies the arguments. */
  rows(args: Row, context: SqlContext, at: Position, planView: ViewPlanner): Steps<Iterable<Row>>;
}

interface TableFunctionColumn {
  readonly name: string;
  readonly affinity?: Affinity;
  /** Reports whether the column's text in one of the function's rows is JSON (`Operand.isJson`). */
  readonly isJson?: (row: Row) => boolean;
}

/** Returns a view's columns. It is passed in, because the planner imports the table functions. */
export type ViewPlanner = (view: View) => Steps<{ name: string; declaredType: string }[]>;
