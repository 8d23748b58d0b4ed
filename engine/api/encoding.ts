// Conversion of keys and values between strings and bytes. A string is accepted wherever bytes are,
// and is stored as UTF-8. Results are bytes unless the encoding 'utf8' is set, either for one call
// or for the whole database in `open`.

import { copyOf, isBytes, plain, text, utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { warnOnce } from './warnings.ts';

/** A key or value, as bytes or as a string that is stored as UTF-8. */
export type BytesLike = Uint8Array | string;

/** The form in which keys and values are returned. */
export type Encoding = 'bytes' | 'utf8';

/** The result type of an encoding. */
export type Encoded<E extends Encoding> = E extends 'utf8' ? string : Uint8Array;

/**
 * Converts a key or value to a plain Uint8Array. The result may share the caller's memory, so it
 * must be copied if it outlives the call.
 * @throws FERRIS_INVALID_ARGUMENT if `given` is neither bytes nor a string
 */
export function toBytes(what: 'key' | 'value' | 'bound' | 'operand', given: BytesLike): Uint8Array {
  if (typeof given === 'string')
    return what === 'key' || what === 'bound' ? keyBytes(given) : utf8(given);
  if (isBytes(given)) return plain(given);
  throw new FerrisError(
    'FERRIS_INVALID_ARGUMENT',
    `${what === 'operand' ? 'an' : 'a'} ${what} must be a Uint8Array or a string, not ${describeType(given)}`,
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
  const message =
    'key contains a lone surrogate (half a character); pass key.toWellFormed(), the form that version 0.1.0 stored';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Converts `bytes` to the result encoding without copying, so the caller must own them. */
export function encode<E extends Encoding>(bytes: Uint8Array, encoding: E): Encoded<E> {
  return (encoding === 'utf8' ? decodeText(bytes) : bytes) as Encoded<E>;
}

/** Like `encode`, but copies bytes that must not be shared with the application. */
export function encodeCopy<E extends Encoding>(bytes: Uint8Array, encoding: E): Encoded<E> {
  return encode(encoding === 'utf8' ? bytes : copyOf(bytes), encoding);
}

/** Reports whether `value` is a string with U+FFFD, the decoder's substitute for invalid bytes. */
export function mayBeLossy(value: unknown): value is string {
  return typeof value === 'string' && value.includes('\ufffd');
}

const strictDecoder = /* @__PURE__ */ new TextDecoder('utf-8', { ignoreBOM: true, fatal: true });
let hasWarnedOfLoss = false;

function decodeText(bytes: Uint8Array): string {
  if (hasWarnedOfLoss) return text(bytes);
  try {
    return strictDecoder.decode(bytes);
  } catch {
    hasWarnedOfLoss = true;
    warnOnce(
      'a key or value is not valid UTF-8, so the string returned for it differs from the stored bytes; ' +
        "read tuple keys and other binary data with { encoding: 'bytes' }, and counters with getNumber()",
    );
    return text(bytes);
  }
}

/** @throws FERRIS_INVALID_ARGUMENT for anything but 'bytes' and 'utf8' */
export function checkEncoding<E extends Encoding>(encoding: E): E {
  if (encoding === 'bytes' || encoding === 'utf8') return encoding;
  const message = `encoding must be 'bytes' or 'utf8', not ${String(encoding)}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
