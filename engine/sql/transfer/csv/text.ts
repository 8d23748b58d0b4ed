// Decodes the input as text.
//
//     EF BB BF            UTF-8 with a byte-order mark, as Excel and Notepad write it
//     FF FE or FE FF      UTF-16, as Excel's "Unicode text" and PowerShell write it
//     every other byte 0  UTF-16 without a byte-order mark
//     anything else       UTF-8
//
// Legacy code pages are never guessed, because most byte sequences are valid in all of them. A
// byte-order mark overrides the encoding that the user has named, as it does in a browser.

import { FerrisError } from '../../../base/errors.ts';
import { InputError, type Remedy } from './options.ts';

export const LINE_ENDING = /\r\n?|\n/g;

const WORKBOOK = 'is a workbook or ZIP archive; save it as "CSV UTF-8", or extract it';

/** Each signature is long enough that no supported file starts with it. */
const UNSUPPORTED: readonly (readonly [signature: string, problem: string])[] = [
  ['FDB_BAK\0', 'is a backup: ferrisdb DIR restore FILE'],
  ['PK\x03\x04', WORKBOOK],
  ['\xd0\xcf\x11\xe0', WORKBOOK],
  ['\xfd7zXZ\0', 'is compressed with xz; decompress it first'],
  ['\x28\xb5\x2f\xfd', 'is compressed with zstd; decompress it first'],
  ['BZh91AY&SY', 'is compressed with bzip2; decompress it first'],
  ['SQLite format 3\0', 'is a SQLite database: ferrisdb DIR load FILE'],
  ['\x1f\x8b\x08', 'is compressed with gzip; decompress it first'],
  ['\xff\xfe\0\0', 'is UTF-32 text; save it as UTF-8'],
  ['\0\0\xfe\xff', 'is UTF-32 text; save it as UTF-8'],
  ['PAR1\x15', 'is a Parquet file; convert it to CSV or JSON first'],
];

/** The high bytes of Latin, Greek, Cyrillic, Hebrew and Arabic letters in UTF-16. */
const HIGH_BYTES: readonly number[] = [0, 3, 4, 5, 6];
/** The CRLF of UTF-16 when it is read as UTF-8, and that of UTF-8 when it is read as UTF-16. */
const FOREIGN_LINE_ENDING = /\r\0\n|\u0a0d/;
/**
 * Control and private-use characters, which a legacy decoder returns for bytes that it cannot map.
 * Node's decoders also return them for the extensions of EUC-KR and Big5.
 */
const UNMAPPED = /[\x80-\x9f\ue000-\uf8ff]/;

/** Describes a file in a known binary format, in words that follow the file's name. */
export function binaryProblem(head: Uint8Array): string | undefined {
  const start = String.fromCharCode(...head.subarray(0, 16));
  return UNSUPPORTED.find(([signature]) => start.startsWith(signature))?.[1];
}

export type Warn = (message: string) => void;

/** Decodes chunks. Line endings are unchanged, and no CRLF is split between two results. */
export class ChunkDecoder {
  readonly #decoder: TextDecoder;
  readonly #remedy: Remedy;
  /** Undefined after the first warning. */
  #warn: Warn | undefined;
  readonly #mayBeLegacy: boolean;
  #line = 1;
  #carry = '';

  constructor(head: Uint8Array, encoding: string | undefined, remedy: Remedy, warn: Warn) {
    this.#decoder = createDecoder(head, encoding, true);
    this.#remedy = remedy;
    this.#warn = warn;
    this.#mayBeLegacy = this.#decoder.encoding === 'utf-8' && markedEncoding(head) === undefined;
  }

  /** Omit the chunk at the end of the input. @throws InputError for invalid bytes */
  decode(chunk?: Uint8Array): string {
    let text = this.#carry;
    try {
      text += this.#decoder.decode(chunk, { stream: chunk !== undefined });
    } catch {
      const { encoding } = this.#decoder;
      const cause = chunk === undefined ? 'is truncated or not' : 'is not';
      const remedy = this.#mayBeLegacy
        ? `if Windows or an older spreadsheet saved it, ${this.#remedy('encoding', 'windows-1252')}`
        : 'convert the file to UTF-8';
      const message = `the text ${cause} valid ${encoding.toUpperCase()}; ${remedy}`;
      throw new InputError(this.#line + validLines(encoding, chunk), message);
    }
    this.#carry = chunk !== undefined && text.endsWith('\r') ? '\r' : '';
    text = text.slice(0, text.length - this.#carry.length);
    this.#warnIfGarbled(text);
    this.#line += countLineEndings(text);
    return text;
  }

  #warnIfGarbled(text: string): void {
    if (this.#warn === undefined) return;
    const { encoding } = this.#decoder;
    const isUnicode = encoding.startsWith('utf-');
    const at = text.search(isUnicode ? FOREIGN_LINE_ENDING : UNMAPPED);
    if (at < 0) return;
    const line = this.#line + countLineEndings(text.slice(0, at));
    const cause = isUnicode
      ? 'the file mixes encodings; convert each part to UTF-8'
      : `it has a character that standard ${encoding.toUpperCase()} lacks; convert the file to UTF-8`;
    this.#warn(`line ${line} may be garbled, because ${cause}`);
    this.#warn = undefined;
  }
}

/** Returns the start of the text, replacing invalid bytes. */
export function previewText({ head }: { head: Uint8Array }, encoding?: string): string {
  return createDecoder(head, encoding, false).decode(head);
}

/** Returns the encoding that a byte-order mark declares. */
function markedEncoding([first, second, third]: Uint8Array): string | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  return first === 0xef && second === 0xbb && third === 0xbf ? 'utf-8' : undefined;
}

export function detectEncoding(head: Uint8Array): string {
  const marked = markedEncoding(head);
  if (marked !== undefined) return marked;
  const sample = head.subarray(0, 64);
  const start = String.fromCharCode(...sample);
  // An exported table is UTF-8 even if its values are full of zero bytes, as counters are.
  if (sample.length < 4 || /^key(.|[\x80-\xff]+)value/.test(start)) return 'utf-8';
  // A pg_dump archive is also full of zero bytes, and is recognized by its first characters.
  if (/^(PGDMP|toc\.dat)/.test(start)) return 'utf-8';
  const countHighBytes = (parity: number): number =>
    sample.filter((byte, at) => at % 2 === parity && HIGH_BYTES.includes(byte)).length;
  if (countHighBytes(1) > sample.length / 4) return 'utf-16le';
  if (countHighBytes(0) > sample.length / 4) return 'utf-16be';
  return 'utf-8';
}

function createDecoder(head: Uint8Array, named: string | undefined, fatal: boolean): TextDecoder {
  const encoding = markedEncoding(head) ?? named ?? detectEncoding(head);
  try {
    return new TextDecoder(encoding, { fatal });
  } catch (error) {
    const message = `unknown encoding ${encoding}; use a name such as windows-1252, gbk or shift_jis`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message, {}, error);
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
