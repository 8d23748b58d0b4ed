// The grammar of expressions, parsed by precedence climbing: `parseAbove(p)` reads an operand, and
// then every operator that binds more tightly than `p`. In `1 + 2 * 3 - 4`, the call that reads the
// right operand of `+` consumes `2 * 3` and stops at `-`, which makes `-` left-associative.

import { unsupported } from '../errors.ts';
import { negate } from '../values/arithmetic.ts';
import type { Collation } from '../values/collation.ts';
import { upperAscii } from '../values/text.ts';
import { INTEGER_MIN, type SqlValue } from '../values/value.ts';
import type {
  Binary,
  Case,
  Cast,
  Expression,
  SourceExpression,
  Span,
  TableReference,
} from './ast.ts';
import { selectAll, selectValues } from './build.ts';
import { parseCall } from './calls.ts';
import {
  checkLimit,
  checkSchemaName,
  type Features,
  type Parser,
  SYNTAX_LIMITS,
} from './parser.ts';
import { rowElements } from './rows.ts';
import { withoutCollate } from './walk.ts';

/** The operators that follow an operand, from the loosest to the tightest, as in SQLite. */
const LEVELS = [
  ['OR'],
  ['AND'],
  ['=', '==', '<>', '!=', 'IS', 'ISNULL', 'NOTNULL', 'NOT', 'IN', 'BETWEEN', 'LIKE', 'GLOB'],
  ['<', '<=', '>', '>='],
  ['&', '|', '<<', '>>'],
  ['+', '-'],
  ['*', '/', '%'],
  ['||', '->', '->>'],
  ['COLLATE'],
];
const PRECEDENCE = new Map(
  LEVELS.flatMap((operators, level) => operators.map((operator) => [operator, level + 1])),
);
const AND = PRECEDENCE.get('AND')!;
const EQUALITY = PRECEDENCE.get('=')!;
const TIGHTEST = LEVELS.length;

const SYNONYMS: Readonly<Record<string, string>> = { '==': '=', '!=': '<>' };
const CONSTANTS: Readonly<Record<string, SqlValue>> = { TRUE: 1n, FALSE: 0n };

const UNSUPPORTED_OPERATORS: Features = {
  ILIKE: ['ILIKE', 'use LIKE, which ignores the case of ASCII letters'],
  MATCH: ['MATCH'],
  REGEXP: ['REGEXP', 'use LIKE'],
  '::': ['the :: operator', 'use CAST(value AS type)'],
};

/** The functions that are called without parentheses. */
const CLOCK_FUNCTIONS = new Set(['CURRENT_DATE', 'CURRENT_TIME', 'CURRENT_TIMESTAMP']);

export function parseExpression(parser: Parser): Expression {
  return parseAbove(parser, 0);
}

/** Parses an expression and keeps its text. */
export function parseSourceExpression(parser: Parser, parse = parseExpression): SourceExpression {
  const start = parser.token.span;
  const expression = parse(parser);
  const span = parser.spanFrom(start);
  return { expression, text: parser.textOf(span), span };
}

/** Parses an operand with its signs, and stops at the first binary operator. */
export function parseOperand(parser: Parser): Expression {
  return parseAbove(parser, TIGHTEST);
}

function parseAbove(parser: Parser, floor: number): Expression {
  return parser.nested(() => {
    const start = parser.token.span;
    let left = parsePrefix(parser);
    for (;;) {
      parser.addLevel();
      parser.reject(UNSUPPORTED_OPERATORS);
      const precedence = PRECEDENCE.get(parser.token.keyword) ?? 0;
      if (precedence <= floor) return left;
      left = parseOperator(parser, left, start, precedence);
    }
  });
}

