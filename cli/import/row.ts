// The types that the stages of an import share.

import type { CsvOptions, CsvReport } from '../../engine/sql/transfer/csv/options.ts';
import type { Format } from '../formats.ts';

export { InputError } from '../../engine/sql/transfer/csv/options.ts';

/** The flags of the import command; commands.ts describes each one. */
export interface ImportOptions extends CsvOptions {
  readonly format?: Format;
  readonly key?: string;
  readonly value?: string;
  readonly path?: string;
  readonly map?: boolean;
  readonly replace?: boolean;
  readonly json?: boolean;
}

/** The choices made while reading the input. The stages record them for the final report. */
export interface Interpretation extends CsvReport {
  format?: Format;
  /** The key column or template. */
  key?: string;
}

/** One row of input, in any format. */
export interface Row {
  /** The line on which the row starts, counted from 1. */
  readonly line: number;
  /** The column names, in file order. */
  readonly columns: readonly string[];
  /** Returns a column's trimmed and normalized text, or undefined if there is no such column. */
  text(column: string): string | undefined;
  /** Like `text`, for use in a key. @throws InputError for an array or object */
  keyText(column: string): string | undefined;
  /** Returns an existing column's contents without trimming or normalization. */
  exact(column: string): string | Uint8Array;
  /** Returns the entire row as a JSON object. */
  json(): string;
}
