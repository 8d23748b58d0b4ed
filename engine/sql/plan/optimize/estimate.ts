// The estimator. It predicts the share of a table's rows that pass a condition, which is called the
// condition's selectivity, from the statistics that ANALYZE has stored:
//
//     status = 'done'         the share that was recorded for this common value
//     user_id = 42            the rows without a common value, divided among the other values
//     created < 5000          the part of the histogram below 5000
//     o.user_id = u.id        one in the number of distinct values of whichever side has more
//     a = 1 AND b = 2         the product of the two shares
//
// Estimates go wrong in two main ways. The statistics describe the table as it was when ANALYZE ran.
// And a product assumes that the columns are independent, so it is far too small for a city and its
// postal code, unless an index on both has made ANALYZE count their combinations.
//
// For a table without statistics, the estimator uses the results of probes (probe.ts), or guesses.

import type { PlannedExpression } from '../../query/operator.ts';
import type { Distribution, TableStatistics } from '../../statistics/stored.ts';
import type { Index, Table } from '../../storage/schema.ts';
import { compareValues } from '../../values/compare.ts';
import type { Row, SqlValue } from '../../values/value.ts';
import type { Condition } from '../resolve/conditions.ts';
import type { Relation } from '../resolve/relation.ts';
import type { QueryScope } from '../resolve/scope.ts';
import { factsOf } from './facts.ts';
import { type KeyId, partId } from './index-keys.ts';
import { positionBetween } from './interpolate.ts';
import {
  alternativesOf,
  fixedValuesOf,
  includesTerms,
  isBound,
  sameTerms,
  type Term,
} from './terms.ts';

/** The statistics of a table, or what probes have found in their place. */
export interface TableFacts extends Omit<TableStatistics, 'probedRows'> {
  /** The number of entries that an index has for some terms. */
  readonly probed?: readonly { index: Index; terms: readonly Term[]; entries: number }[];
  /** The share of a few rows that passed each condition that no index serves. */
  readonly sampled?: ReadonlyMap<Condition, number>;
}

/** The values that the estimator assumes when it knows nothing. */
const GUESS = {
  tableRows: 1000,
  equality: 0.01,
  oneBound: 1 / 4,
  twoBounds: 1 / 64,
  pattern: 0.05,
  partialIndex: 0.1,
  other: 0.5,
};
/** The values of a longer IN list are taken to be average. */
const LIST_VALUES_MAX = 200;
/** The number of recent estimates for each table that are searched before one is computed. */
const ESTIMATES_KEPT = 16;

/** Estimates the rows of the relations of one SELECT. */
export class Estimator {
  /** The facts about each stored table for which there are any. */
  readonly tables = new Map<Relation, TableFacts>();
  /** The estimated rows of each view or subquery that has been planned. */
  readonly queryRows = new Map<Relation, number>();
  readonly #scope: QueryScope;
  readonly #conditions: readonly Condition[];
  readonly #estimates = new Map<Relation, Group[]>();

  constructor(scope: QueryScope, conditions: readonly Condition[]) {
    this.#scope = scope;
    this.#conditions = conditions;
  }

  rows(relation: Relation): number {
    return this.tables.get(relation)?.rows ?? this.queryRows.get(relation) ?? GUESS.tableRows;
  }

  /** Returns the number of entries of `index` that satisfy `terms`. */
  entries(relation: Relation, index: Index, terms: readonly Term[]): number {
    const facts = this.tables.get(relation);
    const probed = facts?.probed?.find((one) => one.index === index && sameTerms(one.terms, terms));
    if (probed) return probed.entries;
    const rows = this.rows(relation);
    const partial = facts?.partialEntries.get(index.id) ?? rows * GUESS.partialIndex;
    return (index.whereSql === undefined ? rows : partial) * this.#shareOfTerms(relation, terms);
  }

  /** Returns the share of the rows of `relation` that pass `conditions`, for each outer row. */
  selectivity(relation: Relation, conditions: readonly Condition[]): number {
    const terms: Term[] = [];
    let share = 1;
    for (const condition of conditions) {
      const [only, other] = relation.table ? alternativesOf(condition, relation) : [];
      const sampled = this.tables.get(relation)?.sampled?.get(condition);
      if (sampled !== undefined) share *= sampled;
      // Terms are estimated together, because two bounds on one column are not independent.
      else if (only !== undefined && only.terms.length > 0 && other === undefined)
        terms.push(...only.terms);
      else share *= this.#shareOfCondition(relation, condition);
    }
    return share * this.#shareOfTerms(relation, terms);
  }

  /** Returns the number of distinct values of an expression, or undefined if nothing is known. */
  distinct({ slot, relations }: PlannedExpression): number | undefined {
    const relation = this.#scope.relations.find(({ bit }) => bit === relations);
    if (relation?.table === undefined) return relation && this.queryRows.get(relation);
    if (slot === undefined || !this.tables.has(relation)) return undefined;
    const keys = [slot - relation.offset];
    if (uniqueKeyAmong(relation.table, keys)) return this.rows(relation);
    return this.#distributions(relation, keys)[0]?.distinct;
  }

