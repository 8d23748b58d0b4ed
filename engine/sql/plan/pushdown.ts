// Offers conditions to a view or subquery in FROM, so that it can use an index for them:
//
//     SELECT * FROM (SELECT customer_id AS c, sum(total) FROM orders GROUP BY 1) WHERE c = 7
//
// reads only the orders of customer 7. The subquery decides which conditions are safe (select.ts),
// and the enclosing query still checks all of them. Only a comparison of a column with constants is
// offered, so a join with a view computes the whole view.

import type { Expression } from '../syntax/ast.ts';
import { isConstant, operandsOf } from '../syntax/walk.ts';
import { COMMUTED, type Condition, WHERE } from './conditions.ts';
import type { Relation, Restriction } from './relation.ts';
import type { QueryScope } from './scope.ts';

export function restrictionsFor(
  relation: Relation,
  conditions: readonly Condition[],
  scope: QueryScope,
): Restriction[] {
  return conditions.flatMap(({ expression, test, span }) => {
    const [variable, other] = operandsOf(expression).filter((operand) => !isConstant(operand));
    if (test.relations !== relation.bit || variable?.kind !== 'column' || other) return [];
    const applyTo = replacer(expression, variable);
    const { slot } = scope.plan(variable, WHERE);
    return applyTo && slot !== undefined ? { position: slot - relation.offset, span, applyTo } : [];
  });
}

/** If `node` compares `column`, returns a function that puts another expression in its place. */
function replacer(node: Expression, column: Expression): Restriction['applyTo'] | undefined {
  if (node.kind === 'binary' && COMMUTED[node.operator])
    return node.left === column ? (left) => ({ ...node, left }) : (right) => ({ ...node, right });
  if ((node.kind === 'between' || node.kind === 'in-list') && node.operand === column)
    return (operand) => ({ ...node, operand });
  return undefined;
}
