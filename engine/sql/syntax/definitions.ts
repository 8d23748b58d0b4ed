// The grammar of CREATE, DROP and ALTER TABLE. columns.ts parses columns and constraints.

import { invalid, unsupported } from '../errors.ts';
import type {
  AlterTable,
  ColumnDefinition,
  Constraint,
  CreateIndex,
  CreateTable,
  CreateTableAs,
  CreateView,
  Drop,
  Name,
  SchemaChange,
  Span,
} from './ast.ts';
import { parseColumnNames } from './changes.ts';
import {
  atTableConstraint,
  parseColumn,
  parseIndexedColumn,
  parseRule,
  parseTableConstraint,
} from './columns.ts';
import type { Features, Parser } from './parser.ts';

const UNSUPPORTED_OBJECTS: Features = {
  MATERIALIZED: ['materialized views'],
  TRIGGER: ['triggers'],
  TEMP: ['temporary views and triggers'],
  TEMPORARY: ['temporary views and triggers'],
  VIRTUAL: ['virtual tables'],
};

const DROPS: Readonly<Record<string, readonly [kind: Drop['kind'], name: string]>> = {
  TABLE: ['drop-table', 'a table name'],
  INDEX: ['drop-index', 'an index name'],
  VIEW: ['drop-view', 'a view name'],
  TRIGGER: ['drop-trigger', 'a trigger name'],
};

const REBUILD = 'copy the rows to a new table, drop the old table, and rename the new one';

export function parseCreate(parser: Parser): SchemaChange {
  const start = parser.advance().span;
  const temporary = parser.at('TEMP', 'TABLE') || parser.at('TEMPORARY', 'TABLE');
  if (temporary) parser.advance();
  if (parser.accept('TABLE')) return parseCreateTable(parser, start, temporary);
  if (parser.accept('INDEX')) return parseCreateIndex(parser, start, false);
  if (parser.accept('UNIQUE', 'INDEX')) return parseCreateIndex(parser, start, true);
  if (parser.accept('VIEW')) return parseCreateView(parser, start);
  parser.reject(UNSUPPORTED_OBJECTS);
  throw parser.expected('TABLE, INDEX or VIEW');
}

export function parseDrop(parser: Parser): Drop {
  const start = parser.advance().span;
  const drop = DROPS[parser.token.keyword];
  if (drop === undefined) {
    parser.reject(UNSUPPORTED_OBJECTS);
    throw parser.expected('TABLE, INDEX or VIEW');
  }
  parser.advance();
  const [kind, what] = drop;
  const ifExists = parser.accept('IF', 'EXISTS');
  return { kind, ifExists, name: parser.objectName(what), span: parser.spanFrom(start) };
}

export function parseAlter(parser: Parser): AlterTable {
  const start = parser.advance().span;
  parser.expect('TABLE');
  const table = parser.objectName('a table name');
  if (parser.accept('RENAME')) return parseRename(parser, table, start);
  if (parser.accept('DROP')) {
    parser.reject({ CONSTRAINT: ['ALTER TABLE ... DROP CONSTRAINT', REBUILD] });
    parser.accept('COLUMN');
    const column = parser.name('a column name');
    return { kind: 'drop-column', table, column, span: parser.spanFrom(start) };
  }
  parser.reject({ ALTER: ['ALTER TABLE ... ALTER COLUMN', REBUILD] });
  if (!parser.accept('ADD')) throw parser.expected('ADD, DROP or RENAME');
  if (atTableConstraint(parser))
    throw unsupported('adding a constraint to an existing table', parser.token.span, REBUILD);
  parser.accept('COLUMN');
  const constraints: Constraint[] = [];
  const column = parseColumn(parser, constraints);
  return { kind: 'add-column', table, column, constraints, span: parser.spanFrom(start) };
}

function parseRename(parser: Parser, table: Name, start: Span): AlterTable {
  if (parser.accept('TO')) {
    const newName = parser.name('a table name');
    return { kind: 'rename-table', table, newName, span: parser.spanFrom(start) };
  }
  parser.accept('COLUMN');
  const column = parser.name('a column name');
  parser.expect('TO');
  const newName = parser.name('a column name');
  return { kind: 'rename-column', table, column, newName, span: parser.spanFrom(start) };
}

function parseCreateTable(
  parser: Parser,
  start: Span,
  temporary: boolean,
): CreateTable | CreateTableAs {
  const ifNotExists = parser.accept('IF', 'NOT', 'EXISTS');
  const name = parser.objectName('a table name');
  if (parser.accept('AS')) {
    const select = parser.subquery();
    return {
      kind: 'create-table-as',
      temporary,
      ifNotExists,
      name,
      select,
      span: parser.spanFrom(start),
    };
  }
  const columns: ColumnDefinition[] = [];
  const constraints: Constraint[] = [];
  parser.parenthesizedList(() => {
    if (columns.length === 0 || !atTableConstraint(parser))
      columns.push(parseColumn(parser, constraints));
    // The commas between table constraints are optional.
    else while (atTableConstraint(parser)) parseTableConstraint(parser, constraints);
  });
  const options = parseTableOptions(parser);
  const span = parser.spanFrom(start);
  return {
    kind: 'create-table',
    temporary,
    ifNotExists,
    name,
    columns,
    constraints,
    ...options,
    span,
  };
}

function parseTableOptions(parser: Parser): Pick<CreateTable, 'strict' | 'withoutRowid'> {
  const options = { strict: false, withoutRowid: false };
  if (!parser.accept(',') && !parser.at('STRICT') && !parser.at('WITHOUT')) return options;
  do {
    if (parser.accept('STRICT')) options.strict = true;
    else if (parser.accept('WITHOUT', 'ROWID')) options.withoutRowid = true;
    else throw parser.expected('STRICT or WITHOUT ROWID');
  } while (parser.accept(','));
  return options;
}

function parseCreateIndex(parser: Parser, start: Span, unique: boolean): CreateIndex {
  if (!parser.at('CONCURRENTLY', 'ON'))
    parser.reject({
      CONCURRENTLY: ['CONCURRENTLY', 'omit it, because no index build blocks writes'],
    });
  const ifNotExists = parser.accept('IF', 'NOT', 'EXISTS');
  if (parser.at('ON')) throw parser.expected('an index name');
  const name = parser.objectName('an index name');
  parser.expect('ON');
  const table = parser.objectName('a table name');
  const columns = parser.parenthesizedList(parseIndexedColumn);
  parser.reject({ INCLUDE: ['INCLUDE', 'add the columns to the end of the index'] });
  const where = parser.accept('WHERE') ? parseRule(parser, 'an index') : undefined;
  const span = parser.spanFrom(start);
  return { kind: 'create-index', ifNotExists, unique, name, table, columns, where, span };
}

function parseCreateView(parser: Parser, start: Span): CreateView {
  const ifNotExists = parser.accept('IF', 'NOT', 'EXISTS');
  const name = parser.objectName('a view name');
  const columns = parser.at('(') ? parseColumnNames(parser) : undefined;
  parser.expect('AS');
  const queryStart = parser.token.span;
  parser.subquery();
  if (parser.parameters.length > 0) throw invalid('a view cannot contain parameters', queryStart);
  const query = parser.textOf(parser.spanFrom(queryStart));
  return { kind: 'create-view', ifNotExists, name, columns, query, span: parser.spanFrom(start) };
}
