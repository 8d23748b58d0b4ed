// Searches for the cheapest order of a join, and for the method of each of its steps.
//
// A plan starts with one relation and adds one at a time. What can follow depends only on the set of
// relations so far, so the search keeps the cheapest plan for each set, as System R did:
//
//     size 1     {users} 4          {orders} 100,023     {items} 300,023
//     size 2     {users, orders} 61                      {orders, items} 1,150,023
//     size 3     {users, orders, items} 283
//
// There are 2^n sets, so with many tables it keeps only the best few of each size, as SQLite does.
//
// 1. A relation that no condition links to the plan is added only if no linked one can be, or if
//    it has a single row.
// 2. The inner table of an outer join or CROSS JOIN follows the tables that are written before it,
//    and no table moves across a right or full join.
// 3. A recursive step starts with its work table. A join with a recursive query normally starts with
//    that query, which may have no end.
// 4. Each condition is checked as soon as all of its tables have been read.
// 5. A correlated subquery normally starts with a relation that an equality links to the outer row.

import type { Estimate } from '../../query/operator.ts';
import type { Steps } from '../../requests.ts';
import type { Relation } from '../resolve/relation.ts';
import type { QueryScope } from '../resolve/scope.ts';
import { heldRowsCost, rowsCost, shareBeforeLimit } from './cost.ts';
import { cacheKeys, joinKeys } from './hash-keys.ts';
import type { FromRequest, Source, Sources } from './sources.ts';
import type { Condition } from './terms.ts';

/** The last step of a plan. Its estimate is that of the whole plan so far. */
export interface JoinStep extends Estimate {
  readonly previous: JoinStep | undefined;
  readonly relation: Relation;
  readonly source: Source;
  readonly method: 'first' | 'lookup' | 'hash';
  /** The relations so far, including this one. */
  readonly joined: number;
  /** The conditions that decide which rows match. */
  readonly conditions: readonly Condition[];
  /** The conditions of WHERE that apply after an outer join has added its rows of NULLs. */
  readonly later: readonly Condition[];
  /** The estimated rows before `later` applies. */
  readonly joinedRows: number;
  /** For a hash join, the inner rows that it holds, and the lookups that can replace it. */
  readonly heldRows?: number;
  readonly fallback?: Source | undefined;
  /** Every join keeps the order of its outer rows, so this depends on the first step. */
  readonly isOrdered: boolean;
  /** The share of the rows that the plan produces before LIMIT stops it. */
  readonly share: number;
}

/** The search considers about this many steps. That is all of them for up to seven tables. */
const STEPS_MAX = 3000;
/** A sort has no fallback, so it should fit in memory even with this many times the estimated rows. */
const SORT_MARGIN = 20;
/** Rule 5 saves most of the cost of later runs, so the first may cost this many times more. */
const FIRST_RUN_FACTOR = 10;

export class JoinSearch {
  readonly #scope: QueryScope;
  readonly #request: FromRequest;
  readonly #sources: Sources;
  /** The plan that would be the cheapest without a limit. */
  #unlimited: JoinStep | undefined;

  constructor(scope: QueryScope, request: FromRequest, sources: Sources) {
    this.#scope = scope;
    this.#request = request;
    this.#sources = sources;
  }

