// Traversal of expression trees.

import type { Expression } from './ast.ts';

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
    case 'aggregate':
      return expression.args;
  }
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

function present(operands: (Expression | undefined)[]): Expression[] {
  return operands.filter((operand) => operand !== undefined);
}
