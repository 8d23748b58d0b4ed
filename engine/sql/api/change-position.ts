// The position of a SQL change stream: a position in the change log, and the schema at that position.
//
//     5f3a91c2-0000000000002a-000000-01a2b3c4d5e6 9b1e04d7 [{"id":1,"name":"users",...}]
//     the position in the log                     checksum the layouts of the tables
//
// A row does not name its columns, and the database keeps only the current schema. A consumer that
// resumes after a table was altered or dropped therefore has to bring the old schema with it.

import type { Backend } from '../../api/backend.ts';
import { positionIn } from '../../api/change-stream.ts';
import { readLog } from '../../api/read-log.ts';
import { concatBytes, equalBytes, utf8 } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { FerrisError } from '../../base/errors.ts';
import { readBatch } from '../../lsm/batch.ts';
import type { Position } from '../../lsm/change-log.ts';
import { KIND_DELETE, KIND_DELETE_RANGE, KIND_PUT } from '../../lsm/entry.ts';
import { spansMeet } from '../../lsm/key-span.ts';
import { isTable } from '../storage/catalog.ts';
import { decodeValues } from '../storage/codec.ts';
import { decodeDescriptor } from '../storage/descriptor.ts';
import { prefixRange, schemaKey } from '../storage/keys.ts';
import { startsWith } from '../streams/decoder.ts';
import type { TableLayout } from '../streams/table-layout.ts';

/** The start of a stream. A copy has no position, and a position of the log alone has no tables. */
export interface Start {
  readonly position: Position | undefined;
  readonly tables: readonly TableLayout[] | undefined;
}

/** Returns the text that follows the log's position. The checksum also covers the subspace. */
export function formatSchema(tables: readonly TableLayout[], prefix: Uint8Array): string {
  const json = JSON.stringify(tables);
  return ` ${checksumOf(json, prefix)} ${json}`;
}

/** @throws FERRIS_INVALID_ARGUMENT */
export function parseStart(text: string, prefix: Uint8Array): Start {
  const match = typeof text === 'string' ? /^(\S+) (\S+) (.*)$/s.exec(text) : null;
  const [, position = text, checksum, json] = match ?? [];
  const start = { position: positionIn(position), tables: undefined };
  if (json === undefined) return start;
  if (checksum === checksumOf(json, prefix)) return { ...start, tables: JSON.parse(json) };
  const message =
    'this position was truncated or edited, or belongs to another subspace; store it as text of any length';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

function checksumOf(json: string, prefix: Uint8Array): string {
  return crc32(concatBytes(prefix, utf8(json))).toString(16);
}

/**
 * Finds the tables as of a position that has no schema, by checking the log for changes since then.
 * @param current the tables as of a time between the position and this call
 * @throws FERRIS_INVALID_ARGUMENT if the descriptor of a table of that time has been overwritten
 */
export async function tablesAt(
  backend: Backend,
  position: Position,
  current: readonly TableLayout[],
  prefix: Uint8Array,
): Promise<TableLayout[]> {
  const counter = schemaKey(prefix, 'tables');
  const ids = schemaKey(prefix, 'ids');
  const catalog = schemaKey(prefix, 'table');
  const descriptors = prefixRange(catalog);
  let firstNewId = Number.POSITIVE_INFINITY;
  const changesOldTable = (kind: number, key: Uint8Array, value: Uint8Array): boolean => {
    // Only DROP TABLE deletes a table's counter of generated IDs, and it always does.
    if (kind === KIND_DELETE)
      return startsWith(key, ids) && Number(decodeValues(key, ids.length)[0]) < firstNewId;
    const written = startsWith(key, catalog) ? decodeDescriptor(prefix, value) : undefined;
    return isTable(written) && written.id < firstNewId;
  };
  for await (const step of readLog(backend, position, descriptors, false)) {
    if (step === undefined) continue;
    let index = 0;
    readBatch(step.writes, (kind, key, value) => {
      if (kind === KIND_PUT && equalBytes(key, counter))
        firstNewId = Math.min(firstNewId, Number(decodeValues(value)[0]));
      const span = { start: key, end: step.openEnded.includes(index++) ? undefined : value };
      const isChanged =
        kind === KIND_DELETE_RANGE
          ? spansMeet(span, descriptors)
          : changesOldTable(kind, key, value);
      if (isChanged) throw schemaChanged();
    });
  }
  return current.filter(({ id }) => id < firstNewId);
}

function schemaChanged(): FerrisError {
  const message =
    'a table has been altered or dropped since this position, which does not include the old schema; pass a position from sql.changes, or omit after to start with a copy';
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
