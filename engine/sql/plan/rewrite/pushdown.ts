// Offers conditions and an order to a view or subquery in FROM, so that it can use its indexes:
//
//     SELECT * FROM (SELECT customer_id AS c, sum(total) FROM orders GROUP BY 1) WHERE c = 7
//
// reads only the orders of customer 7. The subquery decides which conditions are safe (select.ts),
// and the enclosing query still checks all of them. A join condition can be offered too. The
// subquery then runs once for each outer row, whose values it treats as constants.

import { conversionFor } from '../../expression/comparisons.ts';
import type { PlannedExpression } from '../../query/operator.ts';
import type { OuterRow } from '../../query/streaming.ts';
import type { Binary, Expression } from '../../syntax/ast.ts';
import { isConstant, operandsOf } from '../../syntax/walk.ts';
import { bindReference, positionOf } from '../resolve/columns.ts';
import { COMMUTED, type Condition, WHERE } from '../resolve/conditions.ts';
import type { OfferedOrder, OrderRequest, Relation, Restriction } from '../resolve/relation.ts';
import type { QueryScope } from '../resolve/scope.ts';

/** A condition in terms of a relation's columns, which the subquery replaces with its own. */
type Template = Restriction['applyTo'];

/**
 * Returns a condition in the form in which `relation` can apply it, if there is one.
 * @param outer the row from which a join condition gets its values while the subquery runs
 */
export function restrictionFor(
  relation: Relation,
  condition: Condition,
  scope: QueryScope,
  outer: OuterRow,
): Restriction | undefined {
  const { expression, test, span } = condition;
  if (test.compiled.hasSubquery || test.compiled.isVolatile) return undefined;
  const finder = new TemplateFinder(relation, scope, outer);
  const applyTo = finder.find(expression);
  const isTentative = condition.isTentative || test.relations !== relation.bit;
  return applyTo && { positions: finder.positions, span, isTentative, applyTo };
}

/**
 * Accepts only the conditions that treat as equal the same values as a GROUP BY or DISTINCT on the
 * column does, because the subquery may apply them before it groups its rows.
 */
class TemplateFinder {
  /** The columns that the templates so far refer to. */
  readonly positions: number[] = [];
  readonly #relation: Relation;
  readonly #scope: QueryScope;
  readonly #outer: OuterRow;

  constructor(relation: Relation, scope: QueryScope, outer: OuterRow) {
    this.#relation = relation;
    this.#scope = scope;
    this.#outer = outer;
  }

  find(node: Expression): Template | undefined {
    if (node.kind === 'between' || node.kind === 'in-list' || node.kind === 'like') {
      const position = this.#column(node.operand);
      if (position === undefined || !operandsOf(node).slice(1).every(isConstant)) return undefined;
      const { affinity, collation } = this.#relation.columns[position]!;
      if (node.kind === 'like' && (affinity !== 'TEXT' || collation === 'RTRIM')) return undefined;
      return (columns) => ({ ...node, operand: columns[position]! });
    }
    if (node.kind !== 'binary') return undefined;
    if (COMMUTED[node.operator])
      return this.#comparison(node, 'left', 'right') ?? this.#comparison(node, 'right', 'left');
    if (node.operator !== 'AND' && node.operator !== 'OR') return undefined;
    if (!this.#scope.execution.planMemory.hasRoom) return undefined;
    const left = this.find(node.left);
    const right = left && this.find(node.right);
    return right && ((columns) => ({ ...node, left: left(columns), right: right(columns) }));
  }

  #comparison(node: Binary, side: Side, other: Side): Template | undefined {
    const position = this.#column(node[side]);
    const value = position !== undefined && this.#value(node, other);
    return value
      ? (columns) => ({ ...node, [side]: columns[position], [other]: value })
      : undefined;
  }

  #column(node: Expression): number | undefined {
    const position = positionOf(node, this.#relation, this.#scope);
    if (position !== undefined) this.positions.push(position);
    return position;
  }

  /** Returns one side of a comparison in a form that the subquery can evaluate, if that is safe. */
  #value(node: Binary, side: Side): Expression | undefined {
    if (isConstant(node[side])) return node[side];
    const left = this.#scope.plan(node.left, WHERE);
    const right = this.#scope.plan(node.right, WHERE);
    const [value, column] = side === 'left' ? [left, right] : [right, left];
    const actual = conversionFor(left.compiled, right.compiled);
    const own = conversionFor(column.compiled);
    const isSafe =
      (actual.affinity ?? own.affinity) === own.affinity && actual.collation === own.collation;
    if (!isSafe || value.relations & this.#relation.bit) return undefined;
    return bindReference(
      value.relations === 0 ? value : inRow(value, this.#outer),
      node[side].span,
    );
  }
}

type Side = 'left' | 'right';

function inRow(value: PlannedExpression, outer: OuterRow): PlannedExpression {
  const { evaluate } = value.compiled;
  const compiled = { ...value.compiled, evaluate: () => evaluate(outer.row), isJson: undefined };
  return { ...value, compiled };
}

/** Returns `order` in terms of the relation's columns, if every key is one of them. */
export function orderFor(
  { bit, offset }: Relation,
  order: readonly OrderRequest[],
  limit: number,
): OfferedOrder | undefined {
  if (order.some(({ expression }) => expression.slot === undefined || expression.relations !== bit))
    return undefined;
  const keys = order.map(({ expression, ...key }) => ({
    ...key,
    position: expression.slot! - offset,
  }));
  return { keys, limit, isProvided: keys.length === 0 };
}
