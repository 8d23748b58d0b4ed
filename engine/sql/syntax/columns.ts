// The grammar of the parts of a table's definition: columns, their types, and constraints.

import { invalid, unsupported } from '../errors.ts';
import { formatLiteral } from '../values/format.ts';
import { lowerAscii } from '../values/text.ts';
import type {
  ColumnDefinition,
  ConflictClause,
  Constraint,
  Expression,
  ForeignKeyAction,
  IndexedColumn,
  Name,
  SourceExpression,
  Span,
} from './ast.ts';
import { parseDescending } from './calls.ts';
import { parseColumnNames } from './changes.ts';
import {
  parseCollation,
  parseExpression,
  parseOperand,
  parseSourceExpression,
  skipTypeSize,
} from './expressions.ts';
import { checkLimit, type Parser, SYNTAX_LIMITS } from './parser.ts';
import { findNode } from './walk.ts';

type ColumnOptions = Omit<ColumnDefinition, 'name' | 'typeName' | 'span'>;

const TABLE_CONSTRAINTS = new Set(['CONSTRAINT', 'PRIMARY', 'UNIQUE', 'CHECK', 'FOREIGN']);

/** Parses a column definition, and appends its constraints to `constraints`. */
export function parseColumn(parser: Parser, constraints: Constraint[]): ColumnDefinition {
  const column = parser.name('a column name');
  const typeName = parseTypeName(parser);
  const options: ColumnOptions = { notNull: false };
  for (;;) {
    const start = parser.token.span;
    const name = parseConstraintName(parser, constraints);
    if (parser.at('UNIQUE') || parser.at('PRIMARY'))
      constraints.push(parseColumnKey(parser, name, start, column));
    else if (parser.at('CHECK')) constraints.push(parseCheck(parser, name, start));
    else if (parser.at('REFERENCES'))
      constraints.push(parseReferences(parser, name, start, [column]));
    else if (!acceptDeferrable(parser, constraints)) {
      const option = parseColumnOption(parser);
      if (option === undefined && name === undefined) break;
      Object.assign(options, option);
    }
  }
  return { name: column, typeName, ...options, span: parser.spanFrom(column.span) };
}

export function atTableConstraint(parser: Parser): boolean {
  return TABLE_CONSTRAINTS.has(parser.token.keyword);
}

/** Parses a table constraint and appends it. SQLite also allows a name without a constraint. */
export function parseTableConstraint(parser: Parser, constraints: Constraint[]): void {
  const start = parser.token.span;
  const name = parseConstraintName(parser, constraints);
  if (parser.at('UNIQUE') || parser.at('PRIMARY')) {
    constraints.push(parseTableKey(parser, name, start));
  } else if (parser.accept('FOREIGN', 'KEY')) {
    constraints.push(parseReferences(parser, name, start, parseColumnNames(parser)));
    acceptDeferrable(parser, constraints);
  } else if (parser.at('CHECK')) {
    constraints.push(parseCheck(parser, name, start));
    parseConflictClause(parser); // SQLite ignores it here
  }
}

/** Parses one term of an index or a key: a column or an expression, a collation and a direction. */
export function parseIndexedColumn(parser: Parser): IndexedColumn {
  const source = parseRule(parser, 'an index');
  let { expression, text } = source;
  const collation = expression.kind === 'collate' ? expression.collation : undefined;
  while (expression.kind === 'collate') {
    expression = expression.operand;
    text = parser.textOf(expression.span);
  }
  // As in SQLite, a string on its own is the name of a column.
  if (expression.kind === 'literal' && typeof expression.value === 'string') {
    const { value, span } = expression;
    expression = { kind: 'column', column: { text: value, key: lowerAscii(value), span }, span };
  }
  const qualified = findNode(expression, (node) => node.kind === 'column' && !!node.table);
  if (qualified) throw invalid('a column in an index cannot have a table name', qualified.span);
  const descending = parseDescending(parser);
  return { expression, text, collation, descending, span: parser.spanFrom(source.span) };
}

