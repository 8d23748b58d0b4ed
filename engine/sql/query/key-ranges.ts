// Computes the key ranges of an access path. This happens at run time, because a bound can depend
// on the outer row of a join or on a subquery. For an index on (customer_id, total):
//
//     customer_id IN (7, 3) AND total > 20      (3, 20) < key <= (3, ...)
//                                               (7, 20) < key <= (7, ...)
//
// The ranges are sorted and do not overlap, so a scan returns each row once and in index order.

import { compareBytes } from '../../base/bytes.ts';
import { isValueError } from '../errors.ts';
import { evaluateSteps } from '../expression/compile.ts';
import type { AccessPath, KeyCondition } from '../plan/optimize/access-path.ts';
import type { Term } from '../plan/optimize/terms.ts';
import type { KeyRange, Steps } from '../requests.ts';
import { keyRange, matchingKey } from '../storage/keys.ts';
import type { Table } from '../storage/schema.ts';
import { applyAffinity } from '../values/affinity.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { hasSubquery, type PlannedExpression } from './operator.ts';

/** Reports whether a guard makes it unnecessary to compute a value (plan/optimize/guards.ts). */
export type GuardTest = (value: PlannedExpression, outer: Row) => Steps<boolean>;

/** Thrown if a value of a term cannot be computed, and no guard excludes it. */
export class UnusableTerm {
  readonly term: Term;

  constructor(term: Term) {
    this.term = term;
  }
}

/** Reports whether a path reads at most one key, which can be computed without a request. */
export function hasSingleKey({ isLookup, alternatives }: AccessPath): boolean {
  if (!isLookup || alternatives.length !== 1) return false;
  return alternatives[0]!.equalities.every(
    ({ operator, values }) => operator === '=' && !hasSubquery(values),
  );
}

/** Returns the key of a path for which `hasSingleKey` is true, or undefined if none can match. */
export function singleKey({ index, alternatives }: AccessPath, outer: Row): Uint8Array | undefined {
  const key = alternatives[0]!.equalities.map(({ values, affinity }) =>
    applyAffinity(values[0]!.compiled.evaluate(outer), affinity),
  );
  return key.includes(null) ? undefined : matchingKey(index, key);
}

/** Returns the complete keys that a path with `isLookup` reads, in the order of the scan. */
export function* lookupKeys(
  path: AccessPath,
  outer: Row,
  isGuarded: GuardTest,
): Steps<Uint8Array[]> {
  const keys: Uint8Array[] = [];
  for (const { equalities } of path.alternatives) {
    for (const values of yield* combinations(equalities, outer, isGuarded)) {
      const key = matchingKey(path.index, values);
      if (key !== undefined) keys.push(key);
    }
  }
  if (keys.length < 2) return keys;
  keys.sort(compareBytes);
  const distinct = keys.filter((key, at) => at === 0 || compareBytes(keys[at - 1]!, key) !== 0);
  return path.reverse ? distinct.reverse() : distinct;
}

/** Returns the ranges that a path reads, in the order of the scan. */
export function* scanRanges(
  table: Table,
  path: AccessPath,
  outer: Row,
  isGuarded?: GuardTest,
): Steps<KeyRange[]> {
  const ranges: KeyRange[] = [];
  for (const condition of path.alternatives) {
    const limits: SqlValue[] = [];
    for (const bound of condition.bounds)
      limits.push((yield* termValues(bound, outer, isGuarded))[0] ?? null);
    for (const prefix of yield* combinations(condition.equalities, outer, isGuarded)) {
      const range = boundedRange(table, path, condition, prefix, limits);
      if (range !== undefined) ranges.push(range);
    }
  }
  const merged = mergeRanges(ranges);
  return path.reverse ? merged.reverse() : merged;
}

/** Returns the values that a term compares its column with, converted as the comparison would. */
function* termValues(term: Term, outer: Row, isGuarded?: GuardTest): Steps<SqlValue[]> {
  let values: SqlValue[] = [];
  for (const value of term.values) {
    const { compiled } = value;
    try {
      if (term.list) values = [...new Set(yield* term.list.read(outer))];
      else if (compiled.hasSubquery) values.push(yield* evaluateSteps(compiled, outer));
      else values.push(compiled.evaluate(outer));
    } catch (error) {
      if (!isValueError(error) || isGuarded === undefined) throw error;
      if (!(yield* isGuarded(value, outer))) throw new UnusableTerm(term);
    }
  }
  // Only IS can be true for NULL.
  const comparable = term.operator === 'IS' ? values : values.filter((value) => value !== null);
  return comparable.map((value) => applyAffinity(value, term.affinity));
}

/** Returns every way to choose one value for each term. */
function* combinations(
  equalities: readonly Term[],
  outer: Row,
  isGuarded?: GuardTest,
): Steps<Row[]> {
  let prefixes: Row[] = [[]];
  for (const term of equalities) {
    const values = yield* termValues(term, outer, isGuarded);
    const longer: Row[] = [];
    for (const prefix of prefixes) for (const value of values) longer.push(prefix.concat([value]));
    prefixes = longer;
  }
  return prefixes;
}

/** Returns the keys that start with `prefix` and whose next column satisfies every bound. */
function boundedRange(
  table: Table,
  { index }: AccessPath,
  { bounds }: KeyCondition,
  prefix: Row,
  limits: readonly SqlValue[],
): KeyRange | undefined {
  const whole = keyRange(index, prefix);
  if (whole === undefined) return undefined;
  let { start, end } = whole;
  for (const [position, { operator }] of bounds.entries()) {
    const bound = { value: limits[position]!, inclusive: operator === '<=' || operator === '>=' };
    const isLower = operator === '>' || operator === '>=';
    const range = isLower
      ? keyRange(index, prefix, bound)
      : keyRange(index, prefix, undefined, bound);
    if (range === undefined) return undefined;
    // An upper bound also cuts off the NULLs at the other end. Skipping that for a NOT NULL column
    // leaves no gap between the ranges of `a < 5 OR (a = 5 AND b < 9)`, so they merge into one.
    const { column, descending } = index.parts[prefix.length]!;
    const cutsBothEnds = !table.columns[column]?.notNull;
    const cutsStart = isLower !== descending;
    if ((cutsStart || cutsBothEnds) && compareBytes(range.start, start) > 0) start = range.start;
    if ((!cutsStart || cutsBothEnds) && compareBytes(range.end, end) < 0) end = range.end;
  }
  return compareBytes(start, end) < 0 ? { start, end } : undefined;
}

/** Sorts ranges, and combines those that overlap or touch. */
function mergeRanges(ranges: KeyRange[]): KeyRange[] {
  const merged: KeyRange[] = [];
  for (const range of ranges.sort((a, b) => compareBytes(a.start, b.start))) {
    const last = merged.at(-1);
    if (last === undefined || compareBytes(last.end, range.start) < 0) merged.push(range);
    else if (compareBytes(last.end, range.end) < 0)
      merged[merged.length - 1] = { start: last.start, end: range.end };
  }
  return merged;
}
