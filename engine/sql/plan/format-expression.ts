// Formats expressions as SQL text for EXPLAIN, with the values of parameters filled in.

import type { Binary, Case, Expression, Select } from '../syntax/ast.ts';
import { formatLiteral } from '../values/format.ts';
import type { SqlValue } from '../values/value.ts';

export interface FormatContext {
  readonly parameters: readonly SqlValue[];
  /** Returns the label of a subquery, such as `SubPlan 1`. */
  subqueryLabel(select: Select): string;
}

export function formatExpression(node: Expression, context: FormatContext): string {
  const format = (child: Expression): string => formatExpression(child, context);
  const operand = (child: Expression): string =>
    needsParentheses(child, node) ? `(${format(child)})` : format(child);
  const not = 'negated' in node && node.negated ? 'NOT ' : '';

  switch (node.kind) {
    case 'literal':
      return formatLiteral(node.value);
    case 'parameter':
      return formatLiteral(context.parameters[node.index] ?? null);
    case 'column':
      return node.table ? `${node.table.text}.${node.column.text}` : node.column.text;
    case 'unary': {
      const text = operand(node.operand);
      if (node.operator.startsWith('IS')) return `${text} ${node.operator}`;
      const needsSpace = node.operator === 'NOT' || text.startsWith('-');
      return `${node.operator}${needsSpace ? ' ' : ''}${text}`;
    }
    case 'binary':
      return `${operand(node.left)} ${node.operator} ${operand(node.right)}`;
    case 'between':
      return `${operand(node.operand)} ${not}BETWEEN ${operand(node.low)} AND ${operand(node.high)}`;
    case 'in-list':
      return `${operand(node.operand)} ${not}IN (${node.list.map(format).join(', ')})`;
    case 'in-select':
      return `${operand(node.operand)} ${not}IN (${context.subqueryLabel(node.select)})`;
    case 'like': {
      const clause = node.escape ? ` ESCAPE ${operand(node.escape)}` : '';
      return `${operand(node.operand)} ${not}LIKE ${operand(node.pattern)}${clause}`;
    }
    case 'case':
      return formatCase(node, format);
    case 'cast':
      return `CAST(${format(node.operand)} AS ${node.type})`;
    case 'collate':
      return `${operand(node.operand)} COLLATE ${node.collation}`;
    case 'call':
      return `${node.name}(${node.args.map(format).join(', ')})`;
    case 'aggregate': {
      const args = node.args.map(format).join(', ') || '*';
      return `${node.name}(${node.distinct ? 'DISTINCT ' : ''}${args})`;
    }
    case 'subquery':
      return `(${context.subqueryLabel(node.select)})`;
    case 'exists':
      return `EXISTS (${context.subqueryLabel(node.select)})`;
    default:
      return node satisfies never;
  }
}

/** Formats conditions that must all be true, in parentheses. Returns '' if there are none. */
export function formatConjunction(conditions: readonly { format(): string }[]): string {
  const texts = conditions.map((condition) => condition.format());
  if (texts.length < 2) return texts.length === 0 ? '' : `(${texts[0]})`;
  return `(${texts.map((text) => (text.includes(' OR ') ? `(${text})` : text)).join(' AND ')})`;
}

function formatCase(node: Case, format: (child: Expression) => string): string {
  const words = ['CASE'];
  if (node.operand) words.push(format(node.operand));
  for (const { when, result } of node.branches)
    words.push('WHEN', format(when), 'THEN', format(result));
  if (node.otherwise) words.push('ELSE', format(node.otherwise));
  return `${words.join(' ')} END`;
}

/** Uses only the precedence that everyone knows: arithmetic, then comparisons, then AND and OR. */
function needsParentheses(child: Expression, parent: Expression): boolean {
  const level = levelOf(child);
  if (level === 'logical' && parent.kind === 'binary')
    return (child as Binary).operator !== parent.operator;
  return LEVELS.indexOf(level) >= LEVELS.indexOf(levelOf(parent));
}

const LEVELS = ['primary', 'arithmetic', 'comparison', 'logical'] as const;

function levelOf(node: Expression): (typeof LEVELS)[number] {
  switch (node.kind) {
    case 'binary':
      if (node.operator === 'AND' || node.operator === 'OR') return 'logical';
      return /^([<>]=?|<>|=|IS.*)$/.test(node.operator) ? 'comparison' : 'arithmetic';
    case 'unary':
      return node.operator.length === 1 ? 'arithmetic' : 'comparison';
    case 'between':
    case 'in-list':
    case 'in-select':
    case 'like':
      return 'comparison';
    default:
      return 'primary';
  }
}
