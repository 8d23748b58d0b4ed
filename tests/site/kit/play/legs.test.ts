// The legs of a step, during which objects travel to their places.

import { expect, test } from 'vitest';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import { narrated, useFrames, watch, write } from './played.ts';

useFrames();

/** Returns a player at the start of a write whose events are all legs. A detail has the first. */
function pressed() {
  const player = new Player({
    ...narrated,
    narrate: ({ entries }) => [
      { caption: 'detail', at: entries[0], legs: entries, isDetail: true },
      { caption: 'all', phrase: 'moving', legs: entries, motionMs: 500 * entries.length },
    ],
  });
  player.seek(player.length);
  player.act(write(3));
  const [detail, step] = player.stepsOf(player.run.spans.length - 1);
  return { player, detail: detail!, step: step!, legs: step!.legs! };
}

test('a leg shows its event, and has the state before it', () => {
  const { player, step, detail, legs } = pressed();
  expect(detail.legs).toEqual([legs[0]]);
  for (const [nth, cursor] of [...legs.entries()].reverse()) {
    player.restInside(step, (nth + 0.25) / legs.length);
    expect(player.cursor).toBe(cursor);
    expect(player.leg).toEqual({
      before: player.stateAt(cursor - 1),
      progress: expect.closeTo(0.25),
    });
  }
  player.showStep(step);
  expect(player.leg).toBeUndefined();
});

test('Pause holds a leg, and Play continues it', () => {
  const { player, legs } = pressed();
  watch(player, 700);
  player.pause();
  expect([player.cursor, player.leg?.progress]).toEqual([legs[1], expect.closeTo(0.4)]);
  player.play();
  watch(player, 100);
  expect([player.cursor, player.leg?.progress]).toEqual([legs[1], expect.closeTo(0.6)]);
});

test.for(['forward', 'play'] as const)('after a detail, %s begins with the next leg', (command) => {
  const { player, detail, legs } = pressed();
  player.showStep(detail);
  player[command]();
  watch(player, 100);
  expect(player.cursor).toBe(legs[1]);
  expect(player.leg?.progress).toBeGreaterThan(0);
});

test('with reduced motion, playback has no legs', () => {
  const { player, step } = pressed();
  player.setReducedMotion(true);
  player.showStep(step);
  player.play();
  watch(player, 100);
  expect([player.cursor, player.leg]).toEqual([step.end, undefined]);
});

test('a link opens inside the same leg', async () => {
  const { player, step, legs } = pressed();
  for (const [nth, cursor] of legs.entries()) {
    player.restInside(step, (nth + 0.5) / legs.length);
    const opened = new Player(player.scenario);
    await opened.open(player.share('figure'));
    expect([opened.cursor, opened.leg?.progress]).toEqual([cursor, expect.closeTo(0.5)]);
  }
});
