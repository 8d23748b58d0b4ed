// Offset-value coding, which compares two keys through one integer without reading either key.
//
// Adjacent keys in a sorted list tend to share a prefix. Each slot in the list therefore stores a
// code that describes how its key differs from the previous key: the offset of the first
// difference, and the three bytes at that offset.
//
//    list        offset, value        code
//
//    apple       0  "app"             127 - 0 | "app"
//    apply       4  "y"               127 - 4 | "y"      the first 4 bytes are as above
//    banana      0  "ban"             127 - 0 | "ban"
//    bandit      3  "dit"             127 - 3 | "dit"
//
// A search for P that has reached A (A < P) keeps the code of P relative to A. Let B be the next
// key in the list, and let d(X, Y) be the first offset at which X and Y differ, where the end of a
// key sorts before any byte. One integer comparison then decides the next step:
//
//    code(A, B) < code(A, P)   B is before P: advance to B.
//    code(A, B) > code(A, P)   B is after P: stop.
//    equal                     compare the keys themselves.
//
// The proof has three cases. In each, A, B and P match below the smaller of the two offsets.
//
//    d(A, B) > d(A, P)   At d(A, P), B matches A and P is greater, so B < P. Also,
//                        code(B, P) = code(A, P): the search keeps its code.
//    d(A, B) < d(A, P)   At d(A, B), P matches A and B is greater, so P < B. Also,
//                        code(P, B) = code(A, B): if P is inserted here, B keeps its code.
//    both equal d        B and P match below d, so the three bytes decide. If the first bytes
//                        differ, d(B, P) = d and both codes are unchanged. Otherwise, the new
//                        offset is d plus the number of matching bytes.
//
// A greater offset gives a lower code, so one comparison covers both parts. Bytes past the end of a
// key count as zero. This can give different keys equal codes, but it never reverses their order,
// because the end of a key sorts before zero. If both codes contain a zero byte, one key may have
// ended there, so the length of their match is unknown. This cannot happen in the first byte,
// because a key greater than A has not ended at that offset.
//
// All offsets from 127 up have the code 0, and so does a key equal to the previous one (versions of
// a key differ only in sequence number). The three cases still hold, because "127 or later" is
// greater than every other offset, and two such codes are equal, which forces a full comparison.
//
// The technique is due to Conner (1977). Graefe and Do (EDBT 2023) describe further uses.

/** Offsets from this one up all have the code 0. */
export const OFFSET_END = 127;

/** Returns the code of the key at `bytes[at, at + keyBytes)`, which first differs at `offset`. */
export function codeOf(bytes: Uint8Array, at: number, keyBytes: number, offset: number): number {
  if (offset >= OFFSET_END) return 0;
  const left = keyBytes - offset;
  let code = (OFFSET_END - offset) << 24;
  if (left > 0) code |= (bytes[at + offset] as number) << 16;
  if (left > 1) code |= (bytes[at + offset + 1] as number) << 8;
  if (left > 2) code |= bytes[at + offset + 2] as number;
  return code;
}

/** Extracts the offset from a code. */
export function offsetOf(code: number): number {
  return OFFSET_END - (code >>> 24);
}

/**
 * Returns the lowest code that agrees with `code`. Two codes agree if they have the same offset and
 * the same first byte. A search can skip all lower codes without updating its own.
 */
export function lowestAgreeing(code: number): number {
  return code & ~0xffff;
}

/**
 * Returns the offset at which two keys differ, given codes that agree but are not equal. Returns -1
 * if the keys must be compared, because both second bytes are zero and one key may have ended.
 */
export function offsetBetween(code: number, other: number): number {
  if ((code ^ other) >>> 8 !== 0) return offsetOf(code) + 1;
  return (code & 0xff00) === 0 ? -1 : offsetOf(code) + 2;
}
