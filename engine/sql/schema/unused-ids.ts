// The IDs of new tables and indexes. Each comes from a counter, which `db.import` of an earlier
// export rewinds while the later tables and index entries remain. An ID is therefore used only if
// no descriptor and no key has it.
//
// CREATE TABLE reads every descriptor only if it cannot trust the counter. Each one leaves a mark
// with its ID, the key (0, 'tables', ID), which an import cannot overwrite with a lower one. Earlier
// releases advance the counter without a mark, and an import could hide that, so it deletes the marks.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import type { SqlContext } from '../context.ts';
import { type SqlWrite, type Steps, scanPage } from '../requests.ts';
import { CATALOG, listIds } from '../storage/catalog.ts';
import { decodeValues } from '../storage/codec.ts';
import { dataPrefix, prefixRange, schemaKey } from '../storage/keys.ts';
import type { Table } from '../storage/schema.ts';

/** Returns an unused ID above `lastId` for a table or a view, and the writes that move the mark. */
export function* unusedTableId(
  context: SqlContext,
  lastId: number,
): Steps<{ id: number; writes: SqlWrite[] }> {
  let id = lastId + 1;
  if (!context.mayHaveImports) return { id, writes: [] };
  const { prefix } = context;
  const markOf = (tableId: number): Uint8Array => schemaKey(prefix, 'tables', tableId);
  const marks = { start: markOf(lastId), end: markOf(Number.MAX_SAFE_INTEGER) };
  const [mark] = yield* scanPage(CATALOG, marks, 1, true);
  if (mark !== undefined) id = Number(decodeValues(mark[0], prefix.length).at(-1)) + 1;
  else for (const used of yield* listIds(context)) id = Math.max(id, used.id + 1);
  while (yield* hasKeys(dataPrefix(prefix, id))) id++;
  const writes: SqlWrite[] = [
    { kind: 'put', source: CATALOG, key: markOf(id), value: EMPTY_BYTES },
  ];
  if (mark !== undefined) writes.push({ kind: 'delete', source: CATALOG, key: mark[0] });
  return { id, writes };
}

/** Returns an index ID that has neither entries nor the cursor of a build. */
export function* unusedIndexId(
  { prefix, mayHaveImports }: SqlContext,
  table: Table,
): Steps<number> {
  let id = table.lastIndexId + 1;
  if (!mayHaveImports) return id;
  while (
    (yield* hasKeys(dataPrefix(prefix, table.id, id))) ||
    (yield* hasKeys(schemaKey(prefix, 'build', table.id, id)))
  )
    id++;
  return id;
}

function* hasKeys(prefix: Uint8Array): Steps<boolean> {
  return (yield* scanPage(CATALOG, prefixRange(prefix), 1)).length > 0;
}