  /** Estimates a condition that is not just an AND of terms. */
  #shareOfCondition(relation: Relation, condition: Condition): number {
    const { negation, sides, expression } = condition;
    if (negation) return Math.max(GUESS.equality, 1 - this.selectivity(relation, [negation]));
    const alternatives = relation.table ? alternativesOf(condition, relation) : [];
    if (alternatives.length > 1) {
      const shares = alternatives.map(({ terms }) => this.#shareOfTerms(relation, terms));
      return 1 - shares.reduce((failing, share) => failing * (1 - share), 1);
    }
    if (sides === undefined) return expression.kind === 'like' ? GUESS.pattern : GUESS.other;
    const distinct = Math.max(...sides.map((side) => this.distinct(side) ?? 0));
    const isJoin = sides.every(({ relations }) => relations !== 0);
    return isJoin && distinct > 0 ? 1 / distinct : GUESS.equality;
  }

  #shareOfTerms(relation: Relation, terms: readonly Term[]): number {
    if (terms.length === 0) return 1;
    if (!this.tables.has(relation)) return this.#multiplyShares(relation, terms);
    // A cached plan repeats each estimate for new parameters, so none is made twice.
    const made = this.#estimates.get(relation) ?? [];
    const earlier = made.find((estimate) => sameTerms(estimate.terms, terms));
    if (earlier) return earlier.share;
    const rows = this.rows(relation);
    const countRows = (): number => rows * this.#multiplyShares(relation, terms);
    const share = factsOf(this.#scope.execution).estimate(countRows) / rows;
    this.#estimates.set(relation, [{ terms, share }, ...made.slice(0, ESTIMATES_KEPT)]);
    return share;
  }

  /** Divides terms into groups whose shares are known, and assumes that those are independent. */
  #multiplyShares(relation: Relation, terms: readonly Term[]): number {
    let share = 1;
    let remaining = terms;
    while (remaining.length > 0) {
      const group = this.#firstGroup(relation, remaining);
      share *= Math.min(1, group.share);
      remaining = remaining.filter((term) => group.terms.every((used) => this.#adds(term, used)));
    }
    return share;
  }

  /** A second term on a key is taken to be redundant, except as in `u.id = 3 AND u.id = o.user_id`. */
  #adds(term: Term, used: Term): boolean {
    if (term.key !== used.key) return true;
    const [join, other] = term.needs === 0 ? [used, term] : [term, used];
    return join.needs !== 0 && other.needs === 0 && this.#valuesOf(join) === undefined;
  }

  /** Chooses some of the terms that can be estimated together, preferring the best information. */
  #firstGroup(relation: Relation, terms: readonly Term[]): Group {
    const rows = this.rows(relation);
    const equalities = terms.filter((term) => !isBound(term));
    const termsOn = (keys: readonly KeyId[]): Term[] =>
      keys.map((key) => equalities.find((term) => term.key === key)!);

    const notNull = equalities.filter(({ operator }) => operator !== 'IS').map(({ key }) => key);
    const unique = uniqueKeyAmong(relation.table!, notNull);
    if (unique) return this.#equalities(relation, termsOn(unique), undefined, rows);

    for (const probe of this.tables.get(relation)?.probed ?? [])
      if (probe.index.whereSql === undefined && includesTerms(terms, probe.terms))
        return { terms: probe.terms, share: probe.entries / rows };

    const keys = equalities.map(({ key }) => key);
    const [widest] = this.#distributions(relation, keys);
    if (widest) {
      const group = this.#equalities(relation, termsOn(keysOf(relation, widest)), widest);
      // A combination of values cannot be more common than any one of them.
      const parts = group.terms.length > 1 && !this.tables.get(relation)!.probed ? group.terms : [];
      const shares = parts.map((term) => this.#firstGroup(relation, [term]).share);
      return { ...group, share: Math.min(group.share, ...shares) };
    }
    if (equalities.length > 0) return this.#equalities(relation, equalities.slice(0, 1), undefined);

    const { key } = terms[0]!;
    const bounds = terms.filter((term) => term.key === key);
    return { terms: bounds, share: boundsShare(bounds, this.#distributions(relation, [key])[0]) };
  }

  #equalities(
    relation: Relation,
    terms: readonly Term[],
    distribution: Distribution | undefined,
    distinct = distribution?.distinct,
  ): Group {
    if (terms.some((term) => valueCount(term) === 0)) return { terms, share: 0 };
    const lists = distribution ? terms.map((term) => this.#valuesOf(term)) : [undefined];
    const count = terms.reduce((product, term) => product * valueCount(term), 1);
    if (distribution && count <= LIST_VALUES_MAX && lists.every((list) => list !== undefined)) {
      const shares = combinations(lists).map((values) => equalityShare(distribution, values));
      return { terms, share: Math.max(sum(shares), 1 / this.rows(relation)) };
    }
    // In a join, the side with fewer distinct values is assumed to refer only to those of the other.
    const others = terms.map(({ values }) => this.distinct(values[0]!) ?? 0);
    const most = Math.max(distinct ?? 0, ...others);
    const each = most > 0 ? (1 - (distribution?.nullShare ?? 0)) / most : GUESS.equality;
    return { terms, share: count * each };
  }

  /** Returns a term's values if they are known. With `u.id = 42`, that of `o.user_id = u.id` is. */
  #valuesOf(term: Term): SqlValue[] | undefined {
    const { slot } = term.values[0] ?? {};
    if (term.operator !== '=' || slot === undefined) return fixedValuesOf(term);
    for (const { sides = [] } of this.#conditions) {
      const value = sides[1 - sides.findIndex((side) => side.slot === slot)];
      if (value?.relations === 0) return fixedValuesOf({ ...term, values: [value] });
    }
    return undefined;
  }

  /** Returns the distributions that involve only these keys, starting with those of the most keys. */
  #distributions(relation: Relation, keys: readonly KeyId[]): Distribution[] {
    return (this.tables.get(relation)?.distributions ?? [])
      .filter(({ parts }) => parts.every((part) => keys.includes(partId(relation.table!, part))))
      .sort((a, b) => b.parts.length - a.parts.length);
  }
}

