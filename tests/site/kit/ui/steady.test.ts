// The values that a figure's controls keep: a label during an action, and the text of a field.

import { expect, test } from 'vitest';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import { LessonButton, Steady } from '../../../../src/kit/ui/steady.svelte.ts';
import { TypedValue } from '../../../../src/kit/ui/typed-value.svelte.ts';
import { narrated, settle, useFrames, watch, write } from '../play/played.ts';

useFrames();

/** The figure opens with 3 numbers. */
function figure() {
  const player = new Player(narrated);
  const count = new Steady(player, () => player.state.numbers.length);
  /** Reads the value as a rendered figure does: at once, and when the motion has ended. */
  const after = (command: () => unknown): number => {
    void count.value;
    command();
    void count.value;
    settle(player);
    return count.value;
  };
  const thrice = (command: () => void) => [1, 2, 3].map(() => after(command));
  return { player, count, after, thrice };
}

test('a value changes only with the last step of an action, in either direction', () => {
  const { player, thrice } = figure();
  expect(thrice(() => player.forward())).toEqual([3, 3, 4]);
  expect(thrice(() => player.forward())).toEqual([4, 4, 8]);
  expect(thrice(() => player.back())).toEqual([4, 4, 4]);
  expect(thrice(() => player.back())).toEqual([3, 3, 3]);
});

test('a pause keeps the value', () => {
  const { player, count, after } = figure();
  void count.value;
  player.act(write(30));
  void count.value;
  watch(player, 2200);
  expect(after(() => player.pause())).toBe(3);
  expect(player.state.numbers.length).toBeGreaterThan(3);
  expect(after(() => player.play())).toBe(33);
});

test('a press that replaces the run keeps the value from before it', () => {
  const { player, count } = figure();
  void count.value;
  player.actInstead([write(9), write(2)]);
  expect(count.value).toBe(3);
  settle(player);
  expect(count.value).toBe(11);
});

test('a jump into another action shows the value from before that action', () => {
  const { player, after } = figure();
  after(() => player.act(write(5)));
  after(() => player.act(write(6)));
  const [, first, second] = player.run.spans;
  expect(after(() => player.seek(second!.end - 1))).toBe(8);
  expect(after(() => player.seek(first!.end - 1))).toBe(3);
});

test('a link into an action keeps the value on arrival, and Start over releases it', () => {
  const { player, after } = figure();
  const history = { ...player.run.history, actions: [write(9)] };
  expect(after(() => player.visit(history, 3))).toBe(2);
  expect(after(() => player.seek(6))).toBe(2);
  expect(after(() => player.reset())).toBe(3);
});

test('a lesson’s button finishes its own press, and is disabled if another has outdated it', () => {
  const player = new Player(narrated);
  const lesson = new LessonButton(player, () => `After ${player.stateAfterBegun.numbers.length}`);
  const press = () => lesson.press({ detail: 1 }, () => player.act(write(2)));
  const shown = () => [lesson.value, lesson.isDisabled];
  expect(shown()).toEqual(['After 3', false]);
  press();
  expect(shown()).toEqual(['After 3', false]);
  press();
  expect([...shown(), player.isAtEnd]).toEqual(['After 5', false, true]);
  player.act(write(1));
  expect(shown()).toEqual(['After 5', true]);
});

test('a field follows its suggestion until the reader types, and again after Start over', () => {
  const player = new Player(narrated);
  const field = new TypedValue(player, () => player.state.numbers.length);
  const afterPress = () => {
    player.act(write(2));
    settle(player);
    return [field.value, field.isEdited];
  };
  expect(afterPress()).toEqual([5, false]);
  field.value = 99;
  expect(field.isEdited).toBe(true);
  expect(afterPress()).toEqual([99, false]);
  player.reset();
  expect(field.value).toBe(3);
});
