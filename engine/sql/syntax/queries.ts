// The grammar of SELECT.

import { unsupported } from '../errors.ts';
import type { Expression, FromItem, Name, OrderTerm, ResultColumn, Select } from './ast.ts';
import { parseExpression, parseSourceExpression } from './expressions.ts';
import { syntaxError } from './lexer.ts';
import { checkLimit, type Features, type Parser, SYNTAX_LIMITS } from './parser.ts';

/** These words are valid names, but they are aliases only after AS. */
const NOT_ALIASES = new Set(
  'CROSS FOR FULL INDEXED INNER LEFT NATURAL OUTER RIGHT WINDOW'.split(' '),
);

const UNSUPPORTED_QUERIES: Features = {
  WITH: ['common table expressions (WITH)', 'use a subquery'],
  VALUES: ['VALUES as a query'],
};

const UNSUPPORTED_CLAUSES: Features = {
  UNION: ['set operations (UNION)'],
  INTERSECT: ['set operations (INTERSECT)', 'use IN or EXISTS'],
  EXCEPT: ['set operations (EXCEPT)', 'use NOT EXISTS'],
  WINDOW: ['window functions'],
  FOR: ['locking clauses such as FOR UPDATE', 'transactions are serializable without them'],
};

const UNSUPPORTED_JOINS: Features = {
  RIGHT: ['RIGHT JOIN', 'swap the tables and use LEFT JOIN'],
  FULL: ['FULL JOIN'],
  NATURAL: ['NATURAL JOIN', 'use JOIN ... ON'],
  USING: ['JOIN ... USING', 'use JOIN ... ON'],
};

export function parseSelect(parser: Parser): Select {
  const start = parser.token.span;
  parser.reject(UNSUPPORTED_QUERIES);
  parser.expect('SELECT');
  if (parser.at('DISTINCT', 'ON')) throw unsupported('DISTINCT ON', parser.token.span);
  const distinct = parser.accept('DISTINCT');
  if (!distinct) parser.accept('ALL');
  const columns = parser.list(parseResultColumn);
  const from = parser.accept('FROM') ? parseFrom(parser) : [];
  const where = parseWhere(parser);
  const groupBy = parser.accept('GROUP', 'BY') ? parser.list(parseExpression) : [];
  const having = parser.accept('HAVING') ? parseExpression(parser) : undefined;
  const orderBy = parser.accept('ORDER', 'BY') ? parser.list(parseOrderTerm) : [];
  const [limit, offset] = parseLimit(parser);
  parser.reject(UNSUPPORTED_CLAUSES);
  return {
    kind: 'select',
    distinct,
    columns,
    from,
    where,
    groupBy,
    having,
    orderBy,
    limit,
    offset,
    span: parser.spanFrom(start),
  };
}

export function parseWhere(parser: Parser): Expression | undefined {
  return parser.accept('WHERE') ? parseExpression(parser) : undefined;
}

export function parseResultColumn(parser: Parser): ResultColumn {
  const start = parser.token.span;
  if (parser.accept('*')) return { kind: 'star', span: start };
  if (parser.atName() && parser.peek().keyword === '.' && parser.peek(2).keyword === '*') {
    const table = parser.consumeAsName();
    parser.expect('.', '*');
    return { kind: 'star', table, span: parser.spanFrom(start) };
  }
  const { expression, text } = parseSourceExpression(parser);
  const alias = parseAlias(parser);
  return { kind: 'expression', expression, text, alias, span: parser.spanFrom(start) };
}

/** Parses an optional alias, which can be a string and does not require AS. */
function parseAlias(parser: Parser): Name | undefined {
  const isExplicit = parser.accept('AS');
  const { kind, keyword, value } = parser.token;
  if (kind === 'literal' && typeof value === 'string') return parser.consumeAsName();
  if (isExplicit) return parser.name('an alias');
  return parser.atName() && !NOT_ALIASES.has(keyword) ? parser.consumeAsName() : undefined;
}

/** Consumes an optional ASC or DESC, and returns true for DESC. */
export function parseDescending(parser: Parser): boolean {
  return !parser.accept('ASC') && parser.accept('DESC');
}

/** Rejects the clauses that can follow a table to force or forbid the use of an index. */
export function rejectIndexHint(parser: Parser): void {
  if (parser.at('INDEXED') || parser.at('NOT', 'INDEXED')) {
    throw unsupported('index hints (INDEXED BY)', parser.token.span);
  }
}

function parseFrom(parser: Parser): FromItem[] {
  const items: FromItem[] = [];
  for (let join: FromItem['join'] | undefined = 'inner'; join; join = parseJoin(parser)) {
    const start = parser.token.span;
    const group = parseTables(parser);
    checkLimit(items.length + group.length, SYNTAX_LIMITS.tables, 'tables in a join', start);
    if (items.length === 0) {
      if (parser.at('ON')) throw syntaxError('ON requires a JOIN before it', parser.token.span);
      items.push(...group);
      continue;
    }
    // Inner joins are associative, so their parentheses can be dropped. Outer joins are not.
    if (group.length > 1 && (join === 'left' || group.some((item) => item.join === 'left'))) {
      throw unsupported('parentheses that change the order of a LEFT JOIN', start);
    }
    group[0] = { ...group[0]!, join };
    if (parser.accept('ON')) group.push(addCondition(group.pop()!, parseExpression(parser)));
    items.push(...group);
  }
  return items;
}

function addCondition(item: FromItem, right: Expression): FromItem {
  if (!item.on) return { ...item, on: right };
  const on: Expression = {
    kind: 'binary',
    operator: 'AND',
    left: item.on,
    right,
    span: right.span,
  };
  return { ...item, on };
}

function parseJoin(parser: Parser): FromItem['join'] | undefined {
  parser.reject(UNSUPPORTED_JOINS);
  if (parser.accept(',') || parser.accept('JOIN') || parser.accept('INNER', 'JOIN')) return 'inner';
  if (parser.accept('CROSS', 'JOIN')) return 'cross';
  if (!parser.accept('LEFT')) return undefined;
  parser.accept('OUTER');
  parser.expect('JOIN');
  return 'left';
}

/** Parses a table, a subquery, or a join in parentheses. */
function parseTables(parser: Parser): FromItem[] {
  const start = parser.token.span;
  let source: FromItem['source'];
  if (!parser.accept('(')) {
    source = { kind: 'table', name: parser.objectName('a table name') };
    if (parser.at('(')) throw unsupported('table-valued functions', start);
  } else if (parser.atQuery()) {
    source = parser.subquery();
    parser.expect(')');
  } else {
    const group = parser.nested(() => parseFrom(parser));
    parser.expect(')');
    if (parseAlias(parser)) throw unsupported('an alias for a join in parentheses', start);
    return group;
  }
  const alias = parseAlias(parser);
  rejectIndexHint(parser);
  return [{ source, alias, join: 'inner', span: parser.spanFrom(start) }];
}

function parseOrderTerm(parser: Parser): OrderTerm {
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

function parseLimit(parser: Parser): [limit?: Expression, offset?: Expression] {
  if (!parser.accept('LIMIT')) return [];
  const first = parseExpression(parser);
  if (parser.accept(',')) return [parseExpression(parser), first];
  return parser.accept('OFFSET') ? [first, parseExpression(parser)] : [first];
}
