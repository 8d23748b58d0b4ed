// Indexes in the catalog: finding one by name, and DROP INDEX. index-build.ts creates them.

import type { SqlContext } from '../context.ts';
import { invalid } from '../errors.ts';
import { getKeys, type SqlWrite, type Steps, write } from '../requests.ts';
import { CATALOG, readFormat, readTable } from '../storage/catalog.ts';
import { decodeValues, encodeValues } from '../storage/codec.ts';
import { prefixRange, schemaKey } from '../storage/keys.ts';
import { findIndex, foldName, type Index, type Table } from '../storage/schema.ts';
import type { Drop, Name } from '../syntax/ast.ts';
import { CatalogChange } from './catalog-change.ts';
import { linkChildren } from './references.ts';

export interface TableIndex {
  readonly table: Table;
  readonly index: Index;
}

/** Rejects a name that SQLite reserves, because a dump that used it would not load there. */
export function checkNewName({ key, text, span }: Name): void {
  if (key.startsWith('sqlite_')) throw invalid(`the name ${text} is reserved`, span);
}

/** Finds an index by its name, which is unique among all tables and indexes. */
export function* readIndex(context: SqlContext, name: string): Steps<TableIndex | undefined> {
  const [owner] = yield* getKeys(CATALOG, [schemaKey(context.prefix, 'index', foldName(name))]);
  if (owner === undefined) return undefined;
  yield* readFormat(context);
  const table = yield* readTable(context, decodeValues(owner)[0] as string, 'schema');
  if (table === undefined) return undefined;
  const index = findIndex(table, name);
  return index && { table, index };
}

/** Drops an index in either state. A build of it fails at its next step. */
export function* dropIndex(context: SqlContext, { name, ifExists }: Drop): Steps<void> {
  const found = yield* readIndex(context, name.text);
  if (found === undefined) {
    if (ifExists) return;
    throw invalid(`no such index: ${name.text}`, name.span);
  }
  yield* removeIndex(context, found);
}

/** Removes an index from its table's descriptor, and deletes its entries. */
export function* removeIndex(context: SqlContext, { table, index }: TableIndex): Steps<void> {
  const change = new CatalogChange(context);
  change.put({ ...table, indexes: table.indexes.filter(({ id }) => id !== index.id) });
  if (index.unique && index.state === 'readable') yield* linkChildren(change, table.name);
  yield* write([
    ...change.writes(),
    ...indexRemoval(context, table, index),
    { kind: 'deleteRange', source: index.source, ...prefixRange(index.prefix) },
  ]);
}

/** Returns the writes that delete an index's name and the cursor of its build. */
export function indexRemoval({ prefix }: SqlContext, table: Table, index: Index): SqlWrite[] {
  const source = { kind: 'schema', table: table.name } as const;
  return [
    { kind: 'delete', source, key: schemaKey(prefix, 'index', foldName(index.name)) },
    { kind: 'delete', source, key: schemaKey(prefix, 'build', table.id, index.id) },
  ];
}

/** Returns the write that records which table has the index with this name. */
export function putIndexName({ prefix }: SqlContext, table: string, index: Index): SqlWrite {
  const key = schemaKey(prefix, 'index', foldName(index.name));
  return { kind: 'put', source: { kind: 'schema', table }, key, value: encodeValues([table]) };
}