/** Parses an expression that must depend on nothing except the row that is being written. */
export function parseRule(
  parser: Parser,
  place: string,
  parse = parseExpression,
): SourceExpression {
  const source = parseSourceExpression(parser, parse);
  const found = findNode(
    source.expression,
    (node) => node.kind === 'parameter' || node.kind === 'aggregate' || 'select' in node,
  );
  if (found === undefined) return source;
  throw invalid(`${place} cannot contain a parameter, an aggregate or a subquery`, found.span);
}

/** A type is any sequence of names with an optional size, such as `UNSIGNED BIG INT (20)`. */
function parseTypeName(parser: Parser): string {
  const atWord = (): boolean =>
    parser.token.kind === 'literal'
      ? typeof parser.token.value === 'string'
      : parser.atName() && !parser.at('GENERATED', 'ALWAYS', 'AS');
  if (!atWord()) return '';
  const first = parser.token;
  while (atWord()) parser.advance();
  skipTypeSize(parser);
  // If the first name is quoted, SQLite ignores the rest.
  return first.kind === 'word' ? parser.textOf(parser.spanFrom(first.span)) : `${first.value}`;
}

function parseColumnOption(parser: Parser): Partial<ColumnOptions> | undefined {
  if (parser.accept('NOT', 'NULL'))
    return { notNull: true, onConflict: parseConflictClause(parser) };
  if (parser.accept('DEFAULT')) return { default: parseDefault(parser) };
  if (parser.accept('COLLATE')) return { collation: parseCollation(parser) };
  if (parser.accept('GENERATED', 'ALWAYS', 'AS', '(') || parser.accept('AS', '(')) {
    const source = parseRule(parser, 'a generated column');
    parser.expect(')');
    const stored = !parser.accept('VIRTUAL') && parser.accept('STORED');
    return { generated: { ...source, stored } };
  }
  if (!parser.accept('NULL')) return undefined;
  parseConflictClause(parser);
  return {};
}

function parseDefault(parser: Parser): SourceExpression {
  const startsWithName = parser.atName();
  const source = parseRule(parser, 'a default value', parseOperand);
  const { expression, span } = source;
  // As in SQLite, a name on its own is text: `DEFAULT "none"` means `DEFAULT 'none'`.
  if (startsWithName && expression.kind === 'column' && expression.table === undefined) {
    const value = expression.column.text;
    return { expression: { kind: 'literal', value, span }, text: formatLiteral(value), span };
  }
  const column = findNode(expression, (node) => node.kind === 'column');
  if (column === undefined) return source;
  throw invalid('a default value must be constant; enclose text in single quotes', column.span);
}

function parseConstraintName(parser: Parser, earlier: readonly Constraint[]): Name | undefined {
  checkLimit(earlier.length, 4 * SYNTAX_LIMITS.columns, 'constraints', parser.token.span);
  return parser.accept('CONSTRAINT') ? parser.name('a constraint name') : undefined;
}

function parseKeyKind(parser: Parser): 'primary-key' | 'unique' {
  if (parser.accept('UNIQUE')) return 'unique';
  parser.expect('PRIMARY', 'KEY');
  return 'primary-key';
}

function parseColumnKey(
  parser: Parser,
  name: Name | undefined,
  start: Span,
  column: Name,
): Constraint {
  const kind = parseKeyKind(parser);
  const descending = kind === 'primary-key' && parseDescending(parser);
  const onConflict = parseConflictClause(parser);
  const autoincrement = kind === 'primary-key' && parser.accept('AUTOINCREMENT');
  const expression: Expression = { kind: 'column', column, span: column.span };
  const columns = [{ expression, text: parser.textOf(column.span), descending, span: column.span }];
  const span = parser.spanFrom(start);
  return { kind, name, columns, isOnColumn: true, autoincrement, onConflict, span };
}

