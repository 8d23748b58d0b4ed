// The events that SQL figures record: a statement, each of its requests, and its outcome.
//
// Events are plain JSON. Values are SQL literals, because JSON has no 64-bit integers, and keys are
// hexadecimal strings, which sort in the same order as their bytes.

import type { PlanNode } from '../../../engine/sql/plan/explain/plan-node.ts';
import type { Source, SqlWrite } from '../../../engine/sql/requests.ts';

/** A stored key, and the values that it encodes. */
export interface ShownKey {
  readonly hex: string;
  /** A row's primary key. For an index entry, the indexed columns and then the primary key. */
  readonly values: readonly string[];
}

/** The keys from `start` up to, but not including, `end`, in hexadecimal. */
export interface KeyRange {
  readonly start: string;
  readonly end: string;
}

export interface ShownWrite {
  readonly kind: SqlWrite['kind'];
  readonly source: Source;
  /** For a range, its first key. */
  readonly key: ShownKey;
  /** The values in a put's value. For a row, these are the columns outside its primary key. */
  readonly stored: readonly string[];
  /** The size of the key and the value together. */
  readonly sizeBytes: number;
}

/** One read request, which is one round trip in a cluster. */
export interface ReadEvent {
  readonly type: 'sql.read';
  readonly who: string;
  readonly kind: 'get' | 'scan';
  readonly source: Source;
  /** One range for each key of a get. A scan that filled its page ends at its last key. */
  readonly ranges: readonly KeyRange[];
  /** The keys that a get requested, or that a scan returned. */
  readonly keyCount: number;
  /** The first of those keys, up to a limit that keeps large runs small. */
  readonly keys: readonly ShownKey[];
}

export interface ResultEvent {
  readonly type: 'sql.result';
  readonly who: string;
  readonly columns: readonly string[];
  readonly rowCount: number;
  /** The first rows, up to the same limit as `ReadEvent.keys`. */
  readonly rows: readonly (readonly string[])[];
  readonly changes: number;
  readonly plan?: PlanNode;
}

export interface ErrorEvent {
  readonly type: 'sql.error';
  readonly who: string;
  readonly code: string;
  readonly message: string;
}

/** `who` is the name of the connection. */
export type SqlEvent =
  | { readonly type: 'sql.statement'; readonly who: string; readonly text: string }
  | ReadEvent
  /** The statement succeeded, and these writes joined its transaction. They are not committed yet. */
  | { readonly type: 'sql.write'; readonly who: string; readonly writes: readonly ShownWrite[] }
  | ResultEvent
  | ErrorEvent;

/** Returns the ranges that the reads covered in a table's rows, or in one of its indexes. */
export function rangesIn(reads: readonly ReadEvent[], table: string, index?: string): KeyRange[] {
  return readsIn(reads, table, index).flatMap(({ ranges }) => ranges);
}

/** Returns the reads of a table's rows, or of one of its indexes. */
export function readsIn(reads: readonly ReadEvent[], table: string, index?: string): ReadEvent[] {
  const kind = index === undefined ? 'table' : 'index';
  return reads.filter(
    ({ source }) => source.kind === kind && source.table === table && source.index === index,
  );
}

export function keysRead(reads: readonly ReadEvent[]): number {
  return reads.reduce((sum, { keyCount }) => sum + keyCount, 0);
}

/** Returns the primary key at the end of a row's key or of an index entry. */
export function idOf({ values }: ShownKey): number {
  return Number(values.at(-1));
}

/** Reports whether a read or a write is of rows or index entries, and not of the catalog. */
export function isData({ source }: ReadEvent | ShownWrite): boolean {
  return source.kind === 'table' || source.kind === 'index';
}

/** Returns a literal without its quotes, for a short label. */
export function bare(literal: string | undefined): string {
  return literal?.replace(/^'(.*)'$/s, '$1') ?? '';
}
