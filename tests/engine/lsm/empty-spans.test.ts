// Scans seek past the deleted and expired keys that earlier scans have stepped over, and still
// return what the reference model does.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { text, utf8 } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { MemoryFiles } from '../../../engine/env/files-memory.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { EmptySpans } from '../../../engine/lsm/empty-spans.ts';
import { Ingest } from '../../../engine/lsm/ingest.ts';
import type { StoreOptions } from '../../../engine/lsm/options.ts';
import type { Scan, ScanRange } from '../../../engine/lsm/scan.ts';
import type { ReadPoint } from '../../../engine/lsm/snapshots.ts';
import { Store } from '../../../engine/lsm/store.ts';
import { type Entry, Model, type Operation } from '../../../engine/sim/store-model.ts';
import { countMemtableSteps } from '../../support/memtable-steps.ts';
import { sampleSize } from '../../support/tiers.ts';
import { encode, select, textOf } from './model/compare.ts';

const VALUE = utf8('job');
const keyOf = (n: number) => utf8(String(n).padStart(5, '0'));
const put = (n: number, expiresMs?: number): Operation => {
  return { do: 'put', key: keyOf(n), value: VALUE, expiresMs };
};
const remove = (n: number): Operation => ({ do: 'delete', key: keyOf(n) });
const merge = (n: number): Operation => {
  return { do: 'merge', key: keyOf(n), operator: 'add', operand: Uint8Array.of(1) };
};
const numbers = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => from + i);

function drain(scan: Scan): Entry[] {
  const entries: Entry[] = [];
  while (scan.next()) entries.push([scan.key.slice(), scan.value.slice()]);
  return entries;
}

/** A store and its model. */
class Fixture {
  nowMs = 0;
  readonly store: Store;
  readonly model = new Model();

  constructor(options: Partial<StoreOptions> = {}) {
    const clock = { nowMs: () => this.nowMs };
    this.store = Store.open({ files: new MemoryFiles(), clock, sync: 'none', ...options });
    onTestFinished(() => this.store.close());
  }

