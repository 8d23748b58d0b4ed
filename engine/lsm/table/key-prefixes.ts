// Heads: four bytes of a key as one number, which compares as they do.
//
// Keys that lie side by side begin alike. What follows the part that all of them share tells
// most of them apart, and as a number it is compared at once; numbers lie close together, so
// a search through them touches a line or two of the processor's cache.
//
//    keys     user:00312  user:00387  user:00401       all begin with "user:00"
//    heads        "312"       "387"       "401"
//
// Only where two heads are equal are the keys themselves looked at. (They are those of "Modern
// B-Tree Techniques", Graefe, 2011, section 3.6: poor man's normalized keys.)

export const HEAD_BYTES = 4;

/** Four bytes of `bytes[at, end)` as a number that compares as they do; zeros where the key has ended. */
export function headAt(bytes: Uint8Array, at: number, end: number): number {
  return ((threeAt(bytes, at, end) << 8) | (at + 3 < end ? (bytes[at + 3] as number) : 0)) >>> 0;
}

/** The same of six bytes, for keys that lie further apart: a double holds them exactly. */
export function longHeadAt(bytes: Uint8Array, at: number, end: number): number {
  return threeAt(bytes, at, end) * 0x1000000 + threeAt(bytes, at + 3, end);
}

function threeAt(bytes: Uint8Array, at: number, end: number): number {
  const first = at < end ? (bytes[at] as number) : 0;
  const second = at + 1 < end ? (bytes[at + 1] as number) : 0;
  return (first << 16) | (second << 8) | (at + 2 < end ? (bytes[at + 2] as number) : 0);
}

/** How many of `heads`, which are in order, are below `head`. */
export function countBelow(heads: Float64Array, head: number): number {
  let count = 0;
  // A binary search that reckons where it would branch: the processor guesses every other one wrong.
  for (let left = heads.length + 1; left > 1; ) {
    const half = left >>> 1;
    count += half * +((heads[count + half - 1] as number) < head);
    left -= half;
  }
  return count;
}

/** How many leading bytes two heads have in common. */
export function sharedHeadBytes(a: number, b: number): number {
  return Math.clz32(a ^ b) >>> 3;
}

/** How many of `count` bytes from `at` on are those of `key` from `from` on. */
export function matchedBytes(
  bytes: Uint8Array,
  at: number,
  count: number,
  key: Uint8Array,
  from: number,
): number {
  const most = Math.min(count, key.length - from);
  let matched = 0;
  while (matched < most && bytes[at + matched] === key[from + matched]) matched++;
  return matched;
}
