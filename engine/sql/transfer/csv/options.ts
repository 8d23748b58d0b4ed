// The options for reading a file, and the reports that recommend them.

import type { ErrorCode } from '../../../base/errors.ts';

/** The delimiter of a table with a single column. */
export const NO_DELIMITER = 'none';

/** An option overrides detection, except that a byte-order mark overrides `encoding`. */
export interface CsvOptions {
  readonly format?: string;
  readonly encoding?: string;
  readonly delimiter?: string;
  /** The line number of the header, or 0 if the table has none. */
  readonly header?: number;
  /** What to do with final lines that look like totals or notes. By default, they are an error. */
  readonly footer?: 'skip' | 'keep';
  /** If false, quotes are ordinary characters. */
  readonly quotes?: boolean;
  /** If true, cells are not trimmed, normalized or unescaped. */
  readonly verbatim?: boolean;
}

/** Tells the user how to set an option, which is a flag in the CLI and a field in the lab. */
export type Remedy = (
  option: 'encoding' | 'delimiter' | 'header' | 'footer' | 'quotes',
  value?: string | number | false,
) => string;

/** The choices made while reading a file. The caller sets `format` from the file's name. */
export interface CsvReport {
  format?: string;
  delimiter?: string;
  header?: number;
  readonly warnings: string[];
}

/** A problem at a specific line of the input. */
export class InputError extends Error {
  readonly line: number;
  readonly code: ErrorCode;

  constructor(line: number, message: string, code: ErrorCode = 'FERRIS_INVALID_ARGUMENT') {
    super(message);
    this.line = line;
    this.code = code;
  }
}
