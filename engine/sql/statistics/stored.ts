// The statistics that ANALYZE stores for a table, and that the planner reads.
//
// They are one value under the key (table ID, 'statistics'). No writer reads that key, and DROP
// TABLE deletes it with the table's rows. The value is a list (storage/codec.ts):
//
//     version, checksum of the rest, rows, row size, probed rows, sampled rows
//     n, n x (partial index ID, entries)
//     for each distribution:
//         address (subjects.ts), distinct, NULL rows, n, n x (rows, values...), n, n x bound
//
// A share is stored as a number of sampled rows. A value that cannot be read is ignored.

import { concatBytes, equalBytes } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import type { SqlContext } from '../context.ts';
import { getKeys, type Source, type Steps } from '../requests.ts';
import { encodeValues, ValueReader } from '../storage/codec.ts';
import { statisticsKey } from '../storage/keys.ts';
import type { KeyPart, Table } from '../storage/schema.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { type Address, partsAt } from './subjects.ts';

/**
 * The values of one column or indexed expression, or of the first columns of an index together.
 * Text is replaced by its collation key. A share is a fraction of all rows of the table.
 */
export interface Distribution {
  /** Only `column`, `expressionSql` and `collation` matter. */
  readonly parts: readonly KeyPart[];
  /** The number of distinct values, excluding those that contain NULL. */
  readonly distinct: number;
  /** The share of the rows with NULL in any part. */
  readonly nullShare: number;
  /** The most common values, in descending order of their shares. None contains NULL. */
  readonly common: readonly { readonly values: Row; readonly share: number }[];
  /**
   * Ascending bounds that divide the other values into buckets with equal numbers of rows. The
   * first is the least such value, and the last is the greatest. Empty if there are several parts.
   */
  readonly histogram: readonly SqlValue[];
}

export interface TableStatistics {
  readonly rows: number;
  /** The average size of a row's stored value. */
  readonly rowBytes: number;
  /** The estimate of a probe at the time. A later probe can then show that the table has changed. */
  readonly probedRows: number;
  readonly distributions: readonly Distribution[];
  /** The number of entries in each partial index, by index ID. */
  readonly partialEntries: ReadonlyMap<number, number>;
}

const VERSION = 1n;
/** The version and the checksum fit in this many bytes. */
const HEADER_BYTES = 8;

/** The last statistics that were read for each table, and the header of their value. */
const decoded = new WeakMap<Table, { header: Uint8Array; found: TableStatistics | undefined }>();

/**
 * Reads the statistics of each table, in one request that joins no read set. It returns the same
 * object for as long as a table and its statistics are unchanged, and undefined if there are none.
 */
export function* readStatistics(
  { prefix }: SqlContext,
  tables: readonly Table[],
): Steps<(TableStatistics | undefined)[]> {
  const source: Source = { kind: 'statistics', table: tables.length === 1 ? tables[0]!.name : '' };
  const keys = tables.map(({ id }) => statisticsKey(prefix, id));
  return (yield* getKeys(source, keys)).map((value, i) => {
    if (value === undefined) return undefined;
    const table = tables[i] as Table;
    const header = value.slice(0, HEADER_BYTES);
    const known = decoded.get(table);
    if (known !== undefined && equalBytes(known.header, header)) return known.found;
    const found = decodeStatistics(table, value);
    decoded.set(table, { header, found });
    return found;
  });
}

/** @param distributions the results of `encodeDistribution` */
export function encodeStatistics(
  { rows, rowBytes, probedRows, partialEntries }: Omit<TableStatistics, 'distributions'>,
  sampledRows: number,
  distributions: readonly Uint8Array[],
): Uint8Array {
  const counts = [
    rows,
    rowBytes,
    probedRows,
    sampledRows,
    partialEntries.size,
    ...[...partialEntries].flat(),
  ];
  const body = concatBytes(encodeValues(counts.map(BigInt)), ...distributions);
  return concatBytes(encodeValues([VERSION, BigInt(crc32(body))]), body);
}

export function encodeDistribution(
  address: Address,
  { distinct, nullShare, common, histogram }: Omit<Distribution, 'parts'>,
  sampledRows: number,
): Uint8Array {
  const rowsOf = (share: number): number => Math.round(share * sampledRows);
  return encodeValues([
    ...[...address, distinct, rowsOf(nullShare), common.length].map(BigInt),
    ...common.flatMap(({ values, share }) => [BigInt(rowsOf(share)), ...values]),
    BigInt(histogram.length),
    ...histogram,
  ]);
}

function decodeStatistics(table: Table, value: Uint8Array): TableStatistics | undefined {
  const reader = new ValueReader();
  reader.reset(value);
  try {
    if (reader.value() !== VERSION) return undefined;
    if (reader.value() !== BigInt(crc32(value, reader.at))) return undefined;
    return readBody(table, reader);
  } catch {
    return undefined;
  }
}

function readBody(table: Table, reader: ValueReader): TableStatistics {
  const next = (): SqlValue => reader.value();
  const count = (): number => Number(reader.value());
  const list = <T>(length: number, item: () => T): T[] => Array.from({ length }, item);
  const [rows, rowBytes, probedRows, sampledRows] = [count(), count(), count(), count()];
  const partialEntries = new Map(list(count(), (): [number, number] => [count(), count()]));
  const distributions: Distribution[] = [];
  while (!reader.isAtEnd) {
    const address: Address = [count(), count(), count()];
    const [distinct, nullShare] = [count(), count() / sampledRows];
    const common = list(count(), () => ({
      share: count() / sampledRows,
      values: list(address[2] - address[1], next),
    }));
    const histogram = list(count(), next);
    const parts = partsAt(table, address);
    if (parts !== undefined) distributions.push({ parts, distinct, nullShare, common, histogram });
  }
  return { rows, rowBytes, probedRows, distributions, partialEntries };
}
