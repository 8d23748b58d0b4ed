// A story, with functions in place of a figure's buttons.

import { expect, test } from 'vitest';
import { cutAndRestart } from '../../../../src/kit/play/crash.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { type AnyPlayer, Player } from '../../../../src/kit/play/player.svelte.ts';
import { Story } from '../../../../src/kit/play/story.svelte.ts';
import { narrated, PROMPT, settle, useFrames, write } from './played.ts';

useFrames();

const HANDLERS = {
  continues: (player: AnyPlayer) => player.act(write(2)),
  replaces: (player: AnyPlayer) => player.actInstead([write(1), write(7)]),
  'acts twice': (player: AnyPlayer) => cutAndRestart(player, { do: 'restart' }),
};

function figureOf(pressCount: number, handler = HANDLERS.continues, scenario = narrated) {
  const player = new Player(scenario);
  const button = (isSuggested: boolean, handle: (player: AnyPlayer) => unknown) => ({
    click() {
      story.notePress(isSuggested);
      handle(player);
      story.noteRun();
    },
  });
  const suggested = button(true, handler);
  const story = new Story(player, pressCount, () => suggested);
  const press = (command: 'forward' | 'back' | 'toggle', times = 1) =>
    Array.from({ length: times }, () => {
      story[command]();
      return settle(player);
    });
  return { player, story, press, suggested, other: button(false, () => player.act(write(4))) };
}

test('Step makes the suggested presses instead of following the script, and then stops', () => {
  const steps = ['begin 2', 'detail 2', 'end 2'];
  expect(figureOf(2).press('forward', 8)).toEqual([...steps, ...steps, 'end 2', 'end 2']);
});

test('presses in quick succession each advance by one step', () => {
  const { player, story } = figureOf(2);
  for (let presses = 0; presses < 5; presses++) story.forward();
  expect([settle(player), player.run.history.actions.length]).toEqual(['detail 2', 3]);
});

test('the reader’s own suggested press counts as part of the story', () => {
  const { player, story, suggested } = figureOf(2);
  const awaits = [1, 2].map(() => {
    suggested.click();
    return [settle(player), story.awaitsPress];
  });
  expect(awaits).toEqual([
    ['end 2', true],
    ['end 2', false],
  ]);
});

test.for(Object.entries(HANDLERS))('Back undoes each Step of a press that %s', ([, handler]) => {
  const { press } = figureOf(1, handler);
  const told = [...new Set(press('forward', 3))];
  expect(press('back', told.length)).toEqual([...told.slice(0, -1).reverse(), PROMPT]);
  expect(press('forward', told.length)).toEqual(told);
});

test('Back visits a detail that playback has passed over, even as the first step', () => {
  const { player, press, suggested } = figureOf(1, HANDLERS.continues, {
    ...narrated,
    narrate: ({ entries }) => [
      { caption: 'first detail', at: entries[0], isDetail: true },
      { caption: 'second detail', at: entries[1], isDetail: true },
      { caption: 'end' },
    ],
  });
  suggested.click();
  settle(player);
  expect(press('back', 3)).toEqual(['second detail', 'first detail', PROMPT]);
});

test('from the prompt, Step repeats the reader’s run', () => {
  const { player, press } = figureOf(2);
  press('forward', 6);
  const { run } = player;
  player.seek(5);
  expect([press('forward'), player.run]).toEqual([['begin 2'], run]);
});

test('after another press, Step makes none until the reader starts over', () => {
  const { player, story, press, suggested, other } = figureOf(9);
  for (const button of [other, suggested]) {
    button.click();
    const [caption, { run }] = [settle(player), player];
    expect([press('forward'), player.run, story.canGoForward]).toEqual([[caption], run, false]);
  }
  player.reset();
  expect(press('forward')).toEqual(['begin 2']);
});

test('after typing, Step begins the field’s action once, even outside the story', () => {
  const { player, story, press, other } = figureOf(0);
  player.act(write(9));
  settle(player);
  story.noteInput(() => other);
  expect(story.canGoForward).toBe(true);
  expect(press('forward', 4)).toEqual(['begin 4', 'detail 4', 'end 4', 'end 4']);
});

test('a button plays its whole action after a Step', () => {
  const { player, press, other } = figureOf(1);
  press('forward');
  other.click();
  expect(settle(player)).toBe('end 4');
});

test('Step shows only the first step of a press that has had to wait', async () => {
  const preload = () => Promise.resolve();
  const { player, story } = figureOf(1, HANDLERS.continues, { ...narrated, preload });
  story.forward();
  await expect.poll(() => player.isPreloading, { interval: 1 }).toBe(false);
  story.noteRun();
  expect(settle(player)).toBe('begin 2');
});

test('Step and Back stop at the prompt from either side', () => {
  const { player, press, other } = figureOf(1);
  player.seek(0);
  expect(press('forward', 4)).toEqual(['begin 3', 'detail 3', 'end 3', PROMPT]);
  player.show(6);
  expect(press('back')).toEqual([PROMPT]);
  other.click();
  settle(player);
  expect(press('back', 3)).toEqual(['detail 4', 'begin 4', PROMPT]);
});

test('Play makes the suggested press at the prompt, and replays it at the end', () => {
  const { player, press } = figureOf(2);
  expect(press('toggle', 2)).toEqual(['end 2', 'end 2']);
  expect(player.run.history.actions).toEqual([write(3), write(2)]);
});

test('Step stops at the premise of a prediction while the reader can answer it', () => {
  const { player, press } = figureOf(1);
  let isOpen = true;
  const cue = {
    history: scriptOf(narrated),
    steps: [],
    cursor: 8,
    isPremise: () => true,
    isAsked: () => isOpen,
  };
  player.showCue(cue, false);
  expect(press('forward')[0]).toMatchInlineSnapshot(
    `"The next step would answer the prediction in the text. Make your choice first."`,
  );
  expect(player.cursor).toBe(8);
  isOpen = false;
  expect(press('forward')).toEqual(['begin 4']);
});

test('Back from the prompt visits each step that Step passes on its way there', () => {
  const { player, press } = figureOf(1);
  const back = press('back', 3);
  expect(press('forward', 3)).toEqual([back[1], back[0], PROMPT]);
  expect(player.isAtPrompt).toBe(true);
});

test('a link keeps its run, even at the position of the prompt', () => {
  const { player, press } = figureOf(1);
  player.visit({ ...scriptOf(narrated), actions: [write(3), write(9)] }, 5);
  expect(press('forward', 4)).toEqual(['begin 9', 'detail 9', 'end 9', 'end 9']);
});

test('a clock that lengthens the run does not end the story', () => {
  const { player, story, press } = figureOf(2);
  press('forward', 3);
  player.amend([...player.run.history.actions, write(1)]);
  player.seek(player.length);
  expect(story.awaitsPress).toBe(true);
});

test('without presses, Step follows the script', () => {
  expect(figureOf(0).press('forward')).toEqual(['begin 1']);
});
