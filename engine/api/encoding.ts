// Encodings, which convert between an application's keys and values and the stored bytes.
//
//     encoding     accepts                  returns
//     'bytes'      bytes or a string        Uint8Array
//     'utf8'       bytes or a string        string
//     'tuple'      an array, or bytes       array
//     'json'       a JSON value             JSON value
//     Codec<T>     T                        T
//
// A `Coder` implements one row, and an `EncodingPair` applies two of them to keys and values.
//
// Encoding happens in the calling thread, above the backend. Backends, the worker protocol and the
// stored formats therefore see only bytes, and two clients may read one database differently.

import {
  asciiAt,
  compareBytes,
  concatBytes,
  copyOf,
  isBytes,
  plain,
  prefixEnd,
  show,
  text,
  utf8,
} from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { describeType, isThenable } from '../base/options.ts';
import { COUNTER_BYTES, isMisused, originalOf } from '../lsm/counter.ts';
import { exactItemsOf } from '../txn/exact-items.ts';
import { pack, packStamped, type TupleItem, unpack, Versionstamp } from '../txn/tuple.ts';
import type { Stamped } from '../txn/versionstamp.ts';
import { warnOnce } from './arguments.ts';
import { stringify } from './encoding-json.ts';

/** A key or value, as bytes or as a string that is stored as UTF-8. */
export type BytesLike = Uint8Array | string;

/** An encoding that accepts both bytes and strings, and selects which of them reads return. */
export type Encoding = 'bytes' | 'utf8';

/**
 * A custom encoding. Both functions must be synchronous, and equal values must encode to equal
 * bytes. Keys sort by their encoded bytes.
 */
export interface Codec<T> {
  /** Returns the bytes to store. They are copied, so the codec may reuse its buffer. */
  encode(value: T): Uint8Array;
  /** Converts stored bytes to a value. The codec may keep or modify `bytes`. */
  decode(bytes: Uint8Array): T;
}

/** The encoding of keys. With 'tuple', keys are arrays that sort element by element. */
export type KeyEncoding = Encoding | 'tuple' | Codec<unknown>;

/** The encoding of values. Use `json<T>()` instead of 'json' to give the values a type. */
export type ValueEncoding = KeyEncoding | 'json';

/** A value that `JSON.parse` can return. */
export type JsonValue =
  null | boolean | number | string | JsonValue[] | { [key: string]: JsonValue };

interface Inputs {
  bytes: BytesLike;
  utf8: BytesLike;
  tuple: readonly TupleItem[] | Uint8Array;
  json: null | boolean | number | string | object;
}

interface Results {
  bytes: Uint8Array;
  utf8: string;
  tuple: TupleItem[];
  json: JsonValue;
}

type CodecValue<E> = E extends Codec<infer T> ? T : never;

/** The type of the keys or values that an encoding accepts. */
export type Encodable<E extends ValueEncoding> = Inputs[Extract<E, keyof Inputs>] | CodecValue<E>;

/** The type of the keys or values that an encoding returns. */
export type Encoded<E extends ValueEncoding> = E extends keyof Results ? Results[E] : CodecValue<E>;

/** Overrides the value encoding for one call. */
export interface ValueOptions<E extends ValueEncoding> {
  /** The encoding of values in this call. Default: the database's. */
  readonly valueEncoding?: E | undefined;
}

/** The role of an argument, for error messages. A bound is a key that delimits a range. */
export type Role = 'key' | 'value' | 'bound' | 'operand';

/**
 * Converts a key or value to a plain Uint8Array. The result may share the caller's memory, so it
 * must be copied if it outlives the call.
 * @throws FERRIS_INVALID_ARGUMENT if `given` is neither bytes nor a string
 */
export function toBytes(role: Role, given: unknown): Uint8Array {
  if (typeof given === 'string')
    return role === 'key' || role === 'bound' ? keyBytes(given) : utf8(given);
  if (isBytes(given)) return plain(given);
  throw new FerrisError(
    'FERRIS_INVALID_ARGUMENT',
    `${role === 'operand' ? 'an' : 'a'} ${role} must be a Uint8Array or a string, not ${describeType(given)}`,
  );
}

