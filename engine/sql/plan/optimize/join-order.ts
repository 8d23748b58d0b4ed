// Searches for the cheapest order of a join. join-steps.ts estimates the cost of each step.
//
// A plan starts with one relation and adds one at a time. What can follow depends only on the set of
// relations so far, so the search keeps the cheapest plan for each set, as System R did:
//
//     size 1     {users} 4          {orders} 100,023     {items} 300,023
//     size 2     {users, orders} 61                      {orders, items} 1,150,023
//     size 3     {users, orders, items} 283
//
// There are 2^n sets, so with many tables it keeps only the best few of each size, as SQLite does.
// These rules restrict the order:
//
// 1. A relation that no condition links to the plan is added only if no linked one can be, or if
//    it has a single row.
// 2. The inner table of an outer join or CROSS JOIN follows the tables that are written before it,
//    and no table moves across a right or full join.
// 3. A recursive step starts with its work table. A join with a recursive query normally starts with
//    that query, which may have no end.
// 4. A subquery that needs one row joins only by lookups, unless that needs a sort or costs far more.
//
// A correlated subquery can get a second plan, which starts with a relation that an equality links to
// the outer row. Its hash tables are larger, but they are the same in every run (query/hash-cache.ts).

import type { Steps } from '../../requests.ts';
import {
  intersects,
  isSubset,
  NO_RELATIONS,
  type Relation,
  type RelationSet,
  union,
} from '../resolve/relation.ts';
import { shareBeforeLimit } from './cost.ts';
import { cacheKeys } from './hash-keys.ts';
import {
  checkableConditions,
  extendPlan,
  isSizeKnown,
  type JoinStep,
  startPlan,
  totalCost,
} from './join-steps.ts';
import type { Sources } from './sources.ts';

/** The search considers about this many steps. That is all of them for up to seven tables. */
const STEPS_MAX = 3000;
/** Lookups find their first row without building a hash table, so rule 4 accepts this factor. */
const LOOKUPS_FACTOR = 3;
/** A second plan makes later runs cheap, so its first run may cost this many times more. */
const FIRST_RUN_FACTOR = 10;

/** Returns the cheapest complete plan that continues one of the plans of size 1 in `starts`. */
function* search(sources: Sources, starts: JoinStep[]): Steps<JoinStep> {
  const relationCount = sources.scope.relations.length;
  // For each of n sizes, each plan is extended by up to n relations.
  const plansMax = Math.ceil(STEPS_MAX / (relationCount * relationCount));
  let plans = starts;
  for (let size = 2; size <= relationCount; size++) {
    const longer: JoinStep[] = [];
    for (const plan of prune(plans, plansMax))
      for (const relation of nextRelations(sources, plan.joined))
        longer.push(yield* extendPlan(sources, plan, relation));
    plans = longer;
  }
  return plans.reduce((a, b) => (totalCost(sources, b) < totalCost(sources, a) ? b : a));
}

/** Keeps the cheapest plan for each set of relations, and then the best `count` of those. */
function prune(plans: readonly JoinStep[], count: number): JoinStep[] {
  // Every later step has to handle the rows, so a plan with fewer is more promising.
  const rank = ({ cost, rows, share }: JoinStep): number => cost + share * rows;
  const best = new Map<string, JoinStep>();
  for (const plan of plans) {
    // A plan in the requested order saves a sort at the end, so no unordered plan replaces it.
    const key = `${plan.joined} ${plan.isOrdered}`;
    const other = best.get(key);
    if (other === undefined || rank(plan) < rank(other)) best.set(key, plan);
  }
  const kept = [...best.values()];
  return kept.length <= count ? kept : kept.sort((a, b) => rank(a) - rank(b)).slice(0, count);
}

/** Returns the relations that can follow the `joined` ones, by rules 1 to 3. */
function nextRelations(sources: Sources, joined: RelationSet): Relation[] {
  const allowed: Relation[] = [];
  for (const relation of sources.scope.relations) {
    if (intersects(joined, relation.bit)) continue;
    const predecessors = relation.join === 'inner' ? relation.needs : relation.earlier;
    if (isSubset(predecessors, joined)) allowed.push(relation);
    if (relation.isPreserved) break;
  }
  if (allowed.length === 1) return allowed;
  const workTable = allowed.find(({ query }) => query?.isWorkTable);
  if (workTable) return [workTable];
  const linked = allowed.filter((relation) => isLinked(sources, relation, joined));
  if (linked.length === 0) return allowed;
  return allowed.filter((relation) => linked.includes(relation) || sources.isPoint(relation));
}

/** Reports whether a function's argument or a condition connects a relation to the `joined` ones. */
function isLinked({ request }: Sources, { bit, needs }: Relation, joined: RelationSet): boolean {
  const connects = (used: RelationSet): boolean =>
    intersects(used, bit) && intersects(used, joined) && isSubset(used, union(joined, bit));
  return needs !== NO_RELATIONS || request.conditions.some(({ test }) => connects(test.relations));
}

interface JoinOrder {
  readonly plan: JoinStep;
  /** The plan that the search would have chosen without LIMIT. */
  readonly unlimited: JoinStep;
  /** The second plan of a correlated subquery. */
  readonly repeated?: JoinStep;
}

