// Translates values, and the expressions in a table's definition, for PostgreSQL.
//
// The text of an expression cannot be copied, because it could mean something else there: LIKE is
// case-sensitive, unquoted names are folded, and numbers are not booleans. Only operations on
// operands of matching types are translated. The functions return undefined for anything else.

import { utf8 } from '../../../base/bytes.ts';
import { findColumn, type KeyPart } from '../../storage/schema.ts';
import type { Binary, Expression } from '../../syntax/ast.ts';
import { parseExpression } from '../../syntax/parse.ts';
import { type Affinity, applyAffinity } from '../../values/affinity.ts';
import { formatHex } from '../../values/format.ts';
import { type SqlValue, typeOf } from '../../values/value.ts';
import { quoteName } from '../quote.ts';
import type { SurveyedColumn, SurveyedTable } from './survey.ts';

interface Translation {
  readonly sql: string;
  readonly type: Affinity | 'NULL' | 'BOOLEAN';
  /** The size of the largest value, if the type is TEXT or BLOB. */
  readonly bytesMax?: number | undefined;
  /** Set for a column whose collation or affinity changes the result of a comparison. */
  readonly comparesDifferently?: boolean;
}

const TIME_FORMATS: ReadonlyMap<string, string> = new Map([
  ['current_timestamp', 'YYYY-MM-DD HH24:MI:SS'],
  ['current_date', 'YYYY-MM-DD'],
  ['current_time', 'HH24:MI:SS'],
]);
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

export function translateCheck(table: SurveyedTable, text: string): string | undefined {
  const result = translate(table, parseExpression(text));
  if (result !== undefined && isNumber(result)) return `(${result.sql} <> 0)`;
  return result?.type === 'BOOLEAN' ? result.sql : undefined;
}

export function translateDefault(
  table: SurveyedTable,
  { type, valueType }: SurveyedColumn,
  text: string,
): string | undefined {
  const expression = parseExpression(text);
  const timeFormat = expression.kind === 'call' && TIME_FORMATS.get(expression.name);
  if (timeFormat && valueType === 'TEXT')
    return `to_char(now() AT TIME ZONE 'UTC', '${timeFormat}')`;
  const value =
    expression.kind === 'literal'
      ? literal(applyAffinity(expression.value, type))
      : translate(table, expression);
  if (value === undefined) return undefined;
  const fits = valueType === 'NUMERIC' ? isNumber(value) : value.type === valueType;
  return fits || value.type === 'NULL' ? value.sql : undefined;
}

/** Translates a part of an index, without its collation. */
export function translateKeyPart(table: SurveyedTable, part: KeyPart): Translation | undefined {
  const { column, expressionSql } = part;
  if (expressionSql === undefined) return columnReference(table.columns[column]!);
  const expression = parseExpression(expressionSql);
  // PostgreSQL cannot infer the type of a literal in an index.
  return expression.kind === 'literal' ? undefined : translate(table, expression);
}

function translate(table: SurveyedTable, node: Expression): Translation | undefined {
  switch (node.kind) {
    case 'literal':
      return literal(node.value);
    case 'column': {
      const column = table.columns[findColumn(table, node.column.text)];
      return column && columnReference(column);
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
      const argument = node.args.length === 1 ? translate(table, node.args[0]!) : undefined;
      return argument && call(node.name, argument);
    }
    default:
      return undefined;
  }
}

function columnReference(column: SurveyedColumn): Translation {
  const { name, type, valueType, collation, bytesMax } = column;
  const comparesDifferently = valueType === 'TEXT' && (collation !== undefined || type !== 'TEXT');
  return { sql: quoteName(name), type: valueType, bytesMax, comparesDifferently };
}

function call(name: string, { sql, type, bytesMax }: Translation): Translation | undefined {
  if (name === 'length' && (type === 'TEXT' || type === 'BLOB'))
    return { sql: `length(${sql})`, type: 'INTEGER' };
  if ((name === 'lower' || name === 'upper') && type === 'TEXT')
    return { sql: `${name}(${sql} COLLATE "C")`, type, bytesMax };
  return undefined;
}

function binary(table: SurveyedTable, { operator, left, right }: Binary): Translation | undefined {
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
function comparable(table: SurveyedTable, nodes: readonly Expression[]): string[] | undefined {
  const operands = nodes.map((node) => translate(table, node));
  if (!operands.every((operand) => operand !== undefined)) return undefined;
  const typed = operands.filter(({ type }) => type !== 'NULL');
  if (typed.length > 1 && typed.some((operand) => operand.comparesDifferently)) return undefined;
  const isUniform = typed.every(isNumber) || typed.every(({ type }) => type === typed[0]!.type);
  return isUniform ? operands.map(({ sql }) => sql) : undefined;
}

function literal(value: SqlValue): Translation | undefined {
  if (typeof value === 'string' && value.includes('\0')) return undefined;
  const sql = postgresLiteral(value);
  return { sql, type: typeOf(value), bytesMax: utf8(sql).length };
}

function condition(sql: string): Translation {
  return { sql: `(${sql})`, type: 'BOOLEAN' };
}

function isNumber({ type }: Translation): boolean {
  return type === 'INTEGER' || type === 'REAL' || type === 'NUMERIC';
}