/**
 * Encodes a string key as UTF-8.
 * @throws FERRIS_INVALID_ARGUMENT if it contains a lone surrogate, which UTF-8 cannot represent, so
 *   that distinct keys would collide
 */
export function keyBytes(key: string): Uint8Array {
  if (key.isWellFormed()) return utf8(key);
  const message = 'key contains a lone surrogate (half a character); pass key.toWellFormed()';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** The encodings of a database whose keys and values are encoded differently. */
export interface EncodingChoice<K extends KeyEncoding, V extends ValueEncoding> {
  readonly keyEncoding: K;
  readonly valueEncoding: V;
}

/**
 * Validates the `encoding` option. An `EncodingChoice` is validated when a database is created.
 * @throws FERRIS_INVALID_ARGUMENT for anything but 'bytes', 'utf8' and an `EncodingChoice`
 */
export function checkEncoding<E extends Encoding | EncodingChoice<KeyEncoding, ValueEncoding>>(
  encoding: E,
): E {
  if (encoding === 'bytes' || encoding === 'utf8') return encoding;
  if (typeof encoding === 'object' && encoding !== null && 'keyEncoding' in encoding)
    return encoding;
  const message = `encoding must be 'bytes' or 'utf8', not ${String(encoding)}; set other encodings with keyEncoding and valueEncoding`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** The options of `open` and `connect` that select encodings. */
export interface DatabaseEncodings<
  D extends Encoding = Encoding,
  K extends KeyEncoding = KeyEncoding,
  V extends ValueEncoding = ValueEncoding,
> {
  /** The default for `keyEncoding` and `valueEncoding`: 'bytes' (the default) or 'utf8'. */
  readonly encoding?: D | undefined;
  /** The encoding of keys: 'bytes', 'utf8', 'tuple' or a `Codec`. Default: `encoding`. */
  readonly keyEncoding?: K | undefined;
  /** The encoding of values: 'json', or any key encoding. Default: `encoding`. */
  readonly valueEncoding?: V | undefined;
}

/** Applies the defaults, and validates the result before anything is opened. @throws FERRIS_INVALID_ARGUMENT */
export function chooseEncodings<K extends KeyEncoding, V extends ValueEncoding>(
  options: DatabaseEncodings<Encoding, K, V>,
): EncodingChoice<K, V> {
  EncodingPair.of(options);
  const { encoding = 'bytes', keyEncoding, valueEncoding } = options;
  return {
    keyEncoding: keyEncoding ?? (encoding as K),
    valueEncoding: valueEncoding ?? (encoding as V),
  };
}

/** The fields of a range, as keys of type `Key`. */
type Bounds<Key> = { readonly [Name in 'gte' | 'gt' | 'lte' | 'lt' | 'prefix']?: Key | undefined };

/** No tuple element starts with this byte, whereas the rest of a string after a zero byte does. */
const AFTER_ELEMENTS = /* @__PURE__ */ Uint8Array.of(0xff);

/** The key and value encodings of a database, or of one call that overrides them. */
export class EncodingPair {
  readonly keys: Coder;
  readonly values: Coder;

  constructor(keys: Coder, values: Coder) {
    this.keys = keys;
    this.values = values;
  }

  /** Returns the encodings that `open` or `connect` was given. @throws FERRIS_INVALID_ARGUMENT */
  static of(options: DatabaseEncodings): EncodingPair {
    const bytes = coderOf('keyEncoding', 'bytes');
    return new EncodingPair(bytes, bytes).with(options);
  }

  /** Applies the overrides of one call. @throws FERRIS_INVALID_ARGUMENT */
  with({ encoding, keyEncoding, valueEncoding }: DatabaseEncodings): EncodingPair {
    const both = encoding === undefined || encoding === null ? undefined : checkEncoding(encoding);
    const keys = keyEncoding ?? both;
    const values = valueEncoding ?? both;
    if (keys === undefined && values === undefined) return this;
    return new EncodingPair(
      keys === undefined ? this.keys : coderOf('keyEncoding', keys),
      values === undefined ? this.values : coderOf('valueEncoding', values),
    );
  }

  /** Reports whether an option only repeats one of these encodings. */
  isSelectedBy(option: string, encoding: unknown): boolean {
    if (!/^(keyE|valueE|e)ncoding$/.test(option)) return false;
    const { keys, values } = this.with({ [option]: encoding });
    return option === 'keyEncoding' ? keys.id === this.keys.id : values.id === this.values.id;
  }

  /** The result may share the caller's memory. @throws FERRIS_INVALID_ARGUMENT */
  encodeKey(key: unknown): Uint8Array {
    return this.keys.encode('key', key);
  }

  /** Like `encodeKey`, for a key that is used after the caller may have reused its buffer. */
  ownKey(key: unknown): Uint8Array {
    const bytes = this.encodeKey(key);
    return isBytes(key) ? copyOf(bytes) : bytes;
  }

  /** The result may share the caller's memory. @throws FERRIS_INVALID_ARGUMENT */
  encodeValue(value: unknown): Uint8Array {
    return this.values.encode('value', value);
  }

  /**
   * Encodes the bounds of a range. They are copied, because a range is often read after the caller
   * has reused its buffer. A prefix is converted to bounds.
   * @throws FERRIS_INVALID_ARGUMENT
   */
  encodeRange(range: Bounds<unknown>): Omit<Bounds<Uint8Array>, 'prefix'> {
    const gte = this.#encodeBound(range.gte);
    const gt = this.#encodeBound(range.gt);
    const lte = this.#encodeBound(range.lte);
    const lt = this.#encodeBound(range.lt);
    const prefix = this.#encodeBound(range.prefix);
    // Two bounds on one side are left for the range's consumer to reject.
    if (prefix === undefined || (gte && gt) || (lte && lt)) return { gte, gt, lte, lt };
    const isTuple = this.keys.name === 'tuple' && Array.isArray(range.prefix);
    // As bytes, ['a'] is a prefix of ['a\0'], so the range must end before that key.
    const end = isTuple ? concatBytes(prefix, AFTER_ELEMENTS) : prefixEnd(prefix);
    const lower = gte ?? gt;
    const upper = lte ?? lt;
    const isLowerInside = lower !== undefined && compareBytes(lower, prefix) >= 0;
    const isUpperInside =
      end === undefined || (upper !== undefined && compareBytes(upper, end) < 0);
    return {
      gte: isLowerInside ? gte : prefix,
      gt: isLowerInside ? gt : undefined,
      lte: isUpperInside ? lte : undefined,
      lt: isUpperInside ? lt : end,
    };
  }

  /** Decodes a key that the caller owns, unless the coder does not keep it. */
  decodeKey(key: Uint8Array): unknown {
    try {
      return this.keys.decode(key);
    } catch (error) {
      throw undecodable(`key ${show(key)}`, error, "read it with { keyEncoding: 'bytes' }");
    }
  }

  /** Like `decodeKey`, for a value. @param key identifies the entry in an error message */
  decodeValue(value: Uint8Array, key: Uint8Array): unknown {
    if (isMisused(value) && this.values.name !== 'bytes') throw misusedError(value, key);
    try {
      return this.values.decode(value);
    } catch (error) {
      const counter =
        value.length === COUNTER_BYTES ? ', or with getNumber if it is a counter' : '';
      const remedy = `read it with { valueEncoding: 'bytes' }${counter}`;
      throw undecodable(`the value of key ${show(key)}`, error, remedy);
    }
  }

  /** Decodes an entry whose bytes remain in use, by copying them where necessary. */
  decodeEntry(key: Uint8Array, value: Uint8Array): [unknown, unknown] {
    return [
      this.decodeKey(this.keys.keepsBytes ? copyOf(key) : key),
      this.decodeValue(this.values.keepsBytes ? copyOf(value) : value, key),
    ];
  }

  #encodeBound(bound: unknown): Uint8Array | undefined {
    return bound === undefined ? undefined : copyOf(this.keys.encode('bound', bound));
  }
}

/** The code is not FERRIS_CORRUPTION, because the stored bytes are those that were written. */
function undecodable(what: string, cause: unknown, remedy: string): FerrisError {
  const message = `cannot decode ${what}: ${reasonOf(cause)}; ${remedy}`;
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message, {}, cause);
}

