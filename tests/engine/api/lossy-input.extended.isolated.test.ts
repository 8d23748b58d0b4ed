// Input that an encoding cannot store faithfully is rejected.

import { runInNewContext } from 'node:vm';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { tuple } from '../../../engine/index.ts';
import { openWith, outcomeOf } from './backends.ts';

beforeEach(() => void vi.spyOn(console, 'warn').mockReturnValue(undefined));
afterEach(() => vi.restoreAllMocks());

class Secret {
  readonly #text = 'secret';
  reveal(): string {
    return this.#text;
  }
}

class Point {
  x = 1;
  get double(): number {
    return 2 * this.x;
  }
}

const LOST: Record<string, unknown> = {
  File: new File(['text'], 'a.txt'),
  'File with a field': Object.assign(new File(['text'], 'a.txt'), { path: '/a.txt' }),
  Blob: new Blob(['text']),
  Map: new Map([[1, 2]]),
  'subclass of Set': new (class extends Set {
    name = 'tags';
  })([1]),
  'proxy of a Map': new Proxy(new Map([[1, 2]]), {}),
  'Map of another realm': runInNewContext('new Map([[1, 2]])'),
  WeakMap: new WeakMap(),
  ArrayBuffer: new ArrayBuffer(1),
  DataView: new DataView(new ArrayBuffer(1)),
  RegExp: /a/,
  Error: new Error('message'),
  'Error with a field': Object.assign(new Error('message'), { code: 1 }),
  Promise: Promise.resolve(1),
  iterator: [1].values(),
  Headers: new Headers({ a: 'b' }),
  FormData: new FormData(),
  URLSearchParams: new URLSearchParams('a=b'),
  Response: new Response('text'),
  'private fields': new Secret(),
  'private and public fields': Object.assign(new Secret(), { id: 1 }),
  NaN: Number.NaN,
  Infinity: Number.POSITIVE_INFINITY,
  'invalid Date': new Date(Number.NaN),
  'typed array': Uint8Array.of(1),
  'inherited fields': Object.create({ a: 1 }),
};

test.each(Object.entries(LOST))('JSON rejects %s at any depth', async (_name, lost) => {
  const db = await openWith('local', 'tuple', 'json');
  const deep = Array.from({ length: 100 }).reduce((inner) => [inner], lost);
  const inClass = Object.assign(new Point(), { lost });
  for (const value of [lost, { a: [{ lost }] }, deep, inClass, { toJSON: () => ({ lost }) }])
    expect(await outcomeOf(() => db.put([1], value as object))).toBe('FERRIS_INVALID_ARGUMENT');
  expect(await db.scan().all()).toEqual([]);
});

test('the error names the field and the type', async () => {
  const db = await openWith('local', 'tuple', 'json');
  const put = db.transact((tx) => tx.put([1], { receipt: LOST['File'] }));
  await expect(put).rejects.toThrow(/field "receipt" \(File\); convert the value/);
});

const STORED: Record<string, unknown> = {
  'class with fields': new Point(),
  'empty class': new (class {
    run(): void {}
  })(),
  'private methods, static fields and colors': new (class Shape {
    static #count = 0;
    color = ' #fff';
    #check(): number {
      return Shape.#count;
    }
    run(): number {
      return this.#check();
    }
  })(),
  'class with a tag': new (class extends Point {
    get [Symbol.toStringTag](): string {
      return 'File';
    }
  })(),
  'subclass of EventTarget': new (class extends EventTarget {
    x = 1;
  })(),
  'Error with fields only': Object.assign(new Error(), { message: 'text' }),
  toJSON: Object.assign(new Secret(), { toJSON: () => 'text' }),
  'Date and URL': [new Date(0), new URL('https://example.com/')],
  'nested Buffer': [Buffer.of(1)],
  'another realm': runInNewContext('({ a: [{}], b: new Date(0), c: new (class { x = 1 })() })'),
  'null prototype': [Object.create(null), Object.assign(Object.create(null), { a: 1 })],
  proxy: new Proxy({ a: new Proxy([new Proxy(new Point(), {})], {}) }, {}),
  'boxed primitives': [Object(1), Object(''), Object(true)],
  'omitted fields': { a: undefined, b: () => 1 },
};

test.each(Object.entries(STORED))('JSON stores %s without a warning', async (_name, value) => {
  const db = await openWith('local', 'tuple', 'json');
  await db.put([1], value as object);
  expect(await db.get([1], { encoding: 'utf8' })).toBe(JSON.stringify(value));
  expect(console.warn).not.toHaveBeenCalled();
});

test('-0 is refused in a key, but a stored one is readable, and a value keeps it', async () => {
  const db = await openWith('local', 'tuple', 'tuple');
  await db.put([new tuple.Double(-0)], [-0]);
  for (const call of [() => db.put([-0], []), () => db.get([[-0]]), () => tuple.pack([-0])])
    expect(await outcomeOf(call)).toBe('FERRIS_INVALID_ARGUMENT');
  const [[key] = []] = await db.scan().all();
  expect(await db.get(key!)).toEqual([-0]);
});
