// Offers conditions and an order to a view or subquery in FROM, so that it can use its indexes:
//
//     SELECT * FROM (SELECT customer_id AS c, sum(total) FROM orders GROUP BY 1) WHERE c = 7
//
// reads only the orders of customer 7. The subquery decides which conditions are safe (select.ts),
// and the enclosing query still checks all of them. A condition is offered only if it compares a
// column with values that are fixed while the query runs, so a join computes the whole view.

import { conversionFor } from '../expression/comparisons.ts';
import type { Binary, Expression } from '../syntax/ast.ts';
import { isConstant, operandsOf } from '../syntax/walk.ts';
import type { OrderRequest } from './access-path.ts';
import { bindReference } from './columns.ts';
import { COMMUTED, type Condition, WHERE } from './conditions.ts';
import { positionOf } from './index-keys.ts';
import type { OfferedOrder, Relation, Restriction } from './relation.ts';
import type { QueryScope } from './scope.ts';

export function restrictionsFor(
  relation: Relation,
  conditions: readonly Condition[],
  scope: QueryScope,
): Restriction[] {
  const restrictions: Restriction[] = [];
  for (const { expression: node, test, span } of conditions) {
    if (test.relations !== relation.bit || test.compiled.hasSubquery || test.compiled.isVolatile)
      continue;
    if (node.kind === 'between' || node.kind === 'in-list') {
      const position = positionOf(node.operand, relation, scope);
      if (position !== undefined && operandsOf(node).slice(1).every(isConstant))
        restrictions.push({ position, span, applyTo: (operand) => ({ ...node, operand }) });
    }
    if (node.kind !== 'binary' || !COMMUTED[node.operator]) continue;
    for (const [side, other] of [
      ['left', 'right'],
      ['right', 'left'],
    ] as const) {
      const position = positionOf(node[side], relation, scope);
      if (position === undefined) continue;
      const value = fixedValue(node, other, scope);
      if (value)
        restrictions.push({
          position,
          span,
          applyTo: (column) => ({ ...node, [side]: column, [other]: value }),
        });
    }
  }
  return restrictions;
}

/** Returns one side of a comparison in a form that the subquery can evaluate, if it is fixed. */
function fixedValue(
  node: Binary,
  side: 'left' | 'right',
  scope: QueryScope,
): Expression | undefined {
  if (isConstant(node[side])) return node[side];
  const left = scope.plan(node.left, WHERE);
  const right = scope.plan(node.right, WHERE);
  const [value, column] = side === 'left' ? [left, right] : [right, left];
  // The comparison must treat as equal the same values as a GROUP BY or DISTINCT on the column.
  const actual = conversionFor(left.compiled, right.compiled);
  const own = conversionFor(column.compiled);
  const isSafe =
    (actual.affinity ?? own.affinity) === own.affinity && actual.collation === own.collation;
  return isSafe && value.relations === 0 ? bindReference(value, node[side].span) : undefined;
}

/** Returns `order` in terms of the relation's columns, if every key is one of them. */
export function orderFor(
  { bit, offset }: Relation,
  order: readonly OrderRequest[],
  isLimited: boolean,
): OfferedOrder | undefined {
  if (order.some(({ expression }) => expression.slot === undefined || expression.relations !== bit))
    return undefined;
  const keys = order.map(({ expression, ...key }) => ({
    ...key,
    position: expression.slot! - offset,
  }));
  return { keys, isLimited, isProvided: keys.length === 0 };
}