/** Some terms, and the share of the rows that satisfy all of them. */
interface Group {
  readonly terms: readonly Term[];
  readonly share: number;
}

/** Returns the share of the rows that have exactly these values. */
function equalityShare({ common, distinct, nullShare }: Distribution, values: Row): number {
  if (values.includes(null)) return nullShare;
  // ANALYZE has counted the most common values individually.
  for (const entry of common)
    if (entry.values.every((value, at) => compareValues(value, values[at]!) === 0))
      return entry.share;

  // Any other value gets an equal part of the remaining rows. If ANALYZE saw no other value, the
  // share is zero, however many such rows have been inserted since.
  const remaining = 1 - nullShare - sum(common.map(({ share }) => share));
  return Math.max(0, remaining) / Math.max(1, distinct - common.length);
}

/** Returns the share of the rows whose value is within bounds on one key. */
function boundsShare(bounds: readonly Term[], distribution: Distribution | undefined): number {
  const limits = distribution ? bounds.map((bound) => fixedValuesOf(bound)?.[0]) : [undefined];
  if (distribution === undefined || limits.includes(undefined) || isSummary(distribution)) {
    if (bounds[0]!.isUnlikely) return 0;
    const directions = new Set(bounds.map(({ operator }) => operator[0]));
    return directions.size > 1 ? GUESS.twoBounds : GUESS.oneBound;
  }
  let from = 0;
  let to = 1 - distribution.nullShare;
  for (const [at, { operator }] of bounds.entries()) {
    const share = shareBelow(distribution, limits[at]!, operator === '<=' || operator === '>');
    if (operator[0] === '>') from = Math.max(from, share);
    else to = Math.min(to, share);
  }
  return Math.max(0, to - from);
}

/** Returns the share of the rows whose value is less than `limit`, or with `orEqual`, at most that. */
function shareBelow(distribution: Distribution, limit: SqlValue, orEqual: boolean): number {
  const { common, histogram, nullShare } = distribution;
  const isBelow = (value: SqlValue): boolean => compareValues(value, limit) < Number(orEqual);
  const commonBelow = sum(common.map(({ values, share }) => (isBelow(values[0]!) ? share : 0)));
  const remaining = Math.max(0, 1 - nullShare - sum(common.map(({ share }) => share)));

  // Each bucket of the histogram holds an equal part of the remaining rows.
  const next = histogram.findIndex((bound) => !isBelow(bound));
  if (next <= 0) return commonBelow + (next === 0 ? 0 : remaining);
  const within = positionBetween(histogram[next - 1]!, histogram[next]!, limit) ?? 0.5;
  return commonBelow + (remaining * (next - 1 + within)) / (histogram.length - 1);
}

/** Reports whether a distribution has only a count of its values, as one from a probe does. */
function isSummary({ common, histogram, distinct }: Distribution): boolean {
  return distinct > 0 && common.length === 0 && histogram.length === 0;
}

/** Returns the keys of a primary key or unique index, if all of them are among `keys`. */
function uniqueKeyAmong(table: Table, keys: readonly KeyId[]): KeyId[] | undefined {
  return [table.primaryKey, ...table.indexes]
    .filter(({ unique, whereSql }) => unique && whereSql === undefined)
    .map(({ parts }) => parts.map((part) => partId(table, part)))
    .find((own) => own.every((key) => keys.includes(key)));
}

function keysOf({ table }: Relation, { parts }: Distribution): KeyId[] {
  return parts.map((part) => partId(table!, part));
}

/** Returns the number of values that a term compares its key with. */
export function valueCount({ values, list }: Term): number {
  return list?.estimatedLength() ?? values.length;
}

function combinations(lists: readonly SqlValue[][]): Row[] {
  return lists.reduce<Row[]>(
    (rows, list) => rows.flatMap((row) => list.map((value) => [...row, value])),
    [[]],
  );
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
