// Splits WHERE and ON into conditions, which the planner can then place independently.

import type { PlannedExpression } from '../../query/operator.ts';
import type { Expression, Span } from '../../syntax/ast.ts';
import { expandRows } from '../../syntax/rows.ts';
import { splitAt } from '../../syntax/walk.ts';
import type { Relation } from './relation.ts';
import type { Clause, QueryScope } from './scope.ts';

export const WHERE: Clause = { name: 'WHERE or ON', allowsAliases: true, allowsAggregates: false };
export const CONDITION: Clause = { ...WHERE, isCondition: true };

export type Comparison = '=' | 'IS' | '<' | '<=' | '>' | '>=';

/** The operator that has the same meaning when its operands are exchanged. */
export const COMMUTED: Partial<Record<string, Comparison>> = {
  '=': '=',
  IS: 'IS',
  '<': '>',
  '<=': '>=',
  '>': '<',
  '>=': '<=',
};

/** One operand of the top-level AND of a WHERE or ON clause. */
export class Condition {
  readonly expression: Expression;
  readonly scope: QueryScope;
  readonly test: PlannedExpression;
  /** The inner table of the outer join whose ON clause contains the condition, if any. */
  outerJoin: Relation | undefined;
  /** The right and full joins that must add their unmatched rows before the condition applies. */
  readonly after: number = 0;
  /** The condition's place in the statement, unless it is in a view. */
  span: Span | undefined;
  /** True if the condition comes from a join outside the view, and only some plans have it. */
  isTentative = false;
  /** The optimizer's results for each relation. A WeakMap would slow down short statements. */
  readonly cacheByOffset: unknown[] = [];
  #operands: readonly [PlannedExpression, PlannedExpression] | undefined;
  #negation: Condition | undefined;

  /** @param joined the relation whose ON clause contains the condition, or undefined for WHERE */
  constructor(expression: Expression, scope: QueryScope, joined: Relation | undefined) {
    this.expression = expression;
    this.test = scope.plan(expression, CONDITION);
    this.outerJoin = joined?.isOuterJoin ? joined : undefined;
    for (const { bit, isPreserved } of scope.relations)
      if (isPreserved && bit < (joined?.bit ?? Infinity)) this.after |= bit;
    this.span = scope.isInView ? undefined : expression.span;
    this.scope = scope;
  }

  /** The operands, if the condition compares two values with `=`. */
  get sides(): readonly [PlannedExpression, PlannedExpression] | undefined {
    const node = this.expression;
    return node.kind === 'binary' && node.operator === '=' ? this.operands : undefined;
  }

  /** Like `sides`, but also for IS. */
  get operands(): readonly [PlannedExpression, PlannedExpression] | undefined {
    const node = this.expression;
    if (node.kind !== 'binary' || (node.operator !== '=' && node.operator !== 'IS'))
      return undefined;
    const { scope } = this;
    const { left, right } = node;
    const isRow =
      left.kind === 'subquery' &&
      scope.planSubquery(left.select, WHERE).subquery.columns.length > 1;
    if (!isRow) this.#operands ??= [scope.plan(left, WHERE), scope.plan(right, WHERE)];
    return this.#operands;
  }

  /** For a condition such as `a <> 1` or `a NOT IN (1, 2)`, the condition that it negates. */
  get negation(): Condition | undefined {
    const positive = withoutNot(this.expression);
    if (positive && this.scope.execution.planMemory.hasRoom)
      this.#negation ??= new Condition(positive, this.scope, undefined);
    return this.#negation;
  }
}

/**
 * Returns the tests of some conditions in their written order, with two exceptions that save reads.
 * A correlated subquery comes last, as in SQLite, and a plain comparison precedes any subquery.
 */
export function testsOf(conditions: readonly Condition[]): PlannedExpression[] {
  const first: PlannedExpression[] = [];
  const next: PlannedExpression[] = [];
  const last: PlannedExpression[] = [];
  for (const { test } of conditions) {
    const { hasSubquery, hasCall } = test.compiled;
    if (test.subplans.some(({ isCorrelated }) => isCorrelated)) last.push(test);
    else if (hasSubquery || (hasCall && next.length > 0)) next.push(test);
    else first.push(test);
  }
  return first.concat(next, last);
}

function withoutNot(node: Expression): Expression | undefined {
  if ('negated' in node) return node.negated ? { ...node, negated: false } : undefined;
  if (node.kind === 'unary') return node.operator === 'NOT' ? node.operand : undefined;
  if (node.kind !== 'binary') return undefined;
  if (node.operator === '<>') return { ...node, operator: '=' };
  return node.operator === 'IS NOT' ? { ...node, operator: 'IS' } : undefined;
}

/** Returns the conditions of WHERE, or of the ON clause of the relation `joined`. */
export function splitConditions(
  expression: Expression | undefined,
  scope: QueryScope,
  joined?: Relation,
): Condition[] {
  const conditions: Condition[] = [];
  for (const written of expression ? splitAt('AND', expression) : [])
    for (const part of splitAt('AND', expandRows(withoutHint(written, scope))))
      conditions.push(new Condition(part, scope, joined));
  return conditions;
}

/** SQLite's hints return their first argument, and must not hide it from the planner. */
function withoutHint(node: Expression, scope: QueryScope): Expression {
  if (node.kind !== 'call' || !/^(likely|unlikely|likelihood)$/.test(node.name)) return node;
  scope.plan(node, WHERE); // checks the arguments
  return node.args[0]!;
}