/** Parses an operator and the operands after it. `start` is the first token of `left`. */
function parseOperator(
  parser: Parser,
  left: Expression,
  start: Span,
  precedence: number,
): Expression {
  if (parser.accept('COLLATE')) {
    const collation = parseCollation(parser);
    return { kind: 'collate', operand: left, collation, span: parser.spanFrom(start) };
  }
  const negated = parser.accept('NOT');
  if (parser.accept('GLOB')) {
    const args = [parseAbove(parser, EQUALITY), left];
    return negateIf(negated, parser, {
      kind: 'call',
      name: 'glob',
      args,
      span: parser.spanFrom(start),
    });
  }
  if (parser.accept('IN')) return parseIn(parser, left, start, negated);
  if (parser.accept('BETWEEN')) {
    const low = parseAbove(parser, AND);
    parser.expect('AND');
    const high = parseAbove(parser, EQUALITY);
    return { kind: 'between', negated, operand: left, low, high, span: parser.spanFrom(start) };
  }
  if (parser.accept('LIKE')) {
    const pattern = parseAbove(parser, EQUALITY);
    const escaped = parser.accept('ESCAPE') ? parseAbove(parser, EQUALITY) : undefined;
    const span = parser.spanFrom(start);
    return { kind: 'like', negated, operand: left, pattern, escape: escaped, span };
  }
  if (negated && !parser.at('NULL')) {
    parser.reject(UNSUPPORTED_OPERATORS);
    throw parser.expected('IN, BETWEEN, LIKE or NULL');
  }
  const { keyword, span } = parser.advance();
  if (keyword === 'IS') return parseIs(parser, left, start);
  if (negated || keyword === 'ISNULL' || keyword === 'NOTNULL') {
    const operator = keyword === 'ISNULL' ? 'IS' : 'IS NOT';
    const right: Expression = { kind: 'literal', value: null, span };
    return { kind: 'binary', operator, left, right, span: parser.spanFrom(start) };
  }
  const operator = (SYNONYMS[keyword] ?? keyword) as Binary['operator'];
  const right = parseAbove(parser, precedence);
  if (keyword === '->' || keyword === '->>')
    return { kind: 'call', name: keyword, args: [left, right], span: parser.spanFrom(start) };
  return { kind: 'binary', operator, left, right, span: parser.spanFrom(start) };
}

function parseIs(parser: Parser, left: Expression, start: Span): Expression {
  const hasNot = parser.accept('NOT');
  const negated = hasNot !== parser.accept('DISTINCT', 'FROM');
  const right = parseAbove(parser, EQUALITY);
  const span = parser.spanFrom(start);
  // `2 IS TRUE` tests the truth of 2. It does not compare 2 with 1.
  const word = withoutCollate(right);
  if (word.kind !== 'literal' || word.unless === undefined) {
    return { kind: 'binary', operator: negated ? 'IS NOT' : 'IS', left, right, span };
  }
  const operator = word.value === 1n ? 'IS TRUE' : 'IS FALSE';
  const test: Expression = { kind: 'unary', operator, operand: left, unless: word.unless, span };
  return negateIf(negated, parser, test);
}

function negateIf(negated: boolean, parser: Parser, test: Expression): Expression {
  if (!negated) return test;
  parser.addLevel();
  return { kind: 'unary', operator: 'NOT', operand: test, span: test.span };
}

/** Parses the name after COLLATE. */
export function parseCollation(parser: Parser): Collation {
  const { text, span } = parser.name('a collation');
  const name = upperAscii(text);
  if (name === 'BINARY' || name === 'NOCASE' || name === 'RTRIM') return name;
  throw unsupported(`the collation ${text}`, span, 'use BINARY, NOCASE or RTRIM');
}

function parseIn(parser: Parser, operand: Expression, start: Span, negated: boolean): Expression {
  if (parser.atName()) {
    const source = parseTableReference(parser);
    const span = parser.spanFrom(start);
    const select = selectAll([{ source, join: 'inner', span: source.name.span }], source.name.span);
    return { kind: 'in-select', negated, operand, select, span };
  }
  parser.expect('(');
  let select = parser.atQuery() ? parser.subquery() : undefined;
  const list = select || parser.at(')') ? [] : parser.list(parseExpression, Infinity);
  parser.expect(')');
  // SQLite reads `IN ((SELECT ...))` as `IN (SELECT ...)`, and not as a list of one value.
  if (list.length === 1 && list[0]?.kind === 'subquery') select = list[0].select;
  // It also reads `IN (TRUE)` as a constant, even if a column has that name.
  if (list.length === 1 && list[0]?.kind === 'literal') list[0] = { ...list[0], unless: undefined };
  const span = parser.spanFrom(start);
  if (!select && operand.kind === 'row' && list.length > 0) {
    const rows = list.map((row) => rowElements(row, operand.elements.length));
    select = selectValues({ kind: 'values', rows, span });
  }
  if (select) return { kind: 'in-select', negated, operand, select, span };
  return { kind: 'in-list', negated, operand, list, span };
}

/** Parses a name in FROM or after IN, with the arguments of a table-valued function. */
export function parseTableReference(parser: Parser): TableReference {
  const { offset } = parser.token.span;
  const name = parser.objectName('a table name');
  if (parser.accept('(')) {
    const args = parser.at(')') ? [] : parser.list(parseExpression);
    parser.expect(')');
    return { kind: 'table', name, args };
  }
  const reference: TableReference = { kind: 'table', name };
  const hasSchema = name.span.offset > offset;
  if (!hasSchema) parser.tableReferences.push(reference);
  return reference;
}

