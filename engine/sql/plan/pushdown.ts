// Offers conditions and an order to a view or subquery in FROM, so that it can use its indexes:
//
//     SELECT * FROM (SELECT customer_id AS c, sum(total) FROM orders GROUP BY 1) WHERE c = 7
//
// reads only the orders of customer 7. The subquery decides which conditions are safe (select.ts),
// and the enclosing query still checks all of them. A join condition can be offered too. The
// subquery then runs once for each outer row, whose values it treats as constants.

import { conversionFor } from '../expression/comparisons.ts';
import type { PlannedExpression } from '../query/operator.ts';
import type { OuterRow } from '../query/streaming.ts';
import type { Binary, Expression } from '../syntax/ast.ts';
import { isConstant, operandsOf } from '../syntax/walk.ts';
import type { OrderRequest } from './access-path.ts';
import { bindReference } from './columns.ts';
import { COMMUTED, type Condition, WHERE } from './conditions.ts';
import { positionOf } from './index-keys.ts';
import type { OfferedOrder, Relation, Restriction } from './relation.ts';
import type { QueryScope } from './scope.ts';

/**
 * Returns a condition in the form in which `relation` can apply it, if there is one.
 * @param outer the row from which a join condition gets its values while the subquery runs
 */
export function restrictionFor(
  relation: Relation,
  condition: Condition,
  scope: QueryScope,
  outer: OuterRow,
): Restriction | undefined {
  const { expression: node, test, span } = condition;
  if (test.compiled.hasSubquery || test.compiled.isVolatile) return undefined;
  const isTentative = condition.isTentative || test.relations !== relation.bit;
  if (node.kind === 'between' || node.kind === 'in-list') {
    const position = positionOf(node.operand, relation, scope);
    if (position !== undefined && operandsOf(node).slice(1).every(isConstant))
      return { position, span, isTentative, applyTo: (operand) => ({ ...node, operand }) };
  }
  if (node.kind !== 'binary' || !COMMUTED[node.operator]) return undefined;
  for (const [side, other] of [
    ['left', 'right'],
    ['right', 'left'],
  ] as const) {
    const position = positionOf(node[side], relation, scope);
    const value = position !== undefined && valueFor(relation, node, other, scope, outer);
    if (!value) continue;
    const applyTo = (column: Expression): Binary => ({ ...node, [side]: column, [other]: value });
    return { position, span, isTentative, applyTo };
  }
  return undefined;
}

/** Returns one side of a comparison in a form that the subquery can evaluate, if that is safe. */
function valueFor(
  { bit }: Relation,
  node: Binary,
  side: 'left' | 'right',
  scope: QueryScope,
  outer: OuterRow,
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
  if (!isSafe || value.relations & bit) return undefined;
  return bindReference(value.relations === 0 ? value : inRow(value, outer), node[side].span);
}

function inRow(value: PlannedExpression, outer: OuterRow): PlannedExpression {
  const { evaluate } = value.compiled;
  const compiled = { ...value.compiled, evaluate: () => evaluate(outer.row), isJson: undefined };
  return { ...value, compiled };
}

/** Returns `order` in terms of the relation's columns, if every key is one of them. */
export function orderFor(
  { bit, offset }: Relation,
  order: readonly OrderRequest[],
  limit: number,
): OfferedOrder | undefined {
  if (order.some(({ expression }) => expression.slot === undefined || expression.relations !== bit))
    return undefined;
  const keys = order.map(({ expression, ...key }) => ({
    ...key,
    position: expression.slot! - offset,
  }));
  return { keys, limit, isProvided: keys.length === 0 };
}
