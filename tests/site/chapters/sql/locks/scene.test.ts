// The locks that travel while a statement plays, compared with those of the lock manager.

import { expect, test } from 'vitest';
import { arrowsOf, RING_OF_TWO } from '../../../../../src/chapters/sql/locks/graph.ts';
import { deadlock, step } from '../../../../../src/chapters/sql/locks/scenario.ts';
import { sceneOf } from '../../../../../src/chapters/sql/locks/scene.ts';
import { Player } from '../../../../../src/kit/play/player.svelte.ts';

/** Returns the scene inside a step of the script, in which action 3 closes the cycle. */
function sceneAt(action: number, index: number, progress: number) {
  const player = new Player(deadlock);
  player.restInside(player.stepsOf(action)[index]!, progress);
  return sceneOf(player);
}

function movingAt(action: number, progress: number): string[] {
  return arrowsOf(sceneAt(action, 0, progress), RING_OF_TWO)
    .filter(({ label }) => label === '')
    .map(({ id }) => id);
}

test('a request travels to the row, and the lock then travels to its holder', () => {
  expect([0.2, 0.6, 0.95].map((at) => movingAt(0, at))).toEqual([
    ['waiting 0 Ann'],
    ['held 0 Ann'],
    [],
  ]);
});

test('the victim’s lock returns to its row before the waiting transaction gets it', () => {
  expect([0.2, 0.6].map((at) => movingAt(4, at))).toEqual([
    ['held 1 Bob', 'waiting 1 Ann'],
    ['held 0 Bob'],
  ]);
});

test('the search follows the cycle that the engine found, which is not drawn before that', () => {
  expect(sceneAt(3, 0, 0.99).deadlock).toBeUndefined();
  const searched = [0.1, 0.3, 0.6, 0.9].map(
    (at) => arrowsOf(sceneAt(3, 1, at), RING_OF_TWO).find(({ searchAt }) => searchAt)?.id,
  );
  expect(deadlock.script[3]).toEqual(step(1));
  expect(sceneAt(3, 1, 0.9).deadlock?.cycle).toEqual([1, 0]);
  expect(searched).toEqual(['waiting 1 Ann', 'held 0 Ann', 'waiting 0 Bob', 'held 1 Bob']);
});
