// Translates values, defaults and CHECK constraints for PostgreSQL.
//
// The text of an expression cannot be copied, because it could mean something else there: LIKE is
// case-sensitive, unquoted names are folded, and numbers are not booleans. Only operations on
// operands of matching types are translated. The functions return undefined for anything else.

import { findColumn, type Table } from '../storage/schema.ts';
import type { Binary, Expression } from '../syntax/ast.ts';
import { parseExpression } from '../syntax/parse.ts';
import { applyAffinity } from '../values/affinity.ts';
import { formatHex } from '../values/format.ts';
import { type ColumnType, type SqlValue, typeOf } from '../values/value.ts';
import { quoteName } from './quote.ts';

interface Translation {
  readonly sql: string;
  readonly type: ColumnType | 'NUMERIC' | 'NULL' | 'BOOLEAN';
}

const COMPARISONS: Readonly<Record<string, string>> = {
  '=': '=',
  '<>': '<>',
  '<': '<',
  '<=': '<=',
  '>': '>',
  '>=': '>=',
  IS: 'IS NOT DISTINCT FROM',
  'IS NOT': 'IS DISTINCT FROM',
};
const ESCAPES: Readonly<Record<string, string>> = { '\\': '\\\\', '\n': '\\n', '\t': '\\t' };

/** Returns a literal that does not depend on the setting `standard_conforming_strings`. */
export function postgresLiteral(value: SqlValue): string {
  if (value === null) return 'NULL';
  if (typeof value === 'bigint') return String(value);
  if (typeof value === 'number')
    return Number.isFinite(value) ? String(value) : `'${value}'::float8`;
  if (typeof value !== 'string') return `decode('${formatHex(value)}', 'hex')`;
  const quoted = `'${value.replaceAll("'", "''")}'`;
  const escaped = quoted.replace(
    /[\\\p{Cc}]/gu,
    (character) =>
      ESCAPES[character] ?? `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return escaped === quoted ? quoted : `E${escaped}`;
}

export function translateCheck(table: Table, text: string): string | undefined {
  const condition = translate(table, parseExpression(text));
  return condition?.type === 'BOOLEAN' ? condition.sql : undefined;
}

export function translateDefault(
  table: Table,
  type: ColumnType | 'NUMERIC',
  text: string,
): string | undefined {
  const expression = parseExpression(text);
  const value =
    expression.kind === 'literal'
      ? literal(applyAffinity(expression.value, type))
      : translate(table, expression);
  return value?.type === type || value?.type === 'NULL' ? value.sql : undefined;
}

function translate(table: Table, node: Expression): Translation | undefined {
  switch (node.kind) {
    case 'literal':
      return literal(node.value);
    case 'column': {
      const column = table.columns[findColumn(table, node.column.text)];
      return column && { sql: quoteName(column.name), type: column.type };
    }
    case 'unary': {
      const operand = translate(table, node.operand);
      const isNot = node.operator === 'NOT' && operand?.type === 'BOOLEAN';
      return isNot ? condition(`NOT ${operand.sql}`) : undefined;
    }
    case 'binary':
      return binary(table, node);
    case 'between': {
      const [operand, low, high] = comparable(table, [node.operand, node.low, node.high]) ?? [];
      if (operand === undefined) return undefined;
      return condition(`${operand} ${node.negated ? 'NOT ' : ''}BETWEEN ${low} AND ${high}`);
    }
    case 'in-list': {
      const [operand, ...list] = comparable(table, [node.operand, ...node.list]) ?? [];
      if (list.length === 0) return undefined;
      return condition(`${operand} ${node.negated ? 'NOT ' : ''}IN (${list.join(', ')})`);
    }
    case 'call': {
      const argument = node.name === 'length' ? translate(table, node.args[0]!) : undefined;
      const hasLength = argument?.type === 'TEXT' || argument?.type === 'BLOB';
      return hasLength ? { sql: `length(${argument.sql})`, type: 'INTEGER' } : undefined;
    }
    default:
      return undefined;
  }
}

function binary(table: Table, { operator, left, right }: Binary): Translation | undefined {
  if (operator in COMPARISONS) {
    const operands = comparable(table, [left, right]);
    return operands && condition(operands.join(` ${COMPARISONS[operator]} `));
  }
  const a = translate(table, left);
  const b = translate(table, right);
  if (a === undefined || b === undefined) return undefined;
  const isLogical =
    ['AND', 'OR'].includes(operator) && a.type === 'BOOLEAN' && b.type === 'BOOLEAN';
  if (isLogical) return condition(`${a.sql} ${operator} ${b.sql}`);
  if (!['+', '-', '*'].includes(operator) || !isNumber(a) || !isNumber(b)) return undefined;
  const isInteger = a.type === 'INTEGER' && b.type === 'INTEGER';
  // Without the cast, PostgreSQL computes with literals as 32-bit integers or exact decimals.
  const sql = `((${a.sql})::${isInteger ? 'bigint' : 'float8'} ${operator} ${b.sql})`;
  return { sql, type: isInteger ? 'INTEGER' : 'REAL' };
}

/** Translates operands that can be compared with each other without an implicit conversion. */
function comparable(table: Table, nodes: readonly Expression[]): string[] | undefined {
  const operands = nodes.map((node) => translate(table, node));
  if (!operands.every((operand) => operand !== undefined)) return undefined;
  const typed = operands.filter(({ type }) => type !== 'NULL');
  const isUniform = typed.every(isNumber) || typed.every(({ type }) => type === typed[0]!.type);
  return isUniform ? operands.map(({ sql }) => sql) : undefined;
}

function literal(value: SqlValue): Translation | undefined {
  if (typeof value === 'string' && value.includes('\0')) return undefined;
  return { sql: postgresLiteral(value), type: typeOf(value) };
}

function condition(sql: string): Translation {
  return { sql: `(${sql})`, type: 'BOOLEAN' };
}

function isNumber({ type }: Translation): boolean {
  return type === 'INTEGER' || type === 'REAL';
}
