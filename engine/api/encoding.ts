// Keys and values are bytes. Text is accepted wherever bytes are, as UTF-8, and
// results come back as bytes unless the encoding 'utf8' was asked for: for one call,
// or for all calls of a database when it is opened.

import { copyOf, isBytes, plain, text, utf8 } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { warnOnce } from './warnings.ts';

/** What is accepted as a key or value. */
export type BytesLike = Uint8Array | string;

/** How keys and values are handed out. */
export type Encoding = 'bytes' | 'utf8';

/** The type that an encoding hands out. */
export type Encoded<E extends Encoding> = E extends 'utf8' ? string : Uint8Array;

/**
 * Bytes of a key or value, as a plain Uint8Array over the caller's memory: copy what outlives the
 * call. @throws FERRIS_INVALID_ARGUMENT when it is neither bytes nor a string
 */
export function toBytes(what: 'key' | 'value' | 'bound' | 'operand', given: BytesLike): Uint8Array {
  if (typeof given === 'string')
    return what === 'key' || what === 'bound' ? keyBytes(given) : utf8(given);
  if (isBytes(given)) return plain(given);
  throw new FerrisError(
    'FERRIS_INVALID_ARGUMENT',
    `${what === 'operand' ? 'an' : 'a'} ${what} must be a Uint8Array or a string, not ${whatIs(given)}`,
  );
}

/** Reports whether `await` would wait for `value`, whichever library or realm created it. */
export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as PromiseLike<unknown> | null | undefined)?.then === 'function';
}

/** Names what was given in place of something else. */
export function whatIs(given: unknown): string {
  if (given === null || typeof given !== 'object') return given === null ? 'null' : typeof given;
  if (isThenable(given)) return 'a promise: await it first';
  const name = given.constructor?.name ?? 'Object';
  return name === 'Object' ? 'object' : name;
}

/**
 * Bytes of a key that is text. @throws FERRIS_INVALID_ARGUMENT when it holds half a character: UTF-8
 * has no bytes for that, and all such keys would be one
 */
export function keyBytes(key: string): Uint8Array {
  if (key.isWellFormed()) return utf8(key);
  const message =
    'this key holds half a character (a lone surrogate), perhaps because it was cut; cut it elsewhere, or give key.toWellFormed(), as which version 0.1.0 stored it';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** `bytes` as the encoding wants them. The bytes must be the caller's own. */
export function encode<E extends Encoding>(bytes: Uint8Array, encoding: E): Encoded<E> {
  return (encoding === 'utf8' ? decodeText(bytes) : bytes) as Encoded<E>;
}

/** Like `encode`, for bytes that the caller of the API must not share. */
export function encodeCopy<E extends Encoding>(bytes: Uint8Array, encoding: E): Encoded<E> {
  return encode(encoding === 'utf8' ? bytes : copyOf(bytes), encoding);
}

/** Reports whether `value` is a string with U+FFFD, which the decoder substitutes for invalid bytes. */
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
