// Constructors for the nodes that stand for other syntax, such as the equalities behind USING.

import type { Binary, Expression, FromItem, Select, Span, Values } from './ast.ts';

export function binary(
  left: Expression,
  operator: Binary['operator'],
  right: Expression,
  span: Span,
): Binary {
  return { kind: 'binary', operator, left, right, span };
}

/** Returns `SELECT * FROM items`. */
export function selectAll(from: readonly FromItem[], span: Span): Select {
  return {
    kind: 'select',
    distinct: false,
    columns: [{ kind: 'star', span }],
    from,
    groupBy: [],
    windows: [],
    compound: [],
    orderBy: [],
    height: 0,
    span,
  };
}

/** Returns VALUES as a query. */
export function selectValues(values: Values): Select {
  return { ...selectAll([], values.span), columns: [], values };
}
