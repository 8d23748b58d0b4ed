// Derives conditions on single tables from an OR that involves several, so that each table can be
// filtered before the join. `(a.x = 1 AND b.y = 2) OR (a.x = 3 AND b.y = 4)` implies `a.x IN (1, 3)`.

import type { Expression } from '../../syntax/ast.ts';
import { binary } from '../../syntax/build.ts';
import { isConstant, operandsOf, splitAt } from '../../syntax/walk.ts';
import { positionOf } from '../resolve/columns.ts';
import { COMMUTED, Condition } from '../resolve/conditions.ts';

/** A longer OR or AND would become a deep expression, whose evaluation would also be repeated. */
const IMPLIED_PARTS_MAX = 16;

export function impliedConditions({ expression, test, outerJoin, scope }: Condition): Condition[] {
  const sides = splitAt('OR', expression);
  if (sides.length < 2 || sides.length > IMPLIED_PARTS_MAX || !scope.execution.planMemory.hasRoom)
    return [];
  if (outerJoin || scope.relations.some(({ isPreserved }) => isPreserved)) return [];
  const joinAll = (operator: 'AND' | 'OR', parts: Expression[]): Expression =>
    parts.reduce((left, right) => binary(left, operator, right, expression.span));
  return scope.relations.flatMap((relation) => {
    if ((test.relations & relation.bit) === 0 || test.relations === relation.bit) return [];
    // Only plain comparisons qualify, because they cannot fail on the rows that the join discards.
    const isOwn = (part: Expression): boolean => {
      const [first, ...others] = operandsOf(part);
      const isComparison =
        part.kind === 'binary' ? part.operator in COMMUTED : /^(between|in-list)$/.test(part.kind);
      return (
        isComparison &&
        positionOf(first!, relation, scope) !== undefined &&
        others.every(isConstant)
      );
    };
    const own = sides.map((side) => splitAt('AND', side).filter(isOwn).slice(0, IMPLIED_PARTS_MAX));
    if (own.some((parts) => parts.length === 0)) return [];
    const implied = joinAll(
      'OR',
      own.map((parts) => joinAll('AND', parts)),
    );
    return new Condition(implied, scope, undefined);
  });
}