function parsePrefix(parser: Parser): Expression {
  const { keyword: operator, span: start } = parser.token;
  if (operator !== 'NOT' && operator !== '-' && operator !== '+' && operator !== '~') {
    return parsePrimary(parser);
  }
  parser.advance();
  const operand = parseAbove(parser, operator === 'NOT' ? AND : TIGHTEST);
  const span = parser.spanFrom(start);
  if (operator !== '-' || operand.kind !== 'literal' || operand.unless) {
    return { kind: 'unary', operator, operand, span };
  }
  // The least INTEGER is a special case, because its digits alone would be a REAL.
  const isLeast = /^0*9223372036854775808$/.test(parser.textOf(operand.span));
  return { kind: 'literal', value: isLeast ? INTEGER_MIN : negate(operand.value), span };
}

function parsePrimary(parser: Parser): Expression {
  const { kind, keyword, value, span } = parser.token;
  if (kind === 'parameter') return parser.parameter();
  const isQualifier =
    kind === 'literal' && typeof value === 'string' && parser.peek().keyword === '.';
  if ((kind === 'literal' && !isQualifier) || keyword === 'NULL') {
    parser.advance();
    return { kind: 'literal', value: kind === 'literal' ? value : null, span };
  }
  if (parser.accept('(')) return parseParenthesized(parser, span);
  if (parser.accept('CASE')) return parseCase(parser, span);
  if (parser.accept('CAST', '(')) return parseCast(parser, span);
  if (parser.accept('EXISTS', '(')) {
    const select = parser.subquery();
    parser.expect(')');
    return { kind: 'exists', select, span: parser.spanFrom(span) };
  }
  if (CLOCK_FUNCTIONS.has(keyword))
    return { kind: 'call', name: parser.consumeAsName().key, args: [], span };
  const name = parser.name('an expression');
  if (parser.accept('(')) return parseCall(parser, name, parseExpression);
  if (!parser.accept('.')) {
    const reference: Expression = { kind: 'column', column: name, span };
    const constant = CONSTANTS[keyword];
    return constant === undefined
      ? reference
      : { kind: 'literal', value: constant, unless: reference, span };
  }
  let table = name;
  let column = parser.name('a column name');
  if (parser.accept('.')) {
    checkSchemaName(name);
    table = column;
    column = parser.name('a column name');
  }
  return { kind: 'column', table, column, span: parser.spanFrom(span) };
}

function parseParenthesized(parser: Parser, start: Span): Expression {
  if (parser.atQuery()) {
    const select = parser.subquery();
    parser.expect(')');
    return { kind: 'subquery', select, span: parser.spanFrom(start) };
  }
  const elements = parser.list(parseExpression);
  parser.expect(')');
  if (elements.length === 1) return elements[0]!;
  // A comparison of rows becomes a tree with two levels for each element (rows.ts).
  if (2 * elements.length >= SYNTAX_LIMITS.height)
    checkLimit(elements.length, SYNTAX_LIMITS.rowWidth, 'values in a comparison of rows', start);
  for (let level = 0; level < 2 * elements.length; level++) parser.addLevel();
  return { kind: 'row', elements, span: parser.spanFrom(start) };
}

function parseCase(parser: Parser, start: Span): Case {
  const operand = parser.at('WHEN') ? undefined : parseExpression(parser);
  const branches: Case['branches'][number][] = [];
  do {
    parser.expect('WHEN');
    const when = parseExpression(parser);
    parser.expect('THEN');
    branches.push({ when, result: parseExpression(parser) });
  } while (parser.at('WHEN'));
  const otherwise = parser.accept('ELSE') ? parseExpression(parser) : undefined;
  parser.expect('END');
  return { kind: 'case', operand, branches, otherwise, span: parser.spanFrom(start) };
}

function parseCast(parser: Parser, start: Span): Cast {
  const operand = parseExpression(parser);
  parser.expect('AS');
  let typeName = parser.name('a type').key;
  while (parser.atName()) typeName += ` ${parser.consumeAsName().key}`;
  skipTypeSize(parser);
  parser.expect(')');
  return { kind: 'cast', operand, type: typeAffinity(typeName), span: parser.spanFrom(start) };
}

/** Skips the size in a type such as VARCHAR(30) or DECIMAL(10, 2). SQLite also ignores it. */
export function skipTypeSize(parser: Parser): void {
  if (!parser.at('(')) return;
  parser.parenthesizedList(() => {
    if (!parser.accept('+')) parser.accept('-');
    const { value } = parser.token;
    if (typeof value !== 'bigint' && typeof value !== 'number') throw parser.expected('a size');
    parser.advance();
  });
}

/** SQLite accepts any type name in a CAST, and classifies it by the substrings that it contains. */
export function typeAffinity(name: string): Cast['type'] {
  if (name.includes('int')) return 'INTEGER';
  if (/char|clob|text/.test(name)) return 'TEXT';
  if (name.includes('blob')) return 'BLOB';
  return /real|floa|doub/.test(name) ? 'REAL' : 'NUMERIC';
}
