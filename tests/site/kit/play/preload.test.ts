// Tests how the player waits for a scenario that computes its results in a worker.

import { expect, test, vi } from 'vitest';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import { ledger } from './ledger.ts';

vi.stubGlobal('requestAnimationFrame', () => 1);
vi.stubGlobal('cancelAnimationFrame', () => {});

function pressed() {
  const work = { resolve() {}, reject(_: Error) {} };
  const promise = new Promise<void>((resolve, reject) => Object.assign(work, { resolve, reject }));
  const scenario: typeof ledger = {
    ...ledger,
    preload(_, report) {
      report('Working.');
      return promise;
    },
  };
  const player = new Player(scenario);
  player.seek(player.length);
  player.act({ do: 'write', count: 1 });
  const added = async () => {
    await Promise.allSettled([promise]);
    return player.run.history.actions.slice(ledger.script.length);
  };
  return { player, work, added };
}

test('a press shows its progress, and a later press replaces it', async () => {
  const { player, work, added } = pressed();
  expect(player.caption).toEqual(['Working.']);
  player.act({ do: 'write', count: 2 });
  work.resolve();
  expect(await added()).toEqual([{ do: 'write', count: 2 }]);
  expect(player.caption).not.toEqual(['Working.']);
});

test('starting over cancels the press', async () => {
  const { player, work, added } = pressed();
  player.reset();
  work.resolve();
  expect(await added()).toEqual([]);
  expect(player.caption).not.toEqual(['Working.']);
});

test('a failure is shown, and leaves the run unchanged', async () => {
  const { player, work, added } = pressed();
  work.reject(new Error('Offline.'));
  expect(await added()).toEqual([]);
  expect(player.caption).toEqual(['Offline.']);
  expect(player.isPreloading).toBe(false);
});

test('a press preloads its whole history, and keeps its position if the reader moves', async () => {
  const preload = vi.fn(async () => {});
  const player = new Player({ ...ledger, preload });
  player.seek(player.run.spans[0]?.end ?? 0);
  const shown = player.act({ do: 'write', count: 2 });
  player.seek(player.length);
  await shown;
  const actions = [ledger.script[0], { do: 'write', count: 2 }];
  expect(preload).toHaveBeenCalledExactlyOnceWith(actions, expect.any(Function));
  expect(player.run.history.actions).toEqual(actions);
});
