// The implementation of each encoding. A `Coder` is the engine's view of an encoding, whether it
// is built in or a custom `Codec`. It rejects input that would be stored as something else.

import { copyOf, isBytes, plain, text, utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { exactItemsOf } from '../txn/exact-items.ts';
import { pack, packStamped, type TupleItem, unpack, Versionstamp } from '../txn/tuple.ts';
import type { Stamped } from '../txn/versionstamp.ts';
import {
  type Codec,
  describeType,
  isThenable,
  type JsonValue,
  type Role,
  toBytes,
  type ValueEncoding,
} from './encoding.ts';
import { stringify } from './encoding-json.ts';
import { warnOnce } from './warnings.ts';

export interface Coder {
  readonly name: 'bytes' | 'utf8' | 'tuple' | 'json' | 'custom';
  /** Whether `decode` may keep or modify its argument, which must then be a copy. */
  readonly keepsBytes: boolean;
  /** The result may share the caller's memory. @throws FERRIS_INVALID_ARGUMENT */
  encode(role: Role, given: unknown): Uint8Array;
  /** May throw any error if the bytes are not in this encoding. */
  decode(bytes: Uint8Array): unknown;
}

const CODERS: Readonly<Record<Exclude<Coder['name'], 'custom'>, Coder>> = {
  bytes: { name: 'bytes', keepsBytes: true, encode: toBytes, decode: (bytes) => bytes },
  utf8: { name: 'utf8', keepsBytes: false, encode: toBytes, decode: decodeText },
  tuple: { name: 'tuple', keepsBytes: false, encode: encodeTuple, decode: unpack },
  json: { name: 'json', keepsBytes: false, encode: encodeJson, decode: decodeJson },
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
export function coderOf(option: 'keyEncoding' | 'valueEncoding', encoding: ValueEncoding): Coder {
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
export function reasonOf(error: unknown): string {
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
  if (!checkTuple(role, given)) return pack(given);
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
    if (role !== 'value' && Object.is(item, -0))
      warnOnce(
        'a tuple key contains -0, which is a different key from 0; add 0 to the number to make it 0, or pass new tuple.Double(-0)',
      );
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
    const remedy = 'convert the value first, or use a custom codec';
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

let hasWarnedOfLoss = false;

function decodeText(bytes: Uint8Array): string {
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