  write(operations: readonly Operation[]): void {
    this.store.write(this.#batchOf(operations));
  }

  import(operations: readonly Operation[]): void {
    const ingest = new Ingest(this.store);
    ingest.add(this.#batchOf(operations).bytes);
    for (const _ of ingest.install());
  }

  keys(range: ScanRange, snapshot?: ReadPoint): number[] {
    return drain(this.store.scan(range, snapshot)).map(([key]) => Number(text(key)));
  }

  #batchOf(operations: readonly Operation[]): Batch {
    const batch = new Batch();
    for (const operation of operations) {
      encode(batch, operation);
      this.model.apply(operation);
    }
    return batch;
  }
}

describe.each([false, true])('reverse: %s', { tags: 'extended' }, (reverse) => {
  const JOBS = 2000;
  const DONE = 1000;
  /** Returns the key of a queue's nth job in the order of the scan. */
  const job = (n: number, queue = 0) => queue * JOBS + (reverse ? JOBS - 1 - n : n);
  const head = (queue = 0, limit = 1): ScanRange => {
    return { gte: keyOf(queue * JOBS), lt: keyOf((queue + 1) * JOBS), reverse, limit };
  };

  /** Returns a store with queues whose first jobs have been deleted, and scanned past. */
  function withQueues(count = 1): Fixture {
    const fixture = new Fixture();
    for (const queue of numbers(0, count)) {
      fixture.write(numbers(0, JOBS).map((n) => (n < DONE ? remove : put)(job(n, queue))));
      for (let scans = 0; scans < 8; scans++) fixture.keys(head(queue));
    }
    return fixture;
  }

  test.each([1, 5])('taking jobs from %i queues in turn takes few steps', async (count) => {
    const fixture = withQueues(count);
    const steps = await countMemtableSteps(() => {
      for (let n = DONE; n < DONE + 100; n++)
        for (const queue of numbers(0, count)) {
          expect(fixture.keys(head(queue))).toEqual([job(n, queue)]);
          fixture.write([remove(job(n, queue))]);
        }
    });
    expect(steps / (100 * count)).toBeLessThan(30);
  });

  test('jobs that arrive out of order or stay at the head take few steps', async () => {
    const fixture = withQueues();
    fixture.write([put(job(0))]);
    const steps = await countMemtableSteps(() => {
      for (let n = 0; n < 50; n++) {
        const early = job(100 + 17 * n);
        fixture.write([put(early)]);
        expect(fixture.keys(head(0, 2))).toEqual([job(0), early]);
        fixture.write([remove(early)]);
        expect(fixture.keys(head(0, 2))).toEqual([job(0), job(DONE)]);
      }
    });
    expect(steps / 100).toBeLessThan(60);
  });

  test('readers with older snapshots take few steps', async () => {
    const fixture = withQueues();
    const snapshots: ReadPoint[] = [];
    const steps = await countMemtableSteps(() => {
      for (let n = 0; n < 100; n++) {
        snapshots.push(fixture.store.snapshot());
        const older = Math.max(0, n - 20);
        expect(fixture.keys(head())).toEqual([job(DONE + n)]);
        expect(fixture.keys(head(), snapshots[older])).toEqual([job(DONE + older)]);
        fixture.write([remove(job(DONE + n))]);
      }
    });
    expect(steps / 200).toBeLessThan(30);
  });

  test('a conflict check seeks past an empty span, unless the span was written', async () => {
    const fixture = withQueues();
    const snapshot = fixture.store.snapshot();
    const [first, last] = [job(0), job(DONE)].sort((a, b) => a - b) as [number, number];
    const span = { start: keyOf(first), end: keyOf(last + 1) };
    const steps = await countMemtableSteps(() => expect(snapshot.changeIn(span)).toBeUndefined());
    expect(steps).toBeLessThan(300);
    fixture.write([remove(job(500))]);
    fixture.keys(head());
    expect(snapshot.changeIn(span)).toEqual(keyOf(job(500)));
  });

  test.each([
    ['a put', (fixture: Fixture, n: number) => fixture.write([put(n)])],
    ['a merge', (fixture: Fixture, n: number) => fixture.write([merge(n)])],
    ['an import', (fixture: Fixture, n: number) => fixture.import([put(n)])],
  ])('%s into an empty span is found', (_, write) => {
    const fixture = withQueues();
    write(fixture, job(300));
    expect(fixture.keys(head())).toEqual([job(300)]);
  });

  test.each([0, 40])('an old reader hides no newer put (over %i versions)', (versions) => {
    const fixture = new Fixture();
    fixture.write(numbers(0, JOBS).map(remove));
    fixture.write(numbers(0, versions).map(() => remove(job(300))));
    const snapshot = fixture.store.snapshot();
    fixture.write([put(job(300))]);
    expect(fixture.keys(head(), snapshot)).toEqual([]);
    expect(fixture.keys(head())).toEqual([job(300)]);
  });

  test('an open scan hides no put that its cursors have missed', () => {
    const fixture = new Fixture();
    fixture.write([put(job(0)), ...numbers(1, JOBS).map((n) => put(job(n), 10))]);
    fixture.store.flush();
    fixture.nowMs = 10;
    const scan = fixture.store.scan(head(0, 2));
    fixture.write([put(job(300))]);
    expect(drain(scan)).toHaveLength(1);
    expect(fixture.keys(head(0, 2))).toEqual([job(0), job(300)]);
  });

  test('expired keys are passed, except by a reader at an earlier time', async () => {
    const fixture = new Fixture();
    fixture.write(numbers(0, JOBS).map((n) => put(job(n), n === 300 ? 20 : 10)));
    fixture.nowMs = 20;
    for (let scans = 0; scans < 8; scans++) fixture.keys(head());
    expect(await countMemtableSteps(() => fixture.keys(head()))).toBeLessThan(30);
    fixture.nowMs = 19;
    expect(fixture.keys(head())).toEqual([job(300)]);
  });
});

const KEYS = 900;

/** Most writes remove many neighboring keys, and the others bring back a few. */
function randomWrites(random: Random, nowMs: number): Operation[] {
  const from = random.below(KEYS);
  const some = numbers(from, Math.min(KEYS, from + random.pick([1, 1, 3, 20, 500])));
  if (random.chance(1, 6)) return some.map(remove);
  if (random.chance(1, 6)) return some.map((n) => put(n, nowMs + random.below(3)));
  if (random.chance(1, 10)) return [{ do: 'delete range', from: keyOf(from), to: keyOf(KEYS) }];
  if (random.chance(1, 10)) return numbers(0, 40).map(() => remove(from));
  return [random.pick([put, remove, remove, merge])(from)];
}

function randomRange(random: Random): ScanRange {
  return {
    ...(random.chance(1, 3) && { gte: keyOf(random.below(KEYS / 2)) }),
    ...(random.chance(1, 3) && { lt: keyOf(KEYS - random.below(KEYS / 2)) }),
    ...(random.chance(1, 2) && { reverse: true }),
    ...(random.chance(1, 2) && { limit: 1 + random.below(3) }),
  };
}

function runRandomly(seed: number): void {
  const random = new Random(seed);
  const fixture = new Fixture({ memtableBytes: random.pick([1 << 16, 1 << 20]), blockBytes: 256 });
  const { store, model } = fixture;
  const capture = () => ({ snapshot: store.snapshot(), model: model.copy() });
  const moments = [capture()];
  const pending: (() => void)[] = [];
  fixture.write(numbers(0, KEYS).map(remove));
  for (let step = 0; step < 300; step++) {
    const label = `seed ${seed}, step ${step}`;
    if (random.chance(1, 3)) fixture.write(randomWrites(random, fixture.nowMs));
    if (random.chance(1, 150)) fixture.import([put(random.below(KEYS))]);
    if (random.chance(1, 100)) store.flush();
    if (random.chance(1, 50)) while (store.work());
    if (random.chance(1, 10)) fixture.nowMs++;
    if (random.chance(1, 8)) moments.push(capture());

    const moment = random.chance(1, 2) ? random.pick(moments.slice(-4)) : undefined;
    const range = randomRange(random);
    const expected = textOf(select((moment?.model ?? model).at(fixture.nowMs), range));
    const scan = store.scan(range, moment?.snapshot);
    pending.push(() => expect(textOf(drain(scan)), label).toBe(expected));
    if (random.chance(3, 4)) for (const check of pending.splice(0)) check();

    const span = { start: range.gte ?? keyOf(0), end: range.lt };
    const conflict = moment?.snapshot.changeIn(span);
    using _ = vi.spyOn(EmptySpans.prototype, 'find').mockReturnValue(undefined);
    expect(conflict, label).toEqual(moment?.snapshot.changeIn(span));
  }
  for (const check of pending) check();
}

test('scans and conflict checks agree with the model', { tags: 'extended' }, () => {
  const seeds = sampleSize(10, 100, 'MODEL_RUNS');
  for (let seed = 1; seed <= seeds; seed++) runRandomly(seed);
});
