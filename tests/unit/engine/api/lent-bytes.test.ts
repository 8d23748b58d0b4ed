// Every API that accepts bytes copies what it keeps and never modifies its input, so the caller may
// reuse the memory as soon as the call returns. This matters in Node, where `Buffer.slice` shares
// memory.

import { expect, test } from 'vitest';
import { open } from '../../../../engine/api/open.ts';
import { text, utf8 } from '../../../../engine/base/bytes.ts';
import { MemoryFiles, memoryFiles } from '../../../../engine/env/files-memory.ts';
import { FerrisLevel } from '../../../../engine/level.ts';
import type { ScanRange } from '../../../../engine/lsm/scan.ts';
import { BTree } from '../../../../engine/teaching/btree/tree.ts';
import { HashTable } from '../../../../engine/teaching/hash/hash-table.ts';
import { expectUnchanged, Lender } from '../../../lent-bytes.ts';

const KEYS = ['a', 'ab', 'abc', 'b', 'c', 'd'];
const RANGES: readonly ScanRange[] = [
  { prefix: utf8('ab') },
  { gte: utf8('ab'), lt: utf8('c') },
  { gt: utf8('ab'), lte: utf8('c') },
  { gt: utf8('a'), reverse: true },
];
const FOUND = ['ab abc', 'ab abc b', 'abc b c', 'd c b abc ab'];

const lender = new Lender();

async function filled() {
  const db = await open({ files: memoryFiles(), encoding: 'utf8' });
  await Promise.all(KEYS.map((key) => lender.during((l) => db.put(l.lend(key), l.lend(key)))));
  return db;
}

test('a database copies keys, values and bounds at call time', async () => {
  await using db = await filled();
  expect(await db.scan().all()).toEqual(KEYS.map((key) => [key, key]));
  expect(await lender.during((l) => db.get(l.lend('ab')))).toBe('ab');
  expect(await lender.during((l) => db.has(l.lend('ab')))).toBe(true);
  expect(await lender.during((l) => db.getMany([l.lend('b'), l.lend('x')]))).toEqual([
    'b',
    undefined,
  ]);
  for (const [i, range] of RANGES.entries()) {
    const scan = lender.during((l) => db.scan(l.lendAll(range)));
    expect((await scan.all()).map(([key]) => key).join(' ')).toBe(FOUND[i]);
  }
  await lender.during((l) => db.delete(l.lend('d')));
  await lender.during((l) => db.merge(l.lend('n'), 'add', l.lend('\x01')));
  await lender.during((l) => db.deleteRange({ prefix: l.lend('ab') }));
  await lender.during((l) => db.compact({ prefix: l.lend('a') }));
  expect((await db.scan().all()).map(([key]) => key).join(' ')).toBe('a b c n');
});

test('transactions and watches copy their keys', async () => {
  await using db = await filled();
  const found = await db.transact(async (tx) => {
    const reads = [
      lender.during((l) => tx.get(l.lend('ab'))),
      lender.during((l) => tx.getMany([l.lend('b')])),
      lender.during((l) => tx.scan({ gt: l.lend('c') }).all()),
    ];
    lender.during((l) => tx.put(l.lend('x'), l.lend('1')));
    return Promise.all(reads);
  });
  expect(found).toEqual(['ab', ['b'], [['d', 'd']]]);
  let isChanged = false;
  const watch = lender
    .during((l) => db.watch(l.lend('x')))
    .then(() => {
      isChanged = true;
    });
  await db.put('y', '1');
  expect(isChanged).toBe(false);
  await db.put('x', '2');
  await watch;
});

test('a prefix is not modified', async () => {
  await using db = await filled();
  expectUnchanged(utf8('ab'), (prefix) => db.scan({ prefix }));
  expectUnchanged(utf8('x'), (prefix) => db.deleteRange({ prefix }));
  expectUnchanged(utf8('ab'), (prefix) => db.export({ prefix }));
});

test('an export copies its range, and an import accepts reused chunk buffers', async () => {
  await using db = await filled();
  await using copy = await open({ files: memoryFiles(), encoding: 'utf8' });
  const stream = lender.during((l) => db.export({ prefix: l.lend('ab') }));
  async function* pieces() {
    const piece = Buffer.alloc(7); // a file that is read into the same Buffer again and again
    for await (const chunk of stream)
      for (let at = 0; at < chunk.length; at += piece.length) {
        const end = Math.min(at + piece.length, chunk.length);
        piece.set(chunk.subarray(at, end));
        yield piece.subarray(0, end - at);
      }
  }
  expect(await copy.import(pieces())).toBe(2);
  expect(await copy.scan().all()).toEqual([
    ['ab', 'ab'],
    ['abc', 'abc'],
  ]);
});

