// What the rest of the SQL layer uses to run queries.
//
//   const execution = new Execution(context, parameters, analyze);   // once per statement
//   const query = yield* planSelect(select, execution);              // reads only table descriptors
//   yield* sendRows(query, execution);                               // or collectRows
//   const plan = query.explain(execution);                           // has `actual` if `analyze`

import type { PlanNode } from '../plan/plan-node.ts';
import type { Steps } from '../requests.ts';
import type { SqlContext } from '../statement.ts';
import type { Table } from '../storage/schema.ts';
import type { Expression, Select } from '../syntax/ast.ts';
import type { Row, SqlValue } from '../values/value.ts';

/** One run of one statement. `parameters` are in the order of the AST's parameter indexes. */
export declare class Execution {
  constructor(context: SqlContext, parameters: readonly SqlValue[], analyze?: boolean);
}

export interface Query {
  readonly columns: string[];
  explain(execution: Execution): PlanNode;
}

/** A table whose columns an expression may use, under its own name, an alias or `excluded`. */
export interface NamedTable {
  name: string;
  table: Table;
  /** If true, an unqualified column name never refers to this table. For `excluded`. */
  qualifiedOnly?: boolean;
}

/** Expressions that may contain subqueries, for VALUES, SET and RETURNING. */
export interface RowExpressions {
  /** `row` is the columns of each table, concatenated. Returns one value per expression. */
  evaluate(row: Row, execution: Execution): Steps<Row>;
  /** The plans of the subqueries, if any. */
  explain(execution: Execution): PlanNode[];
}

export declare function planSelect(select: Select, execution: Execution): Steps<Query>;

/** Plans the search of an UPDATE or DELETE. Its rows have `table.columns`, all decoded, in order. */
export declare function planMatches(
  target: NamedTable,
  where: Expression | undefined,
  execution: Execution,
): Steps<Query>;

export declare function planExpressions(
  expressions: readonly Expression[],
  tables: readonly NamedTable[],
  execution: Execution,
): Steps<RowExpressions>;

/** Runs a query and yields its rows to the driver as 'rows' requests. */
export declare function sendRows(query: Query, execution: Execution): Steps<void>;

/** Runs a query and passes each batch of rows to `consume`, which may make its own requests. */
export declare function forEachBatch(
  query: Query,
  execution: Execution,
  consume: (rows: Row[]) => Steps<void>,
): Steps<void>;

/** Runs a query and returns all of its rows, subject to the memory limit. */
export declare function collectRows(query: Query, execution: Execution): Steps<Row[]>;

/** The result of EXPLAIN: one row per node, indented, with counts if the plan has them. */
export declare function planRows(plan: PlanNode): { columns: string[]; rows: Row[] };
