// The grammar of CREATE, DROP and ALTER TABLE.

import { invalid, unsupported } from '../errors.ts';
import type { ColumnType } from '../values/value.ts';
import type {
  AddColumn,
  ColumnDefinition,
  Constraint,
  CreateIndex,
  CreateTable,
  Drop,
  IndexedColumn,
  Name,
  SourceExpression,
  Span,
} from './ast.ts';
import { parseColumnNames } from './changes.ts';
import {
  parseExpression,
  parseOperand,
  parseSourceExpression,
  skipTypeSize,
} from './expressions.ts';
import { excerpt } from './lexer.ts';
import type { Features, Parser } from './parser.ts';
import { parseDescending } from './queries.ts';
import { findNode } from './walk.ts';

/** The types of a STRICT table, and the common synonyms that have the same affinity in SQLite. */
const TYPES: Readonly<Record<string, ColumnType>> = {
  INTEGER: 'INTEGER',
  INT: 'INTEGER',
  BIGINT: 'INTEGER',
  SMALLINT: 'INTEGER',
  REAL: 'REAL',
  FLOAT: 'REAL',
  DOUBLE: 'REAL',
  TEXT: 'TEXT',
  VARCHAR: 'TEXT',
  CHAR: 'TEXT',
  BLOB: 'BLOB',
};

const TABLE_CONSTRAINTS = new Set(['CONSTRAINT', 'PRIMARY', 'UNIQUE', 'CHECK', 'FOREIGN']);

const UNSUPPORTED_OBJECTS: Features = {
  VIEW: ['views'],
  MATERIALIZED: ['views'],
  TRIGGER: ['triggers'],
  TEMP: ['temporary tables, views and triggers'],
  TEMPORARY: ['temporary tables, views and triggers'],
  VIRTUAL: ['virtual tables'],
};

const UNSUPPORTED_OPTIONS: Features = {
  AUTOINCREMENT: ['AUTOINCREMENT', 'omit it, because an INTEGER PRIMARY KEY is generated anyway'],
  COLLATE: ['COLLATE'],
  GENERATED: ['generated columns'],
  AS: ['generated columns'],
  DEFERRABLE: ['deferred constraints'],
  MATCH: ['MATCH in a foreign key'],
  ON: ['ON CONFLICT in a constraint', 'use INSERT ... ON CONFLICT'],
};

export function parseCreate(parser: Parser): CreateTable | CreateIndex {
  const start = parser.advance().span;
  if (parser.accept('TABLE')) return parseCreateTable(parser, start);
  if (parser.accept('INDEX')) return parseCreateIndex(parser, start, false);
  if (parser.accept('UNIQUE', 'INDEX')) return parseCreateIndex(parser, start, true);
  parser.reject(UNSUPPORTED_OBJECTS);
  throw parser.expected('TABLE or INDEX');
}

export function parseDrop(parser: Parser): Drop {
  const start = parser.advance().span;
  parser.reject(UNSUPPORTED_OBJECTS);
  const isTable = parser.accept('TABLE');
  if (!isTable && !parser.accept('INDEX')) throw parser.expected('TABLE or INDEX');
  const ifExists = parser.accept('IF', 'EXISTS');
  const name = parser.objectName(isTable ? 'a table name' : 'an index name');
  const span = parser.spanFrom(start);
  return { kind: isTable ? 'drop-table' : 'drop-index', ifExists, name, span };
}

export function parseAlter(parser: Parser): AddColumn {
  const start = parser.advance().span;
  parser.expect('TABLE');
  const table = parser.objectName('a table name');
  parser.reject({
    RENAME: ['ALTER TABLE ... RENAME'],
    DROP: ['ALTER TABLE ... DROP'],
    ALTER: ['ALTER TABLE ... ALTER COLUMN'],
  });
  parser.expect('ADD');
  if (TABLE_CONSTRAINTS.has(parser.token.keyword)) {
    throw unsupported('adding a constraint to an existing table', parser.token.span);
  }
  parser.accept('COLUMN');
  const constraints: Constraint[] = [];
  const column = parseColumn(parser, constraints);
  return { kind: 'add-column', table, column, constraints, span: parser.spanFrom(start) };
}

function parseCreateTable(parser: Parser, start: Span): CreateTable {
  const ifNotExists = parser.accept('IF', 'NOT', 'EXISTS');
  const name = parser.objectName('a table name');
  parser.reject({ AS: ['CREATE TABLE ... AS', 'create the table, and use INSERT ... SELECT'] });
  const columns: ColumnDefinition[] = [];
  const constraints: Constraint[] = [];
  parser.parenthesizedList(() => {
    if (columns.length > 0 && TABLE_CONSTRAINTS.has(parser.token.keyword)) {
      constraints.push(parseTableConstraint(parser));
    } else {
      columns.push(parseColumn(parser, constraints));
    }
  });
  // Every table is strict, so the keyword is optional.
  if (parser.accept('STRICT') && parser.at(',', 'WITHOUT')) parser.advance();
  parser.reject({ WITHOUT: ['WITHOUT ROWID', 'omit it, because rows are stored by primary key'] });
  const span = parser.spanFrom(start);
  return { kind: 'create-table', ifNotExists, name, columns, constraints, span };
}

function parseCreateIndex(parser: Parser, start: Span, unique: boolean): CreateIndex {
  parser.reject({
    CONCURRENTLY: ['CONCURRENTLY', 'omit it, because no index build blocks writes'],
  });
  const ifNotExists = parser.accept('IF', 'NOT', 'EXISTS');
  if (parser.at('ON')) throw parser.expected('an index name');
  const name = parser.objectName('an index name');
  parser.expect('ON');
  const table = parser.objectName('a table name');
  const columns = parser.parenthesizedList(parseIndexedColumn);
  parser.reject({
    WHERE: ['partial indexes'],
    INCLUDE: ['INCLUDE', 'add the columns to the end of the index'],
  });
  const span = parser.spanFrom(start);
  return { kind: 'create-index', ifNotExists, unique, name, table, columns, span };
}

