// The key encoding and the value encoding of a database, or of one call that overrides them.
//
// Encoding happens in the calling thread, above the backend. Backends, the worker protocol and the
// stored formats therefore see only bytes, and two clients may read one database differently.

import { compareBytes, concatBytes, copyOf, prefixEnd, show, text } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import {
  checkEncoding,
  type Encoding,
  type EncodingChoice,
  type KeyEncoding,
  type ValueEncoding,
} from './encoding.ts';
import { type Coder, coderOf, reasonOf } from './encoding-coders.ts';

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

/** The size of a counter that `add` stores. */
const COUNTER_BYTES = 8;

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

  /** The result may share the caller's memory. @throws FERRIS_INVALID_ARGUMENT */
  encodeKey(key: unknown): Uint8Array {
    return this.keys.encode('key', key);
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
    try {
      return this.values.decode(value);
    } catch (error) {
      throw this.undecodableValue(value, key, error);
    }
  }

  /** Decodes an entry whose bytes remain in use, by copying them where necessary. */
  decodeEntry(key: Uint8Array, value: Uint8Array): [unknown, unknown] {
    return [
      this.decodeKey(this.keys.keepsBytes ? copyOf(key) : key),
      this.decodeValue(this.values.keepsBytes ? copyOf(value) : value, key),
    ];
  }

  /** Returns the error to report when the value coder has thrown `cause`. */
  undecodableValue(value: Uint8Array, key: Uint8Array, cause: unknown): FerrisError {
    const counter = value.length === COUNTER_BYTES ? ', or with getNumber if it is a counter' : '';
    const remedy = `read it with { valueEncoding: 'bytes' }${counter}`;
    return undecodable(`the value of key ${show(key)}`, cause, remedy);
  }

  /**
   * Rejects a JSON number, whose digits `getNumber` would misread as a binary integer.
   * @throws FERRIS_INVALID_ARGUMENT
   */
  checkCounter(value: Uint8Array, key: Uint8Array): Uint8Array {
    if (this.values.name !== 'json' || !/^-?\d[\d.e+-]*$/.test(text(value))) return value;
    const message = `key ${show(key)} holds a JSON number, not a counter; read it with get, or write it only with add`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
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
