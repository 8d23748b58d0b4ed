// Handles and arguments behind the proxies of reactive frameworks.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ClusterDatabase } from '../../../engine/api/cluster/cluster-database.ts';
import { json, memoryFiles, SimulatedCluster, Subspace, tuple } from '../../../engine/index.ts';
import { FerrisLevel } from '../../../engine/level.ts';
import { dumpSql, sqlDatabase } from '../../../engine/sql/index.ts';
import { BACKENDS, keysOf, openWith } from './backends.ts';

/** Vue and Svelte wrap at most the objects with these tags. */
function isWrapped(value: unknown): value is object {
  return /Object]|Array]/.test(Object.prototype.toString.call(value).replace('Uint8Array', ''));
}

/** Wraps `value` and everything that is read from it, within the invariants of a proxy. */
function reactive<T>(value: T): T {
  if (!isWrapped(value)) return value;
  return new Proxy(value, { get: (...read) => reactive(Reflect.get(...read)) });
}

const proxy = <T extends object>(value: T): T => new Proxy(value, {});

describe.each(BACKENDS)('%s', (backend) => {
  test('a database, snapshot, scan and transaction work behind a proxy', async () => {
    const db = proxy(await openWith(backend, 'tuple', 'json'));
    await db.put([1], 'a');
    await db.transact(async (given) => {
      const tx = proxy(given);
      tx.put([2], (await tx.get([1]))!);
      tx.put([3, new tuple.Versionstamp()], 0);
      tx.deleteRange({ prefix: [4] });
      tx.add([5]);
      tx.delete([5]);
      tx.onCommit(() => {});
      expect(await keysOf(proxy(tx.snapshot).scan({ lt: [3] }))).toEqual([[1], [2]]);
    });
    await using snapshot = proxy(await db.snapshot());
    for (const reader of [db, snapshot]) {
      expect(await reader.getMany([[1], [2]])).toEqual(['a', 'a']);
      expect([await reader.has([1]), await reader.getNumber([5])]).toEqual([true, undefined]);
      const scan = proxy(reader.scan());
      expect(await Array.fromAsync(scan)).toEqual(await scan.all());
      expect(await Array.fromAsync(scan.pages())).toHaveLength(1);
    }
  });

  test('keys, values, ranges and options can be reactive', async () => {
    const db = await openWith(backend, 'tuple', reactive(json()));
    const key = reactive(['price', new tuple.Double(4), [Uint8Array.of(1)]]);
    await db.put(key, reactive({ tags: ['a'] }), reactive({ sync: 'full' }));
    const entries = reactive(await db.scan(reactive({ prefix: ['price'], limit: 1 })).all());
    expect(entries).toEqual([[['price', 4, [Uint8Array.of(1)]], { tags: ['a'] }]]);
    await db.batch(reactive([{ type: 'delete', key: entries[0]![0] }]));
    expect(await db.scan(reactive(new Subspace(['price'])).range()).all()).toEqual([]);
    await db.put([1], 5);
    await expect(db.getNumber([1])).rejects.toThrow('not a counter');
    if (backend !== 'cluster') await db.setOptions(reactive({ codec: ['none', 'none'] }));
  });
});

test('no method of a database reads a private field of its proxy', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue(undefined); // about the arguments
  onTestFinished(() => warn.mockRestore());
  const cluster = new ClusterDatabase(
    'utf8',
    () => Promise.reject(new Error('unreachable')),
    async () => {},
  );
  const simulated = new SimulatedCluster({ seed: 1 });
  const failures: string[] = [];
  for (const handle of [await openWith('local', 'utf8', 'utf8'), cluster, simulated]) {
    const types = [Object.getPrototypeOf(handle)];
    if (handle === cluster) types.push(Object.getPrototypeOf(types[0]));
    const wrapped = proxy(handle) as unknown as Record<string, unknown>;
    for (const name of types.flatMap((type) => Object.getOwnPropertyNames(type)))
      try {
        const member = wrapped[name];
        const options = name === 'watch' ? { seen: 'other' } : undefined;
        if (typeof member === 'function') await member.call(wrapped, 'utf8', options);
      } catch (error) {
        if (/private|Receiver must/i.test(String(error))) failures.push(name);
      }
  }
  expect(failures).toEqual([]);
});

test('SQL works with proxies of its database, interface and transaction', async () => {
  const db = proxy(await openWith('local', 'bytes', 'bytes'));
  const sql = proxy(sqlDatabase(db, reactive({ subspace: new Subspace(['shop']) })));
  await sql`CREATE TABLE t (n INTEGER PRIMARY KEY)`;
  await db.transact((tx) => sql.in(proxy(tx)).query('INSERT INTO t VALUES (?)', reactive([7])));
  expect((await Array.fromAsync(dumpSql(sql))).join('')).toContain('(7)');
});

test('Vue does not wrap any handle', async () => {
  const db = await openWith('local', 'bytes', 'bytes');
  const level = new FerrisLevel(memoryFiles());
  onTestFinished(() => level.close());
  const deferred = level.iterator();
  await level.open();
  const sublevel = level.sublevel('a').sublevel('b');
  await sublevel.open();
  const handles = {
    db,
    snapshot: await db.snapshot(),
    scan: db.scan(),
    iterator: db.scan()[Symbol.asyncIterator](),
    tx: await db.transact((tx) => tx),
    ...{ level, deferred, sublevel, keys: sublevel.keys(), values: level.values() },
    ...{ batch: level.batch(), levelSnapshot: level.snapshot() },
  };
  expect(Object.entries(handles).flatMap(([name, one]) => (isWrapped(one) ? name : []))).toEqual(
    [],
  );
});
