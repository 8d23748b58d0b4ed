// The player's part of a story, with a function in place of the suggested button.

import { beforeEach, expect, test, vi } from 'vitest';
import { captionText } from '../../../../src/kit/play/caption.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import { ledger } from './ledger.ts';

const PROMPT = 'Press the button.';
const write = (count: number) => ({ do: 'write', count }) as const;

/** It opens after the script's first write. Each write has two steps and a detail. */
const scenario: typeof ledger = {
  ...ledger,
  prompt: PROMPT,
  poster: () => 5,
  narrate: ({ action, entries }) => {
    const count = action.do === 'write' ? action.count : 0;
    return [
      { caption: `begin ${count}`, at: entries[0] },
      { caption: `detail ${count}`, at: entries[1], isDetail: true },
      { caption: `end ${count}` },
    ];
  },
};
type LedgerPlayer = ReturnType<typeof playerOf>;

let frame: ((nowMs: number) => void) | undefined;
let nowMs = 0;

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', (callback: typeof frame) => (frame = callback));
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  return () => clock.mockRestore();
});

function playerOf(pressCount: number, replaces = false) {
  const player = new Player(scenario);
  const click = () => {
    player.notePress(true);
    if (replaces) player.actInstead([write(7)]);
    else player.act(write(2));
  };
  player.story = { pressCount, suggestion: () => ({ click }) };
  return player;
}

/** Returns the caption at which the figure comes to rest. */
function settle(player: LedgerPlayer): string {
  while (player.isMoving) frame?.((nowMs += 100));
  return captionText(player.caption);
}

const press = (player: LedgerPlayer, command: 'forward' | 'back' | 'toggle', times = 1) =>
  Array.from({ length: times }, () => {
    player[command]();
    return settle(player);
  });

test('Step makes the suggested presses instead of following the script, and then stops', () => {
  const steps = ['begin 2', 'detail 2', 'end 2'];
  expect(press(playerOf(2), 'forward', 8)).toEqual([...steps, ...steps, 'end 2', 'end 2']);
});

test('presses in quick succession each advance by one step', () => {
  const player = playerOf(2);
  for (let presses = 0; presses < 5; presses++) player.forward();
  expect([settle(player), player.run.history.actions.length]).toEqual(['detail 2', 3]);
});

test('the reader’s own suggested press counts as part of the story', () => {
  const player = playerOf(1);
  player.story?.suggestion()?.click();
  expect(settle(player)).toBe('end 2');
  expect(player.awaitsPress).toBe(false);
});

test.for([false, true])(
  'Back retraces a press to the prompt (replaces the run: %s)',
  (replaces) => {
    const player = playerOf(1, replaces);
    const [first, second] = press(player, 'forward', 3);
    expect(press(player, 'back', 3)).toEqual([second, first, PROMPT]);
    expect(press(player, 'forward')).toEqual([first]);
  },
);

test('from the prompt, Step repeats the reader’s run until they type something', () => {
  const player = playerOf(2);
  press(player, 'forward', 6);
  const { run } = player;
  player.seek(5);
  expect([press(player, 'forward'), player.run]).toEqual([['begin 2'], run]);
  player.seek(5);
  player.noteInput();
  press(player, 'forward');
  expect(player.run.history.actions).toEqual([write(3), write(2)]);
});

test('Step and Back stop at the prompt from either side', () => {
  const player = playerOf(1);
  player.seek(0);
  expect(press(player, 'forward', 4)).toEqual(['begin 3', 'detail 3', 'end 3', PROMPT]);
  player.show(6);
  expect(press(player, 'back')).toEqual([PROMPT]);
});

test('Play makes the suggested press at the prompt, and replays it at the end', () => {
  const player = playerOf(2);
  expect(press(player, 'toggle', 2)).toEqual(['end 2', 'end 2']);
  expect(player.run.history.actions).toEqual([write(3), write(2)]);
});

test('an action waits after Step, until Play or a cue', () => {
  const player = playerOf(1);
  const act = () => {
    player.act(write(4));
    return settle(player);
  };
  press(player, 'forward');
  expect([act(), act()]).toEqual(['begin 4', 'begin 4']);
  press(player, 'toggle');
  expect(act()).toBe('end 4');
  press(player, 'forward');
  player.showCue({ history: scriptOf(scenario), steps: [], cursor: 8 }, true);
  expect(act()).toBe('end 4');
});

test('Step stops at the premise of a prediction until it is answered', () => {
  const player = playerOf(1);
  let isOpen = true;
  const cue = { history: scriptOf(scenario), steps: [], cursor: 8, isPremise: () => isOpen };
  player.showCue(cue, false);
  expect([press(player, 'forward')[0], player.cursor]).toEqual([
    expect.stringMatching(/prediction/),
    8,
  ]);
  isOpen = false;
  expect(press(player, 'forward')).toEqual(['begin 4']);
});

test('a link keeps its run, even at the position of the prompt', () => {
  const player = playerOf(1);
  player.visit({ ...scriptOf(scenario), actions: [write(3), write(9)] }, 5);
  expect(press(player, 'forward')).toEqual(['begin 9']);
});

test('without a story, Back does not return to the prompt', () => {
  const player = new Player(scenario);
  player.notePress(true);
  player.act(write(4));
  settle(player);
  expect(press(player, 'back', 3)).toEqual(['detail 4', 'begin 4', 'end 3']);
});

test('without a story, Step follows the script and an action plays in full', () => {
  const player = new Player(scenario);
  expect(press(player, 'forward')).toEqual(['begin 1']);
  player.act(write(4));
  expect(settle(player)).toBe('end 4');
});
