// The grammar of expressions, parsed by precedence climbing: `parseAbove(p)` reads an operand, and
// then every operator that binds more tightly than `p`. In `1 + 2 * 3 - 4`, the call that reads the
// right operand of `+` consumes `2 * 3` and stops at `-`, which makes `-` left-associative.

import { invalid, unsupported } from '../errors.ts';
import { negate } from '../values/arithmetic.ts';
import type { Collation } from '../values/collation.ts';
import { upperAscii } from '../values/text.ts';
import { INTEGER_MIN, type SqlValue } from '../values/value.ts';
import type {
  AggregateName,
  Binary,
  Case,
  Cast,
  Expression,
  Name,
  SourceExpression,
  Span,
} from './ast.ts';
import type { Features, Parser } from './parser.ts';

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
const CONSTANTS: Readonly<Record<string, SqlValue>> = { NULL: null, TRUE: 1n, FALSE: 0n };

/** The aggregate functions, with the numbers of arguments that each accepts. */
const AGGREGATES = new Map([
  ['avg', [1]],
  ['count', [0, 1]],
  ['group_concat', [1, 2]],
  ['max', [1]],
  ['min', [1]],
  ['string_agg', [2]],
  ['sum', [1]],
  ['total', [1]],
]);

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
  const word = right.kind === 'literal' ? parser.textOf(right.span).toUpperCase() : '';
  if (word !== 'TRUE' && word !== 'FALSE') {
    return { kind: 'binary', operator: negated ? 'IS NOT' : 'IS', left, right, span };
  }
  const test: Expression = { kind: 'unary', operator: `IS ${word}`, operand: left, span };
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
    throw unsupported('IN with a table name', parser.token.span, 'use IN (SELECT ...)');
  }
  parser.expect('(');
  let select = parser.atQuery() ? parser.subquery() : undefined;
  const list = select || parser.at(')') ? [] : parser.list(parseExpression, Infinity);
  parser.expect(')');
  // SQLite reads `IN ((SELECT ...))` as `IN (SELECT ...)`, and not as a list of one value.
  if (list.length === 1 && list[0]?.kind === 'subquery') select = list[0].select;
  const span = parser.spanFrom(start);
  if (select) return { kind: 'in-select', negated, operand, select, span };
  return { kind: 'in-list', negated, operand, list, span };
}

function parsePrefix(parser: Parser): Expression {
  const { keyword: operator, span: start } = parser.token;
  if (operator !== 'NOT' && operator !== '-' && operator !== '+' && operator !== '~') {
    return parsePrimary(parser);
  }
  parser.advance();
  const operand = parseAbove(parser, operator === 'NOT' ? AND : TIGHTEST);
  const span = parser.spanFrom(start);
  if (operator !== '-' || operand.kind !== 'literal') {
    return { kind: 'unary', operator, operand, span };
  }
  // The least INTEGER is a special case, because its digits alone would be a REAL.
  const isLeast = /^0*9223372036854775808$/.test(parser.textOf(operand.span));
  return { kind: 'literal', value: isLeast ? INTEGER_MIN : negate(operand.value), span };
}

function parsePrimary(parser: Parser): Expression {
  const { kind, keyword, value, span } = parser.token;
  if (kind === 'parameter') return parser.parameter();
  if (kind === 'literal' || keyword in CONSTANTS) {
    parser.advance();
    return { kind: 'literal', value: kind === 'literal' ? value : CONSTANTS[keyword]!, span };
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
  if (parser.accept('(')) return parseCall(parser, name);
  if (!parser.accept('.')) return { kind: 'column', column: name, span };
  const column = parser.objectName('a column name');
  return { kind: 'column', table: name, column, span: parser.spanFrom(span) };
}

function parseParenthesized(parser: Parser, start: Span): Expression {
  if (parser.atQuery()) {
    const select = parser.subquery();
    parser.expect(')');
    return { kind: 'subquery', select, span: parser.spanFrom(start) };
  }
  const inner = parseExpression(parser);
  if (parser.at(',')) {
    throw unsupported('row values', start, 'write (a, b) > (x, y) as a >= x AND (a > x OR b > y)');
  }
  parser.expect(')');
  return inner;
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
    if (typeof parser.token.value !== 'bigint') throw parser.expected('a size');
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

function parseCall(parser: Parser, { key, span: start }: Name): Expression {
  const distinct = parser.accept('DISTINCT');
  const isStar = !distinct && !parser.accept('ALL') && parser.accept('*');
  const args = isStar || parser.at(')') ? [] : parser.list(parseExpression);
  parser.reject({ ORDER: ['ORDER BY in a function call'] });
  parser.expect(')');
  if (parser.at('FILTER', '(')) throw unsupported('FILTER', parser.token.span, 'use CASE');
  parser.reject({ OVER: ['window functions'] });
  const span = parser.spanFrom(start);

  const argumentCounts = AGGREGATES.get(key);
  const isScalarExtreme = (key === 'min' || key === 'max') && args.length > 1;
  if (!argumentCounts || isScalarExtreme) return { kind: 'call', name: key, args, span };
  if (!argumentCounts.includes(args.length)) {
    throw invalid(`wrong number of arguments to ${key}()`, span);
  }
  if (distinct && args.length !== 1) {
    throw invalid('an aggregate function with DISTINCT must have exactly one argument', span);
  }
  const name = key === 'string_agg' ? 'group_concat' : (key as AggregateName);
  return { kind: 'aggregate', name, distinct, args, span };
}