/** Chooses the plan of a FROM clause. */
export function* chooseJoinOrder(sources: Sources): Steps<JoinOrder> {
  yield* sources.gatherFacts(nextRelations(sources, NO_RELATIONS));
  const { scope, request } = sources;
  const best = yield* searchWithLimit(sources, firstRelations(sources));
  if (scope.relations.length === 1) return best;
  if (!scope.outer || !request.prefersIndexes) return yield* forSubquery(sources, best);
  const byCost = sources.withRequest({ ...request, prefersIndexes: false });
  const cheapest = yield* searchWithLimit(byCost, firstRelations(byCost));
  const keepsLookups =
    best.plan.isOrdered &&
    stepsOf(best.plan).every(({ method }) => method !== 'hash') &&
    best.plan.cost <= LOOKUPS_FACTOR * totalCost(byCost, cheapest.plan);
  return yield* keepsLookups ? forSubquery(sources, best) : forSubquery(byCost, cheapest);
}

/** In a subquery, tries to hash a single row instead of a table, and searches for the second plan. */
function* forSubquery(sources: Sources, chosen: JoinOrder): Steps<JoinOrder> {
  const candidates = firstRelations(sources);
  const [first, { method, relation }] = stepsOf(chosen.plan) as [JoinStep, JoinStep];
  // A hashed table is read anyway, so it is a safe start even if its size is unknown.
  const hasOtherStart =
    sources.scope.outer !== undefined &&
    method === 'hash' &&
    sources.isPoint(first.relation) &&
    !candidates.includes(relation) &&
    nextRelations(sources, NO_RELATIONS).includes(relation);
  const best = hasOtherStart ? yield* searchWithLimit(sources, [...candidates, relation]) : chosen;
  const correlated = candidates.filter(
    (each) => cacheKeys(checkableConditions(sources, NO_RELATIONS, each), each).length > 0,
  );
  if (correlated.length === 0 || correlated.includes(firstStep(best.plan).relation)) return best;
  const { plan } = yield* searchWithLimit(sources, correlated);
  const costMax = FIRST_RUN_FACTOR * totalCost(sources, best.plan);
  return totalCost(sources, plan) <= costMax ? { ...best, repeated: plan } : best;
}

/** Returns the relations with which a plan can start, by rule 3. */
function firstRelations(sources: Sources): Relation[] {
  const all = nextRelations(sources, NO_RELATIONS);
  if (all.length === 1) return all;
  const { order = [], limit = Infinity, conditions, prefersIndexes } = sources.request;
  const recursive = all.filter(({ contains }) => contains.recursion);
  const isFiltered = ({ bit, contains }: Relation): boolean =>
    !contains.recursion && conditions.some(({ test }) => test.relations === bit);
  if (recursive.length > 0 && order.length === 0 && (limit < Infinity || !all.some(isFiltered)))
    return recursive;
  if (!prefersIndexes && all.every((relation) => isSizeKnown(sources, relation))) return all;
  // Without the sizes of the tables, the only safe start reads a single row.
  const points = all.filter((relation) => sources.isPoint(relation));
  return points.length > 0 ? points : all;
}

/** The effect of LIMIT depends on the number of rows, so a search without it comes first. */
function* searchWithLimit(sources: Sources, candidates: Relation[]): Steps<JoinOrder> {
  const unlimited = yield* searchFrom(sources, candidates, 1);
  const share = shareBeforeLimit(sources.request.limit ?? Infinity, unlimited.rows);
  return { plan: share < 1 ? yield* searchFrom(sources, candidates, share) : unlimited, unlimited };
}

/** @param share the share of its rows that a plan in the requested order has to produce */
function* searchFrom(sources: Sources, candidates: Relation[], share: number): Steps<JoinStep> {
  const starts: JoinStep[] = [];
  for (const relation of candidates)
    for (const source of yield* sources.independent(relation, true, share))
      starts.push(startPlan(sources, relation, source, source.isOrdered ? share : 1));
  return yield* search(sources, starts);
}

/** Reports whether a plan is good only if it reaches its limit early, and so needs a rival. */
export function reliesOnLimit(sources: Sources, { plan, unlimited }: JoinOrder): boolean {
  const { order = [], limit = Infinity } = sources.request;
  if (!plan.isOrdered || limit === Infinity) return false;
  // Without ORDER BY, two pages of a result would overlap if different plans produced them.
  if (order.length === 0 && limit > 1) return false;
  const { relations } = sources.scope;
  if (relations.some(({ contains, query }) => contains.recursion || query?.isWorkTable))
    return false;
  const { path } = firstStep(plan).source;
  const hasEquality = path?.alternatives.every(({ equalities }) => equalities.length > 0);
  return !hasEquality || path !== firstStep(unlimited).source.path;
}

/** Returns the cheapest plan that starts differently from `favorite`, to race it (query/race.ts). */
export function* chooseRival(sources: Sources, favorite: JoinStep): Steps<JoinStep | undefined> {
  const first = firstStep(favorite);
  const otherSource = yield* sources.rivalOf(first.relation, first.source);
  const starts = otherSource ? [startPlan(sources, first.relation, otherSource, 1)] : [];
  const isOrdered = !sources.request.order?.length;
  for (const relation of nextRelations(sources, NO_RELATIONS)) {
    if (relation === first.relation) continue;
    const [source] = yield* sources.independent(relation, false);
    starts.push(startPlan(sources, relation, { ...source!, isOrdered }, 1));
  }
  return starts.length > 0 ? yield* search(sources, starts) : undefined;
}

function firstStep(plan: JoinStep): JoinStep {
  return plan.previous ? firstStep(plan.previous) : plan;
}

/** Returns the steps of a plan, from the first to the last. */
export function stepsOf(plan: JoinStep): JoinStep[] {
  return plan.previous ? [...stepsOf(plan.previous), plan] : [plan];
}
