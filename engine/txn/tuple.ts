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
//
// Some elements decode to a value that would be encoded differently: the double 4.0 becomes the
// number 4, which is an integer. `unpack` attaches the exact form of such elements to the array
// that it returns (exact-items.ts), so `pack(unpack(key))` always equals `key`.

import { concatBytes, copyAt, copyOf, isBytes, textAt, utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { assertBinaryKey } from './binary-key.ts';
import { exactItemsOf, rememberExactItems } from './exact-items.ts';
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

/** An element in a form that only other writers produce, such as a 32-bit float. */
class Verbatim {
  readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }
}

/** A 16-byte UUID, which sorts bytewise. */
export class Uuid {
  readonly bytes: Uint8Array;

  /** @param uuid 16 bytes, or a string such as `crypto.randomUUID()` returns */
  constructor(uuid: string | Uint8Array) {
    this.bytes =
      typeof uuid === 'string'
        ? Uint8Array.fromHex((uuid.replaceAll('-', '').match(/[0-9a-f]{2}/gi) ?? []).join(''))
        : copyOf(uuid);
    if (this.bytes.length !== UUID_BYTES)
      throw invalid('a UUID must have 16 bytes or 32 hexadecimal digits');
  }

  toString(): string {
    return this.bytes.toHex().replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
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
const SIGN_BIT = 0x80;

/** Scratch space for converting between a floating-point number and its bytes. */
const floatView = new DataView(new ArrayBuffer(8));

/**
 * Encodes a tuple as a key.
 * @throws FERRIS_INVALID_ARGUMENT for an unsupported item
 * @example
 * const key = tuple.pack(['order', 2026, 7]);
 * await db.put(key, 'two coffees');
 * tuple.unpack(key); // ['order', 2026, 7]
 */
export function pack(items: readonly TupleItem[]): Uint8Array<ArrayBuffer>;
/** A value, unlike a key, may contain -0. @internal */
export function pack(items: readonly TupleItem[], role: string): Uint8Array<ArrayBuffer>;
export function pack(items: readonly TupleItem[], role?: string): Uint8Array<ArrayBuffer> {
  const packer = new Packer();
  packer.isKey = role !== 'value';
  const bytes = packer.all(items);
  if (packer.stampAt === undefined) return bytes;
  throw invalid('cannot pack a versionstamp that is unknown until the commit; use packStamped');
}

/** Encodes a tuple that contains one `new Versionstamp()`, for `tx.put`. @throws as `pack` does */
export function packStamped(items: readonly TupleItem[]): Stamped {
  const packer = new Packer();
  const bytes = packer.all(items);
  const { stampAt } = packer;
  if (stampAt === undefined) throw invalid('packStamped needs a new Versionstamp() in the tuple');
  return new Stamped(bytes.subarray(0, stampAt), bytes.subarray(stampAt + VERSIONSTAMP_BYTES));
}

/**
 * Decodes a key. Integers beyond 2^53 become bigints. The result packs to the same key unless it is
 * modified or copied; see `exact`.
 * @throws FERRIS_INVALID_ARGUMENT if the key is not a tuple
 */
export function unpack(key: Uint8Array): TupleItem[] {
  assertBinaryKey(key);
  try {
    return new Unpacker(key).items(false);
  } catch (error) {
    throw explainOverflow(error);
  }
}

/**
 * Returns the elements of a decoded tuple in a form that keeps their encoding when they are copied
 * to another tuple. A double with an integer value becomes a `Double`. A NaN, or an element that
 * `pack` cannot produce, such as a 32-bit float, becomes an opaque object.
 * @example
 * const key = tuple.unpack(tuple.pack(['price', new tuple.Double(4), 7])); // ['price', 4, 7]
 * const prefix = tuple.exact(key).slice(0, 2); // ['price', new tuple.Double(4)]
 */
export function exact(items: readonly TupleItem[]): TupleItem[] {
  assertTuple(items);
  return exactItemsOf(items).map((item) => (Array.isArray(item) ? exact(item) : item));
}

/**
 * Returns a bound that sorts after `items` and after every tuple that starts with `items`.
 * @example
 * const days = db.scan({ gte: tuple.pack(['day', 1]), lt: tuple.after(['day', 2]) }); // 1 and 2
 */
export function after(items: readonly TupleItem[]): Uint8Array {
  return range(items).lt;
}

/** Returns the range of all longer tuples that start with `items`, for `scan` and `deleteRange`. */
export function range(items: readonly TupleItem[]): { gte: Uint8Array; lt: Uint8Array } {
  const prefix = pack(items);
  return {
    gte: concatBytes(prefix, Uint8Array.of(0x00)),
    lt: concatBytes(prefix, Uint8Array.of(0xff)),
  };
}

/** Most keys fit in a buffer of this size, which is reused because allocating one is slow. */
const PACK_BUFFER_BYTES = 256;
let sparePackBuffer: Uint8Array<ArrayBuffer> | undefined;

class Packer {
  #buffer = sparePackBuffer ?? new Uint8Array(PACK_BUFFER_BYTES);
  #size = 0;
  stampAt: number | undefined;
  isKey = true;

  /** Returns the encoded items. Call it only once. */
  all(items: readonly TupleItem[]): Uint8Array<ArrayBuffer> {
    assertTuple(items);
    const first = this.#buffer;
    sparePackBuffer = undefined; // a getter or a proxy among the items may call `pack` too
    try {
      for (const item of exactItemsOf(items)) this.#item(item, false);
    } catch (error) {
      throw explainOverflow(error);
    }
    sparePackBuffer = first;
    return copyAt(this.#buffer, 0, this.#size);
  }

  #item(item: TupleItem | Verbatim, isNested: boolean): void {
    if (typeof item === 'string') this.#text(item);
    else if (typeof item === 'number') this.#number(item);
    else if (typeof item === 'bigint') this.#bigint(item);
    else if (typeof item === 'boolean') this.#byte(item ? TRUE : FALSE);
    else if (item === null) this.#bytes(isNested ? [NULL, ESCAPE] : [NULL]);
    else if (isBytes(item)) this.#escaped(BYTES, item);
    else if (item instanceof Double) this.#double(item.value);
    else if (item instanceof Uuid) this.#bytes([UUID, ...item.bytes]);
    else if (item instanceof Versionstamp) this.#versionstamp(item);
    else if (Array.isArray(item)) this.#nested(item);
    else if (item instanceof Verbatim) this.#bytes(item.bytes);
    else throw unsupportedItem(item);
  }

  #byte(byte: number): void {
    if (this.#size === this.#buffer.length)
      this.#buffer = concatBytes(this.#buffer, new Uint8Array(this.#size));
    this.#buffer[this.#size++] = byte;
  }

  #bytes(bytes: Iterable<number>): void {
    for (const byte of bytes) this.#byte(byte);
  }

  /** ASCII without zeros needs no conversion. At any other character, this starts over. */
  #text(item: string): void {
    const start = this.#size;
    this.#byte(TEXT);
    for (let i = 0; i < item.length; i++) {
      const code = item.charCodeAt(i);
      if (code === 0 || code > 0x7f) {
        this.#size = start;
        this.#escaped(TEXT, utf8(item));
        return;
      }
      this.#byte(code);
    }
    this.#byte(0);
  }

