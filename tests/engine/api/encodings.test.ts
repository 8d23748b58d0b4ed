// Tuple keys, JSON values and custom codecs, on every backend.

import { describe, expect, test } from 'vitest';
import { type Codec, json, memoryFiles, open } from '../../../engine/index.ts';
import { Subspace } from '../../../engine/txn/subspace.ts';
import { pack, Versionstamp } from '../../../engine/txn/tuple.ts';
import { BACKENDS, keysOf, openWith, outcomeOf } from './backends.ts';

const INVALID = 'FERRIS_INVALID_ARGUMENT';

describe.each(BACKENDS)('%s', (backend) => {
  test('falsy JSON values are distinct from missing keys in every kind of read', async () => {
    const db = await openWith(backend, 'tuple', 'json');
    const values = [null, 0, '', false, { title: 'é', tags: [1] }];
    await db.batch(values.map((value, i) => ({ type: 'put', key: [i], value })));
    const keys = [[0], [1], [2], [3], [4], [5]];
    const expected = [...values, undefined];
    await using snapshot = await db.snapshot();
    for (const reader of [db, snapshot]) {
      expect(await Promise.all(keys.map((key) => reader.get(key)))).toEqual(expected);
      expect(await reader.getMany(keys)).toEqual(expected);
      expect(await reader.scan().all()).toEqual(values.map((value, i) => [[i], value]));
    }
    await db.transact(async (tx) => {
      expect(await tx.getMany(keys)).toEqual(expected);
      tx.put([5], null);
      expect([await tx.get([5]), await tx.has([0])]).toEqual([null, true]);
    });
  });

  test('a tuple prefix matches whole elements, and bounds are tuples', async () => {
    const db = await openWith(backend, 'tuple', 'json');
    const inside = [['a'], ['a', null], ['a', 7], ['a', 200]];
    const outside = [['a\0'], ['ab']];
    for (const key of [...outside, ...inside]) await db.put(key, 1);
    expect(await keysOf(db.scan({ prefix: ['a'] }))).toEqual(inside);
    expect(await db.transact((tx) => keysOf(tx.scan({ prefix: ['a'] })))).toEqual(inside);
    expect(await keysOf(db.scan({ gt: ['a', 7], lte: ['a', 200] }))).toEqual([['a', 200]]);
    expect(await keysOf(db.scan(new Subspace(['a']).range()))).toEqual(inside.slice(1));
    expect(await keysOf(db.scan({ prefix: ['a'], lt: ['b'] }))).toEqual(inside);
    await db.deleteRange({ prefix: ['a'] });
    expect(await keysOf(db.scan())).toEqual(outside);
    await db.transact((tx) => tx.deleteRange({ prefix: [] }));
    expect(await keysOf(db.scan())).toEqual([]);
  });

  test('a versionstamp in a tuple key is filled in at commit', async () => {
    const db = await openWith(backend, 'tuple', 'json');
    for (const n of [1, 2]) await db.transact((tx) => tx.put(['log', new Versionstamp()], n));
    const entries = await db.scan({ prefix: ['log'] }).all();
    expect(await db.getMany(entries.map(([key]) => key))).toEqual([1, 2]);
    await expect(db.put([new Versionstamp()], 1)).rejects.toThrow('only tx.put');
  });

  test('watch compares decoded values, and subscribe decodes entries', async () => {
    const db = await openWith(backend, 'tuple', json<{ n: number }>());
    await db.put(['a'], '{ "n": 1 }', { valueEncoding: 'utf8' });
    let hasChanged = false;
    const changed = db.watch(['a'], { seen: { n: 1 } }).then(() => {
      hasChanged = true;
    });
    let latest: unknown;
    const unsubscribe = db.subscribe({ prefix: ['a'] }, (entries) => {
      latest = entries;
    });
    await db.put(['ab'], { n: 0 });
    await expect.poll(() => latest).toEqual([[['a'], { n: 1 }]]);
    expect(hasChanged).toBe(false);
    await db.put(['a'], { n: 2 });
    await changed;
    await db.watch(['a'], { seen: { n: 1 } });
    await expect.poll(() => latest).toEqual([[['a'], { n: 2 }]]);
    unsubscribe();
  });

  test('subscribe accepts encodings in its range or its options', async () => {
    const db = await openWith(backend, 'tuple', 'json');
    await db.add(['visits'], 2);
    const counter = Uint8Array.of(2, 0, 0, 0, 0, 0, 0, 0);
    const prefix = pack(['visits']);
    let values: Uint8Array[] = [];
    let keys: Uint8Array[] = [];
    db.subscribe({ prefix: ['visits'], valueEncoding: 'bytes' }, (entries) => {
      values = entries.map(([, value]) => value);
    });
    const encodings = { keyEncoding: 'bytes', valueEncoding: 'bytes' } as const;
    db.subscribe({ prefix }, (entries) => (keys = entries.map(([key]) => key)), encodings);
    await expect.poll(() => [keys, values]).toEqual([[prefix], [counter]]);
    const subscribe = () => db.subscribe({}, () => {}, { valueEncoding: 'hex' as never });
    expect(await outcomeOf(subscribe)).toBe(INVALID);
  });

  test('getSync works only if the store runs in this thread', async () => {
    const db = await openWith(backend, 'tuple', 'json');
    await db.put([1], 0);
    await using snapshot = await db.snapshot();
    await db.put([1], 'new');
    const read = () => [db.getSync([1]), snapshot.getSync([1]), db.getSync([2])];
    const expected = backend === 'local' ? ['new', 0, undefined] : 'FERRIS_UNSUPPORTED';
    expect(await outcomeOf(read)).toEqual(expected);
  });
});

