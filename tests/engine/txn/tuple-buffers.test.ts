// The tuple codec reuses buffers and has shortcuts for ASCII and safe integers. None of them may
// show in its results.

import { expect, test } from 'vitest';
import { Subspace } from '../../../engine/txn/subspace.ts';
import { pack, unpack } from '../../../engine/txn/tuple.ts';

test('text of any length survives a round trip, whichever character ends it', () => {
  for (let length = 0; length < 600; length++)
    for (const last of ['', '\0', 'é']) {
      const items = ['x'.repeat(length) + last, length];
      expect(unpack(pack(items))).toEqual(items);
    }
});

test('a safe integer has the same bytes as the equal bigint', () => {
  for (let bits = 0; bits <= 53; bits++)
    for (const number of [2 ** bits - 1, 2 ** bits, 1 - 2 ** bits, -(2 ** bits)])
      if (Number.isSafeInteger(number))
        expect(pack([number]).toHex()).toBe(pack([BigInt(number)]).toHex());
});

test('an item may be computed by a getter that packs another tuple', () => {
  const items = Object.defineProperty(['outer', ''], 1, { get: () => pack(['inner']) });
  expect(unpack(pack(items))).toEqual(['outer', pack(['inner'])]);
});

test.each([3, 100])('%i unpacked bytes do not share memory with a Buffer', (length) => {
  const space = new Subspace(['files']);
  const bytes = new Uint8Array(length).fill(7);
  const key = Buffer.from(space.pack([bytes]));
  const unpacked = [unpack(key), space.unpack(key)];
  key.fill(0);
  expect(unpacked).toEqual([['files', bytes], [bytes]]);
});
