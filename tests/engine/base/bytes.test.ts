import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  compareBytes,
  concatBytes,
  equalBytes,
  prefixEnd,
  sharedPrefixBytes,
  show,
  text,
  utf8,
} from '../../../engine/base/bytes.ts';

const bytes = fc.uint8Array({ maxLength: 12 });

test('bytes sort as in Buffer.compare, with a prefix first', async () => {
  expect(compareBytes(Uint8Array.of(0x7f), Uint8Array.of(0x80))).toBeLessThan(0);
  expect(compareBytes(Uint8Array.of(1), Uint8Array.of(1, 0))).toBeLessThan(0);
  await fc.assert(
    fc.property(bytes, bytes, (a, b) => {
      expect(Math.sign(compareBytes(a, b))).toBe(Buffer.compare(a, b));
      expect(equalBytes(a, b)).toBe(Buffer.compare(a, b) === 0);
    }),
  );
});

test('the shared prefix ends at the first difference', () => {
  expect(sharedPrefixBytes(utf8('apple'), utf8('apply'))).toBe(4);
  expect(sharedPrefixBytes(utf8('app'), utf8('apple'))).toBe(3);
  expect(sharedPrefixBytes(utf8(''), utf8('apple'))).toBe(0);
});

test('concatenation returns a new array with the parts in order', () => {
  expect(concatBytes()).toEqual(new Uint8Array(0));
  expect(concatBytes(utf8('ab'), utf8(''), utf8('c'))).toEqual(utf8('abc'));
});

test('the end of a prefix sorts after all keys with that prefix and before all later keys', async () => {
  expect(prefixEnd(utf8('ab'))).toEqual(utf8('ac'));
  expect(prefixEnd(Uint8Array.of(1, 0xff, 0xff))).toEqual(Uint8Array.of(2));
  expect(prefixEnd(Uint8Array.of(0xff, 0xff))).toBeUndefined();
  expect(prefixEnd(utf8(''))).toBeUndefined();
  const small = fc.uint8Array({ maxLength: 4 });
  await fc.assert(
    fc.property(small, bytes, (prefix, key) => {
      const end = prefixEnd(prefix);
      const isInRange =
        compareBytes(key, prefix) >= 0 && (end === undefined || compareBytes(key, end) < 0);
      const startsWith = sharedPrefixBytes(prefix, key) === prefix.length;
      expect(isInRange).toBe(startsWith);
    }),
    { numRuns: 1000 },
  );
});

test('text survives a round trip through UTF-8', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (s) => {
      expect(text(utf8(s))).toBe(s.toWellFormed());
    }),
  );
  expect(text(Uint8Array.of(0x61, 0xff))).toBe('a\uFFFD');
});

test('a byte order mark is preserved', () => {
  expect(text(utf8('\uFEFFa'))).toBe('\uFEFFa');
});

test('the printable form', () => {
  expect(show(utf8('red'))).toBe('"red"');
  expect(show(utf8(''))).toBe('""');
  expect(show(Uint8Array.of(0, 10))).toBe('0x000a');
  expect(show(utf8('x'.repeat(40)), 4)).toBe('"xxxx"... (40 bytes)');
  expect(show(utf8('é'))).toBe('0xc3a9');
});
