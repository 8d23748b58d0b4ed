// The database API on a cluster, apart from transactions (see tests/engine/conformance/transactions.ts).
// Import, export and backup work as on a local database, and unsupported calls are rejected.

import { expect, test, vi } from 'vitest';
import {
  type Database,
  memoryFiles,
  open,
  restore,
  SimulatedCluster,
  TICKS_PER_MS,
} from '../../../engine/index.ts';

const EMPTY = new Uint8Array(0);
const start = () => new SimulatedCluster({ seed: 3, storage: 4 }).open('utf8');

test('a cluster imports the export of a local database, and vice versa', {
  tags: 'extended',
}, async () => {
  const machine = await open({ files: memoryFiles(), encoding: 'utf8' });
  const entries = Array.from({ length: 3000 }, (_, i) => [`key ${10_000 + i}`, `value ${i}`]);
  await machine.batch(entries.map(([key, value]) => ({ type: 'put', key: key!, value: value! })));
  const cluster = start();
  expect(await cluster.import(machine.export())).toBe(3000);
  expect(await cluster.scan().all()).toEqual(entries);
  expect(await cluster.scan({ reverse: true, limit: 2 }).all()).toEqual(
    entries.toReversed().slice(0, 2),
  );
  const back = await open({ files: memoryFiles(), encoding: 'utf8' });
  expect(await back.import(cluster.export())).toBe(3000);
  expect(await back.scan().all()).toEqual(entries);
});

test('a backup captures one version under concurrent writes and restores to a local database', {
  tags: 'extended',
}, async () => {
  const cluster = start();
  const pairs = Array.from({ length: 2500 }, (_, i) => [`key ${10_000 + i}`, 'old'] as const);
  await cluster.batch(pairs.map(([key, value]) => ({ type: 'put', key, value })));
  const stamps: string[] = [];
  const stamp = (db: Database<'utf8'>) =>
    db.transact((tx) => {
      tx.put('last', 'x');
      tx.onCommit(({ versionstamp = EMPTY }) => stamps.push(versionstamp.toHex()));
    });
  await stamp(cluster);
  const pieces: Uint8Array[] = [];
  for await (const piece of cluster.backup()) {
    await cluster.deleteRange({ gte: '' });
    pieces.push(piece);
  }
  expect(await cluster.scan().all()).toEqual([]);
  const files = memoryFiles();
  await restore(pieces, files);
  const back = await open({ files, encoding: 'utf8' });
  expect(await back.scan({ prefix: 'key' }).all()).toEqual(pairs);
  await stamp(back);
  expect(stamps).toHaveLength(2);
  expect(stamps).toEqual(stamps.toSorted());
});

test('a value keeps its remaining TTL when it is copied to another database', async () => {
  const cluster = start();
  await cluster.put('short', '1', { ttlMs: 60_000 });
  await cluster.put('long', '2');
  const clock = { now: Date.now(), nowMs: () => clock.now };
  const exported = await open({ files: memoryFiles(), encoding: 'utf8', clock });
  await exported.import(cluster.export());
  const files = memoryFiles();
  await restore(cluster.backup(), files);
  const restored = await open({ files, encoding: 'utf8', clock });
  for (const db of [exported, restored]) expect(await db.get('short')).toBe('1');
  clock.now += 61_000;
  for (const db of [exported, restored])
    expect([await db.get('short'), await db.get('long')]).toEqual([undefined, '2']);
});

test('a value expires on time and wakes its watchers on an idle cluster', {
  tags: 'extended',
}, async () => {
  const cluster = new SimulatedCluster({ seed: 3, storage: 4 });
  const db = cluster.open('utf8');
  const goOn = (ms: number) => cluster.act({ do: 'run', ticks: ms * TICKS_PER_MS });
  await db.put('short', '1', { ttlMs: 20_000 });
  await db.put('long', '1', { ttlMs: 60_000 });
  await db.transact((tx) => tx.merge('long', 'max', Uint8Array.of(48))); // over something that will expire
  const woken: string[] = [];
  const watches = ['short', 'long'].map((key) => db.watch(key).then(() => woken.push(key)));
  for (let i = 0; i < 5; i++) await db.get('short'); // the watches are on their way
  goOn(18_000);
  expect([await db.get('short'), await db.get('long'), woken]).toEqual(['1', '1', []]);
  goOn(4_000);
  expect([await db.get('short'), await db.get('long'), woken]).toEqual([undefined, '1', ['short']]);
  goOn(40_000);
  await Promise.all(watches);
  expect([await db.get('long'), woken]).toEqual(['0', ['short', 'long']]);
  const version = async () => (await cluster.system()).find(({ key }) => key === '/system/version');
  const before = await version();
  goOn(60_000);
  expect(await version()).toEqual(before); // nothing is left to expire: the log stands still
});

