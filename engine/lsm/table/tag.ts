// Tags, which pack an entry's sequence number and kind into one to eight bytes.
//
// A tag is the varint of sequence * 8 + kind. That value can exceed 2^53, so the first byte is
// handled separately. It holds three bits of kind, the low four bits of the sequence number, and
// the continuation bit.
//
//    sequence 300, kind 1    300 * 8 + 1 = 0b10010_1100001    ->    e1 12

import type { EntryKind } from '../entry.ts';

/** A 53-bit sequence number needs 4 bits in the first byte and 7 in each of 7 more. */
export const TAG_BYTES_MAX = 8;

const FIRST = 16; // sequence numbers that fit in the first byte

/** Returns the size in bytes of the tag for `sequence`. */
export function tagSize(sequence: number): number {
  let size = 1;
  for (let limit = FIRST; sequence >= limit; limit *= 128) size++;
  return size;
}

/** Writes a tag at `offset`; returns the offset after it. */
export function writeTag(
  into: Uint8Array,
  offset: number,
  sequence: number,
  kind: EntryKind,
): number {
  let at = offset;
  let byte = (sequence & (FIRST - 1)) * 8 + kind; // `&` takes the low bits of any safe integer
  let rest = Math.floor(sequence / FIRST);
  while (rest > 0) {
    into[at++] = byte | 0x80;
    byte = rest & 0x7f;
    rest = Math.floor(rest / 128);
  }
  into[at++] = byte;
  return at;
}

/** Decodes a tag into an object, for cold paths. `EntryReader` decodes tags without allocating. */
export function readTag(
  bytes: Uint8Array,
  offset: number,
): { sequence: number; kind: number; size: number } {
  let byte = bytes[offset] as number;
  const kind = byte & 7;
  let sequence = (byte >>> 3) & 0xf;
  let size = 1;
  for (let scale = FIRST; byte >= 0x80; scale *= 128) {
    byte = bytes[offset + size++] as number;
    sequence += (byte & 0x7f) * scale;
  }
  return { sequence, kind, size };
}
