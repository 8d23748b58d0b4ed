// Key prefixes: a few bytes of a key packed into a number that sorts as those bytes do.
//
// Neighboring keys have a common prefix, and the bytes just after it distinguish most of them. This
// code calls those bytes the key prefix. Comparing two key prefixes takes one instruction, and an
// array of them is so compact that a search touches only one or two CPU cache lines.
//
//    keys           user:00312  user:00387  user:00401       common prefix "user:00"
//    key prefixes        "312"       "387"       "401"
//
// Full keys are compared only when their key prefixes are equal. Graefe calls these "poor man's
// normalized keys" ("Modern B-Tree Techniques", 2011, section 3.6).

export const KEY_PREFIX_BYTES = 4;

/** Packs the first four bytes of `bytes[at, end)` into a big-endian number, padded with zeros. */
export function keyPrefixAt(bytes: Uint8Array, at: number, end: number): number {
  return ((threeAt(bytes, at, end) << 8) | (at + 3 < end ? (bytes[at + 3] as number) : 0)) >>> 0;
}

/** A six-byte key prefix, for keys that are further apart. A double holds it exactly. */
export function longKeyPrefixAt(bytes: Uint8Array, at: number, end: number): number {
  return threeAt(bytes, at, end) * 0x1000000 + threeAt(bytes, at + 3, end);
}

function threeAt(bytes: Uint8Array, at: number, end: number): number {
  const first = at < end ? (bytes[at] as number) : 0;
  const second = at + 1 < end ? (bytes[at + 1] as number) : 0;
  return (first << 16) | (second << 8) | (at + 2 < end ? (bytes[at + 2] as number) : 0);
}

/** Counts the elements of a sorted array that are less than the given key prefix. */
export function countBelow(keyPrefixes: Float64Array, keyPrefix: number): number {
  let low = 0;
  let high = keyPrefixes.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((keyPrefixes[middle] as number) < keyPrefix) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the number of leading bytes that two key prefixes share. */
export function sharedKeyPrefixBytes(a: number, b: number): number {
  return Math.clz32(a ^ b) >>> 3;
}
