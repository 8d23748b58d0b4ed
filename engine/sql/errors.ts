// `SqlError`, the error that the SQL layer throws when it rejects a statement.

import { type ErrorCode, FerrisError } from '../base/errors.ts';

/** A location in SQL text. `offset` is a string index, and `line` and `column` start at 1. */
export interface Position {
  readonly offset: number;
  readonly line: number;
  readonly column: number;
}

/** An error in a SQL statement. The message ends with the position, if there is one. */
export class SqlError extends FerrisError {
  /** The location of the error in the SQL text, if it has one. */
  readonly position?: Position;

  constructor(code: ErrorCode, message: string, at?: Position) {
    super(code, at ? `${message} (line ${at.line}, column ${at.column})` : message);
    if (at) this.position = { offset: at.offset, line: at.line, column: at.column };
  }
}

/** Returns the error for a well-formed statement that cannot run, such as an unknown column. */
export function invalid(message: string, at?: Position): SqlError {
  return new SqlError('FERRIS_SQL_INVALID', message, at);
}

/** Returns the error for a feature that SQLite has and this layer lacks. */
export function unsupported(feature: string, at?: Position, remedy?: string): SqlError {
  const message = `FerrisDB does not support ${feature}`;
  return new SqlError('FERRIS_UNSUPPORTED', remedy ? `${message}; ${remedy}` : message, at);
}

/** Reports whether an expression has rejected a value, such as malformed JSON. */
export function isValueError(error: unknown): error is SqlError {
  return error instanceof SqlError && error.code !== 'FERRIS_TOO_LARGE';
}

/** Returns an error's message without its code and position, for use in another error. */
export function problemOf({ code, message }: SqlError): string {
  return message.replace(`${code}: `, '').replace(/ \(line \d+, column \d+\)$/, '');
}
