// The grammar of INSERT, UPDATE and DELETE.

import { unsupported } from '../errors.ts';
import type {
  Assignment,
  ConflictTarget,
  Delete,
  Insert,
  Name,
  OnConflict,
  Resolution,
  ResultColumn,
  Search,
  Update,
} from './ast.ts';
import { parseDescending, parseOrderBy } from './calls.ts';
import { parseExpression } from './expressions.ts';
import { parseFrom, rejectIndexHint } from './from.ts';
import { checkLimit, type Features, type Parser, SYNTAX_LIMITS } from './parser.ts';
import { parseLimit, parseResultColumn, parseSelect, parseWhere, plainValues } from './queries.ts';
import { rowElements } from './rows.ts';

const UNSUPPORTED_RESOLUTIONS: Features = {
  FAIL: ['OR FAIL', 'a statement that fails writes nothing, so use OR ABORT or OR IGNORE'],
  ROLLBACK: ['OR ROLLBACK', 'use OR ABORT, and roll back after the error'],
};

/** Parses a statement that starts with INSERT or REPLACE. */
export function parseInsert(parser: Parser): Insert {
  const { keyword, span: start } = parser.advance();
  const or = keyword === 'REPLACE' ? 'REPLACE' : parseResolution(parser);
  parser.expect('INTO');
  const { table, alias } = parseTarget(parser);
  let columns = parser.at('(') ? parseColumnNames(parser) : undefined;
  let source: Insert['source'];
  const { span: sourceStart } = parser.token;
  if (!columns && parser.accept('DEFAULT', 'VALUES')) {
    columns = [];
    source = { kind: 'values', rows: [[]], span: parser.spanFrom(sourceStart) };
  } else if (parser.atQuery()) {
    const select = parseSelect(parser);
    source = plainValues(select) ?? select;
  } else {
    throw parser.expected('VALUES or SELECT');
  }
  const onConflict = parseUpsert(parser);
  const returning = parseReturning(parser);
  const span = parser.spanFrom(start);
  return { kind: 'insert', or, table, alias, columns, source, onConflict, returning, span };
}

export function parseUpdate(parser: Parser): Update {
  const start = parser.advance().span;
  const or = parseResolution(parser);
  const { table, alias } = parseTarget(parser);
  parser.expect('SET');
  const assignments = parseAssignments(parser);
  const from = parser.accept('FROM') ? parseFrom(parser) : [];
  const search = parseSearch(parser);
  if (from.length > 0 && search.limit)
    throw unsupported('LIMIT in UPDATE ... FROM', search.limit.span, 'limit a subquery in FROM');
  const span = parser.spanFrom(start);
  return { kind: 'update', or, table, alias, assignments, from, ...search, span };
}

export function parseDelete(parser: Parser): Delete {
  const start = parser.advance().span;
  parser.expect('FROM');
  const { table, alias } = parseTarget(parser);
  return { kind: 'delete', table, alias, ...parseSearch(parser), span: parser.spanFrom(start) };
}

function parseSearch(parser: Parser): Search {
  const where = parseWhere(parser);
  const returning = parseReturning(parser);
  const orderBy = parseOrderBy(parser, parseExpression);
  const [limit, offset] = parseLimit(parser);
  if (orderBy.length > 0 && limit === undefined) throw parser.expected('LIMIT after ORDER BY');
  return { where, returning, orderBy, limit, offset };
}

/** Parses a list of column names in parentheses. */
export function parseColumnNames(parser: Parser): Name[] {
  return parser.parenthesizedList(() => parser.name('a column name'));
}

function parseResolution(parser: Parser): Resolution | undefined {
  if (!parser.accept('OR')) return undefined;
  parser.reject(UNSUPPORTED_RESOLUTIONS);
  for (const resolution of ['ABORT', 'IGNORE', 'REPLACE'] as const)
    if (parser.accept(resolution)) return resolution;
  throw parser.expected('ABORT, IGNORE or REPLACE');
}

function parseTarget(parser: Parser): { table: Name; alias: Name | undefined } {
  const table = parser.objectName('a table name');
  const alias = parser.accept('AS') ? parser.name('an alias') : undefined;
  rejectIndexHint(parser);
  return { table, alias };
}

/** Parses the ON CONFLICT clauses. Only the last one may omit its target. */
function parseUpsert(parser: Parser): OnConflict[] {
  const clauses: OnConflict[] = [];
  while (parser.at('ON')) {
    checkLimit(clauses.length + 1, SYNTAX_LIMITS.columns, 'ON CONFLICT clauses', parser.token.span);
    const clause = parseOnConflict(parser);
    clauses.push(clause);
    if (clause.target === undefined) break;
  }
  return clauses;
}

function parseConflictTarget(parser: Parser): ConflictTarget {
  const start = parser.token.span;
  const terms = parser.parenthesizedList(() => {
    const term = parseExpression(parser);
    parseDescending(parser); // the direction does not affect uniqueness
    return term;
  });
  return { terms, where: parseWhere(parser), span: parser.spanFrom(start) };
}

function parseOnConflict(parser: Parser): OnConflict {
  const start = parser.token.span;
  parser.expect('ON', 'CONFLICT');
  const target = parser.at('(') ? parseConflictTarget(parser) : undefined;
  parser.expect('DO');
  if (parser.accept('NOTHING')) return { target, span: parser.spanFrom(start) };
  if (!parser.accept('UPDATE', 'SET')) throw parser.expected('NOTHING or UPDATE');
  const update = { assignments: parseAssignments(parser), where: parseWhere(parser) };
  return { target, update, span: parser.spanFrom(start) };
}

function parseAssignments(parser: Parser): Assignment[] {
  const { span } = parser.token;
  const assignments = parser.list(parseAssignment).flat();
  checkLimit(assignments.length, SYNTAX_LIMITS.columns, 'assigned columns', span);
  return assignments;
}

/** `(a, b) = (1, 2)` becomes one assignment for each column. */
function parseAssignment(parser: Parser): Assignment[] {
  const start = parser.token.span;
  const columns = parser.at('(') ? parseColumnNames(parser) : [parser.name('a column name')];
  parser.expect('=');
  const assigned = parseExpression(parser);
  const values = columns.length > 1 ? rowElements(assigned, columns.length) : [assigned];
  const span = parser.spanFrom(start);
  return values.map((value, i) => ({ column: columns[i] as Name, value, span }));
}

function parseReturning(parser: Parser): ResultColumn[] {
  return parser.accept('RETURNING') ? parser.list(parseResultColumn) : [];
}
