import { expect, test } from 'vitest';
import { FLUSH, memtable } from '../../../../src/chapters/tree/memtable/scenario.ts';
import { captionText } from '../../../../src/kit/play/caption.ts';
import { type AnyPlayer, Player } from '../../../../src/kit/play/player.svelte.ts';
import { Story } from '../../../../src/kit/play/story.svelte.ts';
import { actionOnSlider, type Gesture, StepScale } from '../../../../src/kit/ui/slider-scale.ts';
import { narrated, PROMPT, settle, useFrames, write } from '../play/played.ts';

useFrames();

const scaleOf = (player: AnyPlayer) => new StepScale(player, player, actionOnSlider(player));

function after(count: number): AnyPlayer {
  const player = new Player(narrated);
  for (let nth = 1; nth <= count; nth++) player.act(write(nth + 3));
  settle(player);
  return player;
}

/** Moves across the whole slider, and returns the captions in order. */
function sweep(player: AnyPlayer, gesture: Gesture): string[] {
  const scale = scaleOf(player);
  const captions = new Set<string>();
  let shown = 0;
  for (let value = scale.min; value <= scale.max; value += 5) {
    scale.move(value, gesture);
    expect(scale.value).toBeGreaterThanOrEqual(shown);
    shown = scale.value;
    captions.add(captionText(player.caption));
  }
  return [...captions];
}

test.each([1, 30])('the current action has most of the width, after %i presses', (count) => {
  const { segments, value, max } = scaleOf(after(count));
  expect(segments).toHaveLength(2);
  expect([segments[0]!.from < 0.25, segments[1]!.to, value]).toEqual([true, 1, max]);
});

test('a drag reaches earlier actions, the prompt, and every step and detail, in order', () => {
  const captions = sweep(after(1), 'drag');
  expect(captions.slice(-4)).toEqual([PROMPT, 'begin 4', 'detail 4', 'end 4']);
  expect(captions).toContain('begin 3');
});

test('later actions stay reachable from an earlier one', () => {
  const player = after(3);
  player.seek(1);
  expect(sweep(player, 'drag').at(-1)).toBe('end 6');
});

test('a press shows the step of its segment, and a drag by events shows every event', () => {
  expect(sweep(after(1), 'press').slice(-2)).toEqual(['begin 4', 'end 4']);
  const player = after(1);
  const scale = scaleOf(player);
  const cursors = Array.from({ length: 101 }, (_, at) => {
    scale.move(at * 10, 'drag by events');
    return player.cursor;
  });
  expect(new Set(cursors).size).toBe(player.length + 1);
});

test('a press on the first segment returns to the action’s first step, even a detail', () => {
  const player = new Player({
    ...narrated,
    narrate: ({ entries }) => [
      { caption: 'detail', at: entries[0], isDetail: true },
      { caption: 'end' },
    ],
  });
  player.act(write(2));
  settle(player);
  scaleOf(player).move(900, 'press');
  expect(captionText(player.caption)).toBe('detail');
});

test('the empty segment at the prompt begins the story', () => {
  const player = new Player(narrated);
  const story = new Story(player, 1, () => ({ click: () => player.act(write(2)) }));
  const scale = new StepScale(player, story);
  expect([scale.segments, scale.value < 250]).toEqual([[], true]);
  scale.move(scale.value + 10, 'drag');
  expect(settle(player)).toBe(PROMPT);
  scale.move(600, 'drag');
  expect(settle(player)).toBe('begin 2');
});

test('the empty segment gives way to the steps, even if the press only plays the script', () => {
  const player = new Player(narrated);
  const scale = new StepScale(player, new Story(player, 1, () => ({ click: () => player.play() })));
  scale.move(600, 'drag');
  expect([settle(player), scale.isStale]).toEqual(['begin 1', true]);
});

test('a step keeps its place after Back has returned to it from a later press', () => {
  const player = new Player({
    ...narrated,
    narrate: ({ end }) => [{ caption: 'events', at: end }, { caption: 'result' }],
  });
  const story = new Story(player, 2, () => ({ click: () => player.act(write(2)) }));
  for (const command of ['forward', 'forward', 'forward', 'back'] as const) {
    story[command]();
    settle(player);
  }
  const { value, segments, max } = scaleOf(player);
  expect(value).toBe(segments[1]!.to * max);
});

test('a drag rests inside a continuous step', () => {
  const player = new Player(memtable);
  player.act(FLUSH);
  settle(player);
  const scale = scaleOf(player);
  const { from, to } = scale.segments.find(({ steps }) => steps.at(-1)?.isContinuous)!;
  const value = ((from + to) / 2) * scale.max;
  scale.move(value, 'drag');
  expect(player.between?.progress).toBeCloseTo(0.5);
  expect(scale.value).toBeCloseTo(value);
});
