// The ways to read each relation of one SELECT, with their costs. A source is independent if it runs
// once, and dependent if a lookup join runs it for each outer row.
//
//     relation         independent                     dependent
//     stored table     the cheapest access path        the cheapest path that uses the outer row
//     view, subquery   its plan                        its plan with the join conditions inside
//     function         a call                          a call with arguments from the outer row
//
// Statistics are read only if there is a choice, and probes are made only if indexes or join orders
// compete. Without either, an index is always preferred to a scan of the table.

import { FunctionScan } from '../../query/function-scan.ts';
import { IndexUnion } from '../../query/index-union.ts';
import type { Lookup } from '../../query/join.ts';
import { hasSingleKey } from '../../query/key-ranges.ts';
import type { Estimate, Operator } from '../../query/operator.ts';
import { Scan } from '../../query/scan.ts';
import { type OuterRow, SubqueryScan } from '../../query/streaming.ts';
import type { Steps } from '../../requests.ts';
import type { Condition } from '../resolve/conditions.ts';
import type { OfferedOrder, OrderRequest, Relation } from '../resolve/relation.ts';
import type { QueryScope } from '../resolve/scope.ts';
import { orderFor, restrictionFor } from '../rewrite/pushdown.ts';
import {
  type AccessPath,
  type CostedPath,
  chooseAccessPath,
  enforces,
  type PathRequest,
  readsEveryRow,
  termsOf,
  withoutTerms,
} from './access-path.ts';
import {
  allPaths,
  type Candidates,
  candidatesFor,
  compete,
  isWithin,
  preferringIndexes,
  type UnionCandidate,
} from './candidates.ts';
import { rowsCost } from './cost.ts';
import { Estimator, type TableFacts } from './estimate.ts';
import { factsOf } from './facts.ts';
import type { Guards } from './guards.ts';
import { varies } from './hash-keys.ts';
import { probeTable } from './probe.ts';
import { alternativesOf, isBound, isComputable, type Term } from './terms.ts';

export interface FromRequest {
  readonly conditions: readonly Condition[];
  /** The order in which the query wants its rows. */
  readonly order?: readonly OrderRequest[];
  /** True if `order` is only the first key of ORDER BY, so that the rows still need a sort. */
  readonly isPartialOrder?: boolean;
  /** False if rows in another order need no sort, as for a lone `min` or `max`. */
  readonly needsSort?: boolean;
  /** The number of rows that the query needs, if it needs only the first ones in `order`. */
  readonly limit?: number;
  /** See `PlanRequest.isCompared`. */
  readonly isCompared?: boolean | undefined;
  /**
   * If true, any index beats a scan of the table or a hash join. In UPDATE and DELETE, those would
   * conflict with every writer. In EXISTS, they could read many rows before the first match.
   */
  readonly prefersIndexes?: boolean | undefined;
}

/** One way to read a relation. Its estimate is for all of its runs. */
export interface Source extends Estimate {
  readonly isOrdered: boolean;
  /** Set if the source is one scan of a stored table. */
  readonly path?: AccessPath;
  /** Reports whether every row passes `condition`, which then needs no filter. */
  enforces(condition: Condition): boolean;
  /** The conditions that the estimate of a view includes, although they are checked again. */
  readonly applied?: readonly Condition[];
  build(guards: Guards): Lookup;
  /** Returns a source that has this one's rows for every run of the query, in the same order. */
  forAllRuns?(): Source | undefined;
  /** For a view, see `PlannedFrom.planRival`. */
  planRival?(): Steps<Source | undefined>;
}

/** Alternative plans for nested views multiply. After this many, they are no longer nested. */
const VIEW_PLANS_MAX = 300;
/** The number of rows that a table-valued function is assumed to return. */
const FUNCTION_ROWS = 10;

export class Sources {
  readonly estimator: Estimator;
  readonly scope: QueryScope;
  readonly request: FromRequest;
  readonly #candidates = new Map<number, Candidates>();
  readonly #conditionsByOffset: Condition[][] = [];
  readonly #viewPlans = new Map<string, Source>();
  /** True if the estimates are good enough to plan a view by them. */
  #isCompared: boolean | undefined;