/** Returns the error for a value that an atomic operation has marked. */
export function misusedError(value: Uint8Array, key: Uint8Array): FerrisError {
  return invalid(
    `an atomic operation such as add was applied to key ${show(key)}, which held ${show(originalOf(value))} instead of a counter; delete the key and start the counter with add, or put its value again`,
  );
}

/** A built-in encoding or a `Codec`. It rejects input that would be stored as something else. */
export interface Coder {
  readonly name: 'bytes' | 'utf8' | 'tuple' | 'json' | 'custom';
  /** Coders with the same ID store the same bytes. */
  readonly id: unknown;
  /** Whether `decode` may keep or modify its argument, which must then be a copy. */
  readonly keepsBytes: boolean;
  /** The result may share the caller's memory. @throws FERRIS_INVALID_ARGUMENT */
  encode(role: Role, given: unknown): Uint8Array;
  /** May throw any error if the bytes are not in this encoding. */
  decode(bytes: Uint8Array): unknown;
}

const CODERS: Readonly<Record<Exclude<Coder['name'], 'custom'>, Coder>> = {
  bytes: {
    name: 'bytes',
    id: 'bytes',
    keepsBytes: true,
    encode: toBytes,
    decode: (bytes) => bytes,
  },
  utf8: { name: 'utf8', id: 'bytes', keepsBytes: false, encode: toBytes, decode: decodeText },
  tuple: { name: 'tuple', id: 'tuple', keepsBytes: false, encode: encodeTuple, decode: unpack },
  json: { name: 'json', id: 'json', keepsBytes: false, encode: encodeJson, decode: decodeJson },
};

