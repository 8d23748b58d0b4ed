// Replaces a left join with an inner join if a later condition discards its rows of NULLs anyway:
//
//     FROM orders o LEFT JOIN users u ON u.id = o.user_id WHERE u.email = ?
//
// The planner can then start with `users`. ORMs generate such queries to filter by a relation.

import type { Expression } from '../../syntax/ast.ts';
import { positionOf } from '../resolve/columns.ts';
import { COMMUTED, type Condition } from '../resolve/conditions.ts';
import type { Relation } from '../resolve/relation.ts';
import type { QueryScope } from '../resolve/scope.ts';

export function simplifyLeftJoins(conditions: readonly Condition[], scope: QueryScope): void {
  if (scope.relations.some(({ isPreserved }) => isPreserved)) return;
  // The ON clause of a join that has been replaced can discard the NULLs of an earlier join.
  for (const relation of scope.relations.toReversed()) {
    if (relation.join !== 'left') continue;
    if (
      !conditions.some(
        ({ outerJoin, isTentative, expression }) =>
          !outerJoin && !isTentative && rejectsNulls(expression, relation, scope),
      )
    )
      continue;
    relation.join = 'inner';
    for (const condition of conditions)
      if (condition.outerJoin === relation) condition.outerJoin = undefined;
  }
}

/** Reports whether `node` is certain not to be true when every column of `relation` is NULL. */
function rejectsNulls(node: Expression, relation: Relation, scope: QueryScope): boolean {
  const isColumn = (operand: Expression): boolean =>
    positionOf(operand, relation, scope) !== undefined;
  if ('negated' in node) return !node.negated && isColumn(node.operand);
  if (node.kind !== 'binary') return false;
  const { operator, left, right } = node;
  const rejects = (operand: Expression): boolean => rejectsNulls(operand, relation, scope);
  if (operator === 'AND') return rejects(left) || rejects(right);
  if (operator === 'OR') return rejects(left) && rejects(right);
  return operator in COMMUTED && operator !== 'IS' && (isColumn(left) || isColumn(right));
}
