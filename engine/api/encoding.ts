// The types that describe how keys and values are encoded, and the conversion of strings to bytes.
//
//     encoding     accepts                  returns
//     'bytes'      bytes or a string        Uint8Array
//     'utf8'       bytes or a string        string
//     'tuple'      an array, or bytes       array
//     'json'       a JSON value             JSON value
//     Codec<T>     T                        T
//
// encoding-coders.ts implements each row, and encoding-pair.ts applies them to keys and values.

import { isBytes, plain, utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import type { TupleItem } from '../txn/tuple.ts';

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
  | null
  | boolean
  | number
  | string
  | JsonValue[]
  | { [key: string]: JsonValue };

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

/** Reports whether `await` would wait for `value`, whichever library or realm created it. */
export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as PromiseLike<unknown> | null | undefined)?.then === 'function';
}

/** Describes the type of an invalid argument for an error message. */
export function describeType(given: unknown): string {
  if (given === null || typeof given !== 'object') return given === null ? 'null' : typeof given;
  if (isThenable(given)) return 'a promise: await it first';
  const name = given.constructor?.name ?? 'Object';
  return name === 'Object' ? 'object' : name;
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
