// The grammar of function calls, and of the clauses that a call can have:
//
//     group_concat(DISTINCT name ORDER BY name) FILTER (WHERE active)
//     sum(total) OVER (PARTITION BY customer ORDER BY day ROWS BETWEEN 6 PRECEDING AND CURRENT ROW)

import { invalid } from '../errors.ts';
import type {
  AggregateCall,
  AggregateName,
  Call,
  Expression,
  Frame,
  FrameBound,
  Name,
  OrderTerm,
  Window,
} from './ast.ts';
import { syntaxError } from './lexer.ts';
import type { Parser } from './parser.ts';

/** It is passed in because calls and expressions contain each other. */
type ParseExpression = (parser: Parser) => Expression;

/** The aggregate functions, with the numbers of arguments that each accepts. */
const AGGREGATES = new Map([
  ['avg', [1]],
  ['count', [0, 1]],
  ['group_concat', [1, 2]],
  ['json_group_array', [1]],
  ['json_group_object', [2]],
  ['max', [1]],
  ['min', [1]],
  ['string_agg', [2]],
  ['sum', [1]],
  ['total', [1]],
]);

const FRAME_UNITS = new Set(['ROWS', 'GROUPS', 'RANGE']);
const SIDES: readonly FrameBound['side'][] = ['PRECEDING', 'CURRENT ROW', 'FOLLOWING'];

/** Parses the rest of a call, after its name and opening parenthesis. */
export function parseCall(
  parser: Parser,
  name: Name,
  parseExpression: ParseExpression,
): Expression {
  const call = parseArguments(parser, name, parseExpression);
  if (!parser.accept('OVER')) return call;
  if (call.kind === 'aggregate' && (call.distinct || call.orderBy.length > 0))
    throw invalid('a window function cannot have DISTINCT or ORDER BY in its arguments', call.span);
  const over = parser.at('(') ? parseWindow(parser, parseExpression) : parser.name('a window');
  return { kind: 'window', call, over, span: parser.spanFrom(name.span) };
}

function parseArguments(
  parser: Parser,
  { key, span: start }: Name,
  parseExpression: ParseExpression,
): Call | AggregateCall {
  const distinct = parser.accept('DISTINCT');
  const isStar = !distinct && !parser.accept('ALL') && parser.accept('*');
  const args = isStar || parser.at(')') ? [] : parser.list(parseExpression);
  const orderBy = parseOrderBy(parser, parseExpression);
  parser.expect(')');
  let filter: Expression | undefined;
  if (parser.at('FILTER', '(')) {
    parser.expect('FILTER', '(', 'WHERE');
    filter = parseExpression(parser);
    parser.expect(')');
  }
  const span = parser.spanFrom(start);

  const argumentCounts = AGGREGATES.get(key);
  const isScalarExtreme = (key === 'min' || key === 'max') && args.length > 1;
  if (!argumentCounts || isScalarExtreme) {
    if (filter === undefined && orderBy.length === 0)
      return { kind: 'call', name: key, args, span };
    throw invalid(`${key}() is not an aggregate, so it cannot have FILTER or ORDER BY`, span);
  }
  if (!argumentCounts.includes(args.length)) {
    throw invalid(`wrong number of arguments to ${key}()`, span);
  }
  if (distinct && args.length !== 1) {
    throw invalid('an aggregate function with DISTINCT must have exactly one argument', span);
  }
  const name = key === 'string_agg' ? 'group_concat' : (key as AggregateName);
  return { kind: 'aggregate', name, distinct, args, orderBy, filter, span };
}

/** Parses the definition of a window, with its parentheses. */
export function parseWindow(parser: Parser, parseExpression: ParseExpression): Window {
  const start = parser.token.span;
  parser.expect('(');
  const atFrame = (): boolean => FRAME_UNITS.has(parser.token.keyword);
  const hasBase = parser.atName() && !parser.at('PARTITION') && !atFrame();
  const base = hasBase ? parser.consumeAsName() : undefined;
  const partitionBy = parser.accept('PARTITION', 'BY') ? parser.list(parseExpression) : [];
  const orderBy = parseOrderBy(parser, parseExpression);
  const frame = atFrame() ? parseFrame(parser, parseExpression) : undefined;
  parser.expect(')');
  return { base, partitionBy, orderBy, frame, span: parser.spanFrom(start) };
}

function parseFrame(parser: Parser, parseExpression: ParseExpression): Frame {
  const { keyword, span } = parser.advance();
  const parseBound = (unbounded: FrameBound['side']): FrameBound => {
    if (parser.accept('UNBOUNDED', unbounded)) return { side: unbounded };
    if (parser.accept('CURRENT', 'ROW')) return { side: 'CURRENT ROW' };
    const distance = parseExpression(parser);
    if (parser.accept('PRECEDING')) return { side: 'PRECEDING', distance };
    if (parser.accept('FOLLOWING')) return { side: 'FOLLOWING', distance };
    throw parser.expected('PRECEDING or FOLLOWING');
  };
  const hasEnd = parser.accept('BETWEEN');
  const start = parseBound('PRECEDING');
  if (hasEnd) parser.expect('AND');
  const end: FrameBound = hasEnd ? parseBound('FOLLOWING') : { side: 'CURRENT ROW' };
  if (SIDES.indexOf(start.side) > SIDES.indexOf(end.side))
    throw syntaxError('a window frame cannot start after it ends', span);
  return { unit: keyword as Frame['unit'], start, end, exclude: parseExclusion(parser) };
}

function parseExclusion(parser: Parser): Frame['exclude'] {
  if (!parser.accept('EXCLUDE') || parser.accept('NO', 'OTHERS')) return undefined;
  if (parser.accept('CURRENT', 'ROW')) return 'CURRENT ROW';
  if (parser.accept('GROUP')) return 'GROUP';
  if (parser.accept('TIES')) return 'TIES';
  throw parser.expected('CURRENT ROW, GROUP, TIES or NO OTHERS');
}

/** Parses an optional ORDER BY clause. */
export function parseOrderBy(parser: Parser, parseExpression: ParseExpression): OrderTerm[] {
  if (!parser.accept('ORDER', 'BY')) return [];
  return parser.list(() => parseOrderTerm(parser, parseExpression));
}

function parseOrderTerm(parser: Parser, parseExpression: ParseExpression): OrderTerm {
  const start = parser.token.span;
  const expression = parseExpression(parser);
  const descending = parseDescending(parser);
  let nullsFirst = !descending;
  if (parser.accept('NULLS')) {
    nullsFirst = parser.accept('FIRST');
    if (!nullsFirst && !parser.accept('LAST')) throw parser.expected('FIRST or LAST');
  }
  return { expression, descending, nullsFirst, span: parser.spanFrom(start) };
}

/** Consumes an optional ASC or DESC, and returns true for DESC. */
export function parseDescending(parser: Parser): boolean {
  return !parser.accept('ASC') && parser.accept('DESC');
}
