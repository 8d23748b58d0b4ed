// CREATE and DROP for tables and views. Each is an ordinary transaction on the catalog. Dropping a
// table deletes one range of keys, however large the table is.

import type { SqlContext } from '../context.ts';
import { invalid } from '../errors.ts';
import { sequenceWrite } from '../modify/sequences.ts';
import { deleteBeforeDrop } from '../modify/update-delete.ts';
import { Execution } from '../query/index.ts';
import { getKeys, type SqlWrite, type Steps, write } from '../requests.ts';
import { CATALOG, isTable, isView, readDescriptor, readRelation } from '../storage/catalog.ts';
import { decodeValues, encodeValues } from '../storage/codec.ts';
import { LAYOUT_VERSION } from '../storage/descriptor.ts';
import { dataPrefix, prefixRange, schemaKey } from '../storage/keys.ts';
import { checkUsable, isMarked, isOutsideLoad } from '../storage/load-marks.ts';
import type { Table } from '../storage/schema.ts';
import type { CreateTable, CreateView, Drop, Name, Select } from '../syntax/ast.ts';
import { parse } from '../syntax/parse.ts';
import { CatalogChange } from './catalog-change.ts';
import { defineTable } from './define-table.ts';
import { checkNewName, indexRemoval, readIndex } from './indexes.ts';
import { linkChildren, linkParents, unlinkParents } from './references.ts';
import { checkTruthNames } from './stored-text.ts';
import { allowTemporary } from './temporary.ts';
import { unusedTableId } from './unused-ids.ts';

export function* createTable(context: SqlContext, statement: CreateTable): Steps<void> {
  if (statement.temporary) yield* allowTemporary(context, statement);
  const referencedBy = yield* claimName(context, statement.name, statement.ifNotExists);
  if (referencedBy === undefined) return;
  const { writes } = yield* newTable(context, statement, referencedBy);
  yield* write(writes);
}

/** Returns a table whose name has been claimed, and the writes that add it to the catalog. */
export function* newTable(
  context: SqlContext,
  statement: CreateTable,
  referencedBy: readonly string[],
): Steps<{ table: Table; writes: SqlWrite[] }> {
  const { id, writes } = yield* nextId(context);
  const definition = defineTable(statement, id, new Execution(context, []));
  checkTruthNames(definition, statement.span);
  const change = new CatalogChange(context);
  const { load } = context.session;
  change.put({ ...definition, referencedBy, ...(load && { load }) });
  yield* linkChildren(change, definition.name);
  yield* linkParents(change, definition.name, definition.foreignKeys);
  const table = yield* change.table(definition.name);
  // A table whose creation was rolled back had the same ID, and may have left a block.
  context.idBlocks.delete(id);
  context.transaction?.newTables.push(id);
  if (table.autoincrement) writes.push(sequenceWrite(context, table));
  return { table, writes: [...writes, ...change.writes()] };
}

/** As in SQLite, the names in the query are resolved only when a statement reads the view. */
export function* createView(context: SqlContext, statement: CreateView): Steps<void> {
  const { name, columns, query } = statement;
  const referencedBy = yield* claimName(context, name, statement.ifNotExists);
  if (referencedBy === undefined) return;
  const { id, writes } = yield* nextId(context);
  const change = new CatalogChange(context);
  const { load } = context.session;
  change.put({
    kind: 'view',
    id,
    name: name.text,
    ...(columns && { columnNames: columns.map(({ text }) => text) }),
    sql: query,
    select: parse(query) as Select,
    referencedBy,
    ...(load && { load }),
  });
  yield* write([...writes, ...change.writes()]);
}

/**
 * Checks that a table or a view can take this name. Returns the tables whose foreign keys already
 * refer to the name, or undefined if IF NOT EXISTS leaves nothing to do.
 */
export function* claimName(
  context: SqlContext,
  name: Name,
  ifNotExists: boolean,
): Steps<readonly string[] | undefined> {
  checkNewName(name);
  const found = yield* readDescriptor(context, name.text, 'schema');
  if (isTable(found) || isView(found)) {
    if (ifNotExists) return undefined;
    checkUsable(context, found);
    throw invalid(`${isView(found) ? 'view' : 'table'} ${name.text} already exists`, name.span);
  }
  if (yield* readIndex(context, name.text))
    throw invalid(`there is already an index named ${name.text}`, name.span);
  return found?.referencedBy ?? [];
}

/** Returns the ID of a new table or view, and the writes that advance the counter. */
function* nextId(context: SqlContext): Steps<{ id: number; writes: SqlWrite[] }> {
  const { prefix } = context;
  const counterKey = schemaKey(prefix, 'tables');
  const [counter] = yield* getKeys(CATALOG, [counterKey]);
  const lastId = counter ? Number(decodeValues(counter)[0]) : 0;
  const { id, writes } = yield* unusedTableId(context, lastId);
  const put = (key: Uint8Array, value: bigint): SqlWrite => {
    return { kind: 'put', source: CATALOG, key, value: encodeValues([value]) };
  };
  const format = counter === undefined ? [put(schemaKey(prefix, 'format'), LAYOUT_VERSION)] : [];
  return { id, writes: [...format, put(counterKey, BigInt(id)), ...writes] };
}

export function* dropTable(context: SqlContext, { name, ifExists }: Drop): Steps<void> {
  const table = yield* readRelation(context, name.text);
  if (table === undefined || isOutsideLoad(context, table)) {
    if (ifExists) return;
    throw invalid(`no such table: ${name.text}`, name.span);
  }
  if (isView(table)) throw invalid(`use DROP VIEW to delete view ${table.name}`, name.span);
  // As in SQLite, the foreign keys of other tables treat this as a DELETE of every row. A load
  // ignores foreign keys, so undoing it must not run their actions.
  const actions = isMarked(table) ? [] : yield* deleteBeforeDrop(context, table);

  const change = new CatalogChange(context);
  change.remove(table.name, table.referencedBy);
  yield* unlinkParents(change, table.name, table.foreignKeys);
  const [own, ...parents] = change.writes();
  const { prefix } = context;
  const idsKey = schemaKey(prefix, 'ids', table.id);
  const data = prefixRange(dataPrefix(prefix, table.id));
  const named = table.indexes.filter(({ origin }) => origin === 'statement');
  yield* write([
    ...actions,
    own as SqlWrite,
    { kind: 'delete', source: { kind: 'ids', table: table.name }, key: idsKey },
    { kind: 'deleteRange', source: table.primaryKey.source, ...data },
    ...named.flatMap((index) => indexRemoval(context, table, index)),
    ...parents,
  ]);
}

export function* dropView(context: SqlContext, { name, ifExists }: Drop): Steps<void> {
  const view = yield* readRelation(context, name.text);
  if (view === undefined || isOutsideLoad(context, view)) {
    if (ifExists) return;
    throw invalid(`no such view: ${name.text}`, name.span);
  }
  if (!isView(view)) throw invalid(`use DROP TABLE to delete table ${view.name}`, name.span);
  const change = new CatalogChange(context);
  change.remove(view.name, view.referencedBy);
  yield* write(change.writes());
}
