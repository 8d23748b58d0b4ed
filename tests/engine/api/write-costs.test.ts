// The browser calls, timers and event-loop ticks that a write takes on a simulated OPFS. They
// determine its speed in a browser, which bench/ measures.

import { afterEach, expect, test, vi } from 'vitest';
import { Database } from '../../../engine/api/database.ts';
import { openLocal } from '../../../engine/api/local/open-local.ts';
import { later } from '../../../engine/api/scheduling.ts';
import { opfsFiles } from '../../../engine/env/opfs/files-opfs.ts';
import { Disk } from '../env/opfs-disk.ts';

const WRITES = 100;

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Opens a database whose log exists and is preallocated. Only `clock` advances the time. */
async function opened(sync: 'none' | 'full') {
  const disk = new Disk();
  const { directory } = disk;
  const lookUp = vi.spyOn(directory, 'getFileHandle');
  const inside = (found: unknown) => ({ getDirectoryHandle: async () => found });
  const getDirectory = async () => inside(inside(directory));
  vi.stubGlobal('navigator', { storage: { getDirectory } });
  // The check of an idle database would add a lookup on a slow machine.
  vi.spyOn(globalThis, 'setInterval').mockReturnValue(undefined as never);
  const clock = { nowMs: Math.ceil(performance.now()) };
  vi.spyOn(performance, 'now').mockImplementation(() => clock.nowMs);
  const db = new Database(await openLocal(opfsFiles('costs'), { sync }), 'utf8');
  for (let i = 0; i < 10; i++) await db.put('key', 'value', { sync: 'full' });
  await new Promise<void>(later);

  async function costOf(write: () => Promise<unknown>) {
    const ticks = vi.spyOn(globalThis, 'setImmediate');
    // A replaced `setTimeout` would be taken for a fake timer.
    const timers = vi.spyOn(globalThis, 'clearTimeout');
    const before = { calls: (disk.callsLeft = 1e6), flushes: disk.flushes };
    lookUp.mockClear();
    for (let i = 0; i < WRITES; i++) await write();
    const flushes = disk.flushes - before.flushes;
    return {
      writes: before.calls - disk.callsLeft - flushes,
      flushes,
      lookups: lookUp.mock.calls.length,
      ticks: ticks.mock.calls.length,
      timers: timers.mock.calls.length,
    };
  }
  return { db, clock, lookUp, costOf };
}

test('an unsynced put makes one browser call, and a run of them shares its ticks', async () => {
  const { db, costOf } = await opened('none');
  const cost = await costOf(() => db.put('key', 'value'));
  expect(cost).toEqual({ writes: WRITES, flushes: 0, lookups: 0, ticks: 2, timers: 0 });
  await db.close();
});

test('a durable put takes one write, one flush, one lookup and one tick', async () => {
  const { db, costOf } = await opened('full');
  const cost = await costOf(() => db.put('key', 'value'));
  const each = { writes: WRITES, flushes: WRITES, lookups: WRITES, ticks: WRITES };
  expect(cost).toEqual({ ...each, timers: 0 });
  await db.close();
});

test('a read-modify-write transaction takes one write and one tick, and sets no timer', async () => {
  const { db, costOf } = await opened('none');
  const { ticks, ...cost } = await costOf(() =>
    db.transact(async (tx) => tx.put('key', `${await tx.get('key')}.`)),
  );
  expect(cost).toEqual({ writes: WRITES, flushes: 0, lookups: 0, timers: 0 });
  expect(ticks).toBeLessThanOrEqual(WRITES + 2); // every 64th read checks whether a yield is due
  await db.close();
});

test('an unsynced put waits for a lookup only once the previous result has expired', async () => {
  const { db, clock, lookUp } = await opened('none');
  const { promise: lookup, resolve: finishLookup } = Promise.withResolvers<void>();
  lookUp.mockClear().mockReturnValueOnce(lookup as never);
  clock.nowMs += 3;
  await db.put('key', 'value');
  expect(lookUp).toHaveBeenCalledOnce();

  clock.nowMs += 2;
  const onWritten = vi.fn();
  const written = db.put('key', 'value').then(onWritten);
  await new Promise((resolve) => setTimeout(resolve));
  expect(onWritten).not.toHaveBeenCalled();
  finishLookup();
  await written;
  expect(lookUp).toHaveBeenCalledOnce();
  await db.close();
});
