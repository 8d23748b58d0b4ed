// Indexes in the catalog: finding one by name, and DROP INDEX. index-build.ts creates them.

import type { SqlContext } from '../context.ts';
import { invalid, unsupported } from '../errors.ts';
import { getKeys, type SqlWrite, type Steps, write } from '../requests.ts';
import { CATALOG, putTable, readFormat, requireTable } from '../storage/catalog.ts';
import { decodeValues } from '../storage/codec.ts';
import { prefixRange, schemaKey } from '../storage/keys.ts';
import { findIndex, findUniqueKey, foldName, type Index, type Table } from '../storage/schema.ts';
import type { Drop, Name } from '../syntax/ast.ts';
import { parentPositions } from './foreign-keys.ts';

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
  const table = yield* requireTable(context, decodeValues(owner)[0] as string);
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
  const { table, index } = found;
  const remaining = withoutIndex(table, index);
  for (const childName of index.unique ? table.referencedBy : []) {
    const { foreignKeys } = yield* requireTable(context, childName);
    for (const foreignKey of foreignKeys) {
      if (foreignKey.parent !== table.name) continue;
      if (findUniqueKey(remaining, parentPositions(table, foreignKey))) continue;
      const feature = 'dropping an index that a foreign key references';
      throw unsupported(feature, name.span, `drop ${childName} first`);
    }
  }
  yield* removeIndex(context, found);
}

/** Removes an index from its table's descriptor, and deletes its entries. */
export function removeIndex(context: SqlContext, { table, index }: TableIndex): Steps<void> {
  return write([
    putTable(context, withoutIndex(table, index)),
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

function withoutIndex(table: Table, index: Index): Table {
  return { ...table, indexes: table.indexes.filter(({ id }) => id !== index.id) };
}
