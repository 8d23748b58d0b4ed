// Layout for LogRow.svelte. Record widths are proportional to size but clamped, so that one huge
// record cannot hide the others and every label fits.

import type { Concept } from '../play/caption.ts';

export interface LogRecord {
  /** A stable identity for the record. */
  readonly key: string;
  readonly offset: number;
  readonly size: number;
  readonly concept: Concept;
  /** A short label, such as 'a = 1'. */
  readonly label: string;
}

export interface LogBox extends LogRecord {
  /** Share of the row's free width, for `flex-grow`. */
  readonly grow: number;
}

const RATIO_MAX = 4;

/** The boxes of a row, in the log's order. */
export function layoutLog(records: readonly LogRecord[]): LogBox[] {
  const smallest = Math.min(...records.map(({ size }) => size));
  return records.map((record) => ({
    ...record,
    grow: Math.min(record.size / Math.max(smallest, 1), RATIO_MAX),
  }));
}
