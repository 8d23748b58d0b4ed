// Scans over long runs of keys hidden by range deletes. Results match a sorted map, and the scan
// skips the deleted keys without reading them.

import { expect, test } from 'vitest';
import { text, utf8 } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { MemoryFiles } from '../../../engine/env/files-memory.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import type { ScanRange } from '../../../engine/lsm/scan.ts';
import { Store } from '../../../engine/lsm/store.ts';
import { Model, type Operation } from '../../../engine/sim/store-model.ts';
import { encode, select } from './model/compare.ts';

const SEEDS = Number(process.env['MODEL_RUNS'] ?? 30);
const KEYS = 400;
const keyOf = (n: number) => utf8(String(n).padStart(4, '0'));

function operation(random: Random): Operation {
  const key = keyOf(random.below(KEYS));
  if (random.chance(1, 12)) {
    const from = random.below(KEYS);
    return { do: 'delete range', from: keyOf(from), to: keyOf(from + random.below(KEYS)) };
  }
  if (random.chance(1, 8)) return { do: 'delete', key };
  if (random.chance(1, 8)) return { do: 'merge', key, operator: 'add', operand: Uint8Array.of(1) };
  return { do: 'put', key, value: utf8(String(random.below(1000))) };
}

function rangeOf(random: Random): ScanRange {
  const from = random.below(KEYS);
  return {
    ...(random.chance(1, 2) && { gte: keyOf(from) }),
    ...(random.chance(1, 2) && { lt: keyOf(from + random.below(KEYS)) }),
    ...(random.chance(1, 2) && { reverse: true }),
    ...(random.chance(1, 4) && { limit: random.below(20) }),
  };
}

test('random range deletes, over all runs and as of any snapshot', { tags: 'extended' }, () => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const random = new Random(seed);
    const store = Store.open({
      files: new MemoryFiles(),
      memtableBytes: random.pick([1 << 10, 1 << 14, 1 << 20]),
      tableBytes: 2048,
      levelBytes: 4096,
      blockBytes: 256,
    });
    const model = new Model();
    const moments = [{ snapshot: store.snapshot(), model: model.copy() }];
    for (let step = 0; step < 60; step++) {
      const batch = new Batch();
      for (let i = random.below(40); i >= 0; i--) {
        const next = operation(random);
        encode(batch, next);
        model.apply(next);
      }
      store.write(batch, 'none');
      if (random.chance(1, 8)) moments.push({ snapshot: store.snapshot(), model: model.copy() });
      if (random.chance(1, 15)) store.flush();
      if (random.chance(1, 15)) store.compactRange();
      while (random.chance(3, 4) && store.work());
      const moment = random.pick(moments);
      const now = random.chance(1, 2);
      const range = rangeOf(random);
      const scan = store.scan(range, now ? undefined : moment.snapshot);
      const found: [Uint8Array, Uint8Array][] = [];
      while (scan.next()) found.push([scan.key.slice(), scan.value.slice()]);
      const expected = select((now ? model : moment.model).at(0), range);
      expect(found, `seed ${seed}, step ${step}`).toEqual(expected);
    }
    store.close();
  }
});

test.each([false, true])('a scan skips the blocks of a deleted range (reverse: %s)', (reverse) => {
  const store = Store.open({
    files: new MemoryFiles(),
    memtableBytes: 1 << 15,
    tableBytes: 1 << 14,
  });
  for (let from = 0; from < 9000; from += 500) {
    const batch = new Batch();
    for (let i = from; i < from + 500; i++) batch.put(keyOf(i), utf8('value '.repeat(5)));
    store.write(batch, 'none');
  }
  store.compactRange();
  while (store.work());
  expect(store.stats().tables).toBeGreaterThan(10);
  const deleted = new Batch();
  deleted.deleteRange(keyOf(100), keyOf(8900));
  store.write(deleted, 'none');
  const blocksRead = () => {
    const { hits, misses } = store.stats().blockCache;
    return hits + misses;
  };
  const before = blocksRead();
  const scan = store.scan({ gte: keyOf(99), lte: keyOf(8900), reverse });
  const found: string[] = [];
  while (scan.next()) found.push(text(scan.key));
  expect(found).toEqual(reverse ? ['8900', '0099'] : ['0099', '8900']);
  expect(blocksRead() - before).toBeLessThan(10);
  store.close();
});
