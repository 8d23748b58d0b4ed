// Formats expressions as SQL text for EXPLAIN, with the values of parameters filled in.

import { formatLiteral } from '../values/format.ts';
import type { SqlValue } from '../values/value.ts';
import type {
  AggregateCall,
  Binary,
  Case,
  ColumnReference,
  Expression,
  FrameBound,
  OrderTerm,
  Select,
  Window,
} from './ast.ts';

export interface FormatContext {
  readonly parameters: readonly SqlValue[];
  /** Returns the label of a subquery, such as `SubPlan 1`. */
  subqueryLabel(select: Select): string;
  hasColumn(reference: ColumnReference): boolean;
  /** By default, a column appears as it was written, but without quotes. */
  formatColumn?(reference: ColumnReference): string;
}

export function formatExpression(node: Expression, context: FormatContext): string {
  const format = (child: Expression): string => formatExpression(child, context);
  const operand = (child: Expression): string =>
    needsParentheses(child, node) ? `(${format(child)})` : format(child);
  const not = 'negated' in node && node.negated ? 'NOT ' : '';

  switch (node.kind) {
    case 'literal':
      return node.unless && context.hasColumn(node.unless)
        ? format(node.unless)
        : formatLiteral(node.value);
    case 'parameter':
      return formatLiteral(context.parameters[node.index] ?? null);
    case 'column':
      if (context.formatColumn) return context.formatColumn(node);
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
      if (node.name.startsWith('->')) return node.args.map(operand).join(` ${node.name} `);
      return `${node.name}(${node.args.map(format).join(', ')})`;
    case 'aggregate':
      return formatAggregate(node, format);
    case 'window': {
      const { call, over } = node;
      return `${format(call)} OVER ${'key' in over ? over.text : formatWindow(over, format)}`;
    }
    case 'row':
      return `(${node.elements.map(format).join(', ')})`;
    case 'subquery': {
      const element = node.element ? `.column${node.element.position + 1}` : '';
      return `(${context.subqueryLabel(node.select)})${element}`;
    }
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

/** Appends the direction of a sort key, and the position of NULLs if it is not the default. */
export function formatOrderTerm(
  key: string,
  { descending, nullsFirst }: Pick<OrderTerm, 'descending' | 'nullsFirst'>,
): string {
  const text = descending ? `${key} DESC` : key;
  return nullsFirst === descending ? `${text} NULLS ${nullsFirst ? 'FIRST' : 'LAST'}` : text;
}

type Format = (child: Expression) => string;

function formatOrderBy(terms: readonly OrderTerm[], format: Format): string {
  const keys = terms.map((term) => formatOrderTerm(format(term.expression), term)).join(', ');
  return keys && `ORDER BY ${keys}`;
}

function formatAggregate(
  { name, distinct, args, orderBy, filter }: AggregateCall,
  format: Format,
): string {
  const words = [
    distinct && 'DISTINCT',
    args.map(format).join(', ') || '*',
    formatOrderBy(orderBy, format),
  ];
  const call = `${name}(${words.filter(Boolean).join(' ')})`;
  return filter ? `${call} FILTER (WHERE ${format(filter)})` : call;
}

function formatWindow({ base, partitionBy, orderBy, frame }: Window, format: Format): string {
  const bound = ({ side, distance }: FrameBound): string =>
    side === 'CURRENT ROW' ? side : `${distance ? format(distance) : 'UNBOUNDED'} ${side}`;
  const clauses = [
    base?.text,
    partitionBy.length > 0 && `PARTITION BY ${partitionBy.map(format).join(', ')}`,
    formatOrderBy(orderBy, format),
    frame && `${frame.unit} BETWEEN ${bound(frame.start)} AND ${bound(frame.end)}`,
    frame?.exclude && `EXCLUDE ${frame.exclude}`,
  ];
  return `(${clauses.filter(Boolean).join(' ')})`;
}

function formatCase(node: Case, format: Format): string {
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
    case 'collate':
      return 'arithmetic';
    case 'call':
      return node.name.startsWith('->') ? 'arithmetic' : 'primary';
    case 'between':
    case 'in-list':
    case 'in-select':
    case 'like':
      return 'comparison';
    default:
      return 'primary';
  }
}
