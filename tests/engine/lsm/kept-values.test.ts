import { expect, test } from 'vitest';
import { copyOf, equalBytes } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { MemoryFiles } from '../../../engine/env/files-memory.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import type { Scan } from '../../../engine/lsm/scan.ts';
import { Store } from '../../../engine/lsm/store.ts';

const KEYS = 3000;
const keyOf = (number: number) => Uint8Array.of(number >> 8, number & 0xff);

/** Tables of values from nothing to more than a block, with merges above them. */
function filled(random: Random): Store {
  const options = { blockCacheBytes: 40_000, compaction: 'none' } as const;
  const store = Store.open({ files: new MemoryFiles(), ...options });
  const batch = new Batch();
  for (let i = 0; i < KEYS; i++) {
    const size = random.pick([0, 8, 100, 100, 100, 1500, 5000]);
    batch.put(keyOf(i), i % 5 === 0 ? random.bytes(8) : random.bytes(size));
  }
  store.write(batch, 'none');
  store.flush();
  batch.clear();
  for (let i = 0; i < KEYS; i += 5) batch.merge(keyOf(i), 'add', random.bytes(8));
  store.write(batch, 'none');
  store.flush();
  return store;
}

// A cache that is full reads blocks into the memory of those that it dropped.
test('a returned value never changes, however many blocks are read afterward', {
  tags: 'extended',
}, () => {
  const random = new Random(7);
  const store = filled(random);
  const kept: { readonly value: Uint8Array; readonly was: Uint8Array }[] = [];
  const keep = (value: Uint8Array) => kept.push({ value, was: copyOf(value) });
  const expected = Array.from({ length: KEYS }, (_, i) => copyOf(store.get(keyOf(i))!));
  let scan: Scan | undefined;
  for (let i = 0; i < 20_000; i++) {
    const number = random.below(KEYS);
    const value = store.get(keyOf(number))!;
    expect(equalBytes(value, expected[number]!)).toBe(true);
    keep(value);
    if (i % 50 === 0) {
      scan?.close();
      scan = store.scan({ gte: keyOf(number) });
    }
    if (scan?.next()) keep(scan.value);
    if (kept.length > 500) kept.splice(random.below(400), 100);
    if (i % 100 === 0) expect(kept.every(({ value, was }) => equalBytes(value, was))).toBe(true);
  }
  scan?.close();
  expect(store.stats().blockCache.evictions).toBeGreaterThan(5000);
});

test.each([false, true])("other operations preserve a scan's entry (reverse: %s)", (reverse) => {
  const random = new Random(8);
  const store = Store.open({ files: new MemoryFiles(), blockCacheBytes: 10_000 });
  const put = (number: number): void => {
    const batch = new Batch();
    batch.put(keyOf(number), random.bytes(300));
    store.write(batch, 'none');
  };
  for (let i = 0; i < 100; i++) put(i);
  store.flush();
  // The first scan reads one table, and the second merges several runs.
  for (let round = 0; round < 2; round++) {
    for (const scan = store.scan({ reverse }); scan.next();) {
      const { key, value } = scan;
      const before = [key.join(), value.join()];
      put(random.below(100));
      store.get(keyOf(random.below(100)));
      for (const other = store.scan({ gte: key, limit: 3 }); other.next(););
      if (key[1] === 50) store.compactRange();
      store.work();
      expect([key.join(), value.join()]).toEqual(before);
    }
  }
});

test('snapshots can be released in any order, and more than once', () => {
  const random = new Random(9);
  const store = Store.open({ files: new MemoryFiles() });
  const all = Array.from({ length: 20 }, (_, i) => store.snapshot(i >> 1));
  const live = new Set(all);
  while (live.size > 0) {
    const snapshot = random.pick(all);
    snapshot.release();
    live.delete(snapshot);
    const oldestSnapshot = [...live][0]?.sequence;
    expect(store.stats()).toMatchObject({ snapshots: live.size, oldestSnapshot });
  }
});
