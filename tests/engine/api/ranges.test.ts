// Ranges that combine a prefix with bounds, and bounds that follow the extensions of a tuple.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { compareBytes, sharedPrefixBytes } from '../../../engine/base/bytes.ts';
import { Subspace, tuple } from '../../../engine/index.ts';
import { BACKENDS, keysOf, openWith } from './backends.ts';

const BYTES = [0, 1, 0xff];
const KEYS = BYTES.flatMap((a) => [[a], ...BYTES.map((b) => [a, b])]).map((key) =>
  Uint8Array.from(key),
);
const key = fc.constantFrom(new Uint8Array(0), ...KEYS);
const bound = (...names: string[]) =>
  fc.oneof(fc.constant({}), ...names.map((name) => key.map((bytes) => ({ [name]: bytes }))));
const range = fc
  .tuple(key, bound('gt', 'gte'), bound('lt', 'lte'))
  .map(([prefix, lower, upper]): Record<string, Uint8Array> => ({ prefix, ...lower, ...upper }));
const RANGES = await fc.sample(range, { numRuns: 60, seed: 1 });

function isInside(key: Uint8Array, { prefix, gt, gte, lt, lte }: Record<string, Uint8Array>) {
  if (sharedPrefixBytes(key, prefix!) < prefix!.length) return false;
  if ((gt && compareBytes(key, gt) <= 0) || (gte && compareBytes(key, gte) < 0)) return false;
  return !((lt && compareBytes(key, lt) >= 0) || (lte && compareBytes(key, lte) > 0));
}

describe.each(BACKENDS)('%s', (backend) => {
  test('a prefix and bounds select their intersection in every method', {
    tags: 'extended',
  }, async () => {
    const db = await openWith(backend, 'bytes', 'utf8');
    const fill = () => db.batch(KEYS.map((key) => ({ type: 'put', key, value: '' })));
    for (const range of RANGES) {
      const inside = KEYS.filter((key) => isInside(key, range));
      const outside = KEYS.filter((key) => !isInside(key, range));
      await fill();
      expect(await keysOf(db.scan(range))).toEqual(inside);
      expect(await keysOf(db.scan({ ...range, reverse: true }))).toEqual(inside.toReversed());
      let unsubscribe = () => {};
      const first = await new Promise((resolve) => (unsubscribe = db.subscribe(range, resolve)));
      unsubscribe();
      expect(first).toEqual(inside.map((key) => [key, '']));
      await db.deleteRange(range);
      expect(await keysOf(db.scan())).toEqual(outside);
      await fill();
      await db.transact(async (tx) => {
        expect(await keysOf(tx.scan(range))).toEqual(inside);
        tx.addReadConflict(range);
        tx.addWriteConflict(range);
        tx.deleteRange(range);
        tx.delete('absent');
      });
      expect(await keysOf(db.scan())).toEqual(outside);
    }
  });
});

test('after() follows the extensions of a tuple, whereas the tuple precedes them', async () => {
  const db = await openWith('local', 'tuple', 'json');
  const days = [1, 2, 3].map((day) => ['day', day, 'id']);
  for (const key of [...days, ['day\0']]) await db.put(key, 0);
  const prefix = ['day'];
  expect(await keysOf(db.scan({ prefix, lte: ['day', 2] }))).toEqual(days.slice(0, 1));
  expect(await keysOf(db.scan({ prefix, gt: ['day', 1] }))).toEqual(days);
  expect(await keysOf(db.scan({ lt: tuple.after(['day', 2]) }))).toEqual(days.slice(0, 2));
  const gt = new Subspace(prefix).after([1]);
  expect(await keysOf(db.scan({ prefix, gt }))).toEqual(days.slice(1));
});