test('input that an encoding would change is rejected, and nothing is written', async () => {
  const db = await openWith('local', 'tuple', 'json');
  const cycle: unknown[] = [];
  cycle.push(cycle);
  const values = [undefined, 1n, cycle, Number.NaN, new Map(), new Uint8Array(1), () => 1];
  for (const value of [...values, Promise.resolve(1)])
    expect(await outcomeOf(() => db.put([1], value as never))).toBe(INVALID);
  for (const key of ['text', [undefined], [{}], ['\ud800'], cycle])
    expect(await outcomeOf(() => db.put(key as never, 1))).toBe(INVALID);
  expect(await db.scan().all()).toEqual([]);
  for (const keyEncoding of ['json', 'hex', 'toString', {}, json])
    expect(await outcomeOf(() => open({ files: memoryFiles(), keyEncoding } as never))).toBe(
      INVALID,
    );
});

test('a value that is not JSON fails the read with its key, and remains readable', async () => {
  const db = await openWith('local', 'utf8', 'json');
  await db.add('visits', 2);
  await db.put('stock', 5);
  const message = /FERRIS_INVALID_ARGUMENT.*"visits".*getNumber/s;
  await expect(db.get('visits')).rejects.toThrow(message);
  await expect(db.scan().all()).rejects.toThrow(message);
  await expect(db.transact((tx) => tx.get('visits'))).rejects.toThrow(message);
  expect(await db.getNumber('visits')).toBe(2n);
  expect(await db.get('visits', { valueEncoding: 'bytes' })).toHaveLength(8);
  await expect(db.getNumber('stock')).rejects.toThrow('not a counter');
});

test('a codec may reuse its buffer, modify its input and throw', async () => {
  const buffer = new Uint8Array(1);
  const cause = new RangeError('not a byte');
  const byte: Codec<number> = {
    encode(value) {
      if (value > 255) throw cause;
      return buffer.fill(value);
    },
    decode(bytes) {
      const value = bytes[0] as number;
      bytes.fill(99);
      return value;
    },
  };
  const db = await openWith('local', byte, byte);
  await db.put(1, 10);
  await db.transact(async (tx) => {
    tx.put(2, 20);
    expect(() => tx.put(3, 300)).toThrow('not a byte');
    expect([await tx.get(2), await tx.get(2)]).toEqual([20, 20]);
  });
  expect([db.getSync(1), db.getSync(1), ...(await db.getMany([1, 2]))]).toEqual([10, 10, 10, 20]);
  expect(await db.scan({ gte: 1, lt: 2 }).all()).toEqual([[1, 10]]);
  await expect(db.put(300, 1)).rejects.toMatchObject({ code: INVALID, cause });
});

test('getSync returns a copy, and fails once the database is closed', async () => {
  const db = await openWith('local', 'bytes', 'bytes');
  await db.put('a', 'x');
  db.getSync('a')?.fill(0);
  expect(db.getSync('a', { encoding: 'utf8' })).toBe('x');
  await db.close();
  expect(await outcomeOf(() => db.getSync('a'))).toBe('FERRIS_CLOSED');
});
