// Translates keys back into tables, indexes and values, for figures and error messages.
//
//     orders/7                  the row of orders with primary key 7
//     by_customer/3/7           its entry in the index by_customer
//     schema/table/orders       the descriptor of orders
//     statistics/orders         its statistics

import { equalBytes, sharedPrefixBytes, show } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import { DEFAULT_PREFIX } from '../context.ts';
import { formatLiteral } from '../values/format.ts';
import type { SqlValue } from '../values/value.ts';
import { decodeValues, encodeValues, ValueReader } from './codec.ts';
import { readPart } from './key-parts.ts';
import { statisticsKey } from './keys.ts';
import { columnNames, type Index, type Table } from './schema.ts';

export interface KeyDescription {
  readonly kind: 'schema' | 'table' | 'index' | 'ids' | 'statistics' | 'unknown';
  /** Empty if the key belongs to no single table. */
  readonly table: string;
  readonly index?: string;
  /** The values in the key: for an index, the indexed columns and then the primary key. */
  readonly values: SqlValue[];
  /** The column name of each value in a table or index key. */
  readonly columns: string[];
  /** The key as one string, such as `orders/7` or `by_name/'Ada'/1`. */
  readonly text: string;
}

/**
 * Describes a key that is stored in `tables` or their catalog. The bound of a range need not be a
 * complete key, so it is described by as many values as can be decoded.
 */
export function describeKey(
  key: Uint8Array,
  tables: readonly Table[],
  prefix: Uint8Array = DEFAULT_PREFIX,
): KeyDescription {
  for (const table of tables)
    for (const index of [table.primaryKey, ...table.indexes])
      if (startsWith(key, index.prefix)) return describeEntry(key, table, index);
  const analyzed = tables.find(({ id }) => equalBytes(key, statisticsKey(prefix, id)))?.name;
  if (analyzed !== undefined) {
    const text = `statistics/${analyzed}`;
    return { kind: 'statistics', table: analyzed, values: [], columns: [], text };
  }
  const catalog = encodeValues([0n], prefix);
  const values = startsWith(key, catalog) && decoded(() => decodeValues(key, catalog.length));
  if (!values) return { kind: 'unknown', table: '', values: [], columns: [], text: show(key) };

  const [kind, owner, ...rest] = values;
  const named = kind === 'table' ? `${owner}` : '';
  const table = tables.find(({ id }) => BigInt(id) === owner)?.name ?? named;
  const path = table === '' ? values : [kind, table, ...rest];
  const text = ['schema', ...path].join('/');
  return { kind: kind === 'ids' ? 'ids' : 'schema', table, values, columns: [], text };
}

function describeEntry(key: Uint8Array, table: Table, index: Index): KeyDescription {
  const parts = index.id === 0 ? index.parts : [...index.parts, ...table.primaryKey.parts];
  const reader = new ValueReader();
  reader.reset(key, index.prefix.length);
  const values: SqlValue[] = [];
  for (const part of parts) {
    const value = reader.isAtEnd ? undefined : decoded(() => readPart(reader, part));
    if (value === undefined) break;
    values.push(value);
  }
  const columns = columnNames(table, parts.slice(0, values.length));
  const text = [index.source.index ?? table.name, ...values.map(formatLiteral)].join('/');
  return { ...index.source, values, columns, text };
}

function startsWith(key: Uint8Array, prefix: Uint8Array): boolean {
  return sharedPrefixBytes(key, prefix) === prefix.length;
}

/** Returns what `decode` returns, or undefined if the bytes are malformed. */
function decoded<T>(decode: () => T): T | undefined {
  try {
    return decode();
  } catch (error) {
    if (isFerrisError(error, 'FERRIS_CORRUPTION')) return undefined;
    throw error;
  }
}