  #escaped(code: number, given: Uint8Array): void {
    this.#byte(code);
    for (let i = 0; i < given.length; i++) {
      this.#byte(given[i] as number);
      if (given[i] === 0) this.#byte(ESCAPE);
    }
    this.#byte(0);
  }

  #nested(items: readonly TupleItem[]): void {
    this.#byte(NESTED);
    for (const item of exactItemsOf(items)) this.#item(item, true);
    this.#byte(0);
  }

  #number(number: number): void {
    const isNegativeZero = Object.is(number, -0);
    if (isNegativeZero && this.isKey)
      throw invalid(
        'a tuple key contains -0, which would be a different key from 0; add 0 to the number to make it 0, or pass new tuple.Double(-0)',
      );
    if (Number.isSafeInteger(number) && !isNegativeZero) this.#safeInteger(number);
    else this.#double(number);
  }

  #safeInteger(number: number): void {
    const magnitude = Math.abs(number);
    const flip = number < 0 ? 0xff : 0;
    let length = 0;
    let unit = 1;
    for (; unit <= magnitude; unit *= 0x100) length++;
    this.#byte(flip ? ZERO - length : ZERO + length);
    for (unit /= 0x100; unit >= 1; unit /= 0x100) this.#byte(((magnitude / unit) & 0xff) ^ flip);
  }

  #bigint(number: bigint): void {
    const magnitude = number < 0n ? -number : number;
    const digits = number === 0n ? '' : magnitude.toString(16);
    const bytes = Uint8Array.fromHex(digits.padStart(digits.length + (digits.length % 2), '0'));
    const { length } = bytes;
    if (length > 255) throw invalid(`a tuple integer can have at most 255 bytes, not ${length}`);
    const flip = number < 0n ? 0xff : 0;
    if (length > SHORT_BYTES_MAX)
      this.#bytes([flip ? NEGATIVE_LONG : POSITIVE_LONG, length ^ flip]);
    else this.#byte(flip ? ZERO - length : ZERO + length);
    for (const byte of bytes) this.#byte(byte ^ flip);
  }

  /** Flips the sign bit, or every bit of a negative number, so that the bytes sort numerically. */
  #double(number: number): void {
    floatView.setFloat64(0, number);
    const isNegative = floatView.getUint8(0) >= SIGN_BIT;
    this.#byte(DOUBLE);
    for (let i = 0; i < 8; i++) this.#byte(floatView.getUint8(i) ^ floatFlip(i, isNegative));
  }

  #versionstamp({ stamp, order }: Versionstamp): void {
    this.#byte(VERSIONSTAMP);
    if (stamp === undefined) {
      if (this.stampAt !== undefined)
        throw invalid('a tuple can contain only one new Versionstamp()');
      this.stampAt = this.#size;
    }
    this.#bytes([...(stamp ?? new Uint8Array(VERSIONSTAMP_BYTES)), order >> 8, order & 0xff]);
  }
}

