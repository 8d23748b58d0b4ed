// The statistics that ANALYZE stores for a table, and that the planner reads.

import type { SqlContext } from '../context.ts';
import { finished, type Steps } from '../requests.ts';
import type { KeyPart, Table } from '../storage/schema.ts';
import type { Row, SqlValue } from '../values/value.ts';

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
  readonly distributions: readonly Distribution[];
  /** The number of entries in each partial index, by index ID. */
  readonly partialEntries: ReadonlyMap<number, number>;
}

/**
 * Reads the statistics of each table, in one request that joins no read set. It returns the same
 * object for as long as a table and its statistics are unchanged, and undefined if there are none.
 */
export function readStatistics(
  _context: SqlContext,
  tables: readonly Table[],
): Steps<(TableStatistics | undefined)[]> {
  return finished(tables.map(() => undefined));
}
