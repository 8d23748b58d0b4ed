// The encoding of SQL values in keys and rows. Encoded values of one type sort as the values do.
//
//     NULL       00
//     BLOB       01, the bytes, 00          00 is escaped as 01 01, and 01 as 01 02
//     TEXT       02, UTF-8, 00              escaped in the same way
//     INTEGER    14 + n, n bytes            big-endian; if negative, 14 - n and the ones' complement
//     REAL       21, 8 bytes                IEEE 754 with the sign bit flipped; if negative, all bits
//
//     (7, 'Ada')        15 07   02 41 64 61 00
//     (7 DESC, 'Ada')   ea f8   02 41 64 61 00       a descending column has every bit inverted
//
// This is the tuple encoding (txn/tuple.ts) except for the escapes. No encoded value here is a
// prefix of another, which is why inverting the bits reverses the order exactly.

import { copyAt, INLINE_BYTES_MAX, textAt, utf8 } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import type { SlabAllocator } from '../../base/slab-allocator.ts';
import type { SqlValue } from '../values/value.ts';

const NULL = 0x00;
const BLOB = 0x01;
const TEXT = 0x02;
const ZERO = 0x14;
const REAL = 0x21;
const TERMINATOR = 0x00;
const ESCAPE = 0x01;
const SIGN_BIT = 0x80;
/** An integer of up to this many bytes is below 2^53, so it needs no bigint arithmetic. */
const SAFE_BYTES_MAX = 6;
const SAFE_LIMIT = 2 ** (8 * SAFE_BYTES_MAX);
const BUFFER_BYTES = 1024;

const scratch = new DataView(new ArrayBuffer(8));

/** Builds one key or value at a time in a reusable buffer. */
export class ValueWriter {
  readonly #initial = new Uint8Array(BUFFER_BYTES);
  #buffer = this.#initial;
  #size = 0;

