// Exercises run the reader's query on the page's own thread, so they inspect its plan first.

import type { PlanNode } from '../../../engine/sql/plan/explain/plan-node.ts';

export const GENERATES_ROWS = 'The query does not need recursion or a table-valued function.';

/** Reports whether a plan can produce any number of rows from small tables, or never end. */
export function generatesRows({ operator, children }: PlanNode): boolean {
  return (
    operator === 'Recursive Union' || operator === 'Function Scan' || children.some(generatesRows)
  );
}

/** Counts the joins that multiply each other's rows. The branches of a set operation do not. */
export function joinCount({ operator, children }: PlanNode): number {
  const counts = children.map(joinCount);
  if (operator === 'Append' || operator === 'HashSetOp') return Math.max(0, ...counts);
  return counts.reduce((sum, count) => sum + count, /Join|Loop/.test(operator) ? 1 : 0);
}
