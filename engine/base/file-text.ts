// Decodes the text files that users supply: CSV, JSON, SQL scripts and source code.
//
// A byte-order mark selects the encoding, as it does in a browser. A file without one is in the
// encoding that the user names, or else in UTF-8. Nothing is guessed.

import { FerrisError } from './errors.ts';

export const LINE_ENDING = /\r\n?|\n/g;

/** The CRLF of UTF-16 when it is read as UTF-8, and that of UTF-8 when it is read as UTF-16. */
const FOREIGN_LINE_ENDING = /\r\0\n|\u0a0d/;
/** A legacy decoder returns control and private-use characters for bytes that it cannot map. */
const UNMAPPED = /[\x80-\x9f\ue000-\uf8ff]/;

export interface DecodeOptions {
  /** The name of the file, for errors. */
  readonly name?: string;
  readonly encoding?: string | undefined;
  /** Tells the user how to name an encoding, if there is a way. */
  readonly remedy?: (encoding: string) => string;
  /** Receives the first line that is valid in the encoding, but probably not written in it. */
  readonly warn?: (message: string) => void;
}

/**
 * Returns a function that decodes each chunk of a file, and is then called without a chunk. Line
 * endings are unchanged, and no CRLF is split between two results.
 * @param head the first bytes of the file
 * @throws FERRIS_INVALID_ARGUMENT, from either function
 */
export function fileDecoder(
  head: Uint8Array,
  { name, encoding: named, remedy, warn }: DecodeOptions = {},
): (chunk?: Uint8Array) => string {
  const selected = markedEncoding(head) ?? named;
  const decoder = createDecoder(selected, true);
  const { encoding } = decoder;
  let line = 1;
  let carry = '';

  function reject(problem: string, ...likely: string[]): never {
    const advice =
      selected === undefined && remedy
        ? likely.map((one) => `if it is ${one.toUpperCase()}, ${remedy(one)}`).join('; ')
        : 'save the file as UTF-8';
    throw invalid(`${name ? `${name}, ` : ''}line ${line}: the text ${problem}; ${advice}`);
  }

  const allowsNul = selected !== undefined && encoding === 'utf-8';
  if (!allowsNul && hasEarlyNul(previewText(head, named)))
    reject('has a NUL character', head.indexOf(0) % 2 === 0 ? 'utf-16be' : 'utf-16le', 'utf-8');

  return (chunk) => {
    let text = carry;
    try {
      text += decoder.decode(chunk, { stream: chunk !== undefined });
    } catch {
      // The chunk may start with the end of a character from the previous chunk.
      const lossy = createDecoder(encoding)
        .decode(chunk)
        .replace(/^\ufffd+/, '');
      line += countLines(lossy.slice(0, lossy.indexOf('\ufffd') + 1));
      const problem = `${chunk ? 'is' : 'is truncated or'} not valid ${encoding.toUpperCase()}`;
      reject(problem, 'windows-1252');
    }
    carry = chunk && text.endsWith('\r') ? '\r' : '';
    text = text.slice(0, text.length - carry.length);
    const garbledAt = text.search(encoding.startsWith('utf-') ? FOREIGN_LINE_ENDING : UNMAPPED);
    if (warn && garbledAt >= 0) {
      warn(
        `line ${line + countLines(text.slice(0, garbledAt))} may be garbled, because it is not in standard ${encoding.toUpperCase()}; convert each part of the file to UTF-8`,
      );
      warn = undefined;
    }
    line += countLines(text);
    return text;
  };
}

/** Decodes a whole file. @throws FERRIS_INVALID_ARGUMENT */
export function fileText(bytes: Uint8Array, options?: DecodeOptions): string {
  const decode = fileDecoder(bytes, options);
  return decode(bytes) + decode();
}

/** Decodes the start of a file, replacing invalid bytes, so that its format can be recognized. */
export function previewText(head: Uint8Array, encoding?: string): string {
  return createDecoder(markedEncoding(head) ?? encoding).decode(head);
}

/**
 * UTF-16 without a byte-order mark is often valid UTF-8, but has a NUL in its first line or in that
 * line's ending. Half of a character can resemble a line ending, so later endings count too, up to
 * the first CRLF. An export ends its header with CRLF, so its rows can have NULs anywhere.
 */
export function hasEarlyNul(text: string): boolean {
  return /^[^\r\n]*\0|\0[\r\n]|[\r\n]\0/.test(text.split('\r\n', 1)[0]!);
}

/** Returns the encoding that a byte-order mark declares. */
export function markedEncoding([first, second, third]: Uint8Array): string | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  return first === 0xef && second === 0xbb && third === 0xbf ? 'utf-8' : undefined;
}

function createDecoder(encoding: string | undefined, fatal = false): TextDecoder {
  try {
    return new TextDecoder(encoding, { fatal });
  } catch {
    throw invalid(`unknown encoding ${encoding}; use a name such as windows-1252, gbk or utf-16le`);
  }
}

function countLines(text: string): number {
  return text.match(LINE_ENDING)?.length ?? 0;
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