const JSON_CODEC: Codec<unknown> = {
  encode: (value) => encodeJson('value', value),
  decode: decodeJson,
};

/**
 * Returns the 'json' encoding with a type for its values. The type is not checked at run time.
 * @example
 * const db = await open({ files: memoryFiles(), keyEncoding: 'tuple', valueEncoding: json() });
 * await db.put(['todo', 1], { title: 'Buy milk', done: false });
 */
export function json<T = JsonValue>(): Codec<T> {
  return JSON_CODEC as Codec<T>;
}

/** Returns the coder for the value of an option. @throws FERRIS_INVALID_ARGUMENT */
function coderOf(option: 'keyEncoding' | 'valueEncoding', encoding: ValueEncoding): Coder {
  const isKey = option === 'keyEncoding';
  if (typeof encoding === 'string') {
    // JSON does not preserve order, and equal objects can have different text.
    if (Object.hasOwn(CODERS, encoding) && !(isKey && encoding === 'json')) return CODERS[encoding];
  } else if (isJsonCodec(encoding)) return CODERS.json;
  else if (typeof encoding.encode === 'function' && typeof encoding.decode === 'function')
    return customCoder(encoding);
  const names = `'bytes', 'utf8', 'tuple'${isKey ? '' : ", 'json'"}`;
  const given = typeof encoding === 'string' ? `'${encoding}'` : describeType(encoding);
  throw invalid(
    `${option} must be ${names} or an object with encode and decode functions, not ${given}`,
  );
}

/** Returns the message of an error that a codec threw, without a FerrisDB error code. */
function reasonOf(error: unknown): string {
  if (error instanceof FerrisError) return error.message.slice(error.code.length + 2);
  return error instanceof Error ? error.message : String(error);
}

/** Packs a tuple that contains a `new Versionstamp()`. Returns undefined for any other input. */
export function stampedOf(coder: Coder, role: Role, given: unknown): Stamped | undefined {
  if (coder.name !== 'tuple' || !Array.isArray(given) || !checkTuple(role, given)) return undefined;
  return packStamped(given);
}

/** Compares the functions, because the codec may be behind a proxy. */
function isJsonCodec({ encode, decode }: Codec<unknown>): boolean {
  return encode === JSON_CODEC.encode && decode === JSON_CODEC.decode;
}

