// Comparisons, BETWEEN and IN, and the three-valued logic of their results. A condition is 1 if it
// is true, 0 if it is false, and NULL if it is unknown. A comparison with NULL is unknown, which is
// why `x NOT IN (1, NULL)` is never true.

import type { ComparisonOperator } from '../syntax/ast.ts';
import { type Affinity, type ComparisonAffinity, comparisonAffinity } from '../values/affinity.ts';
import { compareValues, hashKey } from '../values/compare.ts';
import { isTrue, parseNumber, toText } from '../values/convert.ts';
import type { Row, SqlValue } from '../values/value.ts';
import type { Evaluator, Operand } from './scope.ts';

export type Truth = 1n | 0n | null;

/** Tests a value, which has already been computed, against operands that depend on the row. */
export type Test = (value: SqlValue, row: Row) => Truth;

const HOLDS: Record<ComparisonOperator, (order: number) => boolean> = {
  '=': (order) => order === 0,
  '<>': (order) => order !== 0,
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
  IS: (order) => order === 0,
  'IS NOT': (order) => order !== 0,
};

export function not(value: SqlValue): Truth {
  if (value === null) return null;
  return isTrue(value) ? 0n : 1n;
}

/** One false operand makes AND false, and one true operand makes OR true, even beside a NULL. */
export function compileLogical(
  operator: 'AND' | 'OR',
  left: Evaluator,
  right: Evaluator,
): Evaluator {
  const decisive = operator === 'OR';
  const [decided, otherwise] = decisive ? [1n, 0n] : [0n, 1n];
  return (row) => {
    const a = left(row);
    if (a !== null && isTrue(a) === decisive) return decided;
    const b = right(row);
    if (b !== null && isTrue(b) === decisive) return decided;
    return a === null || b === null ? null : otherwise;
  };
}

/** Compiles `value operator right`, for a value whose expression has the affinity `left`. */
export function compileComparison(
  operator: ComparisonOperator,
  left: Affinity | undefined,
  right: Operand,
): Test {
  const affinity = comparisonAffinity(left, right.affinity);
  const holds = HOLDS[operator];
  const comparesNulls = operator === 'IS' || operator === 'IS NOT';
  const { evaluate } = right;
  return (a, row) => {
    const b = evaluate(row);
    if ((a === null || b === null) && !comparesNulls) return null;
    return holds(compareValues(coerce(a, affinity), coerce(b, affinity))) ? 1n : 0n;
  };
}

export function compileBetween(affinity: Affinity | undefined, low: Operand, high: Operand): Test {
  const testLow = compileComparison('>=', affinity, low);
  const testHigh = compileComparison('<=', affinity, high);
  return (value, row) => {
    const aboveLow = testLow(value, row);
    if (aboveLow === 0n) return 0n;
    const belowHigh = testHigh(value, row);
    return belowHigh === 1n ? aboveLow : belowHigh;
  };
}

/** Compiles IN for a list that depends on the row. The affinities of the items are ignored. */
export function compileInList(affinity: Affinity | undefined, items: readonly Evaluator[]): Test {
  const tests = items.map((evaluate) => compileComparison('=', affinity, { evaluate }));
  return (value, row) => {
    let result: Truth = 0n;
    for (const test of tests) {
      const equal = test(value, row);
      if (equal === 1n) return 1n;
      if (equal === null) result = null;
    }
    return result;
  };
}

/** Returns a function that evaluates IN for a fixed list of values, in constant time. */
export function membershipTest(
  values: readonly SqlValue[],
  affinity: ComparisonAffinity,
): (value: SqlValue) => Truth {
  if (values.length === 0) return () => 0n;
  const keys = new Set(values.map((value) => hashKey(coerce(value, affinity))));
  const absent = values.includes(null) ? null : 0n;
  return (value) => {
    if (value === null) return null;
    return keys.has(hashKey(coerce(value, affinity))) ? 1n : absent;
  };
}

/** A faster `applyAffinity` for comparisons, which need not turn the REAL 1.0 into an INTEGER. */
function coerce(value: SqlValue, affinity: ComparisonAffinity): SqlValue {
  if (typeof value === 'string')
    return affinity === 'NUMERIC' ? (parseNumber(value) ?? value) : value;
  return affinity === 'TEXT' && typeof value !== 'object' ? toText(value) : value;
}
