import { expect, test } from 'vitest';
import {
  decodePoolHeader,
  encodePoolHeader,
  POOL_HEADER_BYTES,
  POOL_MARK_AT,
} from '../../../engine/env/opfs/header.ts';

const entry = { name: 'Größe/000001.wal', sequence: 7 };

test('a header survives a round trip', () => {
  const bytes = encodePoolHeader(entry);
  expect(bytes).toHaveLength(POOL_HEADER_BYTES);
  expect(decodePoolHeader(bytes, 0)).toEqual(entry);
});

test('the longest name does not overwrite the marker', () => {
  const longest = { name: '\u{1F980}'.repeat(30), sequence: 2 ** 50 };
  expect(decodePoolHeader(encodePoolHeader(longest), 5)).toEqual(longest);
});

test('one byte marks a file as deleted, regardless of the rest of the header', () => {
  const bytes = encodePoolHeader(entry);
  bytes[POOL_MARK_AT] = 1;
  expect(decodePoolHeader(bytes, 1000)).toBe('deleted');
  bytes[3] = 0;
  expect(decodePoolHeader(bytes, 1000)).toBe('deleted');
});

test('every bit flip is detected: the file is blank if it has no content, and damaged otherwise', () => {
  const end = 24 + 18;
  for (let bit = 0; bit < end * 8; bit++) {
    const bytes = encodePoolHeader(entry);
    bytes[bit >> 3]! ^= 1 << (bit & 7);
    expect(decodePoolHeader(bytes, 0), `bit ${bit}`).toBe('blank');
    expect(decodePoolHeader(bytes, 1), `bit ${bit}`).toBe('damaged');
  }
});

test('a truncated or torn header is treated as blank', () => {
  const bytes = encodePoolHeader(entry);
  for (const length of [0, 1, 23, 30, 512, 4095]) {
    expect(decodePoolHeader(bytes.subarray(0, length), 0), `${length} bytes`).toBe('blank');
  }
  const torn = new Uint8Array(POOL_HEADER_BYTES);
  torn.set(bytes.subarray(512), 512);
  expect(decodePoolHeader(torn, 0)).toBe('blank');
});
