// Helpers to compare, copy and concatenate byte arrays and to convert them to and from text.
// Keys are ordered as by memcmp: as unsigned bytes, with a prefix before its extensions.

const encoder = new TextEncoder();
// By default the decoder strips a leading U+FEFF, but values must round-trip unchanged.
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

export const EMPTY_BYTES = new Uint8Array(0);

/** The bytes from `start` up to `end`. Unlike a view, it is cheap to create, and can be reused. */
export class ByteRange {
  bytes: Uint8Array = EMPTY_BYTES;
  start = 0;
  end = 0;

  set(bytes: Uint8Array, start = 0, end: number = bytes.length): this {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
    return this;
  }
}

/** Up to this length, a loop converts ASCII faster than `TextEncoder` and `TextDecoder` do. */
const ASCII_LOOP_LENGTH_MAX = 64;

/** Encodes `text` as UTF-8. */
export function utf8(text: string): Uint8Array {
  const { length } = text;
  if (length > ASCII_LOOP_LENGTH_MAX) return encoder.encode(text);
  const bytes = new Uint8Array(length);
  for (let i = 0; i < length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) return encoder.encode(text);
    bytes[i] = code;
  }
  return bytes;
}

/** Decodes UTF-8. Invalid sequences become U+FFFD. */
export function text(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

/** Reusable arrays of character codes, indexed by their length. */
const codeArrays: number[][] = [];

/** Decodes `bytes[start, end)` like `text`. Short ASCII text needs neither a view nor a decoder. */
export function textAt(bytes: Uint8Array, start: number, end: number): string {
  const ascii = end - start > ASCII_LOOP_LENGTH_MAX ? undefined : asciiAt(bytes, start, end);
  return ascii ?? text(bytes.subarray(start, end));
}

/** Decodes a short `bytes[start, end)` if it is ASCII, and otherwise returns undefined. */
export function asciiAt(bytes: Uint8Array, start: number, end: number): string | undefined {
  const length = end - start;
  const codes = (codeArrays[length] ??= Array.from({ length }, () => 0));
  for (let i = 0; i < length; i++) {
    const code = bytes[start + i] as number;
    if (code > 0x7f) return undefined;
    codes[i] = code;
  }
  return String.fromCharCode(...codes);
}

/** V8 stores an array of up to this size inline. Its first `subarray` must move it, which is slow. */
export const INLINE_BYTES_MAX = 64;

/** Copies `bytes[start, end)` into a new buffer. Unlike `slice`, it copies a Node Buffer too. */
export function copyAt(bytes: Uint8Array, start: number, end: number): Uint8Array<ArrayBuffer> {
  if (end - start > INLINE_BYTES_MAX) return copyOf(bytes.subarray(start, end));
  const copy = new Uint8Array(end - start);
  for (let i = 0; i < copy.length; i++) copy[i] = bytes[start + i] as number;
  return copy;
}

/**
 * Copies `bytes` into a new buffer. Always use this for an application's bytes, because they may be
 * a Node Buffer, whose `slice` does not copy.
 */
export function copyOf(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return new Uint8Array(bytes);
}

/** Reports whether `value` is a Uint8Array of any realm, such as an iframe, `node:vm` or jsdom. */
export function isBytes(value: unknown): value is Uint8Array {
  if (value instanceof Uint8Array) return true;
  return ArrayBuffer.isView(value) && (value as Uint8Array)[Symbol.toStringTag] === 'Uint8Array';
}

/** Returns a plain Uint8Array over the same memory, so that `slice` copies even for a Buffer. */
export function plain(bytes: Uint8Array): Uint8Array {
  if (bytes.constructor === Uint8Array) return bytes;
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
}

/**
 * Returns a negative number, zero or a positive number if `a` sorts before, equal to or after `b`.
 * The caller guarantees that the first `from` bytes are equal.
 */
export function compareBytes(a: Uint8Array, b: Uint8Array, from = 0): number {
  const length = a.length < b.length ? a.length : b.length;
  for (let i = from; i < length; i++) {
    const difference = (a[i] as number) - (b[i] as number);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

/** Returns the index of the first of the sorted `keys` that is at least `key`. */
export function lowerBound(keys: readonly Uint8Array[], key: Uint8Array): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compareBytes(keys[middle] as Uint8Array, key) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Reports whether `a` and `b` are equal. It starts at the end, where neighboring keys differ. */
export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = a.length - 1; i >= 0; i--) if (a[i] !== b[i]) return false;
  return true;
}

/** Returns the length of the common prefix of `a` and `b`. */
export function sharedPrefixBytes(a: Uint8Array, b: Uint8Array): number {
  const length = a.length < b.length ? a.length : b.length;
  let shared = 0;
  while (shared < length && a[shared] === b[shared]) shared++;
  return shared;
}

/** Copies `from[at, end)` to offset `to` of `into`. Copying a whole array creates no view. */
export function copyBytes(
  from: Uint8Array,
  at: number,
  end: number,
  into: Uint8Array,
  to: number,
): void {
  into.set(end - at === from.length ? from : from.subarray(at, end), to);
}

/** Concatenates `parts` into a new array. */
export function concatBytes(...parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  let length = 0;
  for (const part of parts) length += part.length;
  const joined = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    joined.set(part, at);
    at += part.length;
  }
  return joined;
}

/**
 * Returns the smallest key that sorts after every key that starts with `prefix`, or undefined if
 * there is none because the prefix is empty or all 0xff.
 */
export function prefixEnd(prefix: Uint8Array): Uint8Array | undefined {
  let length = prefix.length;
  while (length > 0 && prefix[length - 1] === 0xff) length--;
  if (length === 0) return undefined;
  const end = copyOf(prefix.subarray(0, length));
  end[length - 1] = (end[length - 1] as number) + 1;
  return end;
}

/**
 * Formats a key or value for messages and transcripts: as quoted text if every byte is printable
 * ASCII, and as hexadecimal otherwise. The output is truncated after `maxBytes`.
 */
export function show(bytes: Uint8Array, maxBytes = 32): string {
  const cut = bytes.length > maxBytes ? bytes.subarray(0, maxBytes) : bytes;
  const tail = bytes.length > maxBytes ? `... (${bytes.length} bytes)` : '';
  const printable = cut.every((byte) => byte >= 0x20 && byte < 0x7f);
  return printable ? `"${text(cut)}"${tail}` : `0x${cut.toHex()}${tail}`;
}