test("a merge function may return its operand's memory or a reused buffer", async () => {
  const scratch = Buffer.alloc(8);
  const merge = (key: Uint8Array, base: Uint8Array | undefined, operand: Uint8Array) => {
    if (text(key) === 'operand')
      return Buffer.from(operand.buffer, operand.byteOffset, operand.length);
    const length = (base?.length ?? 0) + operand.length;
    const before = base?.slice() ?? [];
    scratch.set(operand); // in front of what was there
    scratch.set(before, operand.length);
    return scratch.subarray(0, length);
  };
  await using db = await open({ files: memoryFiles(), merge });
  await db.merge('operand', 'own', 'x');
  (await db.get('operand'))?.fill(0);
  for (const [, value] of await db.scan().all()) value.fill(0);
  expect(await db.get('operand', { encoding: 'utf8' })).toBe('x');
  for (const key of ['p', 'q'])
    for (const part of ['1', '2', key]) await db.merge(key, 'own', part);
  expect(await db.getMany(['p', 'q'], { encoding: 'utf8' })).toEqual(['p21', 'q21']);
  await db.compact();
  expect(await db.getMany(['p', 'q'], { encoding: 'utf8' })).toEqual(['p21', 'q21']);
});

test('the Level API copies keys, values, bounds and seek targets', async () => {
  await using db = new FerrisLevel<Buffer, Buffer>(memoryFiles(), {
    keyEncoding: 'buffer',
    valueEncoding: 'buffer',
  });
  await db.open();
  await Promise.all(KEYS.map((key) => lender.during((l) => db.put(l.lend(key), l.lend(key)))));
  const named = (entries: [Buffer, Buffer][]) => entries.map(([key]) => String(key)).join(' ');
  for (const [i, range] of RANGES.entries()) {
    if (range.prefix !== undefined) continue; // Level has none
    const { limit: _, prefix: __, ...bounds } = range;
    const iterator = lender.during((l) => db.iterator(l.lendAll(bounds) as object));
    expect(named(await iterator.all())).toBe(FOUND[i]);
  }
  const iterator = db.iterator();
  lender.during((l) => iterator.seek(l.lend('c')));
  expect(named(await iterator.all())).toBe('c d');
  const snapshot = db.snapshot();
  expect(String(await lender.during((l) => db.get(l.lend('b'), { snapshot })))).toBe('b');
  expect(await lender.during((l) => db.has(l.lend('b'), { snapshot }))).toBe(true);
  const both = await lender.during((l) => db.getMany([l.lend('b'), l.lend('c')], { snapshot }));
  expect(both.map(String)).toEqual(['b', 'c']);
  await snapshot.close();
  await lender.during((l) => db.clear({ gte: l.lend('ab'), limit: 2 }));
  await lender.during((l) => db.clear({ gt: l.lend('c') }));
  expect(named(await db.iterator().all())).toBe('a b c');
});

test('a B-tree copies its input', () => {
  const tree = BTree.open({ files: new MemoryFiles(), pageBytes: 256 });
  for (const key of KEYS) lender.during((l) => tree.write([[l.lend(key), l.lend(key)]]));
  expect(text(lender.during((l) => tree.get(l.lend('ab'))) as Uint8Array)).toBe('ab');
  const found: string[] = [];
  const scan = lender.during((l) => tree.scan({ start: l.lend('ab'), end: l.lend('c') }));
  for (; scan.valid; scan.next()) found.push(`${text(scan.key)}=${text(scan.value)}`);
  expect(found.join(' ')).toBe('ab=ab abc=abc b=b');
  lender.during((l) => tree.write([[l.lend('a'), undefined]]));
  expect(tree.get(utf8('a'))).toBeUndefined();
  tree.close();
});

test('a hash table copies its input, and so do its events', () => {
  const told: unknown[] = [];
  const table = new HashTable({ trace: (event) => told.push(event) });
  for (const key of KEYS) lender.during((l) => table.put(l.lend(key), l.lend(key)));
  for (const key of KEYS) expect(text(table.get(utf8(key)) as Uint8Array)).toBe(key);
  expect(told).toContainEqual(expect.objectContaining({ type: 'hash.put', key: utf8('ab') }));
  expect(lender.during((l) => table.delete(l.lend('ab')))).toBe(true);
});