function customCoder(codec: Codec<unknown>): Coder {
  return {
    name: 'custom',
    id: codec.encode,
    keepsBytes: true,
    encode(role, given) {
      let bytes: unknown;
      try {
        bytes = codec.encode(given);
      } catch (error) {
        throw invalid(`the codec cannot encode this ${role}: ${reasonOf(error)}`, error);
      }
      // The codec may overwrite its buffer before the bytes are used.
      if (isBytes(bytes)) return copyOf(bytes);
      const type = isThenable(bytes) ? 'a promise' : describeType(bytes);
      throw invalid(`a codec's encode function must return a Uint8Array, not ${type}`);
    },
    decode: (bytes) => codec.decode(bytes),
  };
}

/** Bytes are accepted as an already packed tuple, such as the result of `Subspace.pack`. */
function encodeTuple(role: Role, given: unknown): Uint8Array {
  if (isBytes(given)) return plain(given);
  if (!Array.isArray(given))
    throw invalid(
      `a tuple ${role} must be an array such as ['user', 7], or packed bytes, not ${describeType(given)}`,
    );
  if (!checkTuple(role, given)) return pack(given, role);
  throw invalid('a new Versionstamp() has no value until the commit, so only tx.put accepts one');
}

/** Deeper nesting almost certainly means that an array contains itself. */
const TUPLE_DEPTH_MAX = 100;

/** Rejects tuples that cannot be packed faithfully. Returns true if one has a pending stamp. */
function checkTuple(role: Role, items: readonly TupleItem[], depth = 1): boolean {
  if (depth > TUPLE_DEPTH_MAX)
    throw invalid(`a tuple ${role} can nest at most ${TUPLE_DEPTH_MAX} arrays; check for a cycle`);
  let isStamped = false;
  for (const item of exactItemsOf(items)) {
    if (typeof item === 'string' && !item.isWellFormed())
      throw invalid(
        `a tuple ${role} contains a lone surrogate (half a character); call toWellFormed() on the string`,
      );
    if (typeof item !== 'object') continue;
    if (item instanceof Versionstamp && item.stamp === undefined) isStamped = true;
    else if (Array.isArray(item) && checkTuple(role, item, depth + 1)) isStamped = true;
  }
  return isStamped;
}

function encodeJson(role: Role, given: unknown): Uint8Array {
  let source: string | undefined;
  try {
    source = isJsonRoot(given) ? stringify(given) : undefined;
  } catch (error) {
    const remedy = 'convert the value first, give its class a toJSON method, or use a custom codec';
    throw invalid(`cannot encode this ${role} as JSON: ${reasonOf(error)}; ${remedy}`, error);
  }
  if (source !== undefined) return utf8(source);
  if (given === undefined)
    throw invalid(`a JSON ${role} cannot be undefined; store null, or delete the key`);
  const type = typeof given === 'number' ? given : describeType(given);
  const remedy = isBytes(given) ? "; pass { valueEncoding: 'bytes' } for binary data" : '';
  throw invalid(`a JSON ${role} cannot be ${type}${remedy}`);
}

/** Reports false for the values that are an error at the top level, but not inside another value. */
function isJsonRoot(given: unknown): boolean {
  if (typeof given === 'number') return Number.isFinite(given);
  return !ArrayBuffer.isView(given) && !isThenable(given);
}

const strictDecoder = /* @__PURE__ */ new TextDecoder('utf-8', { ignoreBOM: true, fatal: true });

function decodeJson(bytes: Uint8Array): unknown {
  return JSON.parse(strictDecoder.decode(bytes));
}

/** Up to this length, which covers most keys, a loop is faster than a call to the decoder. */
const SHORT_TEXT_BYTES_MAX = 32;

let hasWarnedOfLoss = false;

function decodeText(bytes: Uint8Array): string {
  const ascii = bytes.length > SHORT_TEXT_BYTES_MAX ? undefined : asciiAt(bytes, 0, bytes.length);
  if (ascii !== undefined) return ascii;
  if (hasWarnedOfLoss) return text(bytes);
  try {
    return strictDecoder.decode(bytes);
  } catch {
    hasWarnedOfLoss = true;
    warnOnce(
      'a key or value is not valid UTF-8, so the string returned for it differs from the stored bytes; ' +
        "read tuple keys with { keyEncoding: 'tuple' }, other binary data with { encoding: 'bytes' }, and counters with getNumber()",
    );
    return text(bytes);
  }
}

function invalid(message: string, cause?: unknown): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message, {}, cause);
}
