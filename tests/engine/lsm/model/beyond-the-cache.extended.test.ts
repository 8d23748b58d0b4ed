// Compares a store several times the size of its cache with a map. The stores in the other model
// tests are too small for the cache to keep outlines.

import { expect, test } from 'vitest';
import { text, utf8 } from '../../../../engine/base/bytes.ts';
import { Random } from '../../../../engine/base/random.ts';
import { MemoryFiles } from '../../../../engine/env/files-memory.ts';
import { Batch } from '../../../../engine/lsm/batch.ts';
import { Store } from '../../../../engine/lsm/store.ts';

const KEYS = 30_000;
const CACHE_BYTES = 1 << 20;

test.each([1, 2])('gets are correct as tables are opened and evicted, seed %i', (seed) => {
  const random = new Random(seed);
  const sizes = { memtableBytes: 1 << 18, tableBytes: 1 << 18, levelBytes: 1 << 20 };
  const memory = { blockCacheBytes: CACHE_BYTES, openTablesMax: 16 };
  const store = Store.open({ files: new MemoryFiles(), ...sizes, ...memory });
  const model = new Map<string, string>();
  const draw = () => `user/${random.below(KEYS)}`;
  const write = (count: number) => {
    const batch = new Batch();
    for (let i = 0; i < count; i++) {
      const [put, gone] = [draw(), draw()];
      const value = `${put} ${store.lastSequence}`.padEnd(random.below(300));
      batch.put(utf8(put), utf8(value));
      model.set(put, value);
      if (i % 10 === 0 && model.delete(gone)) batch.delete(utf8(gone));
    }
    store.write(batch);
    while (store.workDue) store.work();
  };
  for (let i = 0; i < 40; i++) write(1000);
  const then = { snapshot: store.snapshot(), model: new Map(model) };
  for (let round = 0; round < 10; round++) {
    write(1000);
    for (const moment of [then, { snapshot: undefined, model }]) {
      const keys = Array.from({ length: 2000 }, draw);
      const values = keys.map((key) => store.get(utf8(key), moment.snapshot));
      expect(values.map((value) => value && text(value))).toEqual(
        keys.map((key) => moment.model.get(key)),
      );
    }
    expect(store.stats().blockCache.bytes).toBeLessThanOrEqual(CACHE_BYTES);
  }
  const { blockCache, tableCache } = store.stats();
  expect(blockCache.evictions).toBeLessThan(blockCache.misses / 2); // the others read sections
  expect(tableCache.sleeps).toBeGreaterThan(0);
  store.close();
});
