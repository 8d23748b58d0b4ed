// Plans FROM and WHERE: the order of the tables, the method of each join, and where each condition
// is checked.
//
// The planner adds one table at a time. It prefers, in this order, the table that:
//
//   1. has a condition that links it to the tables so far, which avoids a cross product
//   2. has the narrowest access path (access-path.ts)
//   3. provides the order of ORDER BY, if it would be the first table
//   4. has its own condition, which leaves fewer rows for later joins
//   5. would gain the least by waiting for the other tables, so that orders precede the customers
//      that they refer to by primary key
//   6. is written first
//
// The inner table of an outer join or CROSS JOIN always follows the tables that are written before
// it, and no table moves across a right or full join. A recursive step starts with its work table.
// Each condition is checked as soon as all of its tables have been read.

import { conversionFor } from '../expression/comparisons.ts';
import { FunctionScan } from '../query/function-scan.ts';
import { HashJoin, type HashKey, LookupJoin } from '../query/join.ts';
import type { Operator } from '../query/operator.ts';
import { Scan } from '../query/scan.ts';
import { Filter, Result, SubqueryScan } from '../query/streaming.ts';
import type { ScalarSubquery } from '../syntax/ast.ts';
import {
  type AccessPath,
  chooseAccessPath,
  enforces,
  isBetter,
  type OrderRequest,
  type PathRequest,
} from './access-path.ts';
import { adviseIndex } from './advice.ts';
import { type Condition, WHERE } from './conditions.ts';
import { orderFor, restrictionsFor } from './pushdown.ts';
import type { OfferedOrder, Relation } from './relation.ts';
import type { QueryScope } from './scope.ts';

export interface PlannedFrom {
  readonly root: Operator;
  /** True if the rows are in the requested order, and need no sort. */
  readonly isOrdered: boolean;
}

/**
 * Plans the rows that pass `conditions`. Every other expression must already be resolved.
 * @param isLimited true if the query needs only the first rows in `order`
 */
export function planFrom(
  scope: QueryScope,
  conditions: readonly Condition[],
  order: readonly OrderRequest[],
  isLimited = false,
): PlannedFrom {
  if (scope.relations.length === 0)
    return { root: filtered(new Result(), conditions), isOrdered: true };
  // A right or full join returns its unmatched rows last, so no index can provide the order.
  if (order.length > 0 && scope.relations.some(({ isPreserved }) => isPreserved))
    return { ...planFrom(scope, conditions, []), isOrdered: false };
  return new JoinPlanner(scope, conditions, order).plan(isLimited);
}

class JoinPlanner {
  readonly #scope: QueryScope;
  readonly #order: readonly OrderRequest[];
  /** The conditions that no operator checks yet. */
  #pending: readonly Condition[];
  /** The relations that have been added to the plan. */
  #joined = 0;
  /** True if the plan so far needs only some rows, so that lookups would beat a hash join. */
  #isSelective = false;

  constructor(scope: QueryScope, conditions: readonly Condition[], order: readonly OrderRequest[]) {
    this.#scope = scope;
    this.#pending = conditions;
    this.#order = order;
  }

