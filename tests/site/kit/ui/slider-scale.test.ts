import { expect, test } from 'vitest';
import { FLUSH, memtable } from '../../../../src/chapters/tree/memtable/scenario.ts';
import { type AnyPlayer, Player } from '../../../../src/kit/play/player.svelte.ts';
import { Story } from '../../../../src/kit/play/story.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { Slider } from '../../../../src/kit/ui/slider.svelte.ts';
import type { Gesture } from '../../../../src/kit/ui/slider-scale.ts';
import { narrated, PROMPT, settle, useFrames, write } from '../play/played.ts';

useFrames();

const sliderOf = (player: AnyPlayer, story = new Story(player, 0, () => undefined)) =>
  new Slider(player, story, () => ({ countsEvents: false, beginsPress: story.awaitsPress }));
const scaleOf = (player: AnyPlayer, story?: Story) => sliderOf(player, story).scale;

/** Presses Step or Back to the end. Each press must move the thumb its way, which is returned. */
function walk(player: AnyPlayer, story: Story, slider: Slider, command: 'forward' | 'back') {
  const moves: number[] = [];
  while (command === 'back' ? story.canGoBack : story.canGoForward) {
    const { scale } = slider;
    const [{ value }, { run }] = [scale, player];
    slider.noteShown(value);
    story[command]();
    settle(player);
    if (run === player.run) expect(slider.scale).toBe(scale);
    moves.push(((slider.scale.value - value) / scale.max) * (command === 'back' ? -1 : 1));
  }
  expect(Math.min(...moves)).toBeGreaterThan(0);
  return moves;
}

function after(count: number): AnyPlayer {
  const player = new Player(narrated);
  for (let nth = 1; nth <= count; nth++) player.act(write(count > 30 ? 2 : nth + 3));
  settle(player);
  return player;
}

/** Moves across the whole slider, and returns the captions in order. */
function sweep(player: AnyPlayer, gesture: Gesture): string[] {
  const scale = scaleOf(player);
  const captions = new Set<string>();
  let shown = 0;
  for (let value = scale.min; value <= scale.max; value += scale.max / 500) {
    scale.move(value, gesture);
    expect(scale.value).toBeGreaterThanOrEqual(shown);
    shown = scale.value;
    captions.add(captionText(player.caption));
  }
  return [...captions];
}

test.each([1, 30, 300])('after %i presses, Back and Step move the thumb on one scale', (count) => {
  const player = after(count);
  const story = new Story(player, 0, () => undefined);
  const slider = sliderOf(player, story);
  const { segments, value, max } = slider.scale;
  expect([segments.length, segments[0]!.from < 0.61, value]).toEqual([
    2,
    true,
    expect.closeTo(max),
  ]);
  const moves = walk(player, story, slider, 'back');
  expect(Math.min(...moves.slice(0, 8)), 'the nearest steps').toBeGreaterThan(0.007);
  expect(slider.scale.value).toBe(0);
  walk(player, story, slider, 'forward');
});

test('after the story of the flush, each Back visibly moves the thumb of a phone', () => {
  const player = new Player(memtable);
  const story = new Story(player, 0, () => undefined);
  for (const action of [FLUSH, { do: 'get', key: 'eel' }] as const) player.act(action);
  settle(player);
  const moves = walk(player, story, sliderOf(player, story), 'back');
  expect(Math.min(...moves) * 104).toBeGreaterThan(1.5);
});

test('Back moves the thumb left even if it restores another run', () => {
  const player = new Player(narrated);
  let count = 2;
  const story = new Story(player, 3, () => ({ click: () => player.actInstead([write(count++)]) }));
  const slider = sliderOf(player, story);
  while (story.awaitsPress || story.canGoForward) {
    story.forward();
    void slider.scale;
    settle(player);
  }
  expect(walk(player, story, slider, 'back').length).toBeGreaterThan(9);
});

test('a release opens a compressed action, and leaves the open one alone', () => {
  const player = after(3);
  const slider = sliderOf(player);
  const { scale } = slider;
  const edge = Math.round(scale.segments[0]!.from * scale.max);
  scale.move(edge + 100, 'drag');
  slider.release(edge + 100);
  expect(slider.scale).toBe(scale);
  scale.move(edge - 100, 'drag');
  slider.release(edge - 100);
  expect(captionText(player.caption)).toBe('end 5');
  expect(slider.scale.segments.at(-1)!.steps).toContain(player.step);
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
    scale.move((at * scale.max) / 100, 'drag by events');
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
  const scale = scaleOf(player);
  scale.move(0.9 * scale.max, 'press');
  expect(captionText(player.caption)).toBe('detail');
});

test('the empty segment at the prompt begins the story', () => {
  const player = new Player(narrated);
  const story = new Story(player, 1, () => ({ click: () => player.act(write(2)) }));
  const scale = scaleOf(player, story);
  expect([scale.segments, scale.value < scale.max / 3]).toEqual([[], true]);
  scale.move(scale.value + scale.max / 100, 'drag');
  expect(settle(player)).toBe(PROMPT);
  scale.move(0.6 * scale.max, 'drag');
  expect(settle(player)).toBe('begin 2');
});

test('the empty segment gives way to the steps, even if the press only plays the script', () => {
  const player = new Player(narrated);
  const slider = sliderOf(player, new Story(player, 1, () => ({ click: () => player.play() })));
  const { scale } = slider;
  scale.move(0.6 * scale.max, 'drag');
  expect([settle(player), slider.scale.segments.length]).toEqual(['begin 1', 2]);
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
  expect(value).toBeCloseTo(segments[1]!.to * max);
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

test('inside a detail that has several events, Step moves the thumb to its end', () => {
  const player = new Player({
    ...narrated,
    narrate: ({ entries }) => [
      { caption: 'detail', at: entries[3], isDetail: true },
      { caption: 'end' },
    ],
  });
  player.seek(player.length);
  player.act(write(8));
  player.seek(player.run.spans.at(-1)!.first + 2);
  const scale = scaleOf(player);
  const { value } = scale;
  player.forward();
  expect(settle(player)).toBe('detail');
  expect(scale.value).toBeGreaterThan(value);
});
