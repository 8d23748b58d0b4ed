// CREATE TABLE, DROP TABLE and ADD COLUMN. Each is an ordinary transaction on the catalog, and
// writes a constant number of keys however large the table is.

import type { SqlContext } from '../context.ts';
import { invalid, unsupported } from '../errors.ts';
import { getKeys, type SqlWrite, type Steps, scanAll, scanPage, write } from '../requests.ts';
import { CATALOG, putTable, readTable, requireTable } from '../storage/catalog.ts';
import { decodeValues, encodeValues } from '../storage/codec.ts';
import { LAYOUT_VERSION } from '../storage/descriptor.ts';
import { dataPrefix, prefixRange, schemaKey } from '../storage/keys.ts';
import { rowDecoder } from '../storage/rows.ts';
import { foldName, type Table } from '../storage/schema.ts';
import type { AddColumn, CreateTable, Drop } from '../syntax/ast.ts';
import type { SqlValue } from '../values/value.ts';
import { addConstraints, defineColumn, defineTable } from './define-table.ts';
import { checkNewName, indexRemoval, readIndex } from './indexes.ts';
import { checkRow, compileRule, storedValue } from './row-rules.ts';

export function* createTable(context: SqlContext, statement: CreateTable): Steps<void> {
  const { name } = statement;
  checkNewName(name);
  if (yield* readTable(context, name.text)) {
    if (statement.ifNotExists) return;
    throw invalid(`table ${name.text} already exists`, name.span);
  }
  if (yield* readIndex(context, name.text))
    throw invalid(`there is already an index named ${name.text}`, name.span);

  const counterKey = schemaKey(context.prefix, 'tables');
  const [counter] = yield* getKeys(CATALOG, [counterKey]);
  const id = counter === undefined ? 1n : (decodeValues(counter)[0] as bigint) + 1n;
  const definition = defineTable(statement, Number(id));
  const tables = yield* addConstraints(context, definition, statement.constraints);

  const put = (key: Uint8Array, value: bigint): SqlWrite => {
    return { kind: 'put', source: CATALOG, key, value: encodeValues([value]) };
  };
  yield* write([
    ...(counter === undefined ? [put(schemaKey(context.prefix, 'format'), LAYOUT_VERSION)] : []),
    put(counterKey, id),
    ...tables.map((table) => putTable(context, table)),
  ]);
}

export function* dropTable(context: SqlContext, { name, ifExists }: Drop): Steps<void> {
  const table = yield* readTable(context, name.text);
  if (table === undefined) {
    if (ifExists) return;
    throw invalid(`no such table: ${name.text}`, name.span);
  }
  const child = table.referencedBy.find((other) => other !== table.name);
  if (child !== undefined) {
    const feature = 'dropping a table that a foreign key references';
    throw unsupported(feature, name.span, `drop ${child} first`);
  }

  const { prefix } = context;
  const source = { kind: 'schema', table: table.name } as const;
  const data = prefixRange(dataPrefix(prefix, table.id));
  const writes: SqlWrite[] = [
    { kind: 'delete', source, key: schemaKey(prefix, 'table', foldName(table.name)) },
    { kind: 'delete', source: { ...source, kind: 'ids' }, key: schemaKey(prefix, 'ids', table.id) },
    { kind: 'deleteRange', source: table.primaryKey.source, ...data },
  ];
  for (const index of table.indexes)
    if (index.origin === 'statement') writes.push(...indexRemoval(context, table, index));
  for (const parentName of new Set(table.foreignKeys.map(({ parent }) => parent))) {
    if (parentName === table.name) continue;
    const parent = yield* requireTable(context, parentName);
    const referencedBy = parent.referencedBy.filter((other) => other !== table.name);
    writes.push(putTable(context, { ...parent, referencedBy }));
  }
  yield* write(writes);
}

/** Existing rows are not rewritten. They take the new column's value from the descriptor. */
export function* addColumn(context: SqlContext, statement: AddColumn): Steps<void> {
  const { constraints } = statement;
  const old = yield* requireTable(context, statement.table.text, statement.table.span);
  const key = constraints.find(({ kind }) => kind === 'primary-key' || kind === 'unique');
  if (key !== undefined) {
    const message = 'cannot add a PRIMARY KEY or UNIQUE column; add a unique index afterward';
    throw invalid(message, key.span);
  }
  const column = defineColumn(old, statement.column);
  const missing = storedValue(old, column, yield* valueOfExistingRows(old, statement));
  const columns = [...old.columns, { ...column, missing }];
  const tables = yield* addConstraints(context, { ...old, columns }, constraints);

  const [table] = tables;
  if (table.checks.length > old.checks.length) {
    const decode = rowDecoder(table);
    yield* scanAll(table.primaryKey.source, prefixRange(table.primaryKey.prefix), (page) => {
      for (const [key, value] of page) checkRow(table, decode(key, value));
    });
  }
  yield* write(tables.map((changed) => putTable(context, changed)));
}

/** As in SQLite, some columns can be added only to an empty table. */
function* valueOfExistingRows(table: Table, { column, constraints }: AddColumn): Steps<SqlValue> {
  const expression = column.default?.expression;
  const value = expression === undefined ? null : compileRule(expression)([]);
  let problem: string;
  if (expression !== undefined && expression.kind !== 'literal')
    problem = 'a column whose default is not a literal';
  else if (column.notNull && value === null) problem = 'a NOT NULL column without a default';
  else if (value !== null && constraints.some(({ kind }) => kind === 'foreign-key'))
    problem = 'a REFERENCES column with a default other than NULL';
  else return value;

  const { source, prefix } = table.primaryKey;
  if ((yield* scanPage(source, prefixRange(prefix), 1)).length === 0) return null;
  throw invalid(`cannot add ${problem} to a table that has rows`, column.span);
}