  plan(isLimited: boolean): PlannedFrom {
    const first = this.#chooseNext();
    const path = this.#pathFor(first, 0);
    const offered = path ? undefined : orderFor(first, this.#order, isLimited);
    const conditions = this.#takeConditions(first, undefined);
    const order = isLimited ? this.#order : [];
    const wanted = { relation: first, conditions, available: 0, order, scope: this.#scope };
    let root = this.#read(first, path, conditions, wanted, offered);
    const isOrdered = path?.isOrdered ?? offered?.isProvided ?? false;
    this.#isSelective = conditions.length > 0 || path === undefined || (isLimited && isOrdered);
    this.#joined = first.bit;

    for (let count = 1; count < this.#scope.relations.length; count++) {
      const relation = this.#chooseNext();
      root = this.#join(root, relation);
      // WHERE applies after an outer join has added its rows of NULLs, so it cannot be part of it.
      if (relation.isOuterJoin) root = filtered(root, this.#takeConditions(relation, undefined));
      this.#joined |= relation.bit;
    }
    // Every join keeps the order of its outer rows.
    return { root, isOrdered };
  }

  #chooseNext(): Relation {
    const candidates: Relation[] = [];
    for (const relation of this.#scope.relations) {
      if (this.#joined & relation.bit) continue;
      const predecessors = relation.join === 'inner' ? relation.needs : relation.bit - 1;
      if ((predecessors & ~this.#joined) === 0) candidates.push(relation);
      if (relation.isPreserved) break;
    }
    if (candidates.length === 1) return candidates[0]!;
    const scored = candidates.map((relation) => ({ relation, scores: this.#scoreOf(relation) }));
    return scored.reduce((best, next) => (isBetter(next.scores, best.scores) ? next : best))
      .relation;
  }

  #scoreOf(relation: Relation): number[] {
    const { bit } = relation;
    const references = this.#conditionsFor(relation)
      .map(({ test }) => test.relations)
      .filter((relations) => relations & bit && (relations & ~(this.#joined | bit)) === 0);
    const path = this.#pathFor(relation, this.#joined);
    return [
      Number(relation.query?.isWorkTable === true),
      Number(relation.needs !== 0 || references.some((relations) => relations !== bit)),
      path?.rank ?? 0,
      Number(this.#joined === 0 && this.#order.length > 0 && path?.isOrdered === true),
      Number(references.includes(bit)),
      -(this.#pathFor(relation, ~bit)?.rank ?? 0),
    ];
  }

  /** Returns the pending conditions that may decide which rows of `relation` are read. */
  #conditionsFor(relation: Relation): Condition[] {
    if (relation.isPreserved) return [];
    return this.#pending.filter(
      ({ outerJoin, after }) =>
        outerJoin === asOuterJoin(relation) && (after & ~this.#joined) === 0,
    );
  }

  /** Returns the best path when the `available` relations are read first. A subquery has none. */
  #pathFor(relation: Relation, available: number): AccessPath | undefined {
    if (relation.table === undefined) return undefined;
    return chooseAccessPath({
      relation,
      conditions: this.#conditionsFor(relation),
      available,
      order: this.#joined === 0 ? this.#order : [],
      scope: this.#scope,
    });
  }

  /** Removes and returns the conditions that can be checked once `relation` has been read. */
  #takeConditions(relation: Relation, outerJoin: Relation | undefined): Condition[] {
    const missing = ~(this.#joined | relation.bit);
    const isReady = (condition: Condition): boolean =>
      condition.outerJoin === outerJoin &&
      ((condition.test.relations | condition.after) & missing) === 0;
    const ready = this.#pending.filter(isReady);
    this.#pending = this.#pending.filter((condition) => !isReady(condition));
    return ready;
  }

  /**
   * Plans the rows of one relation that pass `conditions`.
   * @param wanted what an ideal index would serve, for the advice in EXPLAIN
   */
  #read(
    relation: Relation,
    path: AccessPath | undefined,
    conditions: readonly Condition[],
    wanted: PathRequest,
    order?: OfferedOrder,
  ): Operator {
    const { width, execution } = this.#scope;
    if (relation.call) return filtered(new FunctionScan(relation, width, execution), conditions);
    if (path === undefined) {
      const input = relation.query!.plan({
        restrictions: restrictionsFor(relation, conditions, this.#scope),
        order,
      });
      return filtered(new SubqueryScan(input, relation.name, relation.offset, width), conditions);
    }
    const remaining = conditions.filter((condition) => !enforces(path, relation, condition));
    const scan = new Scan(relation, path, width);
    scan.advise = () => adviseIndex(wanted, path);
    scan.screenWith(remaining.map(({ test }) => test));
    return filtered(scan, remaining);
  }

  /** Uses a lookup join if an index answers a join condition, and otherwise a hash join. */
  #join(outer: Operator, relation: Relation): Operator {
    const scope = this.#scope;
    const { width, execution } = scope;
    const lookupPath = this.#pathFor(relation, this.#joined);
    const independentPath = this.#pathFor(relation, 0);
    const conditions = this.#takeConditions(relation, asOuterJoin(relation));
    if (relation.needs !== 0) {
      const inner = new FunctionScan(relation, width, execution);
      return new LookupJoin({
        outer,
        inner,
        relation,
        conditions: conditions.map(({ test }) => test),
      });
    }
    const keys = conditions.flatMap((condition) => this.#hashKey(condition, relation) ?? []);

    // For `a.email = b.email AND a.id < b.id`, looking up a range of IDs for each row is quadratic.
    if (lookupPath?.usesOuterRow && (keys.length === 0 || hasJoinEquality(lookupPath))) {
      const inner = new Scan(relation, lookupPath, width);
      const remaining = conditions.filter((each) => !enforces(lookupPath, relation, each));
      const tests = remaining.map(({ test }) => test);
      return new LookupJoin({ outer, inner, relation, conditions: tests });
    }

    // A right or full join also returns the inner rows that fail ON, so it must read them all.
    const limiting = relation.isPreserved ? [] : conditions;
    const own = limiting.filter(({ test }) => (test.relations & ~relation.bit) === 0);
    const shared = conditions.filter((condition) => !own.includes(condition));
    const tests = shared
      .map(({ test }) => test)
      .filter((test) => !keys.some((key) => key.condition === test));
    const inner = this.#read(relation, independentPath, own, {
      relation,
      conditions: this.#isSelective ? limiting : own,
      available: this.#joined,
      order: [],
      scope,
    });
    return new HashJoin({ outer, inner, relation, conditions: tests }, keys, width, execution);
  }

  /** Recognizes an equality with `relation` on one side and the earlier tables on the other. */
  #hashKey({ expression, test }: Condition, { bit }: Relation): HashKey | undefined {
    if (expression.kind !== 'binary' || expression.operator !== '=') return undefined;
    if (expression.left.kind === 'subquery' && this.#isRow(expression.left)) return undefined;
    const left = this.#scope.plan(expression.left, WHERE);
    const right = this.#scope.plan(expression.right, WHERE);
    const [inner, outer] = left.relations === bit ? [left, right] : [right, left];
    if (inner.relations !== bit || outer.relations === 0 || outer.relations & bit) return undefined;
    const conversion = conversionFor(left.compiled, right.compiled);
    return { outer, inner, conversion, condition: test };
  }

  #isRow({ select }: ScalarSubquery): boolean {
    return this.#scope.planSubquery(select, WHERE).subquery.columns.length > 1;
  }
}

function hasJoinEquality({ alternatives }: AccessPath): boolean {
  return alternatives.every(({ equalities }) => equalities.some(({ needs }) => needs !== 0));
}

function asOuterJoin(relation: Relation): Relation | undefined {
  return relation.isOuterJoin ? relation : undefined;
}

function filtered(input: Operator, conditions: readonly Condition[]): Operator {
  if (conditions.length === 0) return input;
  // A subquery can make requests, so it runs only for the rows that pass the other conditions.
  const tests = conditions.map(({ test }) => test);
  tests.sort((a, b) => Number(a.compiled.hasSubquery) - Number(b.compiled.hasSubquery));
  return new Filter(input, tests);
}
