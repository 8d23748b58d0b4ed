// CRC32, the checksum of Ethernet, gzip and PNG: polynomial 0x04c11db7, reflected.
//
// A byte-at-a-time loop must wait for each table lookup before it can start the next. Slicing-by-16
// looks up 16 bytes in 16 tables and combines the results, so the lookups overlap (Kounavis and
// Berry of Intel described slicing-by-4 and slicing-by-8 in 2005). The tables take 16 KiB, and `npm
// run bench` measures the throughput.
//
// A platform can supply a native CRC32, as Node does. Its carry-less multiplication instructions
// process 4 KiB in half the time or less, but each call has more overhead.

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

/** Input is copied here to be read as 32-bit words, which is cheaper than creating a view. */
const scratch = new Uint8Array(4096);
const words = new DataView(scratch.buffer);
/** Shorter input is read in place. */
const COPIED_BYTES_MIN = 96;

/** A native CRC32 of `bytes`. `seed` is the CRC32 of the preceding data. */
type PlatformCrc32 = (bytes: Uint8Array, seed: number) => number;

/** Below this length, the overhead of a native call outweighs its speed. */
const PLATFORM_BYTES_MIN = 1024;

let platformCrc32: PlatformCrc32 | undefined;

/** Sets the native CRC32 that is used for long inputs. Pass undefined to use none. */
export function setNativeCrc32(platform: PlatformCrc32 | undefined): void {
  platformCrc32 = platform;
}

/**
 * Returns the CRC32 of `bytes[start, end)` as an unsigned 32-bit integer. `seed` is the CRC32 of
 * the preceding data, so `crc32(b, 0, b.length, crc32(a))` is the CRC32 of `a` followed by `b`.
 */
export function crc32(bytes: Uint8Array, start = 0, end = bytes.length, seed = 0): number {
  const length = end - start;
  if (length >= PLATFORM_BYTES_MIN && platformCrc32 !== undefined)
    return platformCrc32(length === bytes.length ? bytes : bytes.subarray(start, end), seed >>> 0);
  let crc = ~seed;
  let at = start;
  while (end - at >= COPIED_BYTES_MIN) {
    const count = Math.min(end - at, scratch.length);
    copyBytes(bytes, at, at + count, scratch, 0);
    const sliced = count - (count % SLICES);
    crc = crcOfScratch(crc, sliced);
    at += sliced;
  }
  return ~crcInPlace(crc, bytes, at, end) >>> 0;
}

function crcInPlace(before: number, bytes: Uint8Array, start: number, end: number): number {
  let crc = before;
  let at = start;
  for (; at + 8 <= end; at += 8)
    crc = ofWord(u32At(bytes, at + 4) | 0, 0) ^ ofWord(u32At(bytes, at) ^ crc, 0x400);
  for (; at < end; at++)
    crc = (crc >>> 8) ^ (tables[(crc ^ (bytes[at] as number)) & 0xff] as number);
  return crc;
}

function crcOfScratch(before: number, count: number): number {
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

/** Looks up the four bytes of `word` in the four tables that start at index `first`. */
function ofWord(word: number, first: number): number {
  return (
    (tables[first + 0x300 + (word & 0xff)] as number) ^
    (tables[first + 0x200 + ((word >>> 8) & 0xff)] as number) ^
    (tables[first + 0x100 + ((word >>> 16) & 0xff)] as number) ^
    (tables[first + (word >>> 24)] as number)
  );
}
