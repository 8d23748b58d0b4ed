// The reclaimer and the housekeeper free dead entries, and leave everything else alone.

import { expect, test } from 'vitest';
import { utf8 } from '../../../engine/base/bytes.ts';
import { MemoryFiles } from '../../../engine/env/files-memory.ts';
import { FaultyFiles } from '../../../engine/env/simulated/files-faulty.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { Housekeeper } from '../../../engine/lsm/compaction/housekeeper.ts';
import { Reclaimer } from '../../../engine/lsm/compaction/reclaimer.ts';
import { rewriteAlone } from '../../../engine/lsm/compaction/survey.ts';
import { Store } from '../../../engine/lsm/store.ts';

const KEYS = 400;
const VALUE = new Uint8Array(1_000);
const DATA_BYTES = KEYS * VALUE.length;
const SIZES = { memtableBytes: 16_384, tableBytes: 16_384, levelBytes: 32_768, levelFanout: 4 };

const keyOf = (index: number) => utf8(`${1_000 + index}`);

class Fixture {
  readonly files = new MemoryFiles();
  nowMs = 0;
  store = this.open();

  open(): Store {
    return Store.open({ ...SIZES, files: this.files, clock: { nowMs: () => this.nowMs } });
  }

  write(fill: (batch: Batch) => void): void {
    const batch = new Batch();
    fill(batch);
    this.store.write(batch);
    while (this.store.work());
  }

  forEachKey(fill: (batch: Batch, key: Uint8Array) => void): void {
    for (let i = 0; i < KEYS; i++) this.write((batch) => fill(batch, keyOf((i * 7) % KEYS)));
  }

  /** Runs the reclaimer until it is idle, and returns the size of all tables. */
  reclaim(reclaimer = new Reclaimer(this.store)): number {
    for (let steps = 0; reclaimer.step(); steps++) {
      expect(steps).toBeLessThan(1_000);
      while (this.store.work());
    }
    const { tables } = this.store.parts().runs.current;
    return tables.reduce((sum, { record }) => sum + record.sizeBytes, 0);
  }
}

function filled(): Fixture {
  const fixture = new Fixture();
  fixture.forEachKey((batch, key) => batch.put(key, VALUE));
  return fixture;
}

test('live data is not rewritten', () => {
  const fixture = filled();
  const { compactions, flushes } = fixture.store.stats();
  fixture.reclaim();
  expect(fixture.store.stats()).toMatchObject({ compactions, flushes });
});

test.each([0.25, 1])(
  'a range delete of %f of the keys is reclaimed after a restart',
  { tags: 'extended' },
  (share) => {
    const fixture = filled();
    const before = fixture.reclaim();
    fixture.write((batch) => batch.deleteRange(keyOf(0), keyOf(KEYS * share)));
    fixture.store.close();
    fixture.store = fixture.open();
    expect(fixture.reclaim()).toBeLessThan(before * (1 - share) + DATA_BYTES / 10);
    for (let i = 0; i < KEYS; i++)
      expect(fixture.store.get(keyOf(i)) === undefined).toBe(i < KEYS * share);
  },
);

test('point deletes are reclaimed', () => {
  const fixture = filled();
  fixture.forEachKey((batch, key) => batch.delete(key));
  expect(fixture.reclaim()).toBeLessThan(DATA_BYTES / 10);
});

test('expired values are reclaimed', () => {
  const fixture = new Fixture();
  const reclaimer = new Reclaimer(fixture.store);
  fixture.forEachKey((batch, key) => batch.putExpiring(key, VALUE, 100));
  expect(fixture.reclaim(reclaimer)).toBeGreaterThan(DATA_BYTES * 0.9);
  fixture.nowMs = 200;
  expect(fixture.reclaim(reclaimer)).toBeLessThan(DATA_BYTES / 10);
});