  /** Appends bytes that are already encoded. */
  raw(bytes: Uint8Array, start = 0): void {
    const buffer = this.#reserve(bytes.length - start);
    for (let i = start; i < bytes.length; i++) buffer[this.#size++] = bytes[i] as number;
  }

  value(value: SqlValue, descending = false): void {
    const start = this.#size;
    if (typeof value === 'bigint') this.#integer(value);
    else if (typeof value === 'string') this.#text(value);
    else if (typeof value === 'number') this.#real(value);
    else if (value === null) this.#reserve(1)[this.#size++] = NULL;
    else this.#escaped(BLOB, value);
    if (descending) this.#invert(start);
  }

  /** Returns a copy of what was appended, and empties the writer. A long one may be in `slabs`. */
  finish(slabs?: SlabAllocator): Uint8Array {
    const bytes =
      slabs && this.#size > INLINE_BYTES_MAX
        ? slabs.copy(this.#buffer.subarray(0, this.#size))
        : copyAt(this.#buffer, 0, this.#size);
    this.#buffer = this.#initial;
    this.#size = 0;
    return bytes;
  }

  #reserve(bytes: number): Uint8Array {
    if (this.#size + bytes > this.#buffer.length) {
      const larger = new Uint8Array(2 * (this.#size + bytes));
      larger.set(this.#buffer);
      this.#buffer = larger;
    }
    return this.#buffer;
  }

  #invert(start: number): void {
    const buffer = this.#buffer;
    for (let i = start; i < this.#size; i++) buffer[i] = ~(buffer[i] as number);
  }

  #integer(value: bigint): void {
    const buffer = this.#reserve(9);
    const number = Number(value);
    const magnitude = Math.abs(number);
    if (magnitude < SAFE_LIMIT) {
      scratch.setUint32(0, magnitude / 2 ** 32);
      scratch.setUint32(4, magnitude);
    } else scratch.setBigUint64(0, number < 0 ? -value : value);
    let first = 0;
    while (first < 8 && scratch.getUint8(first) === 0) first++;
    const flip = number < 0 ? 0xff : 0;
    buffer[this.#size++] = number < 0 ? ZERO - (8 - first) : ZERO + (8 - first);
    for (let i = first; i < 8; i++) buffer[this.#size++] = scratch.getUint8(i) ^ flip;
  }

  #real(value: number): void {
    const buffer = this.#reserve(9);
    scratch.setFloat64(0, value === 0 ? 0 : value); // -0.0 equals 0.0, so they share an encoding
    buffer[this.#size++] = REAL;
    for (let i = 0; i < 8; i++) buffer[this.#size++] = scratch.getUint8(i) ^ realFlip(i, value < 0);
  }

  /** Most text is ASCII that needs no escapes. At any other character, this starts over. */
  #text(value: string): void {
    const buffer = this.#reserve(value.length + 2);
    let at = this.#size;
    buffer[at++] = TEXT;
    for (let i = 0; i < value.length; i++) {
      const code = value.charCodeAt(i);
      if (code <= ESCAPE || code > 0x7f) {
        this.#escaped(TEXT, utf8(value));
        return;
      }
      buffer[at++] = code;
    }
    buffer[at++] = TERMINATOR;
    this.#size = at;
  }

  #escaped(code: number, bytes: Uint8Array): void {
    const buffer = this.#reserve(2 * bytes.length + 2);
    let at = this.#size;
    buffer[at++] = code;
    for (let i = 0; i < bytes.length; i++) {
      const byte = bytes[i] as number;
      if (byte <= ESCAPE) buffer[at++] = ESCAPE;
      buffer[at++] = byte <= ESCAPE ? byte + 1 : byte;
    }
    buffer[at++] = TERMINATOR;
    this.#size = at;
  }
}

/** Reads consecutive values. Its methods throw FERRIS_CORRUPTION if the bytes are malformed. */
export class ValueReader {
  #bytes: Uint8Array = new Uint8Array(0);
  #end = 0;
  /** The offset of the next value. */
  at = 0;

  reset(bytes: Uint8Array, at = 0, end: number = bytes.length): void {
    this.#bytes = bytes;
    this.#end = end;
    this.at = at;
  }

  get isAtEnd(): boolean {
    return this.at >= this.#end;
  }

  value(descending = false): SqlValue {
    const flip = descending ? 0xff : 0;
    const start = this.at + 1;
    const code = this.#advance(flip);
    if (code === NULL) return null;
    if (code === REAL) return this.#real(start, flip);
    if (code > TEXT) return this.#integer(start, code < ZERO, flip);
    return this.#string(start, code === TEXT, flip);
  }

  /** Advances past a value without decoding it. Returns false if the value is NULL. */
  skip(descending = false): boolean {
    return this.#advance(descending ? 0xff : 0) !== NULL;
  }

  /** Moves to the end of the next value, and returns its type code. */
  #advance(flip: number): number {
    const bytes = this.#bytes;
    const end = this.#end;
    let at = this.at;
    const code = (bytes[at++] as number) ^ flip;
    if (code >= ZERO - 8 && code <= ZERO + 8) at += Math.abs(code - ZERO);
    else if (code === TEXT || code === BLOB) at = findByte(bytes, at, end, TERMINATOR ^ flip) + 1;
    else if (code === REAL) at += 8;
    else if (code !== NULL) throw malformed();
    if (at > end) throw malformed();
    this.at = at;
    return code;
  }

  #integer(start: number, isNegative: boolean, columnFlip: number): bigint {
    const bytes = this.#bytes;
    const flip = isNegative ? columnFlip ^ 0xff : columnFlip;
    if (this.at - start <= SAFE_BYTES_MAX) {
      let small = 0;
      for (let i = start; i < this.at; i++) small = small * 0x100 + ((bytes[i] as number) ^ flip);
      if (isNegative) small = -small;
      // V8 converts a 32-bit integer to a bigint inline, and any other number in its runtime.
      return (small | 0) === small ? BigInt(small | 0) : BigInt(small);
    }
    let large = 0n;
    for (let i = start; i < this.at; i++)
      large = (large << 8n) | BigInt((bytes[i] as number) ^ flip);
    return isNegative ? -large : large;
  }

  #real(start: number, flip: number): number {
    const bytes = this.#bytes;
    const isNegative = ((bytes[start] as number) ^ flip) < SIGN_BIT;
    for (let i = 0; i < 8; i++)
      scratch.setUint8(i, (bytes[start + i] as number) ^ flip ^ realFlip(i, isNegative));
    return scratch.getFloat64(0);
  }

  #string(start: number, isText: boolean, flip: number): string | Uint8Array {
    const bytes = this.#bytes;
    const end = this.at - 1;
    const decode = isText ? textAt : copyAt;
    let plainEnd = start;
    while (plainEnd < end && bytes[plainEnd] !== ESCAPE) plainEnd++;
    if (flip === 0 && plainEnd === end) return decode(bytes, start, end);
    const unescaped = new Uint8Array(end - start);
    let size = 0;
    for (let i = start; i < end; i++) {
      const byte = (bytes[i] as number) ^ flip;
      unescaped[size++] = byte === ESCAPE ? ((bytes[++i] as number) ^ flip) - 1 : byte;
    }
    return decode(unescaped, 0, size);
  }
}

/** Returns the offset of the next `byte`, or else `end`. This is faster than `indexOf`. */
function findByte(bytes: Uint8Array, from: number, end: number, byte: number): number {
  let at = from;
  for (; at + 4 <= end; at += 4) {
    if (bytes[at] === byte) return at;
    if (bytes[at + 1] === byte) return at + 1;
    if (bytes[at + 2] === byte) return at + 2;
    if (bytes[at + 3] === byte) return at + 3;
  }
  while (at < end && bytes[at] !== byte) at++;
  return at;
}

/** Returns the bits to flip in byte `index` of a REAL: the sign bit, or all if it is negative. */
function realFlip(index: number, isNegative: boolean): number {
  if (isNegative) return 0xff;
  return index === 0 ? SIGN_BIT : 0;
}

function malformed(): FerrisError {
  return new FerrisError(
    'FERRIS_CORRUPTION',
    'a key or value in the SQL subspace is malformed; only SQL statements may write there',
  );
}

const writer = new ValueWriter();

/** Encodes `values` in ascending order, after `prefix` if one is given. */
export function encodeValues(values: readonly SqlValue[], prefix?: Uint8Array): Uint8Array {
  if (prefix !== undefined) writer.raw(prefix);
  for (const value of values) writer.value(value);
  return writer.finish();
}

/** Decodes the ascending values from offset `at` to the end of `bytes`. */
export function decodeValues(bytes: Uint8Array, at = 0): SqlValue[] {
  const reader = new ValueReader();
  const values: SqlValue[] = [];
  for (reader.reset(bytes, at); !reader.isAtEnd;) values.push(reader.value());
  return values;
}
