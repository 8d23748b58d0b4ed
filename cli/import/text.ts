// Decodes the input as text.
//
//     EF BB BF            UTF-8 with a byte-order mark, as Excel and Notepad write it
//     FF FE or FE FF      UTF-16, as Excel's "Unicode text" and PowerShell write it
//     every other byte 0  UTF-16 without a byte-order mark
//     anything else       UTF-8
//
// Legacy code pages are never guessed, because most byte sequences are valid in all of them.

import { FerrisError } from '../../package/node.ts';
import type { Input } from '../input.ts';
import { InputError } from './row.ts';

export const LINE_ENDING = /\r\n?|\n/g;

/**
 * Yields the text in chunks. Line endings are unchanged, and no CRLF is split between chunks.
 * @throws InputError for invalid bytes, FERRIS_INVALID_ARGUMENT for empty input
 */
export async function* decodeText(input: Input, encoding?: string): AsyncGenerator<string> {
  const decoder = createDecoder(encoding ?? detectEncoding(input.head), true);
  let line = 1;
  let carry = '';
  let isEmpty = true;
  for await (const chunk of input.chunks) {
    const decoded: string = carry + decode(decoder, chunk, line);
    carry = decoded.endsWith('\r') ? '\r' : '';
    const text = decoded.slice(0, decoded.length - carry.length);
    line += countLineEndings(text);
    isEmpty &&= Buffer.from(chunk).toString('latin1').trim() === '';
    yield text;
  }
  if (isEmpty) {
    const message = `${input.name} is empty; check the program that produced it`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  yield carry + decode(decoder, undefined, line);
}

/** Returns the start of the text, replacing invalid bytes. */
export function previewText({ head }: Input, encoding?: string): string {
  return createDecoder(encoding ?? detectEncoding(head), false).decode(head);
}

function detectEncoding(head: Buffer): string {
  if (head[0] === 0xff && head[1] === 0xfe) return 'utf-16le';
  if (head[0] === 0xfe && head[1] === 0xff) return 'utf-16be';
  const sample = head.subarray(0, 64);
  // An exported table is UTF-8 even if its values are full of zero bytes, as counters are.
  if (sample.length < 4 || /^(\ufeff|key.value)/.test(sample.toString())) return 'utf-8';
  // A pg_dump archive is also full of zero bytes, and is recognized by its first characters.
  if (/^(PGDMP|toc\.dat)/.test(sample.toString())) return 'utf-8';
  const countZeros = (parity: number): number =>
    sample.filter((byte, at) => at % 2 === parity && byte === 0).length;
  if (countZeros(1) > sample.length / 4) return 'utf-16le';
  if (countZeros(0) > sample.length / 4) return 'utf-16be';
  return 'utf-8';
}

function createDecoder(encoding: string, fatal: boolean): TextDecoder {
  try {
    return new TextDecoder(encoding, { fatal });
  } catch (error) {
    const message = `unknown encoding ${encoding}; use a name such as windows-1252, gbk or shift_jis`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message, {}, error);
  }
}

/** Decodes a chunk that starts on `line`, or flushes the decoder if `chunk` is undefined. */
function decode(decoder: TextDecoder, chunk: Uint8Array | undefined, line: number): string {
  try {
    return decoder.decode(chunk, { stream: chunk !== undefined });
  } catch {
    const name = decoder.encoding.toUpperCase();
    const cause = chunk === undefined ? 'is truncated or not' : 'is not';
    const message = `the text ${cause} valid ${name}; if Windows or an older spreadsheet saved it, pass --encoding windows-1252`;
    throw new InputError(line + validLines(decoder.encoding, chunk), message);
  }
}

/** Counts the lines of a chunk that precede its first invalid byte. */
function validLines(encoding: string, chunk: Uint8Array | undefined): number {
  // The chunk may start with the end of a character from the previous chunk.
  const text = new TextDecoder(encoding).decode(chunk).replace(/^\ufffd+/, '');
  return countLineEndings(text.slice(0, text.indexOf('\ufffd') + 1));
}

function countLineEndings(text: string): number {
  return text.match(LINE_ENDING)?.length ?? 0;
}
