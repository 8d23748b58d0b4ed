// Plans FROM and WHERE. join-order.ts chooses the steps, and this file builds their operators.

import { HashJoin, LookupJoin } from '../query/join.ts';
import type { Estimate, Operator, PlannedExpression } from '../query/operator.ts';
import { Scan } from '../query/scan.ts';
import { Filter, Result } from '../query/streaming.ts';
import type { Steps } from '../requests.ts';
import { adviseIndex } from './advice.ts';
import { type Condition, testsOf } from './conditions.ts';
import { Guards } from './guards.ts';
import { hashKeyOf, JoinSearch, type JoinStep, ownConditions } from './join-order.ts';
import type { QueryScope } from './scope.ts';
import { type FromRequest, type Source, Sources } from './sources.ts';

export type { FromRequest };

export interface PlannedFrom {
  readonly root: Operator;
  /** True if the rows are in the requested order, and need no sort. */
  readonly isOrdered: boolean;
  /** True if they are only in the order of its first key. */
  readonly isPresorted?: boolean;
  /** Estimates the number of distinct combinations of some expressions. */
  countGroups(keys: readonly PlannedExpression[]): number;
}

/** The number of distinct values that is assumed for a key without statistics. */
const GROUPS_GUESS = 100;

/** Plans the rows that pass the conditions. Every other expression must already be resolved. */
export function* planFrom(scope: QueryScope, request: FromRequest): Steps<PlannedFrom> {
  if (scope.relations.length === 0) {
    const result = new Result();
    const root = filtered(result, request.conditions, result.estimate);
    return { root, isOrdered: true, countGroups: () => 1 };
  }
  // A right or full join returns its unmatched rows last, so no index can provide the order.
  if (request.order?.length && scope.relations.some(({ isPreserved }) => isPreserved)) {
    const unordered = yield* planFrom(scope, { ...request, order: [], limit: Infinity });
    return { ...unordered, isOrdered: false };
  }
  const sources = new Sources(scope, request);
  const last = yield* new JoinSearch(scope, request, sources).run();
  return {
    root: new JoinBuilder(scope, request, sources).build(last),
    isOrdered: last.isOrdered,
    countGroups: (keys) =>
      keys.reduce((count, key) => count * (sources.estimator.distinct(key) ?? GROUPS_GUESS), 1),
  };
}

class JoinBuilder {
  readonly #scope: QueryScope;
  readonly #request: FromRequest;
  readonly #sources: Sources;

  constructor(scope: QueryScope, request: FromRequest, sources: Sources) {
    this.#scope = scope;
    this.#request = request;
    this.#sources = sources;
  }

  build(step: JoinStep): Operator {
    if (step.previous === undefined) return this.#read(step, step.conditions, step);
    const outer = this.build(step.previous);
    const join =
      step.method === 'lookup'
        ? this.#lookupJoin(outer, step, step.source)
        : this.#hashJoin(outer, step);
    return filtered(join.expect(step.joinedRows, step.cost), step.later, step);
  }

  /** Builds an independent source, and a filter for the conditions that it does not enforce. */
  #read(step: JoinStep, conditions: readonly Condition[], estimate: Estimate): Operator {
    const { source, relation, previous } = step;
    const input = source.build(new Guards(conditions, this.#scope));
    const remaining = conditions.filter((condition) => !source.enforces(condition));
    let untested: (() => readonly PlannedExpression[]) | undefined;
    if (input instanceof Scan) {
      const { limit = Infinity } = this.#request;
      const stopsEarly = previous === undefined && limit < Infinity;
      input.advise = () =>
        adviseIndex(this.#sources.pathRequest(relation, previous?.joined ?? 0, stopsEarly), {
          current: source.path!,
          estimator: this.#sources.estimator,
          outerRows: previous ? previous.share * previous.rows : 1,
          limit: stopsEarly ? limit : Infinity,
        });
      untested = input.screenWith(testsOf(remaining));
    }
    return filtered(input.expect(source.rows, estimate.cost), remaining, estimate, untested);
  }

  #hashJoin(outer: Operator, step: JoinStep): HashJoin {
    const { relation, conditions, source, fallback } = step;
    const own = ownConditions(conditions, relation);
    const keys = conditions.flatMap((condition) => hashKeyOf(condition, relation) ?? []);
    const tests = conditions
      .filter((condition) => !own.includes(condition))
      .map(({ test }) => test)
      .filter((test) => !keys.some((key) => key.condition === test));
    const inner = this.#read(step, own, { rows: step.heldRows!, cost: source.cost });
    const { width, execution } = this.#scope;
    const join = new HashJoin(
      { outer, inner, relation, conditions: tests },
      { relation, keys, guards: new Guards(conditions, this.#scope) },
      width,
      execution,
    );
    join.fallback = fallback && this.#lookupJoin(outer, step, fallback);
    return join;
  }

  #lookupJoin(outer: Operator, { relation, conditions }: JoinStep, source: Source): LookupJoin {
    const inner = source.build(new Guards(conditions, this.#scope));
    const remaining = conditions.filter((condition) => !source.enforces(condition));
    return new LookupJoin({ outer, inner, relation, conditions: testsOf(remaining) });
  }
}

function filtered(
  input: Operator,
  conditions: readonly Condition[],
  estimate: Estimate,
  untested?: () => readonly PlannedExpression[],
): Operator {
  if (conditions.length === 0) return input;
  return new Filter(input, testsOf(conditions), untested).expect(estimate.rows, estimate.cost);
}
