// The stored form of a table's schema: the format version, followed by the definition as JSON. The
// version is repeated in every descriptor so that checking it costs a statement no extra read.

import { fromHex, hex } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import type { SqlValue } from '../values/value.ts';
import { decodeValues, encodeValues } from './codec.ts';
import { dataPrefix } from './keys.ts';
import type { Column, Index, Table } from './schema.ts';

/** The version of the key layout, the value encoding and the descriptors. */
export const FORMAT_VERSION = 1n;

/** An index without the fields that are derived from the others. */
export type IndexDefinition = Omit<Index, 'prefix' | 'source'>;

/** A table without derived fields. Every `Table` is also a definition. */
export interface TableDefinition extends Omit<Table, 'primaryKey' | 'indexes'> {
  readonly primaryKey: IndexDefinition;
  readonly indexes: readonly IndexDefinition[];
}

interface StoredTable extends Omit<TableDefinition, 'columns'> {
  /** JSON has no bigints or bytes, so `missing` is the encoded value in hexadecimal. */
  readonly columns: readonly (Column & { missing: string })[];
}

export function encodeDescriptor(table: TableDefinition): Uint8Array {
  const stored: StoredTable = {
    ...table,
    columns: table.columns.map((column) => ({
      ...column,
      missing: hex(encodeValues([column.missing])),
    })),
    primaryKey: storedIndex(table.primaryKey),
    indexes: table.indexes.map(storedIndex),
  };
  return encodeValues([FORMAT_VERSION, JSON.stringify(stored)]);
}

/** @throws FERRIS_UNSUPPORTED for another format version, or FERRIS_CORRUPTION */
export function decodeDescriptor(prefix: Uint8Array, value: Uint8Array): Table {
  checkFormat(value);
  try {
    const stored: StoredTable = JSON.parse(decodeValues(value)[1] as string);
    const columns = stored.columns.map((column) => ({
      ...column,
      missing: decodeValues(fromHex(column.missing))[0] as SqlValue,
    }));
    return tableOf(prefix, { ...stored, columns });
  } catch (error) {
    const message = 'a table descriptor is malformed; only SQL statements may write its key';
    throw new FerrisError('FERRIS_CORRUPTION', message, {}, error);
  }
}

/** Checks the version at the start of a descriptor or of the format key's value. */
export function checkFormat(value: Uint8Array): void {
  const [code, version] = value;
  const [expectedCode, expected] = encodeValues([FORMAT_VERSION]);
  if (code === expectedCode && version === expected) return;
  const found = code === expectedCode ? `format version ${version}` : 'an unknown format';
  throw new FerrisError(
    'FERRIS_UNSUPPORTED',
    `the SQL tables are stored in ${found}, but this release reads version ${FORMAT_VERSION}; ` +
      'upgrade FerrisDB, or use another subspace',
  );
}

/** Adds the derived fields to a definition. */
export function tableOf(prefix: Uint8Array, definition: TableDefinition): Table {
  const { id, name: table } = definition;
  const complete = (index: IndexDefinition): Index => ({
    ...index,
    prefix: dataPrefix(prefix, id, index.id),
    source: index.id === 0 ? { kind: 'table', table } : { kind: 'index', table, index: index.name },
  });
  return {
    ...definition,
    primaryKey: complete(definition.primaryKey),
    indexes: definition.indexes.map(complete),
  };
}

function storedIndex({ id, name, parts, unique, state, origin }: IndexDefinition): IndexDefinition {
  return { id, name, parts, unique, state, origin };
}
