// Comparisons, BETWEEN and IN, and the three-valued logic of their results. A condition is 1 if it
// is true, 0 if it is false, and NULL if it is unknown. A comparison with NULL is unknown, which is
// why `x NOT IN (1, NULL)` is never true.

import { isValueError } from '../errors.ts';
import type { ComparisonOperator } from '../syntax/ast.ts';
import { type ComparisonAffinity, comparisonAffinity } from '../values/affinity.ts';
import { type Collation, collationKey } from '../values/collation.ts';
import { compareValues, hashKey, rowHashKey } from '../values/compare.ts';
import { isTrue, parseNumber, toText } from '../values/convert.ts';
import type { Row, SqlValue } from '../values/value.ts';
import type { Comparand, Evaluator, Operand } from './scope.ts';

export type Truth = 1n | 0n | null;

/** Tests a value, which has already been computed, against operands that depend on the row. */
export type Test = (value: SqlValue, row: Row) => Truth;

/** The conversion that a comparison applies to both of its operands. */
export interface Conversion {
  readonly affinity: ComparisonAffinity;
  readonly collation: Collation;
}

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

/**
 * Compiles an AND within WHERE or ON, where NULL has the same effect as false. An error in one operand
 * does not count if the other is not true, as in `findMatches` (query/operator.ts).
 */
export function compileConjunction(left: Evaluator, right: Evaluator): Evaluator {
  return (row) => {
    try {
      if (!isTrue(left(row))) return 0n;
    } catch (error) {
      if (!isValueError(error) || isTrue(right(row))) throw error;
      return 0n;
    }
    return right(row);
  };
}

/** A COLLATE operator takes precedence over a column, and then the left operand over the right. */
export function conversionFor(left: Comparand, right: Comparand = {}): Conversion {
  const preferred = right.hasCollate && !left.hasCollate ? right : left;
  const collation = preferred.collation ?? right.collation ?? 'BINARY';
  return { affinity: comparisonAffinity(left.affinity, right.affinity), collation };
}

/** Compiles `value operator right`, for a value of the expression `left`. */
export function compileComparison(
  operator: ComparisonOperator,
  left: Comparand,
  right: Operand,
): Test {
  const conversion = conversionFor(left, right);
  const holds = HOLDS[operator];
  const comparesNulls = operator === 'IS' || operator === 'IS NOT';
  const { evaluate } = right;
  return (a, row) => {
    const b = evaluate(row);
    if (typeof a === 'bigint' && typeof b === 'bigint' && conversion.affinity !== 'TEXT')
      return holds(a === b ? 0 : a < b ? -1 : 1) ? 1n : 0n;
    if ((a === null || b === null) && !comparesNulls) return null;
    return holds(compareValues(convert(a, conversion), convert(b, conversion))) ? 1n : 0n;
  };
}

export function compileBetween(left: Comparand, low: Operand, high: Operand): Test {
  const testLow = compileComparison('>=', left, low);
  const testHigh = compileComparison('<=', left, high);
  return (value, row) => {
    const aboveLow = testLow(value, row);
    if (aboveLow === 0n) return 0n;
    const belowHigh = testHigh(value, row);
    return belowHigh === 1n ? aboveLow : belowHigh;
  };
}

/** Compiles IN for a list that depends on the row. The affinities of the items are ignored. */
export function compileInList(left: Comparand, items: readonly Evaluator[]): Test {
  const tests = items.map((evaluate) => compileComparison('=', left, { evaluate }));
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
  conversion: Conversion,
): (value: SqlValue) => Truth {
  if (values.length === 0) return () => 0n;
  const keys = new Set(values.map((value) => hashKey(convert(value, conversion))));
  const absent = values.includes(null) ? null : 0n;
  return (value) => {
    if (value === null) return null;
    return keys.has(hashKey(convert(value, conversion))) ? 1n : absent;
  };
}

/** Like `membershipTest`, for row values. */
export function rowMembershipTest(
  rows: readonly Row[],
  conversions: readonly Conversion[],
): (row: Row) => Truth {
  const convertRow = (row: Row): Row =>
    conversions.map((conversion, at) => convert(row[at]!, conversion));
  const members = rows.map(convertRow);
  const keys = new Set(members.map(rowHashKey));
  const incomplete = members.filter((member) => member.includes(null));
  return (given) => {
    const row = convertRow(given);
    const hasNull = row.includes(null);
    if (!hasNull && keys.has(rowHashKey(row))) return 1n;
    // Whether (1, NULL) equals (1, 2) is unknown, but it certainly differs from (3, 4).
    const mayEqual = (member: Row): boolean =>
      member.every(
        (value, at) => value === null || row[at] === null || compareValues(value, row[at]!) === 0,
      );
    return (hasNull ? members : incomplete).some(mayEqual) ? null : 0n;
  };
}

/** Returns the value to compare. Unlike `applyAffinity`, it need not turn 1.0 into an INTEGER. */
export function convert(value: SqlValue, { affinity, collation }: Conversion): SqlValue {
  if (typeof value === 'string')
    return (
      (affinity === 'NUMERIC' ? parseNumber(value) : undefined) ?? collationKey(value, collation)
    );
  return affinity === 'TEXT' && typeof value !== 'object'
    ? collationKey(toText(value), collation)
    : value;
}