  constructor(
    scope: QueryScope,
    request: FromRequest,
    estimator = new Estimator(scope, request.conditions),
  ) {
    this.scope = scope;
    this.request = request;
    this.estimator = estimator;
  }

  /** Returns the sources for another plan of the same query, based on the facts gathered so far. */
  withRequest(request: FromRequest): Sources {
    const sources = new Sources(this.scope, request, this.estimator);
    sources.#isCompared = this.#isCompared;
    return sources;
  }

  /** Returns the conditions that may decide which rows of `relation` are read. */
  conditionsFor(relation: Relation): readonly Condition[] {
    const { bit, isPreserved, isOuterJoin, offset } = relation;
    if (isPreserved) return [];
    this.#conditionsByOffset[offset] ??= this.request.conditions.filter(
      ({ outerJoin, after, test }) =>
        test.relations & bit && outerJoin === (isOuterJoin ? relation : undefined) && after < bit,
    );
    return this.#conditionsByOffset[offset];
  }

  /** Reports whether at most one row of `relation` can match, whatever the other relations hold. */
  isPoint(relation: Relation): boolean {
    return (
      relation.table !== undefined && this.#candidatesFor(relation, 0).paths.some(hasSingleKey)
    );
  }

  /**
   * Reads the statistics, or makes the probes, that the choice of a plan needs.
   * @param starters the relations with which a join can start
   */
  *gatherFacts(starters: readonly Relation[]): Steps<void> {
    const { relations, execution, outer } = this.scope;
    const { isCompared, prefersIndexes } = this.request;
    const tables = relations.filter(({ table }) => table !== undefined);
    // A joined view can run once or for each row, and only the sizes of the tables can decide that.
    const hasJoinedView =
      relations.length > 1 && relations.some(({ query }) => query && !query.isWorkTable);
    const ordersCompete =
      (starters.length > 1 || hasJoinedView) && !starters.some((one) => this.isPoint(one));
    this.#isCompared = isCompared || ordersCompete || tables.some((one) => this.#hasContest(one));
    const hasChoice =
      this.#isCompared ||
      relations.length > 1 ||
      (!prefersIndexes &&
        tables.some((one) => allPaths(this.#candidatesFor(one, 0, true)).length > 1));
    // The size of a subquery's result can affect the plan of the enclosing query.
    const isSizeUsed = outer !== undefined && !tables.every((one) => this.isPoint(one));
    if (!hasChoice && !isSizeUsed && !execution.isExplained) return;

    const facts = factsOf(execution);
    yield* facts.readStatistics();
    for (const relation of tables) {
      let known: TableFacts | undefined = facts.statisticsOf(relation.table!);
      if (this.#isCompared) known ??= yield* this.#probe(relation);
      if (known !== undefined) this.estimator.tables.set(relation, known);
    }
  }

  #hasContest(relation: Relation): boolean {
    if (this.isPoint(relation)) return false;
    const own = this.#narrowed(relation, 0, true);
    if (compete(own) || this.scope.relations.length === 1) return compete(own);
    // An index on a join column competes with any index on the table's own conditions.
    const linked = this.#narrowed(relation, ~relation.bit, false);
    const isNarrow = !allPaths(own).every(readsEveryRow);
    return compete(linked) || (isNarrow && allPaths(linked).some((path) => path.usesOuterRow));
  }

  #probe(relation: Relation): Steps<TableFacts | undefined> {
    const others = this.scope.relations.filter((other) => other !== relation);
    const masks = [0, ~relation.bit, ...others.map(({ bit }) => bit)];
    const all = new Set(masks.map((available) => this.#candidatesFor(relation, available)));
    const indexed = allPaths(this.#candidatesFor(relation, 0)).flatMap(termsOf);
    const isIndexed = (condition: Condition): boolean =>
      alternativesOf(condition, relation).some(({ terms }) =>
        terms.some((t) => indexed.includes(t)),
      );
    // A filter affects the choice only through the rows that it leaves for a join or a limit.
    const matters = others.length > 0 || this.#isLimited || this.request.isCompared;
    const filters = this.conditionsFor(relation).filter(
      (condition) => matters && isComputable(condition.test, relation.bit) && !isIndexed(condition),
    );
    return probeTable(relation, [...all].flatMap(allPaths), filters, factsOf(this.scope.execution));
  }

  /**
   * Returns the cheapest source that runs once. For the first relation, it also returns the
   * cheapest one that provides the requested order.
   * @param share the share of its rows that a source in that order has to produce
   */
  *independent(relation: Relation, isFirst: boolean, share = 1): Steps<Source[]> {
    if (relation.call) return [this.#functionSource(relation, 1)];
    const { order = [], limit = Infinity } = this.request;
    if (relation.query) {
      const isWanted = isFirst && (order.length > 0 || limit < Infinity);
      // In a join, the plan with an order is one more alternative.
      const { relations, execution } = this.scope;
      const mayOffer =
        relations.length === 1 || factsOf(execution).viewPlans.count <= VIEW_PLANS_MAX;
      const offered = isWanted && mayOffer ? orderFor(relation, order, limit) : undefined;
      let source = yield* this.#viewSource(relation, 0, offered);
      // A join that multiplies the rows needs fewer of them, which can make the order worthwhile.
      const needed = Math.ceil(share * source.rows);
      if (offered && !source.isOrdered && share < 1 && needed < limit)
        source = yield* this.#viewSource(relation, 0, orderFor(relation, order, needed));
      return [{ ...source, isOrdered: offered ? source.isOrdered : order.length === 0 }];
    }
    let { paths, unions } = this.#usable(relation, 0, isFirst);
    // An index goes straight to the first match, which a scan of the table might find last.
    if (isFirst && this.#isLimited && paths.some((path) => path.isOrdered && !readsEveryRow(path)))
      paths = paths.filter((path) => !readsEveryRow(path));
    const ordered = paths.filter(({ isOrdered }) => isOrdered);
    const cheapest = this.#cheapest(relation, { paths, unions }, 1)!;
    if (cheapest.isOrdered || ordered.length === 0) return [cheapest];
    return [this.#cheapest(relation, { paths: ordered, unions: [] }, 1)!, cheapest];
  }

  /** Returns the cheapest source that can skip rows that `favorite` has to read, if there is one. */
  *rivalOf(relation: Relation, favorite: Source): Steps<Source | undefined> {
    if (favorite.planRival) return yield* favorite.planRival();
    if (favorite.path === undefined) return undefined;
    const { paths, unions } = this.#candidatesFor(relation, 0, true);
    const others = paths.filter((path) => !isWithin(favorite.path!, path));
    return this.#cheapest(relation, { paths: others, unions }, 1);
  }

  /** Returns the cheapest source that uses each of `runs` rows of the `joined` relations, if any. */
  *dependent(relation: Relation, joined: number, runs: number): Steps<Source | undefined> {
    if (relation.call)
      return relation.needs === 0 ? undefined : this.#functionSource(relation, runs);
    if (relation.query) return yield* this.#dependentView(relation, joined, runs);
    const { paths, unions } = this.#candidatesFor(relation, joined);
    const usesOuterRow = ({ condition }: UnionCandidate): boolean =>
      condition.test.relations !== relation.bit;
    const linked = {
      paths: paths.filter((p) => p.usesOuterRow),
      unions: unions.filter(usesOuterRow),
    };
    return this.#cheapest(relation, linked, runs);
  }

  pathRequest(relation: Relation, available: number, isFirst: boolean): PathRequest {
    const order = (isFirst && this.request.order) || [];
    const conditions = this.conditionsFor(relation);
    return { relation, conditions, available, order, scope: this.scope };
  }

  #candidatesFor(relation: Relation, available: number, isFirst = false): Candidates {
    const links = available & linksOf(this.conditionsFor(relation)) & ~relation.bit;
    const isOrdered = isFirst && Boolean(this.request.order?.length);
    // One number identifies the request, because a set of relations has at most 30 bits.
    const key = (links * 2 + Number(isOrdered)) * 32 + Math.clz32(relation.bit);
    let candidates = this.#candidates.get(key);
    candidates ??= candidatesFor(this.pathRequest(relation, available, isFirst), this.#isLimited);
    this.#candidates.set(key, candidates);
    return candidates;
  }

  #narrowed(relation: Relation, available: number, isFirst: boolean): Candidates {
    const candidates = this.#candidatesFor(relation, available, isFirst);
    const request = this.pathRequest(relation, available, isFirst);
    return preferringIndexes(candidates, request, this.#isLimited);
  }

  /** Only statistics can show that a scan of the table beats an index. */
  #usable(relation: Relation, available: number, isFirst: boolean): Candidates {
    const facts = this.estimator.tables.get(relation);
    const hasStatistics = facts !== undefined && facts.probed === undefined;
    return hasStatistics && !this.request.prefersIndexes
      ? this.#candidatesFor(relation, available, isFirst)
      : this.#narrowed(relation, available, isFirst);
  }

  get #isLimited(): boolean {
    return (this.request.limit ?? Infinity) < Infinity;
  }

  #cheapest(relation: Relation, { paths, unions }: Candidates, runs: number): Source | undefined {
    const best = chooseAccessPath(paths, relation, this.estimator, runs);
    const sources = unions.map((union) => this.#unionSource(relation, union, runs));
    if (best) sources.unshift(this.#scanSource(relation, best));
    return sources.reduce((a, b) => (b.cost < a!.cost ? b : a), sources[0]);
  }

  #scanSource(relation: Relation, { path, rows, cost }: CostedPath): Source {
    return {
      rows,
      cost,
      path,
      isOrdered: path.isOrdered,
      enforces: (condition) => enforces(path, relation, condition),
      build: (guards) => new Scan(relation, path, this.scope.width, guards).expect(rows, cost),
      forAllRuns: () => {
        const varying = termsOf(path).filter(hasVaryingValue);
        if (varying.length === 0) return this.#scanSource(relation, { path, rows, cost });
        // A write keeps to the index that matches its rows, because a wider range has more conflicts.
        if (path.isLookup || (this.scope.execution.isChange && !varying.every(isBound)))
          return undefined;
        const wider = withoutTerms(path, hasVaryingValue);
        return this.#scanSource(relation, {
          path: wider,
          rows: this.estimator.rows(relation),
          cost,
        });
      },
    };
  }

  #unionSource(relation: Relation, { condition, branches }: UnionCandidate, runs: number): Source {
    const scans = branches.map(({ paths }) =>
      this.#scanSource(relation, chooseAccessPath(paths, relation, this.estimator, runs)!),
    );
    const rows = scans.reduce((sum, scan) => sum + scan.rows, 0);
    const cost = scans.reduce((sum, scan) => sum + scan.cost, rowsCost(rows));
    const build = (guards: Guards): Lookup => {
      const inputs = branches.map(({ tests }, at) => ({
        tests,
        scan: scans[at]!.build(guards) as Scan,
      }));
      return new IndexUnion(condition.test, inputs, this.scope.width, guards).expect(rows, cost);
    };
    const isOrdered = !this.request.order?.length;
    const isExact = alternativesOf(condition, relation).every((alternative) => alternative.isExact);
    const isFixed =
      !varies(condition.test) && !scans.some(({ path }) => termsOf(path!).some(hasVaryingValue));
    const source: Source = {
      rows,
      cost,
      isOrdered,
      enforces: (other) => isExact && other === condition,
      build,
      forAllRuns: () => (isFixed ? source : undefined),
    };
    return source;
  }

  #functionSource(relation: Relation, runs: number): Source {
    const { width, execution } = this.scope;
    const rows = runs * FUNCTION_ROWS;
    return {
      rows,
      cost: rows,
      isOrdered: !this.request.order?.length,
      enforces: () => false,
      build: () => new FunctionScan(relation, width, execution).expect(rows, rows),
    };
  }

  *#dependentView(relation: Relation, joined: number, runs: number): Steps<Source | undefined> {
    const links = joined & linksOf(this.conditionsFor(relation));
    const { recursion, volatile } = relation.contains;
    if (links === 0 || recursion || volatile || !this.scope.execution.planMemory.hasRoom)
      return undefined;
    const whole = yield* this.#viewSource(relation, 0, undefined);
    const { viewPlans } = factsOf(this.scope.execution);
    const isNested = viewPlans.open > 0 && !this.#viewPlans.has(`${relation.bit} ${links} false`);
    if (isNested && viewPlans.count > VIEW_PLANS_MAX) return undefined;
    viewPlans.open++;
    const source = yield* this.#viewSource(relation, links, undefined);
    viewPlans.open--;
    // Unless the conditions have reached an index, each run would read the whole view.
    if (source.cost >= whole.cost / 2) return undefined;
    const [rows, cost] = [runs * source.rows, runs * source.cost];
    return { ...source, rows, cost, build: (guards) => source.build(guards).expect(rows, cost) };
  }

  /** Plans a view or subquery with the conditions that involve only it and the `links`. */
  *#viewSource(relation: Relation, links: number, order: OfferedOrder | undefined): Steps<Source> {
    const key = `${relation.bit} ${links} ${order?.limit ?? false}`;
    const known = this.#viewPlans.get(key);
    if (known !== undefined) return known;
    const scope = this.scope;
    const outer: OuterRow = { row: [] };
    const offered = this.conditionsFor(relation)
      .filter(({ test }) => (test.relations & ~(links | relation.bit)) === 0)
      .map((condition) => ({ condition, as: restrictionFor(relation, condition, scope, outer) }));
    const restrictions = offered.flatMap(({ as }) => as ?? []);
    const isPlain = restrictions.length === 0 && order === undefined;
    const request = { restrictions, order, isCompared: this.#isCompared };
    const { plainPlans, viewPlans } = factsOf(scope.execution);
    const input = (isPlain && plainPlans.get(relation)) || (yield* relation.query!.plan(request));
    if (isPlain) plainPlans.set(relation, input);
    else if (scope.relations.length > 1) viewPlans.count++;
    if (links === 0) this.estimator.queryRows.set(relation, Math.max(1, input.estimate.rows));
    const applied = offered.flatMap(({ condition, as }) => (as?.isApplied ? condition : []));
    const sourceOf = (plan: Operator): Source =>
      this.#subquerySource(relation, plan, applied, outer);
    const source: Source = {
      ...sourceOf(input),
      isOrdered: order?.isProvided ?? false,
      *planRival() {
        const rival = order?.planRival && (yield* order.planRival());
        return rival && sourceOf(rival);
      },
    };
    this.#viewPlans.set(key, source);
    return source;
  }

  #subquerySource(
    relation: Relation,
    input: Operator,
    applied: readonly Condition[],
    outer: OuterRow,
  ): Source {
    const { rows, cost } = input.estimate;
    const { correlated, isWorkTable } = relation.query!;
    const isFixed =
      !correlated &&
      !isWorkTable &&
      !relation.contains.volatile &&
      !applied.some(({ test }) => varies(test));
    const source: Source = {
      rows,
      cost,
      isOrdered: !this.request.order?.length,
      enforces: () => false,
      applied,
      build: (guards) => {
        const scan = new SubqueryScan(input, relation, this.scope.width, outer);
        if (applied.some(({ test }) => test.compiled.hasCall)) scan.guards = guards;
        return scan.expect(rows, cost);
      },
      forAllRuns: () => (isFixed ? source : undefined),
    };
    return source;
  }
}

function hasVaryingValue({ values }: Term): boolean {
  return values.some(varies);
}

/** Returns the relations that some conditions refer to. */
function linksOf(conditions: readonly Condition[]): number {
  return conditions.reduce((union, { test }) => union | test.relations, 0);
}
