// `db.subscribe` on every backend.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Backend } from '../../../engine/api/backend.ts';
import { openLocal } from '../../../engine/api/local/open-local.ts';
import { Database, FerrisError, memoryFiles, open, Random } from '../../../engine/index.ts';
import { BACKENDS, nextTick, openEmpty } from './backends.ts';
import { POLL_OPTIONS, Subscriber, textOf } from './subscriber.ts';

/** Returns after a new subscription has seen a write, by which time older ones have seen theirs. */
async function settle(db: Database<'utf8'>): Promise<void> {
  await db.delete('~');
  const marker = new Subscriber(db, { prefix: '~' });
  await marker.sees('');
  await db.put('~', '1');
  await marker.sees('~=1');
  marker.unsubscribe();
}

async function fill(db: Database<'utf8'>, count: number, value = ''): Promise<void> {
  const keyOf = (i: number) => `k${String(i).padStart(6, '0')}`;
  await db.batch(Array.from({ length: count }, (_, i) => ({ type: 'put', key: keyOf(i), value })));
}

describe.each(BACKENDS)('%s', (backend) => {
  test('every kind of write is delivered, and nothing else is', async () => {
    const db = await openEmpty(backend);
    await db.put('b1', 'x');
    const list = new Subscriber(db, { prefix: 'b' });
    await list.sees('b1=x');
    await db.put('b1', 'x');
    await db.delete('b9');
    await db.put('c', 'outside');
    await settle(db);
    expect(list.results).toHaveLength(1);

    await db.put('b2', 'y');
    await list.sees('b1=x b2=y');
    await db.transact(async (tx) => tx.max('b2', Uint8Array.of(122)));
    await list.sees('b1=x b2=z');
    await db.delete('b1');
    await list.sees('b2=z');
    await db.deleteRange({ gte: 'a' });
    await list.sees('');
    const source = await openEmpty('local');
    await source.put('b3', 'imported');
    await db.import(source.export());
    await list.sees('b3=imported');
    expect(list.texts).toHaveLength(6);
    expect(list.errors).toEqual([]);
  });

  test.each([
    [false, 'b=1 d=1', 'a', 'a=1 b=1', 'a=1 d=1', 'd=1 f=1'],
    [true, 'f=1 d=1', 'g', 'g=1 f=1', 'g=1 d=1', 'd=1 b=1'],
  ])('a limit is refilled (reverse: %s)', async (reverse, first, added, ...later) => {
    const db = await openEmpty(backend);
    for (const key of 'bdf') await db.put(key, '1');
    const top = new Subscriber(db, { limit: 2, reverse });
    await top.sees(first);
    await db.put(added, '1');
    await top.sees(later[0]!);
    await db.delete(reverse ? 'f' : 'b');
    await top.sees(later[1]!);
    await db.put('d', '2'); // outside the keys that the previous result depended on
    await top.sees(later[1]!.replace('d=1', 'd=2'));
    await db.put('d', '1');
    await db.delete(added);
    await top.sees(later[2]!);
  });

  test('empty and inverted ranges, and a limit of 0, deliver one empty result', async () => {
    const db = await openEmpty(backend);
    const ranges = [{ gte: 'b', lt: 'b' }, { gte: 'c', lt: 'a' }, { limit: 0 }];
    const lists = ranges.map((range) => new Subscriber(db, range));
    await db.put('b', '1');
    await settle(db);
    for (const { texts, errors } of lists) expect([texts, errors]).toEqual([[''], []]);
  });

  test('concurrent transfers never change the total, and the final state arrives', async () => {
    const db = await openEmpty(backend);
    const random = new Random(29);
    const accounts = [...'abcdefgh'];
    await db.batch(accounts.map((key) => ({ type: 'put', key, value: '100' })));
    const all = new Subscriber(db, {});
    const top = new Subscriber(db, { limit: 3, reverse: true });
    const transfer = (from: string, to: string) =>
      db.transact(async (tx) => {
        const balance = Number((await tx.get(from)) ?? 0);
        const amount = Math.min(balance, 60);
        if (amount === balance) tx.delete(from);
        else tx.put(from, `${balance - amount}`);
        if (amount > 0) tx.put(to, `${Number((await tx.get(to)) ?? 0) + amount}`);
      });
    const pick = () => accounts[random.below(accounts.length)]!;
    // The writers never pause, so updates must arrive while they run.
    const write = async () => {
      while (all.results.length < 25) await transfer(pick(), pick());
    };
    await Promise.all([write(), write(), write()]);

    await all.sees(textOf(await db.scan().all()));
    await top.sees(textOf(await db.scan({ limit: 3, reverse: true }).all()));
    for (const entries of all.results)
      expect(entries.reduce((sum, [, value]) => sum + Number(value), 0)).toBe(800);
    for (const { texts } of [all, top])
      expect(texts.filter((text, i) => text === texts[i - 1])).toEqual([]);
  });

  test('a listener may throw, reject, write and unsubscribe', async () => {
    const db = await openEmpty(backend);
    const list: Subscriber = new Subscriber(db, { prefix: 'n' }, (entries) => {
      const count = entries.length;
      const written = db.put(`n${count}`, '');
      if (count === 0) throw new Error('thrown');
      if (count === 2) list.unsubscribe();
      return count === 1 ? Promise.reject(new Error('rejected')) : written;
    });
    await list.sees('n0= n1=');
    await settle(db);
    expect(list.results).toHaveLength(3);
    expect(list.errors).toEqual([new Error('thrown'), new Error('rejected')]);
  });

  test('nothing is delivered after unsubscribing, aborting or closing', async () => {
    const db = await openEmpty(backend);
    const calls = vi.fn();
    const aborter = new AbortController();
    const unsubscribe = db.subscribe({}, calls, { onError: calls });
    unsubscribe();
    unsubscribe();
    db.subscribe({}, calls, { onError: calls, signal: aborter.signal });
    aborter.abort();
    db.subscribe({}, calls, { onError: calls, signal: aborter.signal });
    const idle = new Subscriber(db, { prefix: 'a' });
    await idle.sees('');
    await settle(db);
    const starting = new Subscriber(db, { limit: 5 });
    await db.close();
    const delivered = starting.results.length;
    for (let i = 0; i < 10; i++) await nextTick();
    expect(calls).not.toHaveBeenCalled();
    expect(starting.results).toHaveLength(delivered);
    expect([...idle.errors, ...starting.errors]).toEqual([]);
  });

  test('subscribing to a closed database reports an error', async () => {
    const db = await openEmpty(backend);
    await db.close();
    const { errors } = new Subscriber(db, {});
    await expect.poll(() => errors.map(String)).toEqual([expect.stringMatching('FERRIS_CLOSED')]);
  });

  test('a result that outgrows the limit ends the subscription', { tags: 'extended' }, async () => {
    const db = await openEmpty(backend);
    await fill(db, 10_000);
    const list = new Subscriber(db, {});
    await expect.poll(() => list.results[0]?.length, POLL_OPTIONS).toBe(10_000);
    await db.put('one more', '');
    await expect
      .poll(() => list.errors, POLL_OPTIONS)
      .toMatchObject([{ code: 'FERRIS_TOO_LARGE' }]);
    await new Subscriber(db, { limit: 1, reverse: true }).sees('one more=');
    expect(list.results).toHaveLength(1);
  });
});

