// Row values. A comparison of rows is rewritten as comparisons of their elements, which the compiler
// can evaluate and the planner can answer from an index:
//
//     (a, b) = (x, y)      a = x AND b = y
//     (a, b) >= (x, y)     a > x OR (a = x AND b >= y)

import { invalid } from '../errors.ts';
import type { Binary, Expression } from './ast.ts';
import { binary } from './build.ts';
import { checkLimit, SYNTAX_LIMITS } from './parser.ts';

const CONNECTIVES: Partial<Record<Binary['operator'], 'AND' | 'OR'>> = {
  '=': 'AND',
  IS: 'AND',
  '<>': 'OR',
  'IS NOT': 'OR',
};
const STRICT: Partial<Record<Binary['operator'], '<' | '>'>> = {
  '<': '<',
  '<=': '<',
  '>': '>',
  '>=': '>',
};

/** Returns the elements of a row value or subquery. @throws FERRIS_SQL_INVALID unless it has `width` */
export function rowElements(row: Expression, width: number): readonly Expression[] {
  if (row.kind === 'subquery')
    return Array.from({ length: width }, (_, position) => ({
      ...row,
      element: { position, width },
    }));
  const elements = row.kind === 'row' ? row.elements : [row];
  if (elements.length === width) return elements;
  throw invalid(`expected a row of ${width} values, but found ${elements.length}`, row.span);
}

/** Returns the number of elements of a row value, and 1 for any other expression. */
export function rowWidth(node: Expression): number {
  return node.kind === 'row' ? node.elements.length : 1;
}

/**
 * Rewrites a comparison, BETWEEN or CASE whose first operand is a row. Returns any other node itself.
 * @param widthOf like `rowWidth`, for a caller that also knows the widths of subqueries
 */
export function expandRows(node: Expression, widthOf = rowWidth): Expression {
  const { span } = node;
  if (node.kind === 'binary') {
    const width = (CONNECTIVES[node.operator] ?? STRICT[node.operator]) ? widthOf(node.left) : 1;
    return width > 1 ? compareElements(node, width) : node;
  }
  if (node.kind !== 'between' && node.kind !== 'case') return node;
  const { operand } = node;
  if (operand === undefined || widthOf(operand) === 1) return node;
  if (node.kind === 'case') {
    const branches = node.branches.map(({ when, result }) => ({
      when: binary(operand, '=', when, span),
      result,
    }));
    return { ...node, operand: undefined, branches };
  }
  const aboveLow = binary(operand, '>=', node.low, span);
  const test = binary(aboveLow, 'AND', binary(operand, '<=', node.high, span), span);
  return node.negated ? { kind: 'unary', operator: 'NOT', operand: test, span } : test;
}

function compareElements({ left, operator, right, span }: Binary, width: number): Expression {
  checkLimit(width, SYNTAX_LIMITS.rowWidth, 'values in a comparison of rows', span);
  const lefts = rowElements(left, width);
  const rights = rowElements(right, width);
  const compare = (at: number, by: Binary['operator']): Binary =>
    binary(lefts[at]!, by, rights[at]!, span);
  const connective = CONNECTIVES[operator];
  let rest = compare(width - 1, operator);
  for (let at = width - 2; at >= 0; at--) {
    rest = connective
      ? binary(compare(at, operator), connective, rest, span)
      : binary(
          compare(at, STRICT[operator]!),
          'OR',
          binary(compare(at, '='), 'AND', rest, span),
          span,
        );
  }
  return rest;
}
