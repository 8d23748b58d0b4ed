// The tuple encoding, which turns lists of values into keys that sort in the order of the lists.
//
//     pack(['user', 7, 'name'])     02 u s e r 00   15 07   02 n a m e 00
//     pack(['user', 12])            02 u s e r 00   15 0c
//     pack(['user', 300])           02 u s e r 00   16 01 2c        7 < 12 < 300, unlike as text
//
// Each value starts with a type code. Strings and bytes end with 00, and a 00 inside them is
// escaped as 00 ff. An integer's code includes its length, so longer integers sort later; negative
// integers are stored as ones' complements. Values of different types sort by type code.
//
// This is the format of FoundationDB's tuple layer (its design/tuple.md), so keys are
// interchangeable. JavaScript has a single number type: safe integers are encoded as integers and
// all other numbers as doubles, which sort after every integer. If a field can hold both, wrap it
// in `Double`.

import { copyOf, fromHex, hex, isBytes, text, utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { assertBinaryKey } from './binary-key.ts';
import { Stamped, VERSIONSTAMP_BYTES } from './versionstamp.ts';

/** A value that a tuple can contain. */
export type TupleItem =
  | null
  | boolean
  | number
  | bigint
  | string
  | Uint8Array
  | Double
  | Uuid
  | Versionstamp
  | readonly TupleItem[];

/**
 * A number that is encoded as a double even if it is an integer. It is decoded as a plain number.
 */
export class Double {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }
}

/** A 16-byte UUID, which sorts bytewise. */
export class Uuid {
  readonly bytes: Uint8Array;

  /** @param uuid 16 bytes, or a string such as `crypto.randomUUID()` returns */
  constructor(uuid: string | Uint8Array) {
    this.bytes =
      typeof uuid === 'string'
        ? fromHex((uuid.replaceAll('-', '').match(/[0-9a-f]{2}/gi) ?? []).join(''))
        : copyOf(uuid);
    if (this.bytes.length !== UUID_BYTES)
      throw invalid('a UUID must have 16 bytes or 32 hexadecimal digits');
  }

  toString(): string {
    return hex(this.bytes).replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  }
}

/** A commit's versionstamp, followed by a number that orders entries within the transaction. */
export class Versionstamp {
  /** Undefined stands for the versionstamp of the commit that writes it; see `packStamped`. */
  readonly stamp: Uint8Array | undefined;
  readonly order: number;

  constructor(stamp?: Uint8Array, order = 0) {
    if (stamp !== undefined && stamp.length !== VERSIONSTAMP_BYTES)
      throw invalid(`a versionstamp must have 10 bytes, not ${stamp.length}`);
    if (!Number.isInteger(order) || order < 0 || order > 0xffff)
      throw invalid(`a versionstamp's order must be an integer from 0 to 65535, not ${order}`);
    this.stamp = stamp && copyOf(stamp);
    this.order = order;
  }
}

const NULL = 0x00;
const BYTES = 0x01;
const TEXT = 0x02;
const NESTED = 0x05;
const NEGATIVE_LONG = 0x0b;
const ZERO = 0x14;
const POSITIVE_LONG = 0x1d;
const FLOAT = 0x20;
const DOUBLE = 0x21;
const FALSE = 0x26;
const TRUE = 0x27;
const UUID = 0x30;
const VERSIONSTAMP = 0x33;
const ESCAPE = 0xff;
const UUID_BYTES = 16;
/** A longer integer has an explicit length byte. */
const SHORT_BYTES_MAX = 8;
/** An integer of up to this many bytes is below 2^53, so decoding it needs no bigint. */
const SAFE_BYTES_MAX = 6;

/**
 * Encodes a tuple as a key.
 * @throws FERRIS_INVALID_ARGUMENT for an unsupported item
 * @example
 * const key = tuple.pack(['order', 2026, 7]);
 * await db.put(key, 'two coffees');
 * tuple.unpack(key); // ['order', 2026, 7]
 */
export function pack(items: readonly TupleItem[]): Uint8Array<ArrayBuffer> {
  const packer = new Packer();
  packer.all(items);
  if (packer.stampAt === undefined) return Uint8Array.from(packer.bytes);
  throw invalid('cannot pack a versionstamp that is unknown until the commit; use packStamped');
}