function parseTableKey(parser: Parser, name: Name | undefined, start: Span): Constraint {
  const kind = parseKeyKind(parser);
  parser.expect('(');
  const columns = parser.list(parseIndexedColumn);
  const autoincrement = kind === 'primary-key' && parser.accept('AUTOINCREMENT');
  parser.expect(')');
  const computed = columns.find(({ expression }) => expression.kind !== 'column');
  if (computed)
    throw invalid('a key cannot contain an expression; use CREATE UNIQUE INDEX', computed.span);
  const onConflict = parseConflictClause(parser);
  const span = parser.spanFrom(start);
  return { kind, name, columns, isOnColumn: false, autoincrement, onConflict, span };
}

function parseConflictClause(parser: Parser): ConflictClause | undefined {
  if (!parser.accept('ON', 'CONFLICT') || parser.accept('ABORT')) return undefined;
  if (parser.accept('IGNORE')) return 'IGNORE';
  if (parser.accept('REPLACE')) return 'REPLACE';
  const { keyword, span } = parser.token;
  if (keyword === 'FAIL' || keyword === 'ROLLBACK')
    throw unsupported(`ON CONFLICT ${keyword} in a constraint`, span, 'omit the clause');
  throw parser.expected('ABORT, IGNORE or REPLACE');
}

function parseCheck(parser: Parser, name: Name | undefined, start: Span): Constraint {
  parser.expect('CHECK', '(');
  const condition = parseRule(parser, 'a CHECK constraint');
  parser.expect(')');
  return { kind: 'check', name, condition, span: parser.spanFrom(start) };
}

function parseReferences(
  parser: Parser,
  name: Name | undefined,
  start: Span,
  columns: Name[],
): Constraint {
  parser.expect('REFERENCES');
  const parent = parser.objectName('a table name');
  const parentColumns = parser.at('(') ? parseColumnNames(parser) : undefined;
  let onDelete: ForeignKeyAction = 'NO ACTION';
  let onUpdate: ForeignKeyAction = 'NO ACTION';
  // SQLite parses MATCH and ON INSERT, and ignores them.
  for (;;) {
    if (parser.accept('MATCH')) parser.name('SIMPLE, PARTIAL or FULL');
    else if (!parser.accept('ON')) break;
    else if (parser.accept('DELETE')) onDelete = parseAction(parser);
    else if (parser.accept('UPDATE')) onUpdate = parseAction(parser);
    else if (parser.accept('INSERT')) parseAction(parser);
    else throw parser.expected('DELETE or UPDATE');
  }
  const reference = { columns, parent, parentColumns, onDelete, onUpdate, deferred: false };
  return { kind: 'foreign-key', name, ...reference, span: parser.spanFrom(start) };
}

function parseAction(parser: Parser): ForeignKeyAction {
  if (parser.accept('CASCADE')) return 'CASCADE';
  if (parser.accept('RESTRICT')) return 'RESTRICT';
  if (parser.accept('NO', 'ACTION')) return 'NO ACTION';
  if (!parser.accept('SET')) throw parser.expected('CASCADE, SET, RESTRICT or NO ACTION');
  if (parser.accept('NULL')) return 'SET NULL';
  if (parser.accept('DEFAULT')) return 'SET DEFAULT';
  throw parser.expected('NULL or DEFAULT');
}

/** Parses a DEFERRABLE clause, if there is one. It applies to the latest foreign key. */
function acceptDeferrable(parser: Parser, constraints: Constraint[]): boolean {
  const isNegated = parser.at('NOT', 'DEFERRABLE') && parser.accept('NOT');
  if (!parser.accept('DEFERRABLE')) return false;
  let deferred = false;
  if (parser.accept('INITIALLY') && !parser.accept('IMMEDIATE')) {
    parser.expect('DEFERRED');
    deferred = !isNegated;
  }
  const position = constraints.findLastIndex(({ kind }) => kind === 'foreign-key');
  const latest = constraints[position];
  if (latest?.kind === 'foreign-key') constraints[position] = { ...latest, deferred };
  return true;
}
