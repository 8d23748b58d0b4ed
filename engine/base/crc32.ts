// CRC32, the checksum of Ethernet, gzip and PNG: polynomial 0x04c11db7, reflected.
//
// A byte at a time the loop waits for each table lookup before the next can start.
// Slicing by sixteen looks up sixteen bytes in sixteen tables and joins the results, so
// the lookups overlap (Kounavis and Berry of Intel had it by four and by eight in 2005).
// `npm run bench` measures it; the tables take 16 KiB.
//
// A platform that has a CRC32 of its own may lend it (Node does): its instructions for
// carry-less multiplication do 4 KiB in half the time or less, but each call costs more.

import { copyBytes } from './bytes.ts';
import { u32At } from './little-endian.ts';

const POLYNOMIAL_REFLECTED = 0xedb88320;
const SLICES = 16;

const tables = new Int32Array(256 * SLICES);

for (let byte = 0; byte < 256; byte++) {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL_REFLECTED : crc >>> 1;
  tables[byte] = crc;
}
for (let i = 256; i < 256 * SLICES; i++) {
  const before = tables[i - 256] as number;
  tables[i] = (before >>> 8) ^ (tables[before & 0xff] as number);
}

/** Bytes are copied here to be read four at a time: that costs less than making a view of them. */
const piece = new Uint8Array(4096);
const words = new DataView(piece.buffer);
/** Fewer are read where they are. */
const COPIED_BYTES_MIN = 96;

/** The platform's own: the CRC32 of `bytes`, going on from that of what comes before. */
type PlatformCrc32 = (bytes: Uint8Array, seed: number) => number;

/** Below this the platform's call costs more than it saves. */
const PLATFORM_BYTES_MIN = 1024;

let platformCrc32: PlatformCrc32 | undefined;

/** From now on long ranges are left to the platform's own CRC32; undefined: to none. */
export function lendCrc32(platform: PlatformCrc32 | undefined): void {
  platformCrc32 = platform;
}

/**
 * CRC32 of `bytes[start, end)` as an unsigned 32-bit number.
 * `seed` is the CRC32 of what comes before: `crc32(b, 0, b.length, crc32(a))` is that of a then b.
 */
export function crc32(bytes: Uint8Array, start = 0, end = bytes.length, seed = 0): number {
  const length = end - start;
  if (length >= PLATFORM_BYTES_MIN && platformCrc32 !== undefined)
    return platformCrc32(length === bytes.length ? bytes : bytes.subarray(start, end), seed >>> 0);
  let crc = ~seed;
  let at = start;
  while (end - at >= COPIED_BYTES_MIN) {
    const count = Math.min(end - at, piece.length);
    copyBytes(bytes, at, at + count, piece, 0);
    const sliced = count - (count % SLICES);
    crc = ofPiece(crc, sliced);
    at += sliced;
  }
  return ~ofFew(crc, bytes, at, end) >>> 0;
}

function ofFew(before: number, bytes: Uint8Array, start: number, end: number): number {
  let crc = before;
  let at = start;
  for (; at + 8 <= end; at += 8)
    crc = ofWord(u32At(bytes, at + 4) | 0, 0) ^ ofWord(u32At(bytes, at) ^ crc, 0x400);
  for (; at < end; at++)
    crc = (crc >>> 8) ^ (tables[(crc ^ (bytes[at] as number)) & 0xff] as number);
  return crc;
}

function ofPiece(before: number, count: number): number {
  let crc = before;
  for (let at = 0; at < count; at += SLICES) {
    crc =
      ofWord(words.getInt32(at + 12, true), 0) ^
      ofWord(words.getInt32(at + 8, true), 0x400) ^
      ofWord(words.getInt32(at + 4, true), 0x800) ^
      ofWord(words.getInt32(at, true) ^ crc, 0xc00);
  }
  return crc;
}

/** Looks four bytes up in the four tables from `first` on. */
function ofWord(word: number, first: number): number {
  return (
    (tables[first + 0x300 + (word & 0xff)] as number) ^
    (tables[first + 0x200 + ((word >>> 8) & 0xff)] as number) ^
    (tables[first + 0x100 + ((word >>> 16) & 0xff)] as number) ^
    (tables[first + (word >>> 24)] as number)
  );
}