test('data that a snapshot can read is reclaimed once the snapshot is released', {
  tags: 'extended',
}, () => {
  const fixture = filled();
  const reclaimer = new Reclaimer(fixture.store);
  const snapshot = fixture.store.snapshot();
  fixture.write((batch) => batch.deleteRange(keyOf(0), keyOf(KEYS)));
  fixture.store.compactRange();
  expect(fixture.reclaim(reclaimer)).toBeGreaterThan(DATA_BYTES);
  expect(fixture.store.get(keyOf(1), snapshot)).toEqual(VALUE);
  snapshot.release();
  expect(fixture.reclaim(reclaimer)).toBeLessThan(DATA_BYTES / 10);
});

/** Returns a store with default sizes whose one table spans the keys of the tests. */
function spanned(): Fixture {
  const fixture = new Fixture();
  fixture.store.setOptions({ memtableBytes: 4 << 20, tableBytes: 4 << 20, levelBytes: 16 << 20 });
  fixture.write((batch) => batch.put(utf8('0'), VALUE).put(utf8('z'), VALUE));
  fixture.store.compactRange();
  while (fixture.store.work());
  return fixture;
}

function keepHouse({ store }: Fixture, housekeeper: Housekeeper): void {
  while (housekeeper.busy) {
    housekeeper.step();
    while (store.work());
  }
}

test.each(['point', 'range'])('%s tombstones that delete nothing are reclaimed', (kind) => {
  const fixture = spanned();
  const before = fixture.reclaim();
  fixture.store.setOptions({ memtableBytes: 1 << 16 });
  fixture.write((batch) => {
    for (let i = 0; i < KEYS; i++)
      if (kind === 'point') batch.delete(keyOf(i));
      else batch.deleteRange(keyOf(i), keyOf(i + 1));
  });
  fixture.store.flush();
  expect(fixture.reclaim()).toBe(before);
});

test('one large deleted value is found among many small ones', () => {
  const fixture = spanned();
  fixture.forEachKey((batch, key) => batch.put(key, VALUE));
  fixture.write((batch) => batch.put(keyOf(3), new Uint8Array(2 << 20)));
  fixture.store.flush();
  fixture.write((batch) => batch.delete(keyOf(3)));
  expect(fixture.reclaim()).toBeLessThan(2 * DATA_BYTES);
});

test('a memtable is flushed once its entries have expired, and then the rounds end', () => {
  const fixture = spanned();
  const reclaimer = new Reclaimer(fixture.store);
  fixture.forEachKey((batch, key) => batch.putExpiring(key, VALUE, 100));
  const before = fixture.reclaim(reclaimer);
  expect([fixture.store.stats().memtableEntries, reclaimer.quietMs]).toEqual([KEYS, 100]);
  fixture.nowMs = 100;
  expect(fixture.reclaim(reclaimer)).toBeLessThan(before + DATA_BYTES / 10);
  expect([fixture.store.stats().memtableEntries, reclaimer.quietMs]).toEqual([0, Infinity]);
});

test("with compaction 'none', nothing is rewritten", { tags: 'extended' }, () => {
  const fixture = filled();
  const { store } = fixture;
  store.setOptions({ compaction: 'none' });
  const { compactions } = store.stats();
  fixture.forEachKey((batch, key) => batch.putExpiring(key, VALUE, 100));
  fixture.nowMs = 100;
  keepHouse(fixture, new Housekeeper(store));
  fixture.reclaim();
  expect(store.stats()).toMatchObject({ compactions });
});

test('a survey leaves no table open', () => {
  const fixture = filled();
  fixture.store.close();
  fixture.store = fixture.open();
  fixture.reclaim();
  expect(fixture.store.stats().tableCache).toMatchObject({ awake: 0 });
});

test('a table keeps an entry that only a write in the memtable hides', () => {
  const { store } = spanned();
  const tables = () => store.parts().manifest.version.tables;
  store.write(new Batch().delete(utf8('z')), 'none');
  store.requestCompaction(rewriteAlone(store, tables()[0]!.number));
  while (store.work());
  expect(tables()).toMatchObject([{ entries: 2 }]);
});

