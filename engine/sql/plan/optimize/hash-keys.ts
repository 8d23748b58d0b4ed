// Finds the equalities by which a hash table can match the rows of a relation.

import { conversionFor } from '../../expression/comparisons.ts';
import type { HashKey } from '../../query/hash-table.ts';
import type { PlannedExpression } from '../../query/operator.ts';
import type { Condition } from '../resolve/conditions.ts';
import type { Relation } from '../resolve/relation.ts';

/** Returns the equalities with `relation` on one side and the earlier tables on the other. */
export function joinKeys(conditions: readonly Condition[], relation: Relation): HashKey[] {
  const joining = conditions.filter(({ test }) => test.relations !== relation.bit);
  return joining.flatMap((condition) => keyOf(condition, relation) ?? []);
}

/**
 * Returns the keys of a hash table that lasts for all runs of a query (query/hash-cache.ts). Their
 * outer side can also come from an enclosing query.
 */
export function cacheKeys(conditions: readonly Condition[], relation: Relation): HashKey[] {
  return conditions
    .filter(({ test }) => test.isCorrelated || test.relations !== relation.bit)
    .flatMap((condition) => keyOf(condition, relation) ?? [])
    .filter(({ inner, outer }) => !varies(inner) && !outer.compiled.isVolatile);
}

/** Reports whether an expression can have another value, for the same row, in the query's next run. */
export function varies({ isCorrelated, compiled }: PlannedExpression): boolean {
  return Boolean(isCorrelated || compiled.isVolatile);
}

function keyOf({ operands, sides, test }: Condition, { bit }: Relation): HashKey | undefined {
  if (operands === undefined) return undefined;
  const [left, right] = operands;
  const [inner, outer] = left.relations === bit ? [left, right] : [right, left];
  if (inner.relations !== bit || outer.relations & bit) return undefined;
  // The key is computed for every inner row, including those that a join condition would guard.
  const matchesNull = sides === undefined;
  if (matchesNull && (inner.slot === undefined || outer.compiled.isVolatile)) return undefined;
  const conversion = conversionFor(left.compiled, right.compiled);
  return { outer, inner, conversion, matchesNull, condition: test };
}
