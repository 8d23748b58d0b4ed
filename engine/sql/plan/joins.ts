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
// The inner table of a LEFT JOIN or CROSS JOIN always follows the tables that are written before it.
// Each condition is checked as soon as all of its tables have been read.

import { HashJoin, type HashKey, LookupJoin } from '../query/join.ts';
import type { Operator } from '../query/operator.ts';
import { Scan } from '../query/scan.ts';
import { Filter, Result, SubqueryScan } from '../query/streaming.ts';
import { comparisonAffinity } from '../values/affinity.ts';
import {
  type AccessPath,
  chooseAccessPath,
  enforces,
  isBetter,
  type OrderRequest,
} from './access-path.ts';
import { type Condition, WHERE } from './conditions.ts';
import type { QueryScope, Relation } from './scope.ts';

export interface PlannedFrom {
  readonly root: Operator;
  /** True if the rows are in the requested order, and need no sort. */
  readonly isOrdered: boolean;
}

/** Plans the rows that pass `conditions`. Every other expression must already be resolved. */
export function planFrom(
  scope: QueryScope,
  conditions: readonly Condition[],
  order: readonly OrderRequest[],
): PlannedFrom {
  if (scope.relations.length === 0)
    return { root: filtered(new Result(), conditions), isOrdered: true };
  return new JoinPlanner(scope, conditions, order).plan();
}

class JoinPlanner {
  readonly #scope: QueryScope;
  readonly #order: readonly OrderRequest[];
  /** The conditions that no operator checks yet. */
  #pending: readonly Condition[];
  /** The relations that have been added to the plan. */
  #joined = 0;

  constructor(scope: QueryScope, conditions: readonly Condition[], order: readonly OrderRequest[]) {
    this.#scope = scope;
    this.#pending = conditions;
    this.#order = order;
  }

  plan(): PlannedFrom {
    const first = this.#chooseNext();
    const path = this.#pathFor(first, 0);
    let root = this.#read(first, path, this.#takeConditions(first, undefined));
    this.#joined = first.bit;

    for (let count = 1; count < this.#scope.relations.length; count++) {
      const relation = this.#chooseNext();
      root = this.#join(root, relation);
      // WHERE applies after a left join has added its rows of NULLs, so it cannot be part of it.
      if (relation.join === 'left')
        root = filtered(root, this.#takeConditions(relation, undefined));
      this.#joined |= relation.bit;
    }
    // Every join keeps the order of its outer rows.
    return { root, isOrdered: path?.isOrdered ?? this.#order.length === 0 };
  }

  #chooseNext(): Relation {
    const candidates = this.#scope.relations.filter(({ bit, join }) => {
      const predecessors = join === 'inner' ? 0 : bit - 1;
      return (this.#joined & bit) === 0 && (predecessors & ~this.#joined) === 0;
    });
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
      Number(references.some((relations) => relations !== bit)),
      path?.rank ?? 0,
      Number(this.#joined === 0 && this.#order.length > 0 && path?.isOrdered === true),
      Number(references.includes(bit)),
      -(this.#pathFor(relation, ~bit)?.rank ?? 0),
    ];
  }

  /** Returns the pending conditions that may decide which rows of `relation` are read. */
  #conditionsFor(relation: Relation): Condition[] {
    return this.#pending.filter(({ leftJoin }) => leftJoin === asLeftJoin(relation));
  }

  /** Returns the best path when the `available` relations are read first. A subquery has none. */
  #pathFor(relation: Relation, available: number): AccessPath | undefined {
    if (relation.table === undefined) return undefined;
    return chooseAccessPath({
      relation,
      conditions: this.#conditionsFor(relation),
      available,
      order: this.#joined === 0 ? this.#order : [],
      isAlone: this.#scope.relations.length === 1,
    });
  }

  /** Removes and returns the conditions that can be checked once `relation` has been read. */
  #takeConditions(relation: Relation, leftJoin: Relation | undefined): Condition[] {
    const missing = ~(this.#joined | relation.bit);
    const isReady = (condition: Condition): boolean =>
      condition.leftJoin === leftJoin && (condition.test.relations & missing) === 0;
    const ready = this.#pending.filter(isReady);
    this.#pending = this.#pending.filter((condition) => !isReady(condition));
    return ready;
  }

  /** Plans the rows of one relation that pass `conditions`. */
  #read(
    relation: Relation,
    path: AccessPath | undefined,
    conditions: readonly Condition[],
  ): Operator {
    const { width } = this.#scope;
    if (path === undefined) {
      const scan = new SubqueryScan(relation.query!.root, relation.name, relation.offset, width);
      return filtered(scan, conditions);
    }
    const remaining = conditions.filter((condition) => !enforces(path, relation, condition));
    const scan = new Scan(relation, path, width);
    scan.screenWith(remaining.map(({ test }) => test));
    return filtered(scan, remaining);
  }

  /** Uses a lookup join if an index answers a join condition, and otherwise a hash join. */
  #join(outer: Operator, relation: Relation): Operator {
    const lookupPath = this.#pathFor(relation, this.#joined);
    const independentPath = this.#pathFor(relation, 0);
    const conditions = this.#takeConditions(relation, asLeftJoin(relation));
    const keys = conditions.flatMap((condition) => this.#hashKey(condition, relation) ?? []);

    // For `a.email = b.email AND a.id < b.id`, looking up a range of IDs for each row is quadratic.
    if (lookupPath?.usesOuterRow && (keys.length === 0 || hasJoinEquality(lookupPath))) {
      const inner = new Scan(relation, lookupPath, this.#scope.width);
      const remaining = conditions.filter((each) => !enforces(lookupPath, relation, each));
      const tests = remaining.map(({ test }) => test);
      return new LookupJoin({ outer, inner, relation, conditions: tests });
    }

    const own = conditions.filter(({ test }) => (test.relations & ~relation.bit) === 0);
    const shared = conditions.filter((condition) => !own.includes(condition));
    const tests = shared
      .map(({ test }) => test)
      .filter((test) => !keys.some((key) => key.condition === test));
    const inner = this.#read(relation, independentPath, own);
    return new HashJoin({ outer, inner, relation, conditions: tests }, keys, this.#scope.execution);
  }

  /** Recognizes an equality with `relation` on one side and the earlier tables on the other. */
  #hashKey({ expression, test }: Condition, { bit }: Relation): HashKey | undefined {
    if (expression.kind !== 'binary' || expression.operator !== '=') return undefined;
    const left = this.#scope.plan(expression.left, WHERE);
    const right = this.#scope.plan(expression.right, WHERE);
    const [inner, outer] = left.relations === bit ? [left, right] : [right, left];
    if (inner.relations !== bit || outer.relations === 0 || outer.relations & bit) return undefined;
    const affinity = comparisonAffinity(left.compiled.affinity, right.compiled.affinity);
    return { outer, inner, affinity, condition: test };
  }
}

function hasJoinEquality({ alternatives }: AccessPath): boolean {
  return alternatives.every(({ equalities }) => equalities.some(({ needs }) => needs !== 0));
}

function asLeftJoin(relation: Relation): Relation | undefined {
  return relation.join === 'left' ? relation : undefined;
}

function filtered(input: Operator, conditions: readonly Condition[]): Operator {
  if (conditions.length === 0) return input;
  // A subquery can make requests, so it runs only for the rows that pass the other conditions.
  const tests = conditions.map(({ test }) => test);
  tests.sort((a, b) => Number(a.compiled.hasSubquery) - Number(b.compiled.hasSubquery));
  return new Filter(input, tests);
}