/** Opens a local database whose backend can be spied on. */
async function openSpied() {
  const backend = await openLocal(memoryFiles(), {});
  const db = new Database(backend as Backend, 'utf8');
  onTestFinished(() => db.close());
  return { db, backend, scans: vi.spyOn(backend, 'openScan') };
}

test('a write reads only the subscriptions whose results it can change', async () => {
  const { db, backend, scans } = await openSpied();
  await db.put('top/1', '');
  const lists = Array.from({ length: 1000 }, (_, i) => new Subscriber(db, { prefix: `${i}/` }));
  const top = new Subscriber(db, { prefix: 'top/', limit: 1 });
  await expect.poll(() => scans.mock.calls.length, POLL_OPTIONS).toBe(1002);
  await db.put('top/2', '');
  await db.put('500', '');
  await db.put('500/a', '1');
  await lists[500]!.sees('500/a=1');
  expect(scans).toHaveBeenCalledTimes(1003);
  for (const list of [...lists, top]) list.unsubscribe();
  expect(backend.heldCount).toBe(0);
});

test('reading stops as soon as the byte limit is passed', { tags: 'extended' }, async () => {
  const { db, backend } = await openSpied();
  for (let i = 0; i < 20; i++) await db.put(`${i}`, new Uint8Array(1 << 20));
  const pages = vi.spyOn(backend, 'nextPage');
  const list = new Subscriber(db, {});
  await expect.poll(() => list.errors, POLL_OPTIONS).toMatchObject([{ code: 'FERRIS_TOO_LARGE' }]);
  expect(pages).toHaveBeenCalledTimes(15);
  expect(backend.heldCount).toBe(0);
});

