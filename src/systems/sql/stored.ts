// Reads committed SQL tables and indexes directly from a store, without a connection.

import { createContext } from '../../../engine/sql/context.ts';
import type { Entry } from '../../../engine/sql/requests.ts';
import { isTable } from '../../../engine/sql/storage/catalog.ts';
import { decodeDescriptor } from '../../../engine/sql/storage/descriptor.ts';
import { prefixRange, schemaKey } from '../../../engine/sql/storage/keys.ts';
import { findIndex, foldName, type Table } from '../../../engine/sql/storage/schema.ts';
import type { Store } from '../../kit/engine.ts';
import type { ShownKey } from './events.ts';
import { showKey } from './request-events.ts';

/** Returns a table's committed definition, or undefined if there is no such table. */
export function storedTable(store: Store, name: string): Table | undefined {
  const { prefix } = createContext();
  const descriptor = store.get(schemaKey(prefix, 'table', foldName(name)));
  const decoded = descriptor && decodeDescriptor(prefix, descriptor);
  return isTable(decoded) ? decoded : undefined;
}

/** Returns the committed entries of a table's rows or of one of its indexes, in key order. */
export function storedEntries(store: Store, tableName: string, indexName?: string): Entry[] {
  const table = storedTable(store, tableName);
  const index = table && (indexName === undefined ? table.primaryKey : findIndex(table, indexName));
  if (index === undefined) return [];
  const { start, end } = prefixRange(index.prefix);
  const scan = store.scan({ gte: start, lt: end });
  const entries: Entry[] = [];
  while (scan.next()) entries.push([scan.key.slice(), scan.value.slice()]);
  scan.close();
  return entries;
}

/** Like `storedEntries`, but returns the decoded keys. */
export function storedKeys(store: Store, tableName: string, indexName?: string): ShownKey[] {
  return storedEntries(store, tableName, indexName).map(([key]) => showKey(key));
}
