// The checks that detect the removal of an open OPFS database. tests/engine/api/site-data uses real browsers.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Presence } from '../../../engine/env/opfs/presence.ts';

const REMOVED = { code: 'FERRIS_IO', place: { removed: true } };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Returns a `Presence` whose lookups the test completes. */
function watched() {
  const lookups: ((exists: boolean) => void)[] = [];
  const onRemoved = vi.fn();
  const presence = new Presence(() => new Promise((resolve) => lookups.push(resolve)), onRemoved);
  const finish = async (index: number, exists: boolean) => {
    await vi.advanceTimersByTimeAsync(0);
    lookups[index]!(exists);
    await vi.advanceTimersByTimeAsync(0);
  };
  return { presence, lookups, onRemoved, finish };
}

test('calls share a lookup only if it starts after them', async () => {
  const { presence, lookups, onRemoved, finish } = watched();
  const early = [presence.confirm(), presence.confirm()];
  await vi.advanceTimersByTimeAsync(0);
  const late = presence.confirm();
  await finish(0, true);
  await Promise.all(early);
  await finish(1, false);
  await expect(late).rejects.toMatchObject(REMOVED);
  await expect(presence.confirm(true)).rejects.toMatchObject(REMOVED);
  expect([lookups.length, onRemoved.mock.calls.length]).toEqual([2, 1]);
});

test('a result is reused only on request, and only briefly', async () => {
  const { presence, finish } = watched();
  presence.confirm(true);
  await finish(0, true);
  expect(presence.confirm(true)).toBeUndefined();
  expect(presence.confirm()).toBeDefined();
  vi.advanceTimersByTime(5);
  expect(presence.confirm(true)).toBeDefined();
});

test('a failed refresh ends the reuse at once, although no call waits for it', async () => {
  const { presence, finish } = watched();
  presence.confirm(true);
  await finish(0, true);
  vi.advanceTimersByTime(3);
  expect(presence.confirm(true)).toBeUndefined();
  await finish(1, false);
  await expect(presence.confirm(true)).rejects.toMatchObject(REMOVED);
});

test.each(['before', 'after'])(
  'a refresh that a long task has delayed confirms no write %s it returns',
  async (when) => {
    const { presence, finish } = watched();
    presence.confirm(true);
    await finish(0, true);
    vi.advanceTimersByTime(3);
    presence.confirm(true);
    await vi.advanceTimersByTimeAsync(100);
    if (when === 'after') await finish(1, true);
    const confirmed = presence.confirm(true);
    if (when === 'before') await finish(1, true);
    await finish(2, false);
    await expect(confirmed).rejects.toMatchObject(REMOVED);
  },
);

test('an idle database is checked until it is closed', async () => {
  const { presence, onRemoved, finish } = watched();
  vi.advanceTimersByTime(1000);
  await finish(0, false);
  expect(onRemoved).toHaveBeenCalledWith(expect.objectContaining(REMOVED));
  await presence.close();
  expect(vi.getTimerCount()).toBe(0);
});