test('a flush that drops every entry still runs in slices', () => {
  const { store } = new Fixture();
  const batch = new Batch();
  for (let i = 0; i < 10_000; i++) batch.delete(keyOf(i));
  store.write(batch);
  store.parts().flusher.startFlush();
  expect(store.work(100)).toBe(true);
});

test.each([false, true])(
  'polling removes scattered tombstones (reverse: %s)',
  { tags: 'extended' },
  (reverse) => {
    const fixture = spanned();
    const { store } = fixture;
    const housekeeper = new Housekeeper(store);
    fixture.write((batch) => {
      for (let i = 0; i < 5_000; i++) {
        batch.put(keyOf(i), keyOf(i));
        if (i % 50 > 0) batch.delete(keyOf(i)); // too few in a row for an empty span
      }
    });
    const entries = () =>
      store
        .parts()
        .manifest.version.tables.reduce(
          (sum, table) => sum + table.entries,
          store.stats().memtableEntries,
        );
    const counts = Array.from({ length: 60 }, () => {
      for (const scan = store.scan({ reverse }); scan.next(););
      keepHouse(fixture, housekeeper);
      return entries();
    });
    expect([counts[2], counts.at(-1)]).toEqual([9902, 102]);
  },
);

test('a long manifest is replaced while the store stays open', { tags: 'extended' }, () => {
  const fixture = new Fixture();
  const { store, files } = fixture;
  const housekeeper = new Housekeeper(store);
  for (let i = 0; i < 100; i++) {
    fixture.write((batch) => batch.put(VALUE, keyOf(i)));
    store.flush();
    keepHouse(fixture, housekeeper);
  }
  const manifests = files.list().filter((name) => name.endsWith('.man'));
  expect(manifests).toHaveLength(1);
  expect(files.open(manifests[0]!).size).toBeLessThan(64 << 10);
  store.close();
  expect(fixture.open().get(VALUE)).toEqual(keyOf(99));
});

test.each([0, 1])('deleting every other key is noticed (from key %i)', (first) => {
  const fixture = spanned();
  fixture.forEachKey((batch, key) => batch.put(key, VALUE));
  fixture.store.flush();
  fixture.store.setOptions({ memtableBytes: 1 << 16 });
  fixture.write((batch) => {
    for (let i = first; i < KEYS; i += 2) batch.delete(keyOf(i));
  });
  expect(fixture.reclaim()).toBeLessThan(DATA_BYTES * 0.6);
});

test('an empty memtable is not flushed, however small its limit', () => {
  const fixture = spanned();
  fixture.store.setOptions({ memtableBytes: 256 });
  const { flushes } = fixture.store.stats();
  fixture.reclaim();
  expect(fixture.store.stats()).toMatchObject({ flushes });
});

test('while changes are retained, a small gain causes no flush', () => {
  const fixture = spanned();
  fixture.store.setOptions({ memtableBytes: SIZES.memtableBytes });
  fixture.store.changeLog.retain({ bytesMax: 1 << 20, ageMsMax: 1000 });
  fixture.write((batch) => batch.deleteRange(utf8('0'), utf8('zz')));
  const { flushes } = fixture.store.stats();
  fixture.reclaim();
  expect(fixture.store.stats()).toMatchObject({ flushes });
});

test('a dead table with a corrupt block is tried only once', () => {
  const files = new FaultyFiles();
  let nowMs = 0;
  const store = Store.open({ files, clock: { nowMs: () => nowMs } });
  for (let i = 0; i < KEYS; i++) store.write(new Batch().putExpiring(keyOf(i), VALUE, 1));
  store.flush();
  files.rot(files.list().find((name) => name.endsWith('.sst'))!, 100, 0);
  nowMs = 1;
  const reclaimer = new Reclaimer(store);
  while (!store.workDue && reclaimer.step());
  expect(() => store.work()).toThrow('FERRIS_CORRUPTION');
  reclaimer.retry();
  while (reclaimer.step()) expect(store.workDue).toBe(false);
});