/** Encodes a tuple that contains one `new Versionstamp()`, for `tx.put`. @throws as `pack` does */
export function packStamped(items: readonly TupleItem[]): Stamped {
  const packer = new Packer();
  packer.all(items);
  const { stampAt, bytes } = packer;
  if (stampAt === undefined) throw invalid('packStamped needs a new Versionstamp() in the tuple');
  const before = Uint8Array.from(bytes.slice(0, stampAt));
  return new Stamped(before, Uint8Array.from(bytes.slice(stampAt + VERSIONSTAMP_BYTES)));
}

/**
 * Decodes a key. Integers beyond 2^53 become bigints. @throws FERRIS_INVALID_ARGUMENT if the key is
 * not a tuple
 */
export function unpack(key: Uint8Array): TupleItem[] {
  assertBinaryKey(key);
  const unpacker = new Unpacker(key);
  const items: TupleItem[] = [];
  while (unpacker.at < key.length) items.push(unpacker.item());
  return items;
}

/** Returns the range of all longer tuples that start with `items`, for `scan` and `deleteRange`. */
export function range(items: readonly TupleItem[]): { gte: Uint8Array; lt: Uint8Array } {
  const prefix = pack(items);
  return { gte: Uint8Array.of(...prefix, 0x00), lt: Uint8Array.of(...prefix, 0xff) };
}

class Packer {
  readonly bytes: number[] = [];
  stampAt: number | undefined;

  all(items: readonly TupleItem[]): void {
    if (!Array.isArray(items)) throw invalid('a tuple must be an array, such as ["user", 7]');
    for (const item of items) this.#item(item, false);
  }

  #item(item: TupleItem, isNested: boolean): void {
    if (item === null) this.bytes.push(NULL, ...(isNested ? [ESCAPE] : []));
    else if (typeof item === 'boolean') this.bytes.push(item ? TRUE : FALSE);
    else if (typeof item === 'string') this.#escaped(TEXT, utf8(item));
    else if (isBytes(item)) this.#escaped(BYTES, item);
    else if (typeof item === 'bigint') this.#integer(item);
    else if (typeof item === 'number') this.#number(item);
    else if (item instanceof Double) this.#double(item.value);
    else if (item instanceof Uuid) this.bytes.push(UUID, ...item.bytes);
    else if (item instanceof Versionstamp) this.#versionstamp(item);
    else if (Array.isArray(item)) this.#nested(item);
    else throw invalid(`a tuple cannot contain ${item === undefined ? 'undefined' : typeof item}`);
  }

  #escaped(code: number, given: Uint8Array): void {
    this.bytes.push(code);
    for (const byte of given) {
      this.bytes.push(byte);
      if (byte === 0) this.bytes.push(ESCAPE);
    }
    this.bytes.push(0);
  }

  #nested(items: readonly TupleItem[]): void {
    this.bytes.push(NESTED);
    for (const item of items) this.#item(item, true);
    this.bytes.push(0);
  }

  #number(number: number): void {
    if (Number.isSafeInteger(number) && !Object.is(number, -0)) this.#integer(BigInt(number));
    else this.#double(number);
  }

  #integer(number: bigint): void {
    const magnitude = number < 0n ? -number : number;
    const digits = number === 0n ? '' : magnitude.toString(16);
    const bytes = fromHex(digits.padStart(digits.length + (digits.length % 2), '0'));
    const { length } = bytes;
    if (length > 255) throw invalid(`a tuple integer can have at most 255 bytes, not ${length}`);
    const flip = number < 0n ? 0xff : 0;
    if (length > SHORT_BYTES_MAX)
      this.bytes.push(flip ? NEGATIVE_LONG : POSITIVE_LONG, length ^ flip);
    else this.bytes.push(flip ? ZERO - length : ZERO + length);
    for (const byte of bytes) this.bytes.push(byte ^ flip);
  }

  /** Flips the sign bit, or every bit of a negative number, so that the bytes sort numerically. */
  #double(number: number): void {
    const bytes = new Uint8Array(8);
    new DataView(bytes.buffer).setFloat64(0, number);
    this.bytes.push(DOUBLE, ...flipped(bytes, ((bytes[0] as number) & 0x80) !== 0));
  }

  #versionstamp({ stamp, order }: Versionstamp): void {
    this.bytes.push(VERSIONSTAMP);
    if (stamp === undefined) {
      if (this.stampAt !== undefined)
        throw invalid('a tuple can contain only one new Versionstamp()');
      this.stampAt = this.bytes.length;
    }
    this.bytes.push(...(stamp ?? new Uint8Array(VERSIONSTAMP_BYTES)), order >> 8, order & 0xff);
  }
}

