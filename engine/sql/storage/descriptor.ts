// The stored form of a table or a view: the format version, followed by the definition as JSON. The
// version is repeated in every descriptor so that checking it costs a statement no extra read.

import { FerrisError } from '../../base/errors.ts';
import type { ForeignKeyAction, Select } from '../syntax/ast.ts';
import { parse } from '../syntax/parse.ts';
import type { SqlValue } from '../values/value.ts';
import { decodeValues, encodeValues } from './codec.ts';
import { dataPrefix } from './keys.ts';
import type {
  Column,
  Descriptor,
  ForeignKey,
  Index,
  IndexDefinition,
  MissingTable,
  Table,
  TableDefinition,
  View,
} from './schema.ts';

/** The version of the key layout and the value encoding, which the format key holds. */
export const LAYOUT_VERSION = 1n;
/** The version of new descriptors. Version 1 stores foreign keys in another form. */
const DESCRIPTOR_VERSION = 2n;

interface StoredTable extends Omit<TableDefinition, 'columns' | 'foreignKeys'> {
  /** JSON has no bigints or bytes, so `missing` is the encoded value in hexadecimal. */
  readonly columns: readonly (Column & { missing: string })[];
  readonly foreignKeys: readonly (ForeignKey | Version1ForeignKey)[];
}

interface Version1ForeignKey extends Omit<ForeignKey, 'onDelete' | 'onUpdate' | 'deferred'> {
  /** The events whose action is RESTRICT instead of NO ACTION. */
  readonly restricts: readonly string[];
}

export function encodeDescriptor(descriptor: TableDefinition | View | MissingTable): Uint8Array {
  if ('kind' in descriptor)
    return encodeValues([DESCRIPTOR_VERSION, JSON.stringify({ ...descriptor, select: undefined })]);
  const { columns, primaryKey, indexes } = descriptor;
  const stored: StoredTable = {
    ...descriptor,
    columns: columns.map((column) => ({
      ...column,
      missing: encodeValues([column.missing]).toHex(),
    })),
    primaryKey: storedIndex(primaryKey),
    indexes: indexes.map(storedIndex),
  };
  return encodeValues([DESCRIPTOR_VERSION, JSON.stringify(stored)]);
}

/** @throws FERRIS_UNSUPPORTED for a newer format version, or FERRIS_CORRUPTION */
export function decodeDescriptor(prefix: Uint8Array, value: Uint8Array): Descriptor {
  checkFormat(value, DESCRIPTOR_VERSION);
  try {
    const json = decodeValues(value)[1] as string;
    const stored: StoredTable | Omit<View, 'select'> | MissingTable = JSON.parse(json);
    if ('kind' in stored)
      return stored.kind === 'missing'
        ? stored
        : { ...stored, select: parse(stored.sql) as Select };
    const columns = stored.columns.map((column) => ({
      ...column,
      missing: decodeValues(Uint8Array.fromHex(column.missing))[0] as SqlValue,
    }));
    const foreignKeys = stored.foreignKeys.map((key) =>
      'restricts' in key ? fromVersion1(key) : key,
    );
    return tableOf(prefix, { ...stored, columns, foreignKeys });
  } catch (error) {
    const message = 'a table descriptor is malformed; only SQL statements may write its key';
    throw new FerrisError('FERRIS_CORRUPTION', message, {}, error);
  }
}

/** Returns the ID in a descriptor of any format version, or 0 if it has none or is malformed. */
export function descriptorId(value: Uint8Array): number {
  try {
    return JSON.parse(decodeValues(value)[1] as string).id ?? 0;
  } catch {
    return 0;
  }
}

/** Checks the version at the start of a descriptor or of the format key's value. */
export function checkFormat(value: Uint8Array, newest: bigint): void {
  const [code, version = 0] = value;
  const [expectedCode] = encodeValues([newest]);
  if (code === expectedCode && version >= 1 && version <= newest) return;
  const found = code === expectedCode ? `format version ${version}` : 'an unknown format';
  throw new FerrisError(
    'FERRIS_UNSUPPORTED',
    `the SQL tables are stored in ${found}, but this release reads up to version ${newest}; ` +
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

function storedIndex(index: IndexDefinition): IndexDefinition {
  const { id, name, parts, unique, state, origin, whereSql, onConflict } = index;
  const optional = { ...(whereSql && { whereSql }), ...(onConflict && { onConflict }) };
  return { id, name, parts, unique, state, origin, ...optional };
}

function fromVersion1({ restricts, ...rest }: Version1ForeignKey): ForeignKey {
  const action = (event: string): ForeignKeyAction =>
    restricts.includes(event) ? 'RESTRICT' : 'NO ACTION';
  return { ...rest, onDelete: action('DELETE'), onUpdate: action('UPDATE'), deferred: false };
}
