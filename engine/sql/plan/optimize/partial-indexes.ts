// Decides whether a query can use a partial index, which lacks the rows that fail its condition.
// Each part of that condition, between ANDs, must follow from one condition of the query. As in
// SQLite, the planner proves this only in simple cases:
//
//     the query has          which implies
//     status = 'open'        status = 'open', also as one side of an OR
//     email = ?, email > ?   email IS NOT NULL

import type { Index } from '../../storage/schema.ts';
import type { Expression } from '../../syntax/ast.ts';
import { binary } from '../../syntax/build.ts';
import { parseExpression } from '../../syntax/parse.ts';
import { isConstant, splitAt } from '../../syntax/walk.ts';
import { COMMUTED, type Condition } from '../resolve/conditions.ts';
import type { Relation } from '../resolve/relation.ts';
import type { QueryScope } from '../resolve/scope.ts';
import { queryFingerprint, storedFingerprint } from './index-keys.ts';

/** For each part of an index's condition, the fingerprints of the conditions that imply it. */
const requirementsByIndex = new WeakMap<Index, string[][]>();

/** Reports whether `index` contains every row of `relation` that can pass `conditions`. */
export function containsAllMatches(
  index: Index,
  relation: Relation,
  conditions: readonly Condition[],
  scope: QueryScope,
): boolean {
  if (index.whereSql === undefined) return true;
  let requirements = requirementsByIndex.get(index);
  requirements ??= splitAt('AND', parseExpression(index.whereSql)).map((part) =>
    [part, ...splitAt('OR', part)].map((node) => storedFingerprint(node, relation.table!)),
  );
  requirementsByIndex.set(index, requirements);
  const facts = conditions
    .filter(({ test }) => test.relations & relation.bit)
    .flatMap(({ expression }) => [expression, ...consequencesOf(expression)])
    .map((fact) => queryFingerprint(fact, relation, scope));
  return requirements.every((sufficient) => sufficient.some((fact) => facts.includes(fact)));
}

/** Returns other conditions that are true whenever `node` is. */
function consequencesOf(node: Expression): Expression[] {
  if ('negated' in node) return node.negated ? [] : [isNotNull(node.operand)];
  if (node.kind !== 'binary') return [];
  const { left, right, span } = node;
  const commuted = node.operator === '<>' ? '<>' : COMMUTED[node.operator];
  if (commuted === undefined) return [];
  // Exchanging two columns could change the collation of their comparison.
  const exchanged =
    isConstant(left) || isConstant(right) ? [binary(right, commuted, left, span)] : [];
  return commuted === 'IS' ? exchanged : [...exchanged, isNotNull(left), isNotNull(right)];
}

function isNotNull(operand: Expression): Expression {
  const { span } = operand;
  return binary(operand, 'IS NOT', { kind: 'literal', value: null, span }, span);
}
