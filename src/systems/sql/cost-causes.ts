// Explains why a query with the correct result exceeded an exercise's budget. The plans come from
// EXPLAIN ANALYZE, so that a verdict blames only the operators that did extra work.

import type { PlanNode } from '../../../engine/sql/plan/explain/plan-node.ts';

/** Returns a sentence for each operator that made the query read rows that it did not return. */
export function extraKeyCauses(plan: PlanNode): string[] {
  return nodesOf(plan).flatMap((node) => {
    const { operator, detail, children } = node;
    if (operator === 'Seq Scan') return `The scan ${detail} covers the whole table.`;
    if (rowsOf(node) >= rowsOf(children[0])) return [];
    if (operator === 'Filter')
      return `The condition ${detail} runs as a filter, which discards rows only after the scan has read them.`;
    if (operator === 'Top-N Sort')
      return `The scan does not return the rows ordered ${detail}, so the query reads all matching rows and sorts them.`;
    return [];
  });
}

/** Returns a sentence for each operator that sent a request for every row. */
export function extraTripCauses(plan: PlanNode): string[] {
  return nodesOf(plan).flatMap(({ operator, detail, children: [outer, inner] }) => {
    if (operator === 'SubPlan' && detail.includes('for each row') && tripsOf(outer) > 1)
      return 'The subquery runs once for each row, and waits for its own request each time.';
    if (operator.startsWith('Lookup') && tripsOf(inner) >= rowsOf(outer))
      return `The join reads a separate range for each of ${rowsOf(outer)} rows, and each range takes a round trip.`;
    return [];
  });
}

/** Lists the operators in the order in which rows pass through them. */
function nodesOf(node: PlanNode | undefined): PlanNode[] {
  return node ? [...node.children.flatMap(nodesOf), node] : [];
}

function rowsOf(node: PlanNode | undefined): number {
  return node?.actual?.rows ?? 0;
}

/** Includes the round trips of the node's descendants. */
function tripsOf(node: PlanNode | undefined): number {
  return nodesOf(node).reduce((sum, { actual }) => sum + (actual?.roundTrips ?? 0), 0);
}
