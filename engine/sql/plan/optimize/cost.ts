// The cost model. It converts estimated numbers of rows into one number by which plans are compared.
// The unit is the time to read one key during a scan. With 100,000 orders:
//
//     plan                              entries    cost
//     Seq Scan                          100,000    3 + 100,000 + 20               100,023
//     Index Scan (user_id = 42)              20    3 + 20 + 20 × 1.5                   53
//     Index Scan (status = 'done')       99,900    3 + 99,900 + 99,900 × 1.5      249,753
//
// An index therefore loses to a scan of the table once about 40% of the rows match. The constants
// need to be only roughly right, because a wrong plan almost always comes from a wrong number of
// rows (estimate.ts).

import { BATCH_ROWS_MAX } from '../../query/operator.ts';

/** Starting to read a range, which on a cluster takes a round trip. */
const RANGE = 3;
/** Reading one key by itself. Such reads share a round trip, but each searches the store. */
const GET = 1.5;
/** Passing a row through an operator. */
const ROW = 0.2;
/** Keeping a row in a hash table or a sort. */
const HELD_ROW = 0.5;
/** A small table may have grown, and a scan of all of it conflicts with every write to it. */
const WHOLE_TABLE = 20;

/** A generous size of a row in memory, besides its stored values. Nothing spills to disk, so too many rows are an error. */
const ROW_BYTES = 1000;
const OVER_MEMORY_FACTOR = 100;

/** The reads of a scan, over all of its runs. */
export interface Reads {
  /** The number of key ranges, or 0 if the scan looks up complete keys. */
  readonly ranges: number;
  /** The number of index entries in those ranges, or the number of keys. */
  readonly entries: number;
  /** True if the index lacks some columns, so that each entry needs a read of its row. */
  readonly fetchesRows: boolean;
  readonly isWholeTable: boolean;
}

/** Returns the cost of reading a table through an access path. */
export function scanCost({ ranges, entries, fetchesRows, isWholeTable }: Reads): number {
  // A range is read sequentially, whereas each complete key is a separate read.
  let cost = ranges > 0 ? ranges * RANGE + entries : entries * GET;
  // This is what makes an index worse than a scan of the table when many rows match.
  if (fetchesRows) cost += entries * GET;
  if (isWholeTable) cost += WHOLE_TABLE;
  return cost;
}

/** Returns the keys that `lookups` into a table read. A batch requests each key only once. */
export function keysLookedUp(lookups: number, tableRows: number): number {
  return Math.min(lookups, tableRows * Math.ceil(lookups / BATCH_ROWS_MAX));
}

/** Returns the cost of passing rows through a filter, a join or any other operator. */
export function rowsCost(rows: number): number {
  return rows * ROW;
}

/** Returns the cost of holding rows in memory, in a hash table or a sort. */
export function heldRowsCost(rows: number, storedBytes = 0, memoryBytesMax = Infinity): number {
  const fits = rows * (ROW_BYTES + storedBytes) <= memoryBytesMax;
  return rows * HELD_ROW * (fits ? 1 : OVER_MEMORY_FACTOR);
}

/**
 * Returns the share of its work that a plan does if it stops after `limit` of its `rows`. Matching
 * rows are rarely spread evenly, so this is doubled. A race limits the loss if they come last
 * (query/race.ts).
 */
export function shareBeforeLimit(limit: number, rows: number): number {
  return Math.min(1, (2 * limit) / rows);
}