test('unchanged entries keep their identity, and earlier results are not modified', async () => {
  const db = await openEmpty('local');
  await db.put('b', '1');
  const list = new Subscriber(db, { reverse: true }, Object.freeze);
  await list.sees('b=1');
  await db.batch([...'ac'].map((key) => ({ type: 'put', key, value: '2' })));
  await list.sees('c=2 b=1 a=2');
  expect(list.results[1]![1]).toBe(list.results[0]![0]);
  expect(list.texts[0]).toBe('b=1');
});

test('a listener that overwrites its bytes does not hide a change', async () => {
  await using db = await open({ files: memoryFiles() });
  await db.put('a', Uint8Array.of(1));
  const seen: number[] = [];
  db.subscribe({}, ([entry]) => seen.push(entry![1][0]!++));
  await expect.poll(() => seen, POLL_OPTIONS).toEqual([1]);
  await db.put('a', Uint8Array.of(2));
  await expect.poll(() => seen, POLL_OPTIONS).toEqual([1, 2]);
});

test('values expire under fake timers, also beneath a merge', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  await using db = await open({ files: memoryFiles(), encoding: 'utf8' });
  await db.put('a', '1', { ttlMs: 60_000 });
  await db.put('b', 'z', { ttlMs: 120_000 });
  await db.transact(async (tx) => tx.max('b', Uint8Array.of(121)));
  let onResult = (_text: string): void => {};
  const next = () => new Promise((resolve) => (onResult = resolve));
  db.subscribe({}, (entries) => onResult(textOf(entries)));
  expect(await next()).toBe('a=1 b=z');
  for (const expected of ['b=z', 'b=y']) {
    const result = next();
    vi.advanceTimersByTime(60_001);
    expect(await result).toBe(expected);
  }
});

test('a lost scan is retried silently, and an outage is reported once', async () => {
  const { db, scans } = await openSpied();
  const outage = new FerrisError('FERRIS_NO_QUORUM', 'down');
  scans.mockRejectedValueOnce(new FerrisError('FERRIS_CLOSED', 'the owner changed'));
  scans.mockRejectedValueOnce(outage).mockRejectedValueOnce(outage);
  const list = new Subscriber(db, {});
  await list.sees('');
  expect(list.errors).toEqual([outage]);
});

test('without onError, errors are printed', async () => {
  const { db, backend, scans } = await openSpied();
  const printed = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => printed.mockRestore());
  const damage = new FerrisError('FERRIS_CORRUPTION', 'damaged');
  scans.mockRejectedValueOnce(damage);
  db.subscribe({}, () => {});
  await expect.poll(() => printed.mock.calls, POLL_OPTIONS).toEqual([[expect.any(String), damage]]);
  expect(backend.heldCount).toBe(0);
});

test('invalid arguments throw at once', async () => {
  const db = await openEmpty('local');
  const calls = [
    () => db.subscribe({}, undefined as never),
    () => db.subscribe({ limit: -1 }, () => {}),
    () => db.subscribe({ prefix: 'a', gte: 'a', gt: 'a' }, () => {}),
    () => db.subscribe({}, () => {}, { onError: 'log' as never }),
    () => db.subscribe({}, () => {}, { signal: {} as never }),
  ];
  for (const call of calls) expect(call).toThrow('FERRIS_INVALID_ARGUMENT');
});

test.each(BACKENDS)(
  'the first result is not delivered after close was called (%s)',
  async (backend) => {
    const db = await openEmpty(backend);
    const listener = vi.fn();
    db.subscribe({}, listener, { onError: listener });
    await db.close();
    await nextTick();
    expect(listener).not.toHaveBeenCalled();
  },
);
