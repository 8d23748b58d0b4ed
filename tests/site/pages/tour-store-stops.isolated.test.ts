// Plays the tour's store stops, and tests the captions that a reader who only presses buttons sees.

import { expect, test, vi } from 'vitest';
import { missingPhrases } from '../../../src/kit/play/check-scenario.ts';
import { removeSync } from '../../../src/site/tour/edit-scene.ts';
import { DEFAULT_WRITE } from '../../../src/site/tour/scene.ts';
import {
  flushWrite,
  loseWrite,
  recoverWrite,
  sortWrite,
  syncWrite,
} from '../../../src/site/tour/store-scenes.ts';
import { useFrames, watch } from '../kit/play/played.ts';

// Node cannot load a component.
vi.mock('../../../src/systems/store/draw/map/StoreMap.svelte', () => ({ default: {} }));
vi.mock('../../../src/site/tour/EditedStore.svelte', () => ({ default: {} }));

useFrames();

test.for([
  [1, loseWrite, [/acknowledged.*page cache, not on the disk/, /lost, although it was ack/]],
  [2, syncWrite, [/only after a sync.*durable.*write-ahead log/]],
  [3, recoverWrite, [/is back, because recovery has replayed the log/]],
  [4, removeSync, [/skips the sync/, /lost again/]],
  [5, sortWrite, [/in memory, or memtable, is a skip list/]],
  [6, flushWrite, [/only after the table is durable/]],
] as const)('stop %i moves under phrases, and each press ends on its lesson', ([, of, lessons]) => {
  const { player, presses } = of(DEFAULT_WRITE);
  expect(presses).toHaveLength(lessons.length);
  for (const [nth, { actionsOf }] of presses.entries()) {
    const actions = actionsOf(DEFAULT_WRITE);
    for (const action of actions) player.act(action);
    if (actions.length === 0) player.play();
    const { ms, captions } = watch(player);
    expect(ms).toBeLessThan(10_000);
    expect(captions.at(-1)).toMatch(lessons[nth]!);
  }
  expect(missingPhrases(player.scenario, player.run)).toEqual([]);
  const steps = player.run.spans.flatMap((_, action) => player.stepsOf(action));
  for (const { phrase, legs } of steps) expect(phrase !== undefined).toBe(legs !== undefined);
});