class Unpacker {
  readonly #key: Uint8Array;
  at = 0;

  constructor(key: Uint8Array) {
    this.#key = key;
  }

  /** Reads the rest of the key, or a nested tuple and its terminator. */
  items(isNested: boolean): TupleItem[] {
    const key = this.#key;
    const items: TupleItem[] = [];
    let exactItems: TupleItem[] | undefined;
    while (isNested || this.at < key.length) {
      const start = this.at;
      const item = this.#item();
      if (isNested && item === null) {
        if (key[this.at] !== ESCAPE) break;
        this.at++;
      }
      if (!isCanonical(item, key, start)) {
        exactItems ??= [];
        exactItems[items.length] = this.#exactItem(item, start);
      }
      items.push(item);
    }
    if (exactItems !== undefined) rememberExactItems(items, exactItems);
    return items;
  }

  /** Returns an element that packs to the bytes just read, which decoded as `item`. */
  #exactItem(item: TupleItem, start: number): TupleItem {
    if (this.#key[start] === DOUBLE && !Number.isNaN(item)) return new Double(item as number);
    return new Verbatim(copyAt(this.#key, start, this.at));
  }

  #item(): TupleItem {
    const code = this.#byte();
    if (code === TEXT) return this.#escaped(textAt);
    if (code >= NEGATIVE_LONG && code <= POSITIVE_LONG) return this.#integer(code);
    if (code === NULL) return null;
    if (code === BYTES) return this.#escaped(copyAt);
    if (code === NESTED) return this.items(true);
    if (code === FALSE || code === TRUE) return code === TRUE;
    if (code === FLOAT) return this.#float(4).getFloat32(0);
    if (code === DOUBLE) return this.#float(8).getFloat64(0);
    if (code === UUID) return new Uuid(this.#take(UUID_BYTES));
    if (code === VERSIONSTAMP) {
      const stamp = this.#take(VERSIONSTAMP_BYTES);
      const [high, low] = this.#take(2) as unknown as [number, number];
      return new Versionstamp(stamp, high * 0x100 + low);
    }
    throw this.#malformed(`unknown type code ${code}`);
  }

  /** Advances by `length` bytes, and returns the offset of the first. */
  #skip(length: number): number {
    if (this.at + length > this.#key.length) throw this.#malformed('unexpected end');
    this.at += length;
    return this.at - length;
  }

  #take(length: number): Uint8Array {
    return copyAt(this.#key, this.#skip(length), this.at);
  }

  #byte(): number {
    if (this.at >= this.#key.length) throw this.#malformed('unexpected end');
    return this.#key[this.at++] as number;
  }

  /** Reads a zero-terminated string of bytes, and passes it to `decode` without its escapes. */
  #escaped<T>(decode: (bytes: Uint8Array, start: number, end: number) => T): T {
    const key = this.#key;
    const start = this.at;
    let end = start;
    let escapes = 0;
    for (; end < key.length; end++) {
      if (key[end] !== 0) continue;
      if (end + 1 === key.length || key[end + 1] !== ESCAPE) break;
      escapes++;
    }
    this.at = end;
    this.#skip(1);
    if (escapes === 0) return decode(key, start, end);
    const bytes = new Uint8Array(end - start - escapes);
    for (let from = start, to = 0; from < end; from += key[from] === 0 ? 2 : 1)
      bytes[to++] = key[from] as number;
    return decode(bytes, 0, bytes.length);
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
    const start = this.#skip(length);
    const isNegative = (this.#key[start] as number) < SIGN_BIT;
    for (let i = 0; i < length; i++)
      floatView.setUint8(i, (this.#key[start + i] as number) ^ floatFlip(i, isNegative));
    return floatView;
  }

  #malformed(what: string): FerrisError {
    return invalid(`the key is not a valid tuple: ${what} at byte ${this.at}`);
  }
}

/** Reports whether `item`, which was decoded from `key` at `start`, is sure to pack the same way. */
function isCanonical(item: TupleItem, key: Uint8Array, start: number): boolean {
  const code = key[start] as number;
  // Invalid UTF-8 decodes to U+FFFD, and a NaN has many bit patterns.
  if (code === TEXT) return !(item as string).includes('\ufffd');
  if (code === DOUBLE) return !Number.isSafeInteger(item) && !Number.isNaN(item);
  if (code < NEGATIVE_LONG || code > POSITIVE_LONG || code === ZERO) return code !== FLOAT;
  // An integer must have its shortest form.
  const flip = code < ZERO ? 0xff : 0;
  const next = (key[start + 1] as number) ^ flip;
  if (code !== NEGATIVE_LONG && code !== POSITIVE_LONG) return next !== 0;
  return next > SHORT_BYTES_MAX && key[start + 2] !== flip;
}

/** Returns the bits to flip in byte `index` of a float: the sign bit, or all if it is negative. */
function floatFlip(index: number, isNegative: boolean): number {
  if (isNegative) return 0xff;
  return index === 0 ? SIGN_BIT : 0;
}

function assertTuple(items: readonly TupleItem[]): void {
  if (!Array.isArray(items)) throw invalid('a tuple must be an array, such as ["user", 7]');
}

/** Gives a code to a stack overflow, which is a RangeError or, in Firefox, an InternalError. */
function explainOverflow(error: unknown): unknown {
  if (!(error instanceof Error) || !/call stack|recursion/i.test(error.message)) return error;
  return invalid('the tuple is nested too deeply, or contains itself; flatten it');
}

function unsupportedItem(item: unknown): FerrisError {
  const tag = Object.prototype.toString.call(item).slice('[object '.length, -1);
  if (tag === 'Date')
    return invalid(
      'a tuple cannot contain a Date; pass date.getTime() or date.toISOString(), which sort by time',
    );
  const type = typeof item === 'object' && tag !== 'Object' ? tag : typeof item;
  return invalid(
    `a tuple cannot contain ${type}; use a string, number, bigint, boolean, null, Uint8Array or array`,
  );
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
