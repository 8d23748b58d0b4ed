// The executor's entry point: runs one parsed statement as a sequence of requests (requests.ts).

import type { SqlContext } from './context.ts';
import { unsupported } from './errors.ts';
import type { PlanNode } from './plan/plan-node.ts';
import type { Steps } from './requests.ts';
import type { Statement } from './syntax/ast.ts';
import type { SqlValue } from './values/value.ts';

export type { SqlContext };

/** The result of a statement, apart from its rows, which it yields as requests. */
export interface StatementResult {
  /** The names of the result columns. Empty if the statement returns no rows. */
  columns: string[];
  /** The number of rows inserted, updated or deleted. */
  changes: number;
  /** The INTEGER PRIMARY KEY of the last row inserted, if the table has one. */
  lastInsertId?: bigint;
  /** Set by EXPLAIN. */
  plan?: PlanNode;
}

/**
 * Runs a statement. `parameters` has one value for each of `statement.parameters`. The driver
 * handles BEGIN, COMMIT and ROLLBACK itself. Outside an explicit transaction, CREATE INDEX yields
 * only `separately` requests, for as long as the build takes, so it needs no transaction around it.
 */
// biome-ignore lint/correctness/useYield: signature
export function* executeStatement(
  statement: Statement,
  _parameters: readonly SqlValue[],
  _context: SqlContext,
): Steps<StatementResult> {
  throw unsupported(statement.kind, statement.span);
}
