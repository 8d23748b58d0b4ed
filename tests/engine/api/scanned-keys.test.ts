// A decoded key identifies its entry, and looks like an ordinary array.

import { deepStrictEqual } from 'node:assert';
import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { concatBytes } from '../../../engine/base/bytes.ts';
import { json, Subspace, tuple } from '../../../engine/index.ts';
import type { TupleItem } from '../../../engine/txn/tuple.ts';
import { sampleSize } from '../../support/tiers.ts';
import { BACKENDS, keysOf, openWith } from './backends.ts';

const { Double, exact, pack, unpack } = tuple;
const PRICES = [3.5, 4, 10];
const numRuns = sampleSize(2000, 100_000);

describe.each(BACKENDS)('%s', (backend) => {
  async function openPrices() {
    const db = await openWith(backend, 'tuple', 'json');
    for (const price of PRICES) await db.put(['price', new Double(price)], 0);
    return db;
  }

  test('putting and deleting scanned keys affects their entries', async () => {
    const db = await openPrices();
    for await (const [key] of db.scan()) await db.put(key, 1);
    expect(await db.scan().all()).toStrictEqual(PRICES.map((price) => [['price', price], 1]));
    for await (const [key] of db.scan()) await db.delete(key);
    expect(await db.scan().all()).toEqual([]);
  });

  test('keys from a subscription and from a transaction identify their entries', async () => {
    const db = await openPrices();
    const entries = await new Promise<[TupleItem[], unknown][]>((resolve) =>
      db.subscribe({}, resolve),
    );
    expect(await db.getMany(entries.map(([key]) => key))).toEqual([0, 0, 0]);
    await db.transact(async (tx) => {
      tx.put(['price', new Double(7)], 0);
      for await (const [key] of tx.scan()) tx.delete(key);
    });
    expect(await db.scan().all()).toEqual([]);
  });

  test('the last key of a page is the bound of the next', async () => {
    const db = await openPrices();
    const prices: unknown[] = [];
    let gt: TupleItem[] | undefined;
    for (let page = 0; page <= PRICES.length; page++) {
      gt = (await db.scan({ prefix: ['price'], gt, limit: 1 }).all())[0]?.[0];
      prices.push(gt?.[1]);
    }
    expect(prices).toEqual([...PRICES, undefined]);
  });
});

test('a decoded key compares, prints and serializes as a plain array', () => {
  const key = unpack(pack(['price', new Double(4), [new Double(0)]]));
  const plain = ['price', 4, [0]];
  deepStrictEqual(key, plain);
  deepStrictEqual(structuredClone(key), plain);
  expect([JSON.stringify(key), inspect(key)]).toEqual([JSON.stringify(plain), inspect(plain)]);
});

test('a modified or copied key packs like any other array, unless it is made exact', () => {
  const decoded = () => unpack(pack(['price', new Double(4), 7]));
  const changes: ((key: TupleItem[]) => unknown)[] = [
    (key) => key.pop(),
    (key) => key.push(1),
    (key) => key.reverse(),
    (key) => key.fill(5, 1, 2),
    (key) => key.fill(8, 2),
  ];
  for (const change of changes) {
    const key = decoded();
    change(key);
    expect(pack(key)).toEqual(pack(structuredClone(key)));
  }
  expect(pack([...decoded()])).toEqual(pack(['price', 4, 7]));
  expect(exact(decoded())).toStrictEqual(['price', new Double(4), 7]);
});

const element = fc.letrec<{ any: TupleItem }>((tie) => ({
  any: fc.oneof(
    fc.constantFrom(null, true, new Double(-0), Number.NaN, 2 ** 53, '\0', '\ufffd'),
    fc.maxSafeInteger(),
    fc.double().map((value) => value + 0),
    fc.oneof(fc.integer(), fc.double()).map((value) => new Double(value)),
    fc.bigInt(),
    fc.string({ unit: 'binary' }),
    fc.uint8Array(),
    fc.array(tie('any'), { maxLength: 3 }),
  ),
})).any;

/** Elements that other writers can produce: floats, any NaN, padded integers and invalid text. */
const byte = fc.constantFrom(0, 1, 0x7f, 0x80, 0xf8, 0xff);
const foreign = fc
  .constantFrom(
    ...[
      [0x20, 4],
      [0x21, 8],
      [0x15, 1],
      [0x12, 2],
      [0x1c, 8],
      [0x1d, 0, 0],
    ],
    ...[
      [0x1d, 8, 8],
      [0x1d, 9, 9],
      [0x0b, 8, 0xf7],
      [0x0b, 9, 0xf6],
    ],
  )
  .chain(([code, length, ...head]) =>
    fc
      .array(byte, { minLength: length!, maxLength: length! })
      .map((body) => Uint8Array.of(code!, ...head, ...body)),
  );
const text = fc.array(fc.integer({ min: 1, max: 255 })).map((body) => Uint8Array.of(2, ...body, 0));
const nested = foreign.map((bytes) => Uint8Array.of(5, 0, 0xff, ...bytes, 0));
const packed = element.map((item) => pack([item]));

test('every decoded key packs to the same bytes, and so does each part of its exact form', async () => {
  const space = new Subspace(['space']);
  const parts = fc.array(fc.oneof(packed, foreign, text, nested), { maxLength: 4 });
  const roundTrip = fc.property(parts, (elements) => {
    const key = concatBytes(...elements);
    expect(pack(unpack(key)).toHex()).toBe(key.toHex());
    expect(exact(unpack(key)).map((item) => pack([item]).toHex())).toEqual(
      elements.map((bytes) => bytes.toHex()),
    );
    const inSpace = concatBytes(space.prefix, key);
    expect(space.pack(space.unpack(inSpace)).toHex()).toBe(inSpace.toHex());
  });
  await fc.assert(roundTrip, { numRuns, seed: 1 });
});

test('a key that is stored as a tuple value identifies its entry', async () => {
  const db = await openWith('local', 'tuple', 'tuple');
  await db.put([new Double(4)], ['found']);
  await db.put(['index'], [new Double(4)]);
  expect(await db.get((await db.get(['index']))!)).toEqual(['found']);
});

test('scanned JSON keys identify their entries', async () => {
  const db = await openWith('local', json<unknown>(), 'json');
  for (const key of await fc.sample(fc.jsonValue(), { numRuns: 200, seed: 1 }))
    await db.put(key, 0);
  for (const key of await keysOf(db.scan())) await db.delete(key);
  expect(await db.scan().all()).toEqual([]);
});

test('a Date in a key is rejected with a remedy', async () => {
  const db = await openWith('local', 'tuple', 'json');
  await expect(db.put(['day', new Date()] as never, 1)).rejects.toThrow(
    /FERRIS_INVALID_ARGUMENT.*Date.*getTime/,
  );
});
