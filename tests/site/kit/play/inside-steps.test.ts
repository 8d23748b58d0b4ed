// Positions inside a step: what a paused figure shows, and what a link to it opens.

import { describe, expect, test } from 'vitest';
import { replication } from '../../../../src/chapters/distribution/replication/scenario.ts';
import { FLUSH, memtable } from '../../../../src/chapters/tree/memtable/scenario.ts';
import { type AnyPlayer, Player } from '../../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { narrated, PROMPT, settle, useFrames, watch, write } from './played.ts';

useFrames();

/** Returns a player of writes that have these steps, after one press. */
function playing(narrate: typeof narrated.narrate): AnyPlayer {
  const player = new Player({ ...narrated, narrate });
  player.act(write(6));
  return player;
}

const textOf = (player: AnyPlayer) => captionText(player.caption);
const pictureOf = (player: AnyPlayer) => ({
  cursor: player.cursor,
  ticks: Math.floor(player.nowTicks),
  progress: player.between && Math.round(player.between.progress * 1000),
});

function pauseAfter(player: AnyPlayer, ms: number): void {
  watch(player, ms);
  player.pause();
}

describe('inside a step', () => {
  test('a pause or a drag shows the phrase', () => {
    const player = playing(({ end }) => [{ caption: 'result', phrase: 'phrase', at: end }]);
    pauseAfter(player, 500);
    expect(textOf(player)).toBe('phrase');
    player.seek(player.length - 1);
    expect(textOf(player)).toBe('phrase');
    player.moveByEvents(-1);
    expect(player.caption).toEqual(player.captionAt(player.cursor));
    player.forward();
    expect(settle(player)).toBe('result');
  });

  test('that is continuous, a drag shows the phrase until the end', () => {
    const player = playing(() => [{ caption: 'result', phrase: 'phrase', isContinuous: true }]);
    settle(player);
    const { step } = player;
    player.restInside(step!, 0.5);
    expect(textOf(player)).toBe('phrase');
    player.showStep(step!);
    expect(textOf(player)).toBe('result');
  });

  test('without a phrase, a pause replaces the sentence with the event’s', () => {
    const player = playing(({ entries }) => [
      { caption: 'one', at: entries[0] },
      { caption: 'all' },
    ]);
    watch(player, 2200);
    expect([textOf(player), player.cursor < player.length]).toEqual(['all', true]);
    player.pause();
    expect(player.caption).toEqual(player.captionAt(player.cursor));
  });

  test('Back never shows a detail that lies ahead', () => {
    const player = new Player(memtable);
    player.act(FLUSH);
    settle(player);
    const steps = player.stepsOf(player.step!.action);
    const firstDetail = steps.findIndex(({ isDetail }) => isDetail);
    player.restInside(steps.slice(firstDetail).find(({ isDetail }) => !isDetail)!, 0.1);
    player.back();
    expect(player.step).toBe(steps[firstDetail - 1]);
  });
});

describe.each([memtable, replication])('at any moment of the press of $id', (scenario) => {
  function* pauses(): Generator<AnyPlayer> {
    const player: AnyPlayer = new Player(scenario as never);
    for (let ms = 300; ms < 9000; ms += 700) {
      player.reset();
      player.act(player.buttons[0]!.action);
      watch(player, ms);
      yield player;
    }
  }

  test('Pause and Play move nothing back', () => {
    for (const player of pauses()) {
      const picture = pictureOf(player);
      player.pause();
      expect(pictureOf(player)).toEqual(picture);
      player.play();
      expect(pictureOf(player).ticks).toBeGreaterThanOrEqual(picture.ticks);
    }
  });

  test('a link opens the same picture and caption', async () => {
    const recipient: AnyPlayer = new Player(scenario as never);
    for (const player of pauses()) {
      player.pause();
      await recipient.open(player.share('f'));
      expect([pictureOf(recipient), textOf(recipient)]).toEqual([
        pictureOf(player),
        textOf(player),
      ]);
    }
  });
});

test('a link cannot set a time beyond the next event', async () => {
  const player = new Player(replication);
  player.act(player.buttons[0]!.action);
  settle(player);
  player.seek(player.length - 20);
  await player.open(`${player.share('f')}.t999999999`);
  expect(player.refusal).toBeUndefined();
  expect(player.nowTicks).toBeLessThanOrEqual(player.entries[player.cursor]!.timeTicks);
});

test('before its first action, a linked run describes the picture that the figure opens on', () => {
  const scenario = {
    ...narrated,
    script: [],
    poster: (entries: readonly unknown[]) => entries.length,
    opening: 'Nothing exists yet.',
  };
  const player = new Player(scenario);
  player.visit({ ...player.run.history, actions: [write(2)] }, player.openedAt);
  expect(textOf(player)).toBe(PROMPT);
});
