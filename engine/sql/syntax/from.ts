// The grammar of FROM: tables, subqueries and joins.

import { unsupported } from '../errors.ts';
import { JOIN_TABLES_MAX } from '../limits.ts';
import type { FromItem, Name, Span } from './ast.ts';
import { binary, selectAll } from './build.ts';
import { parseExpression, parseTableReference } from './expressions.ts';
import { syntaxError } from './lexer.ts';
import { checkLimit, type Parser, SYNTAX_LIMITS } from './parser.ts';

/** These words are valid names, but they are aliases only after AS. */
const NOT_ALIASES = new Set(
  'CROSS FOR FULL INDEXED INNER LEFT NATURAL OUTER RIGHT WINDOW'.split(' '),
);

const OUTER_JOINS: Readonly<Record<string, FromItem['join']>> = {
  LEFT: 'left',
  RIGHT: 'right',
  FULL: 'full',
};

export function parseFrom(parser: Parser): FromItem[] {
  const items = parseTables(parser);
  if (parser.at('ON')) throw syntaxError('ON requires a JOIN before it', parser.token.span);
  for (;;) {
    const isNatural = parser.accept('NATURAL');
    const join = parseJoin(parser);
    if (join === undefined && isNatural) throw parser.expected('JOIN');
    if (join === undefined) return items;
    const start = parser.token.span;
    let group = parseTables(parser);
    // A stored view may exceed the planner's lower limit, but that is the limit to report.
    const count = items.length + group.length;
    if (count > SYNTAX_LIMITS.tables) checkLimit(count, JOIN_TABLES_MAX, 'tables in a join', start);
    const using = isNatural ? 'natural' : parseUsing(parser);
    if (group.length > 1 && ![{ join, using } as const, ...group].every(isAssociative))
      group = [nestJoin(group, start)];
    group[0] = { ...group[0]!, join, using };
    if (!using && parser.accept('ON')) {
      const last = group.pop()!;
      const on = parseExpression(parser);
      group.push({ ...last, on: last.on ? binary(last.on, 'AND', on, on.span) : on });
    }
    items.push(...group);
  }
}

/** The parentheses around such joins can be dropped, which lets the planner reorder the tables. */
function isAssociative({ join, using }: Pick<FromItem, 'join' | 'using'>): boolean {
  return (join === 'inner' || join === 'cross') && using === undefined;
}

export function nestJoin(group: readonly FromItem[], span: Span): FromItem {
  if (group.some(({ using }) => using))
    throw unsupported('USING or NATURAL inside a nested join', span, 'use JOIN ... ON');
  return { source: selectAll(group, span), isNestedJoin: true, join: 'inner', span };
}

function parseJoin(parser: Parser): FromItem['join'] | undefined {
  if (parser.accept(',') || parser.accept('JOIN') || parser.accept('INNER', 'JOIN')) return 'inner';
  if (parser.accept('CROSS', 'JOIN')) return 'cross';
  const join = OUTER_JOINS[parser.token.keyword];
  if (join === undefined) return undefined;
  parser.advance();
  parser.accept('OUTER');
  const { keyword, span } = parser.token;
  if (keyword === 'NATURAL' || keyword in OUTER_JOINS)
    throw unsupported(
      `${keyword} after the type of a join`,
      span,
      'write [NATURAL] LEFT, RIGHT or FULL JOIN',
    );
  parser.expect('JOIN');
  return join;
}

function parseUsing(parser: Parser): Name[] | undefined {
  if (!parser.accept('USING')) return undefined;
  return parser.parenthesizedList(() => parser.name('a column name'));
}

/** Parses a table, a subquery, or a join in parentheses. */
function parseTables(parser: Parser): FromItem[] {
  const start = parser.token.span;
  let source: FromItem['source'];
  if (!parser.accept('(')) {
    source = parseTableReference(parser);
  } else if (parser.atQuery()) {
    source = parser.subquery();
    parser.expect(')');
    parser.addLevel();
  } else {
    const group = parser.nested(() => parseFrom(parser));
    parser.expect(')');
    const alias = parseAlias(parser);
    if (alias === undefined) return group;
    return [{ ...(group.length === 1 ? group[0]! : nestJoin(group, start)), alias }];
  }
  const alias = parseAlias(parser);
  rejectIndexHint(parser);
  return [{ source, alias, join: 'inner', span: parser.spanFrom(start) }];
}

/** Parses an optional alias, which can be a string and does not require AS. */
export function parseAlias(parser: Parser): Name | undefined {
  const isExplicit = parser.accept('AS');
  const { kind, keyword, value } = parser.token;
  if (kind === 'literal' && typeof value === 'string') return parser.consumeAsName();
  if (isExplicit) return parser.name('an alias');
  return parser.atName() && !NOT_ALIASES.has(keyword) ? parser.consumeAsName() : undefined;
}

/** Rejects the clauses that can follow a table to force or forbid the use of an index. */
export function rejectIndexHint(parser: Parser): void {
  if (parser.at('INDEXED') || parser.at('NOT', 'INDEXED')) {
    throw unsupported('index hints (INDEXED BY)', parser.token.span);
  }
}