  /** Returns the last step of the cheapest plan. */
  *run(): Steps<JoinStep> {
    yield* this.#sources.gatherFacts(this.#nextRelations(0));
    const starters = this.#starters();
    const best = yield* this.#searchWithLimit(starters);
    if (starters.length === 1) return best;
    const linked = starters.filter(
      (one) => cacheKeys(this.#ready(0, one, undefined), one).length > 0,
    );
    if (linked.length === 0 || linked.includes(firstStep(best).relation)) return best;
    const other = yield* this.#searchWithLimit(linked);
    return this.#totalCost(other) <= FIRST_RUN_FACTOR * this.#totalCost(best) ? other : best;
  }

  /** Reports whether the result of `run` is a good plan only if it reaches its limit early. */
  reliesOnLimit(plan: JoinStep): boolean {
    const { order = [], limit = Infinity } = this.#request;
    if (!plan.isOrdered || limit === Infinity) return false;
    // Without ORDER BY, two pages of a result would overlap if different plans produced them.
    if (order.length === 0 && limit > 1) return false;
    if (
      this.#scope.relations.some(({ contains, query }) => contains.recursion || query?.isWorkTable)
    )
      return false;
    const { path } = firstStep(plan).source;
    const hasEquality = path?.alternatives.every(({ equalities }) => equalities.length > 0);
    return !hasEquality || path !== firstStep(this.#unlimited!).source.path;
  }

  /** Returns the cheapest plan that starts differently from `favorite`, if there is one. */
  *rivalOf(favorite: JoinStep): Steps<JoinStep | undefined> {
    const first = firstStep(favorite);
    const own = yield* this.#sources.rivalOf(first.relation, first.source);
    const starts = own ? [this.#start(first.relation, own, 1)] : [];
    const isOrdered = !this.#request.order?.length;
    for (const relation of this.#nextRelations(0)) {
      if (relation === first.relation) continue;
      const [source] = yield* this.#sources.independent(relation, false);
      starts.push(this.#start(relation, { ...source!, isOrdered }, 1));
    }
    return starts.length > 0 ? yield* this.#complete(starts) : undefined;
  }

  *#searchWithLimit(starters: readonly Relation[]): Steps<JoinStep> {
    const { limit = Infinity } = this.#request;
    this.#unlimited = yield* this.#search(starters, 1);
    // The effect of a limit depends on the number of rows, which is known only now.
    const share = shareBeforeLimit(limit, this.#unlimited.rows);
    return share < 1 ? yield* this.#search(starters, share) : this.#unlimited;
  }

  /** @param share the share of its rows that a plan in the requested order has to produce */
  *#search(starters: readonly Relation[], share: number): Steps<JoinStep> {
    const starts: JoinStep[] = [];
    for (const relation of starters)
      for (const source of yield* this.#sources.independent(relation, true, share))
        starts.push(this.#start(relation, source, source.isOrdered ? share : 1));
    return yield* this.#complete(starts);
  }

  /** Returns the cheapest plan that continues one of these first steps. */
  *#complete(starts: JoinStep[]): Steps<JoinStep> {
    const { length } = this.#scope.relations;
    let plans = starts;
    for (let size = 2; size <= length; size++) {
      const longer: JoinStep[] = [];
      for (const plan of cheapestOfEachSet(plans, Math.ceil(STEPS_MAX / (length * length))))
        for (const relation of this.#nextRelations(plan.joined))
          longer.push(yield* this.#extend(plan, relation));
      plans = longer;
    }
    return plans.reduce((a, b) => (this.#totalCost(b) < this.#totalCost(a) ? b : a));
  }

  #totalCost({ rows, cost, isOrdered }: JoinStep): number {
    const { limit = Infinity, needsSort = true } = this.#request;
    if (isOrdered) return cost;
    const heldRows = needsSort ? Math.min(rows, limit) : 0;
    const margin = limit === Infinity ? SORT_MARGIN : 1;
    return cost + rowsCost(rows) + this.#heldCost(heldRows, this.#scope.relations, margin);
  }

  /** Applies rule 3. Without the sizes of the tables, the only safe start reads a single row. */
  #starters(): Relation[] {
    const all = this.#nextRelations(0);
    if (all.length === 1) return all;
    const { order = [], limit = Infinity, conditions, prefersIndexes } = this.#request;
    const recursive = all.filter(({ contains }) => contains.recursion);
    const isFiltered = ({ bit, contains }: Relation): boolean =>
      !contains.recursion && conditions.some(({ test }) => test.relations === bit);
    if (recursive.length > 0 && order.length === 0 && (limit < Infinity || !all.some(isFiltered)))
      return recursive;
    if (!prefersIndexes && all.every((relation) => this.#isSizeKnown(relation))) return all;
    const points = all.filter((relation) => this.#sources.isPoint(relation));
    return points.length > 0 ? points : all;
  }

  /** Returns the relations that can follow the `joined` ones, by rules 1 to 3. */
  #nextRelations(joined: number): Relation[] {
    const allowed: Relation[] = [];
    for (const relation of this.#scope.relations) {
      if (joined & relation.bit) continue;
      const predecessors = relation.join === 'inner' ? relation.needs : relation.bit - 1;
      if ((predecessors & ~joined) === 0) allowed.push(relation);
      if (relation.isPreserved) break;
    }
    const workTable = allowed.find(({ query }) => query?.isWorkTable);
    if (workTable || allowed.length === 1) return workTable ? [workTable] : allowed;
    const isLinked = ({ bit, needs }: Relation): boolean =>
      needs !== 0 ||
      this.#request.conditions.some(
        ({ test: { relations } }) =>
          relations & bit && relations & joined && (relations & ~(joined | bit)) === 0,
      );
    const linked = allowed.filter(isLinked);
    if (linked.length === 0) return allowed;
    return allowed.filter((one) => linked.includes(one) || this.#sources.isPoint(one));
  }

  #start(relation: Relation, source: Source, share: number): JoinStep {
    const conditions = this.#ready(0, relation, undefined);
    const rows = this.#matches(relation, source, conditions, 1);
    // A view has already been planned for the limit.
    const cost =
      (relation.query ? 1 : share) * source.cost + share * subqueryCost(conditions, rows);
    return {
      previous: undefined,
      relation,
      source,
      method: 'first',
      joined: relation.bit,
      conditions,
      later: [],
      joinedRows: rows,
      isOrdered: source.isOrdered,
      share,
      rows,
      cost,
    };
  }

  /** Adds a relation to a plan, by the cheaper of a lookup join and a hash join. */
  *#extend(previous: JoinStep, relation: Relation): Steps<JoinStep> {
    const { isOrdered, share } = previous;
    const { isOuterJoin } = relation;
    const conditions = this.#ready(previous.joined, relation, isOuterJoin ? relation : undefined);
    const later = isOuterJoin ? this.#ready(previous.joined, relation, undefined) : [];
    const choice = yield* this.#chooseMethod(previous, relation, conditions);

    let joinedRows = choice.rows;
    if (isOuterJoin) joinedRows = Math.max(joinedRows, previous.rows);
    const rows = Math.max(1, joinedRows * this.#sources.estimator.selectivity(relation, later));
    const subqueries = subqueryCost([...conditions, ...later], rows);
    const cost = previous.cost + choice.cost + share * subqueries;
    const joined = previous.joined | relation.bit;
    const step = { previous, relation, joined, conditions, later, joinedRows, isOrdered, share };
    return { ...choice, ...step, rows, cost };
  }

  *#chooseMethod(
    outer: JoinStep,
    relation: Relation,
    conditions: readonly Condition[],
  ): Steps<Pick<JoinStep, 'method' | 'source' | 'rows' | 'cost' | 'heldRows' | 'fallback'>> {
    const { estimator } = this.#sources;
    const dependent = yield* this.#sources.dependent(relation, outer.joined, outer.rows);
    const lookup = dependent && {
      method: 'lookup' as const,
      source: dependent,
      rows: this.#matches(relation, dependent, conditions, outer.rows),
      cost: outer.share * (dependent.cost + rowsCost(outer.rows + dependent.rows)),
    };
    const hasKeys = joinKeys(conditions, relation).length > 0;
    // A nested loop is quadratic, but so are the lookups for `a.email = b.email AND a.id < b.id`.
    const looksUpRange = dependent?.path?.alternatives.some(({ equalities }) =>
      equalities.every(({ needs }) => needs === 0),
    );
    // A table of unknown size may be huge, and a recursion may need only a few of its rows.
    const prefersLookups =
      this.#request.prefersIndexes ||
      !this.#isSizeKnown(relation) ||
      this.#scope.relations.some(({ query }) => query?.isWorkTable);
    const isHashRisky = !hasKeys || (prefersLookups && !looksUpRange);
    if (lookup && (relation.call || (isHashRisky && relation.table))) return lookup;

    const source = (yield* this.#sources.independent(relation, false))[0]!;
    const own = ownConditions(conditions, relation);
    const heldRows = this.#matches(relation, source, own, 1);
    const shared = conditions.filter((condition) => !own.includes(condition));
    const pairs = outer.rows * heldRows;
    const rows = Math.max(1, pairs * estimator.selectivity(relation, shared));
    const cost =
      source.cost +
      this.#heldCost(heldRows, [relation]) +
      outer.share * rowsCost(outer.rows + (hasKeys ? rows : pairs));
    if (lookup && lookup.cost <= cost) return lookup;
    // The method does not change the number of rows, and an index gives the better estimate.
    const fallback = relation.table && dependent;
    return {
      method: 'hash',
      source,
      rows: fallback ? lookup!.rows : rows,
      cost,
      heldRows,
      fallback,
    };
  }

  /** Estimates the rows that pass `conditions` in `runs` runs of a source. */
  #matches(
    relation: Relation,
    source: Source,
    conditions: readonly Condition[],
    runs: number,
  ): number {
    const { estimator } = this.#sources;
    const rows = relation.table ? runs * estimator.rows(relation) : source.rows;
    const remaining = conditions.filter((condition) => !source.applied?.includes(condition));
    // An estimate of zero would make everything after it appear to be free.
    return Math.max(1, Math.min(source.rows, rows * estimator.selectivity(relation, remaining)));
  }

  /** Returns the conditions of WHERE, or of an outer join, that `relation` makes it possible to check. */
  #ready(joined: number, { bit }: Relation, outerJoin: Relation | undefined): Condition[] {
    return this.#request.conditions.filter((condition) => {
      if (condition.outerJoin !== outerJoin) return false;
      const needs = condition.test.relations | condition.after;
      if (needs & ~(joined | bit)) return false;
      return outerJoin !== undefined || joined === 0 || (needs & bit) !== 0;
    });
  }

  #isSizeKnown(relation: Relation): boolean {
    return relation.table === undefined || this.#sources.estimator.tables.has(relation);
  }

  /** Returns the cost of holding rows that combine the columns of `relations`. */
  #heldCost(rows: number, relations: readonly Relation[], margin = 1): number {
    const { tables } = this.#sources.estimator;
    const storedBytes = relations.reduce((sum, each) => sum + (tables.get(each)?.rowBytes ?? 0), 0);
    const { memoryBytesMax } = this.#scope.execution.context.limits;
    return heldRowsCost(rows, storedBytes, memoryBytesMax / margin);
  }
}

function firstStep(plan: JoinStep): JoinStep {
  return plan.previous ? firstStep(plan.previous) : plan;
}

/** Keeps the cheapest plan for each set of relations and order, and then the best `count` of those. */
function cheapestOfEachSet(plans: readonly JoinStep[], count: number): JoinStep[] {
  // Every later step has to handle the rows, so a plan with fewer is more promising.
  const outlook = ({ cost, rows, share }: JoinStep): number => cost + share * rows;
  const best = new Map<number, JoinStep>();
  for (const plan of plans) {
    const key = plan.isOrdered ? plan.joined : -plan.joined;
    const other = best.get(key);
    if (other === undefined || outlook(plan) < outlook(other)) best.set(key, plan);
  }
  const kept = [...best.values()];
  return kept.length <= count ? kept : kept.sort((a, b) => outlook(a) - outlook(b)).slice(0, count);
}

/** Returns the cost of the correlated subqueries of `conditions`, which leave `rows` rows. */
function subqueryCost(conditions: readonly Condition[], rows: number): number {
  const subplans = conditions.flatMap(({ test }) => test.subplans);
  return subplans.reduce((sum, { estimate }) => sum + rows * estimate.cost, 0);
}

/** Returns the conditions that a hash join applies to its inner rows before it stores them. */
export function ownConditions(conditions: readonly Condition[], relation: Relation): Condition[] {
  // A right or full join also returns the inner rows that fail ON, so it must read them all.
  if (relation.isPreserved) return [];
  return conditions.filter(({ test }) => (test.relations & ~relation.bit) === 0);
}
