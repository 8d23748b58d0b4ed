// Traversal and comparison of syntax trees.

import { formatLiteral } from '../values/format.ts';
import type {
  Expression,
  Literal,
  Parameter,
  ResultColumn,
  Select,
  TableReference,
  Values,
  Window,
} from './ast.ts';

export type SyntaxNode = Expression | Select | Values | ResultColumn | TableReference;

/** Returns the direct operands of `expression`. It does not look inside subqueries. */
export function operandsOf(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case 'literal':
    case 'parameter':
    case 'column':
    case 'subquery':
    case 'exists':
      return [];
    case 'unary':
    case 'cast':
    case 'collate':
    case 'in-select':
      return [expression.operand];
    case 'binary':
      return [expression.left, expression.right];
    case 'between':
      return [expression.operand, expression.low, expression.high];
    case 'in-list':
      return [expression.operand, ...expression.list];
    case 'like':
      return present([expression.operand, expression.pattern, expression.escape]);
    case 'case': {
      const branches = expression.branches.flatMap(({ when, result }) => [when, result]);
      return present([expression.operand, ...branches, expression.otherwise]);
    }
    case 'call':
      return expression.args;
    case 'aggregate': {
      const { args, orderBy, filter } = expression;
      return present([...args, ...orderBy.map((term) => term.expression), filter]);
    }
    case 'window': {
      const { call, over } = expression;
      return [...operandsOf(call), ...('key' in over ? [] : windowOperands(over))];
    }
    case 'row':
      return expression.elements;
  }
}

export function windowOperands({ partitionBy, orderBy, frame }: Window): Expression[] {
  const keys = [...partitionBy, ...orderBy.map((term) => term.expression)];
  return present([...keys, frame?.start.distance, frame?.end.distance]);
}

/** Appends the operands of a chain of ANDs or of ORs to `operands`, and returns that list. */
export function splitAt(
  operator: 'AND' | 'OR',
  node: Expression,
  operands: Expression[] = [],
): Expression[] {
  if (node.kind !== 'binary' || node.operator !== operator) operands.push(node);
  else splitAt(operator, node.right, splitAt(operator, node.left, operands));
  return operands;
}

export function withoutCollate(node: Expression): Expression {
  return node.kind === 'collate' ? withoutCollate(node.operand) : node;
}

/** Returns the first node of `expression` that satisfies `test`, without entering subqueries. */
export function findNode(
  expression: Expression,
  test: (node: Expression) => boolean,
): Expression | undefined {
  if (test(expression)) return expression;
  for (const operand of operandsOf(expression)) {
    const found = findNode(operand, test);
    if (found) return found;
  }
  return undefined;
}

/** Lists every node in a part of a statement, including those in subqueries and common tables. */
export function nodesIn(part: object): SyntaxNode[] {
  const nodes: SyntaxNode[] = [];
  const objects = new Set([part]);
  for (const object of objects) {
    if ('kind' in object) nodes.push(object as SyntaxNode);
    for (const [field, child] of Object.entries(object)) {
      const isPart = typeof child === 'object' && child !== null && !ArrayBuffer.isView(child);
      if (isPart && field !== 'span' && field !== 'unless') objects.add(child);
    }
  }
  return nodes;
}

/**
 * Returns text that two expressions share only if they have the same structure. Spacing, quoting,
 * case and parentheses have no effect. A subquery is the same only as itself.
 * @param identify may return the identity of a node, such as the position of a column
 */
export function fingerprint(
  part: object,
  identify: (node: Expression) => string | number | undefined,
): string {
  return JSON.stringify(part, (field, value) => {
    if (field === 'span' || field === 'text') return undefined;
    if (value?.kind === undefined) return value;
    const node = value as Expression | Select;
    if (node.kind === 'select') return node.span.offset;
    return identify(node) ?? (node.kind === 'literal' ? formatLiteral(node.value) : node);
  });
}

/** Compares two expressions on the columns of one table. */
export function sameExpression(a: Expression, b: Expression): boolean {
  const byName = (node: Expression): string | undefined =>
    node.kind === 'column' ? `column ${node.column.key}` : undefined;
  return fingerprint(a, byName) === fingerprint(b, byName);
}

/** Reports whether a node is a literal or a parameter. */
export function isConstant(node: Expression): node is Literal | Parameter {
  return node.kind === 'parameter' || (node.kind === 'literal' && node.unless === undefined);
}

function present(operands: (Expression | undefined)[]): Expression[] {
  return operands.filter((operand) => operand !== undefined);
}
