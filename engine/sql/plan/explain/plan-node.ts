// A query plan as plain data: what EXPLAIN returns and what figures draw.

import type { Row } from '../../values/value.ts';

/** The name of an operator. Most have the same meaning in PostgreSQL. */
export type OperatorName =
  | 'Seq Scan' // every row of a table, in primary key order
  | 'Key Lookup' // rows by their complete primary keys
  | 'Key Range Scan' // ranges of the primary key
  | 'Index Scan' // ranges of an index, and then the row of each entry
  | 'Index Only Scan' // ranges of an index that holds every column that the query needs
  | 'Index Union' // one scan for each side of an OR
  | 'Subquery Scan' // a subquery, view or common table in FROM
  | 'Values Scan'
  | 'Function Scan' // computed rows, as of json_each or sqlite_master
  | 'CTE Scan' // the stored result of a common table
  | 'Recursive Union'
  | 'WorkTable Scan' // the rows from which a recursive query continues
  | 'Append' // UNION ALL
  | 'HashSetOp' // UNION, INTERSECT or EXCEPT
  | 'SubPlan' // a subquery in an expression
  | 'Result' // the single row of a SELECT without FROM
  | 'Filter'
  | 'Lookup Join'
  | 'Lookup Left Join'
  | 'Hash Join'
  | 'Hash Left Join'
  | 'Hash Right Join'
  | 'Hash Full Join'
  | 'Nested Loop'
  | 'Nested Loop Left Join'
  | 'Nested Loop Right Join'
  | 'Nested Loop Full Join'
  | 'Hash Cache' // a hash table that has replaced the repeated scans of a subquery
  | 'Race' // two plans for a LIMIT that have run in turns
  | 'WindowAgg'
  | 'Aggregate'
  | 'HashAggregate'
  | 'Distinct'
  | 'Sort'
  | 'Top-N Sort'
  | 'Limit'
  | 'Insert'
  | 'Update'
  | 'Delete';

/** The measurements of one node in EXPLAIN ANALYZE. The counts exclude the node's children. */
export interface PlanActual {
  /** The rows that the node passed to its parent. */
  rows: number;
  /** The keys that the node looked up, plus the entries that its scans returned. */
  keys: number;
  /** The read requests that the node waited for. */
  roundTrips: number;
  /** The keys and key ranges that the node read. A concurrent write to one causes a conflict. */
  conflictRanges: number;
}

/** One operator of a query plan. Rows flow from the children to the parent. */
export interface PlanNode {
  operator: OperatorName;
  /** For example, `using by_customer on orders (customer_id = 7)`. It may be empty. */
  detail: string;
  children: PlanNode[];
  /** The number of rows that the planner expected the node to pass to its parent. */
  estimatedRows?: number;
  /** Set only by EXPLAIN ANALYZE. */
  actual?: PlanActual;
  /** Set on a scan that reads more keys than an index for the query's conditions or order would. */
  advice?: IndexAdvice;
}

/** The part of a query that no index serves. */
export interface IndexAdvice {
  table: string;
  /** The conditions or sort keys. `range` locates one in the SQL text, unless it is in a view. */
  expressions: { text: string; range?: { offset: number; end: number } }[];
  /** A sentence that says why no index serves them. */
  reason: string;
  /** A CREATE INDEX statement whose index would serve them, if there is one. */
  createIndex?: string;
}

/**
 * Returns the result of EXPLAIN: one row for each node, with the counts if the plan has them.
 *
 *     plan                       rows  keys  round_trips  conflict_ranges  estimated_rows
 *     Top-N Sort by total DESC   3     0     0            0                5
 *     -> Index Scan using ...    6     12    2            7                5
 */
export function planRows(plan: PlanNode): { columns: string[]; rows: Row[] } {
  const hasCounts = plan.actual !== undefined;
  const rows: Row[] = [];
  const visit = (node: PlanNode, depth: number): void => {
    const { operator, detail, children, actual, estimatedRows } = node;
    const indent = depth === 0 ? '' : `${'   '.repeat(depth - 1)}-> `;
    const row: Row = [`${indent}${operator} ${detail}`.trimEnd()];
    if (hasCounts) for (const count of COUNTS) row.push(actual ? BigInt(actual[count]) : null);
    row.push(estimatedRows === undefined ? null : BigInt(estimatedRows));
    rows.push(row);
    for (const child of children) visit(child, depth + 1);
  };
  visit(plan, 0);
  const counts = hasCounts ? ['rows', 'keys', 'round_trips', 'conflict_ranges'] : [];
  return { columns: ['plan', ...counts, 'estimated_rows'], rows };
}

const COUNTS = ['rows', 'keys', 'roundTrips', 'conflictRanges'] as const;