function parseIndexedColumn(parser: Parser): IndexedColumn {
  const expression = parseExpression(parser);
  if (expression.kind !== 'column' || expression.table) {
    throw unsupported('indexes on expressions', expression.span);
  }
  const descending = parseDescending(parser);
  parser.reject(UNSUPPORTED_OPTIONS);
  return { name: expression.column, descending, span: parser.spanFrom(expression.span) };
}

/** Parses a column definition, and appends its constraints to `constraints`. */
function parseColumn(parser: Parser, constraints: Constraint[]): ColumnDefinition {
  const column = parser.name('a column name');
  const typeName = parser.token.keyword;
  const type = parseType(parser);
  let notNull = false;
  let defaultValue: SourceExpression | undefined;
  for (;;) {
    const start = parser.token.span;
    const name = parser.accept('CONSTRAINT') ? parser.name('a constraint name') : undefined;
    const kind = parser.at('UNIQUE') ? 'unique' : 'primary-key';
    if (parser.accept('UNIQUE') || parser.accept('PRIMARY', 'KEY')) {
      const descending = kind === 'primary-key' && parseDescending(parser);
      const columns = [{ name: column, descending, span: column.span }];
      constraints.push({ kind, name, columns, span: parser.spanFrom(start) });
    } else if (parser.at('CHECK')) {
      constraints.push(parseCheck(parser, name, start));
    } else if (parser.at('REFERENCES')) {
      constraints.push(parseReferences(parser, name, start, [column]));
    } else if (parser.accept('NOT', 'NULL')) {
      notNull = true;
    } else if (parser.accept('DEFAULT')) {
      defaultValue = parseDefault(parser);
    } else if (!parser.accept('NULL')) {
      break;
    }
  }
  parser.reject(UNSUPPORTED_OPTIONS);
  const span = parser.spanFrom(column.span);
  return { name: column, type, typeName, notNull, default: defaultValue, span };
}

function parseType(parser: Parser): ColumnType {
  const { keyword, text, span } = parser.token;
  if (!parser.atName()) throw parser.expected('a column type (INTEGER, REAL, TEXT or BLOB)');
  const type = TYPES[keyword];
  if (!type) {
    throw unsupported(`the column type ${excerpt(text)}`, span, 'use INTEGER, REAL, TEXT or BLOB');
  }
  parser.advance();
  if (keyword === 'DOUBLE') parser.accept('PRECISION');
  skipTypeSize(parser);
  return type;
}

function parseDefault(parser: Parser): SourceExpression {
  const value = parseSourceExpression(parser, parseOperand);
  rejectInSchema(value, 'a default value');
  const column = findNode(value.expression, (node) => node.kind === 'column');
  if (column) {
    throw invalid('a default value must be constant; enclose text in single quotes', column.span);
  }
  return value;
}

function parseTableConstraint(parser: Parser): Constraint {
  const start = parser.token.span;
  const name = parser.accept('CONSTRAINT') ? parser.name('a constraint name') : undefined;
  const kind = parser.at('UNIQUE') ? 'unique' : 'primary-key';
  let constraint: Constraint;
  if (parser.accept('UNIQUE') || parser.accept('PRIMARY', 'KEY')) {
    const columns = parser.parenthesizedList(parseIndexedColumn);
    constraint = { kind, name, columns, span: parser.spanFrom(start) };
  } else if (parser.accept('FOREIGN', 'KEY')) {
    constraint = parseReferences(parser, name, start, parseColumnNames(parser));
  } else if (parser.at('CHECK')) {
    constraint = parseCheck(parser, name, start);
  } else {
    throw parser.expected('PRIMARY KEY, UNIQUE, CHECK or FOREIGN KEY');
  }
  parser.reject(UNSUPPORTED_OPTIONS);
  return constraint;
}

function parseCheck(parser: Parser, name: Name | undefined, start: Span): Constraint {
  parser.expect('CHECK', '(');
  const condition = parseSourceExpression(parser);
  parser.expect(')');
  rejectInSchema(condition, 'a CHECK constraint');
  return { kind: 'check', name, condition, span: parser.spanFrom(start) };
}

/** An expression in a schema must depend on nothing except the row that is being written. */
function rejectInSchema({ expression }: SourceExpression, place: string): void {
  const found = findNode(
    expression,
    (node) => node.kind === 'parameter' || node.kind === 'aggregate' || 'select' in node,
  );
  if (found) {
    throw invalid(`${place} cannot contain a parameter, an aggregate or a subquery`, found.span);
  }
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
  const restricts: ('DELETE' | 'UPDATE')[] = [];
  while (parser.accept('ON')) {
    const event = parser.at('DELETE') ? 'DELETE' : 'UPDATE';
    if (!parser.accept('DELETE') && !parser.accept('UPDATE')) {
      throw parser.expected('DELETE or UPDATE');
    }
    parser.reject({
      CASCADE: ['the foreign key action CASCADE', 'change the referencing rows first'],
      SET: [
        'the foreign key actions SET NULL and SET DEFAULT',
        'change the referencing rows first',
      ],
    });
    if (parser.accept('RESTRICT')) restricts.push(event);
    else if (!parser.accept('NO', 'ACTION')) throw parser.expected('RESTRICT or NO ACTION');
  }
  const span = parser.spanFrom(start);
  return { kind: 'foreign-key', name, columns, parent, parentColumns, restricts, span };
}
