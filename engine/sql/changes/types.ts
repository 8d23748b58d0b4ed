// The changes that `sql.changes` reports.

import type { ResultRow, ResultValue } from '../api/types.ts';

/**
 * A change to the rows or the schema of a table. `table` is the table's name after the change, and
 * `key` is the row's primary key. If the table has no primary key, or a flexible or collated one,
 * its rows are stored under a hidden integer, and `key` is `{ rowid }`.
 */
export type TableChange = { readonly table: string } & (
  | { readonly type: 'put'; readonly key: ResultRow; readonly row: ResultRow }
  | { readonly type: 'delete'; readonly key: ResultRow }
  | { readonly type: 'deleteAll' }
  | { readonly type: 'createTable'; readonly columns: string[]; readonly keyColumns: string[] }
  | { readonly type: 'renameTable'; readonly from: string }
  | { readonly type: 'dropTable' }
  /** `value` is the column's value in the existing rows. */
  | { readonly type: 'addColumn'; readonly column: string; readonly value: ResultValue }
  | { readonly type: 'renameColumn'; readonly column: string; readonly from: string }
  | { readonly type: 'dropColumn'; readonly column: string }
);

/** A copy starts with `reset`, which tells the consumer to discard all of its tables. */
export type SqlChange = TableChange | { readonly type: 'reset'; readonly table?: undefined };

/** A write to the keys of a table that no SQL statement makes, and that has no meaning as rows. */
export interface UnreadableChange {
  readonly type: 'unreadable';
  /** Undefined if the key belongs to no known table. */
  readonly table: string | undefined;
  readonly reason: string;
}
