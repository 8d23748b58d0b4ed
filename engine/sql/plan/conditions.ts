// Splits WHERE and ON into conditions, and finds the parts that an index can answer.
//
// Such a part is a term: a bare column compared with a value that does not depend on the column's
// own row. `total > 20` is a term. `total + 1 > 21` and `lower(name) = 'ada'` are not, because an
// index is ordered by the column and not by an expression of it.

import type { Subquery } from '../expression/scope.ts';
import type { PlannedExpression } from '../query/operator.ts';
import type { Expression, InList, InSelect } from '../syntax/ast.ts';
import { type Affinity, type ComparisonAffinity, comparisonAffinity } from '../values/affinity.ts';
import type { Clause, QueryScope, Relation } from './scope.ts';

export const WHERE: Clause = { name: 'WHERE or ON', allowsAliases: true, allowsAggregates: false };

type Comparison = '=' | 'IS' | '<' | '<=' | '>' | '>=';

export interface Term {
  /** The column's position in its table. */
  readonly column: number;
  readonly operator: Comparison | 'IN';
  /** One value, or the list of IN. For `subquery`, it is one expression that is only displayed. */
  readonly values: readonly PlannedExpression[];
  readonly subquery?: Subquery;
  /** The conversion that the comparison applies to the values. */
  readonly affinity: ComparisonAffinity;
  /** The relations that the values depend on. They must be read before the column's table. */
  readonly needs: number;
}

/** Terms that are all true. If `isExact`, nothing else is required. */
export interface Alternative {
  readonly terms: readonly Term[];
  readonly isExact: boolean;
}

/** Expanding AND over OR multiplies the alternatives, so the expansion stops at this many. */
const ALTERNATIVES_MAX = 64;
const NO_TERMS: readonly Alternative[] = [{ terms: [], isExact: false }];

/** The operator that has the same meaning when its operands are exchanged. */
const COMMUTED: Partial<Record<string, Comparison>> = {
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
  readonly test: PlannedExpression;
  /** The inner table of the left join whose ON clause contains the condition, if any. */
  readonly leftJoin: Relation | undefined;
  readonly #scope: QueryScope;
  readonly #alternativesByOffset: (readonly Alternative[])[] = [];

  constructor(expression: Expression, scope: QueryScope, leftJoin: Relation | undefined) {
    this.expression = expression;
    this.test = scope.plan(expression, WHERE);
    this.leftJoin = leftJoin;
    this.#scope = scope;
  }

  /** Returns alternatives, at least one of which holds for each row that passes the condition. */
  alternatives(relation: Relation): readonly Alternative[] {
    if ((this.test.relations & relation.bit) === 0) return NO_TERMS;
    this.#alternativesByOffset[relation.offset] ??= expand(this.expression, relation, this.#scope);
    return this.#alternativesByOffset[relation.offset]!;
  }
}

/** Returns the conditions of a WHERE or ON clause. */
export function splitConditions(
  expression: Expression | undefined,
  scope: QueryScope,
  leftJoin?: Relation,
): Condition[] {
  if (expression === undefined) return [];
  if (expression.kind !== 'binary' || expression.operator !== 'AND')
    return [new Condition(expression, scope, leftJoin)];
  const left = splitConditions(expression.left, scope, leftJoin);
  return left.concat(splitConditions(expression.right, scope, leftJoin));
}

/** Rewrites an expression as an OR of ANDs of terms, leaving out whatever is not a term. */
function expand(node: Expression, relation: Relation, scope: QueryScope): readonly Alternative[] {
  const compare = (left: Expression, operator: Comparison, right: Expression) =>
    only(
      comparisonTerm(left, operator, right, relation, scope) ??
        comparisonTerm(right, COMMUTED[operator]!, left, relation, scope),
    );

  if (node.kind === 'between' && !node.negated)
    return both(compare(node.operand, '>=', node.low), compare(node.operand, '<=', node.high));
  if ((node.kind === 'in-list' || node.kind === 'in-select') && !node.negated)
    return only(inTerm(node, relation, scope));
  if (node.kind !== 'binary') return NO_TERMS;
  if (COMMUTED[node.operator]) return compare(node.left, node.operator as Comparison, node.right);
  if (node.operator !== 'AND' && node.operator !== 'OR') return NO_TERMS;

  const left = expand(node.left, relation, scope);
  const right = expand(node.right, relation, scope);
  return node.operator === 'AND' ? both(left, right) : either(left, right);
}

function only(term: Term | undefined): readonly Alternative[] {
  return term ? [{ terms: [term], isExact: true }] : NO_TERMS;
}

function both(left: readonly Alternative[], right: readonly Alternative[]): readonly Alternative[] {
  if (left.length * right.length > ALTERNATIVES_MAX) return both(left, NO_TERMS);
  return left.flatMap((a) =>
    right.map((b) => ({ terms: [...a.terms, ...b.terms], isExact: a.isExact && b.isExact })),
  );
}

function either(
  left: readonly Alternative[],
  right: readonly Alternative[],
): readonly Alternative[] {
  const all = [...left, ...right];
  const isUseful = all.length <= ALTERNATIVES_MAX && all.every(({ terms }) => terms.length > 0);
  return isUseful ? all : NO_TERMS;
}

function comparisonTerm(
  operand: Expression,
  operator: Comparison,
  other: Expression,
  relation: Relation,
  scope: QueryScope,
): Term | undefined {
  const column = columnOf(operand, relation, scope);
  if (column === undefined) return undefined;
  const value = scope.plan(other, WHERE);
  return createTerm(relation, column, operator, [value], value.compiled.affinity);
}

function inTerm(node: InList | InSelect, relation: Relation, scope: QueryScope): Term | undefined {
  const column = columnOf(node.operand, relation, scope);
  if (column === undefined) return undefined;
  if (node.kind === 'in-list') {
    // SQLite ignores the affinity of the values in a list.
    const values = node.list.map((value) => scope.plan(value, WHERE));
    return createTerm(relation, column, 'IN', values, undefined);
  }
  const { select, span } = node;
  const { subquery } = scope.planSubquery(select, WHERE);
  const value = scope.plan({ kind: 'subquery', select, span }, WHERE);
  const term = createTerm(relation, column, 'IN', [value], subquery.affinity);
  return term && { ...term, subquery };
}

function createTerm(
  relation: Relation,
  column: number,
  operator: Term['operator'],
  values: readonly PlannedExpression[],
  valueAffinity: Affinity | undefined,
): Term | undefined {
  const needs = values.reduce((union, value) => union | value.relations, 0);
  if (needs & relation.bit) return undefined;
  const type = relation.columns[column]!.affinity;
  const affinity = comparisonAffinity(type, valueAffinity);
  // This comparison converts the column to a number. '7' and '07' are then equal, but they are far
  // apart in the index.
  if (type === 'TEXT' && affinity === 'NUMERIC') return undefined;
  return { column, operator, values, affinity, needs };
}

/** If `node` is a column of `relation`, returns its position in the table. */
function columnOf(node: Expression, relation: Relation, scope: QueryScope): number | undefined {
  if (node.kind !== 'column') return undefined;
  const { slot, relations } = scope.plan(node, WHERE);
  return slot !== undefined && relations === relation.bit ? slot - relation.offset : undefined;
}
