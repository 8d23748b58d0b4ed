// Operations on text. As in SQLite, positions count Unicode code points, and only ASCII letters
// have case.

import { type Position, SqlError, unsupported } from '../errors.ts';

/** Nested calls of `replace` can grow text exponentially, so computed text has a limit. */
const TEXT_LENGTH_MAX = 2 ** 24;

const PATTERN_LENGTH_MAX = 50_000;

/** Throws if an operation would produce text of `length` UTF-16 code units, and that is too long. */
export function checkTextLength(length: number): void {
  if (length <= TEXT_LENGTH_MAX) return;
  const message = `an expression produced text longer than ${TEXT_LENGTH_MAX} characters`;
  throw new SqlError('FERRIS_TOO_LARGE', message);
}

/** A generated BLOB has the same limit, in bytes. */
export function checkBlobLength(length: number): void {
  if (length <= TEXT_LENGTH_MAX) return;
  const message = `an expression produced a BLOB longer than ${TEXT_LENGTH_MAX} bytes`;
  throw new SqlError('FERRIS_TOO_LARGE', message);
}

/** Throws if the pattern of an operator such as LIKE, or the format of a function, is too long. */
export function checkPatternLength(name: string, pattern: string, at: Position): void {
  if (pattern.length <= PATTERN_LENGTH_MAX) return;
  const message = `a ${name} pattern is limited to ${PATTERN_LENGTH_MAX} characters`;
  throw new SqlError('FERRIS_TOO_LARGE', message, at);
}

/** Joins text, after checking the length of the result. */
export function joinText(parts: readonly string[], separator: string): string {
  checkTextLength(
    parts.reduce((sum, part) => sum + separator.length + part.length, -separator.length),
  );
  return parts.join(separator);
}

/** Returns `text`, or throws if it has half of a surrogate pair, which UTF-8 cannot represent. */
export function checkUnicode(text: string, at: Position): string {
  if (!/\p{Surrogate}/u.test(text)) return text;
  throw unsupported('surrogate code points in text', at, 'write the character itself');
}

export function lowerAscii(text: string): string {
  return isAscii(text) ? text.toLowerCase() : text.replace(/[A-Z]+/g, (run) => run.toLowerCase());
}

export function upperAscii(text: string): string {
  return isAscii(text) ? text.toUpperCase() : text.replace(/[a-z]+/g, (run) => run.toUpperCase());
}

function isAscii(text: string): boolean {
  return !/[\u0080-\uffff]/.test(text);
}

/** Returns the text before the first NUL character, where some of SQLite's functions stop. */
export function beforeNul(text: string): string {
  const end = text.indexOf('\0');
  return end < 0 ? text : text.slice(0, end);
}

/** Returns a sequence with one element for each code point. Most strings are already one. */
export function charactersOf(text: string): string | string[] {
  return /[\ud800-\udfff]/.test(text) ? [...text] : text;
}