class Unpacker {
  readonly #key: Uint8Array;
  at = 0;

  constructor(key: Uint8Array) {
    this.#key = key;
  }

  item(): TupleItem {
    const code = this.#byte();
    if (code === NULL) return null;
    if (code === BYTES) return copyOf(this.#escaped());
    if (code === TEXT) return text(this.#escaped());
    if (code === NESTED) return this.#nested();
    if (code === FALSE || code === TRUE) return code === TRUE;
    if (code === FLOAT) return this.#float(4).getFloat32(0);
    if (code === DOUBLE) return this.#float(8).getFloat64(0);
    if (code === UUID) return new Uuid(this.#take(UUID_BYTES));
    if (code === VERSIONSTAMP) {
      const stamp = this.#take(VERSIONSTAMP_BYTES);
      const [high, low] = this.#take(2) as unknown as [number, number];
      return new Versionstamp(stamp, high * 0x100 + low);
    }
    if (code >= NEGATIVE_LONG && code <= POSITIVE_LONG) return this.#integer(code);
    throw this.#malformed(`unknown type code ${code}`);
  }

  #take(length: number): Uint8Array {
    const taken = this.#key.subarray(this.at, this.at + length);
    if (taken.length < length) throw this.#malformed('unexpected end');
    this.at += length;
    return taken;
  }

  #byte(): number {
    if (this.at >= this.#key.length) throw this.#malformed('unexpected end');
    return this.#key[this.at++] as number;
  }

  /** Reads a zero-terminated string of bytes. The result may be a view of the key. */
  #escaped(): Uint8Array {
    const start = this.at;
    let hasEscapes = false;
    for (;;) {
      if (this.#byte() !== 0) continue;
      if (this.#key[this.at] !== ESCAPE) break;
      hasEscapes = true;
    }
    const bytes = this.#key.subarray(start, this.at - 1);
    return hasEscapes ? bytes.filter((_, i) => bytes[i - 1] !== 0) : bytes;
  }

  #nested(): TupleItem[] {
    const items: TupleItem[] = [];
    for (;;) {
      const isEnd = this.#key[this.at] === 0 && this.#key[this.at + 1] !== ESCAPE;
      const isNull = this.#key[this.at] === 0 && !isEnd;
      if (isEnd || isNull) this.#take(isNull ? 2 : 1);
      if (isEnd) return items;
      items.push(isNull ? null : this.item());
    }
  }

  #integer(code: number): number | bigint {
    const isNegative = code < ZERO;
    const flip = isNegative ? 0xff : 0;
    const isLong = code === NEGATIVE_LONG || code === POSITIVE_LONG;
    const length = isLong ? this.#byte() ^ flip : Math.abs(code - ZERO);
    if (length <= SAFE_BYTES_MAX) {
      let value = 0;
      for (let i = 0; i < length; i++) value = value * 0x100 + (this.#byte() ^ flip);
      return isNegative ? 0 - value : value;
    }
    let magnitude = 0n;
    for (const byte of this.#take(length)) magnitude = (magnitude << 8n) | BigInt(byte ^ flip);
    const number = isNegative ? -magnitude : magnitude;
    return magnitude <= BigInt(Number.MAX_SAFE_INTEGER) ? Number(number) : number;
  }

  #float(length: number): DataView {
    const bytes = this.#take(length);
    return new DataView(flipped(bytes, ((bytes[0] as number) & 0x80) === 0).buffer);
  }

  #malformed(what: string): FerrisError {
    return invalid(`the key is not a valid tuple: ${what} at byte ${this.at}`);
  }
}

/** Returns a copy with the sign bit flipped, or with `all`, every bit. */
function flipped(bytes: Uint8Array, all: boolean): Uint8Array<ArrayBuffer> {
  const result = Uint8Array.from(bytes, (byte) => (all ? byte ^ 0xff : byte));
  if (!all) result[0] = (result[0] as number) ^ 0x80;
  return result;
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