test('a snapshot keeps its view under concurrent writes', async () => {
  const cluster = start();
  await cluster.put('a', '1');
  const before = await cluster.snapshot();
  await cluster.put('a', '2');
  await cluster.deleteRange({ gte: '' });
  expect([await before.get('a'), await cluster.get('a')]).toEqual(['1', undefined]);
  await before.release();
});

test('operations that need a local store fail with FERRIS_UNSUPPORTED', async () => {
  const cluster = start();
  for (const call of [() => cluster.flush(), () => cluster.compact()])
    await expect(call()).rejects.toMatchObject({ code: 'FERRIS_UNSUPPORTED' });
});

test('aborting a watch or closing its database leaves no timers running', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  try {
    const cluster = start();
    await cluster.put('a', '1');
    const abort = new AbortController();
    const aborted = cluster.watch('a', { signal: abort.signal });
    const closed = cluster.watch('a');
    for (let i = 0; i < 5; i++) await cluster.get('a'); // both are on their way
    await vi.advanceTimersByTimeAsync(20);
    abort.abort(new Error('enough'));
    await expect(aborted).rejects.toThrow('enough');
    expect(vi.getTimerCount()).toBe(1); // for the other one
    await Promise.all([
      expect(closed).rejects.toMatchObject({ code: 'FERRIS_CLOSED' }),
      cluster.close(),
    ]);
    await vi.advanceTimersByTimeAsync(20);
    expect(vi.getTimerCount()).toBe(0);
  } finally {
    vi.useRealTimers();
  }
});

test('a server drops old watches, so one change causes at most two notifications', {
  tags: 'extended',
}, async () => {
  let told = 0;
  const cluster = new SimulatedCluster({
    seed: 3,
    storage: 4,
    trace(event) {
      if (event.type === 'net.send' && event.name === 'changed') told++;
    },
  });
  const db = cluster.open('utf8');
  await db.put('a', '1');
  const change = db.watch('a');
  for (let i = 0; i < 5; i++) await db.get('a'); // the watch is on its way
  for (let s = 0; s < 60; s++) cluster.act({ do: 'run', ticks: 1000 * TICKS_PER_MS });
  await db.put('a', '2');
  await change;
  expect(told).toBeLessThanOrEqual(2);
});

test('a value of the maximum size is accepted, and an oversized commit is rejected', {
  tags: 'extended',
}, async () => {
  const cluster = new SimulatedCluster({ seed: 3, storage: 3 }).open('bytes');
  const value = new Uint8Array(10 << 20).fill(7);
  await cluster.put('large', value);
  expect((await cluster.get('large'))?.length).toBe(value.length);
  const both = ['a', 'b'].map((key) => ({ type: 'put' as const, key, value }));
  await expect(cluster.batch(both)).rejects.toMatchObject({ code: 'FERRIS_TOO_LARGE' });
});

test('3,000 concurrent reads finish in under a second of simulated time', {
  tags: 'extended',
}, async () => {
  const cluster = new SimulatedCluster({ seed: 3, storage: 3 });
  const db = cluster.open('utf8');
  await db.put('a', '1');
  const beganMs = cluster.world.nowMs;
  await Promise.all(Array.from({ length: 3000 }, (_, i) => db.get(`key ${i}`)));
  expect(cluster.world.nowMs - beganMs).toBeLessThan(1000);
});

test('an invalid encoding is rejected', () => {
  const cluster = new SimulatedCluster({ seed: 3, storage: 3 });
  expect(() => cluster.open('binary' as 'utf8')).toThrow("'bytes' or 'utf8'");
});
