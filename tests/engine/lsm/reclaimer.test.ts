// The reclaimer frees dead entries in an idle store, and leaves everything else alone.

import { expect, test } from 'vitest';
import { utf8 } from '../../../engine/base/bytes.ts';
import { MemoryFiles } from '../../../engine/env/files-memory.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { Reclaimer } from '../../../engine/lsm/compaction/reclaimer.ts';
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

test.each([0.25, 1])('a range delete of %f of the keys is reclaimed after a restart', (share) => {
  const fixture = filled();
  const before = fixture.reclaim();
  fixture.write((batch) => batch.deleteRange(keyOf(0), keyOf(KEYS * share)));
  fixture.store.close();
  fixture.store = fixture.open();
  expect(fixture.reclaim()).toBeLessThan(before * (1 - share) + DATA_BYTES / 10);
  for (let i = 0; i < KEYS; i++)
    expect(fixture.store.get(keyOf(i)) === undefined).toBe(i < KEYS * share);
});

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

test('data that a snapshot can read is reclaimed once the snapshot is released', () => {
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
