// Tests narration and its pace, by playing a small scenario frame by frame.

import { beforeEach, describe, expect, test, vi } from 'vitest';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { type AnyPlayer, Player } from '../../../../src/kit/play/player.svelte.ts';
import { type AnyEvent, type Context, defineScenario } from '../../../../src/kit/play/scenario.ts';
import { keySteps } from '../../../../src/kit/play/steps.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { sentencesAfter } from '../../chapters/sentences.ts';
import { ledger } from './ledger.ts';

const FRAME_MS = 20;
let nowMs = 0;
let pending: ((nowMs: number) => void) | undefined;

beforeEach(() => {
  pending = undefined;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.stubGlobal('requestAnimationFrame', (callback: typeof pending) => (pending = callback));
  vi.stubGlobal('cancelAnimationFrame', () => (pending = undefined));
  return () => vi.restoreAllMocks();
});

const narrated: typeof ledger = {
  ...ledger,
  narrate(passage) {
    if (passage.action.do !== 'write') return [{ caption: `The action is ${passage.action.do}.` }];
    const last = passage.all('written').at(-1);
    return [
      { caption: `The ledger has ${passage.before.numbers.length} numbers.`, focus: 'count' },
      last && { caption: 'The writer appends its numbers to the ledger in sequence.', at: last },
      { caption: `Now it has ${passage.after.numbers.length}.` },
    ];
  },
};

/** Runs frames, and returns each caption with the cursor at which it appeared and its duration. */
function watch(player: AnyPlayer, forMs = Number.POSITIVE_INFINITY) {
  const shown: { text: string; cursor: number; ms: number }[] = [];
  for (let ms = 0; pending && ms < forMs; ms += FRAME_MS) {
    const frame = pending;
    pending = undefined;
    frame((nowMs += FRAME_MS));
    const text = captionText(player.caption);
    if (shown.at(-1)?.text !== text) shown.push({ text, cursor: player.cursor, ms: 0 });
    shown.at(-1)!.ms += FRAME_MS;
  }
  return shown;
}

const textOf = (player: AnyPlayer) => captionText(player.caption);

describe.each([3, 3000])('a press with %i events', (count) => {
  test('plays its steps at no more than 240 words per minute, and stops on the result', () => {
    const player = new Player(narrated);
    player.act({ do: 'write', count });
    const shown = watch(player);
    expect(shown.map(({ text }) => text)).toEqual([
      'The ledger has 8 numbers.',
      'The writer appends its numbers to the ledger in sequence.',
      `Now it has ${8 + count}.`,
    ]);
    for (const { text, ms } of shown.slice(0, -1)) {
      expect(ms).toBeGreaterThanOrEqual(text.split(' ').length * 250);
      expect(ms).toBeLessThan(5000);
    }
    expect(shown.at(-1)?.ms, 'the result waits for its events').toBeLessThanOrEqual(500);
    expect(player.cursor).toBe(player.length);
    expect(player.playing).toBe(false);
  });
});

test('no event plays under the caption of another step', () => {
  const player = new Player({
    ...ledger,
    narrate: ({ entries }) => [
      { caption: 'Ten are written.', phrase: 'The first', at: entries[10] },
      { caption: 'Twenty are written.', at: entries[20] },
      { caption: 'All are written.', phrase: 'The rest' },
    ],
  });
  const first = player.length;
  player.act({ do: 'write', count: 30 });
  expect(textOf(player)).toBe('The first');
  expect(watch(player).map(({ text, cursor }) => [text, cursor - first])).toEqual([
    ['The first', 1],
    ['Twenty are written.', 11],
    ['The rest', 21],
    ['All are written.', 32],
  ]);
});

test('without a phrase, the events have played before the sentence can be read', () => {
  const player = new Player({ ...ledger, narrate: () => [{ caption: 'Done.', motionMs: 3000 }] });
  player.act({ do: 'write', count: 30 });
  watch(player, 500);
  expect([textOf(player), player.cursor]).toEqual(['Done.', player.length]);
});

test('reduced motion removes the motion, but not the time to read', () => {
  const player = new Player(narrated);
  player.setReducedMotion(true);
  player.act({ do: 'write', count: 30 });
  watch(player, 2000 + FRAME_MS);
  expect(player.cursor).toBe(player.length - 1);
  expect(watch(player)[0]?.ms).toBeGreaterThanOrEqual(9 * 250);
});

test('Step and Back visit the same steps, including those without events', () => {
  const player = new Player(narrated);
  player.seek(0);
  const visited = [`0 ${textOf(player)}`];
  while (player.nextStep) {
    player.forward();
    watch(player);
    visited.push(`${player.cursor} ${textOf(player)}`);
  }
  expect(visited).toHaveLength(1 + 3 * ledger.script.length);
  for (const expected of visited.toReversed()) {
    expect(`${player.cursor} ${textOf(player)}`).toBe(expected);
    player.back();
  }
});

test('Back after a seek visits the other steps that end at the same event', () => {
  const player = new Player({
    ...ledger,
    narrate: ({ end }) => [{ caption: 'The motion.', at: end }, { caption: 'The result.' }],
  });
  player.seek(5);
  player.back();
  expect([player.cursor, textOf(player)]).toEqual([5, 'The motion.']);
});

test('quick presses of Step each count', () => {
  const player = new Player(narrated);
  player.seek(0);
  for (let presses = 0; presses < 3; presses++) player.forward();
  watch(player);
  expect(textOf(player)).toBe('Now it has 3.');
});

test('Step during playback skips no sentence', () => {
  const player = new Player(narrated);
  player.act({ do: 'write', count: 2 });
  player.forward();
  watch(player);
  expect(textOf(player)).toBe('The ledger has 8 numbers.');
});

test('Play resumes a paused step', () => {
  const player = new Player(narrated);
  player.act({ do: 'write', count: 30 });
  watch(player, 2200);
  player.pause();
  watch(player);
  expect(player.cursor).toBeLessThan(player.length - 1);
  player.play();
  expect(watch(player).map(({ text }) => text.slice(0, 10))).toEqual(['The writer', 'Now it has']);
});

test('Replay repeats only the last press', () => {
  const player = new Player(narrated);
  player.act({ do: 'write', count: 2 });
  const first = watch(player).map(({ text }) => text);
  player.play();
  expect(watch(player).map(({ text }) => text)).toEqual(first);
});

test.each<[string, (player: AnyPlayer) => void]>([
  ['a changed setting', (player) => player.actInstead([{ do: 'write', count: 3 }])],
  ['Replay', (player) => player.play()],
])('%s shows no sentence too briefly to read', (_, press) => {
  const player = new Player({
    ...ledger,
    narrate: (passage) => [{ caption: 'Written.', at: passage.end }, { caption: 'Done.' }],
  });
  player.act({ do: 'write', count: 3 });
  player.seek(player.length);
  press(player);
  const [first, last] = watch(player).filter(({ text }) => text.endsWith('.'));
  expect([first?.text, last?.text]).toEqual(['Written.', 'Done.']);
  expect(first?.ms).toBeGreaterThanOrEqual(2000 - FRAME_MS);
});

test('a single event has its own caption, and a link to the end of an action shows its result', () => {
  const player = new Player(narrated);
  player.seek(5);
  expect(textOf(player)).toBe('Now it has 3.');
  player.moveByEvents(-1);
  expect(textOf(player)).toBe('written');
  expect(player.step).toBeUndefined();
});

test('time stands still while the figure is out of view', () => {
  const player = new Player(narrated);
  player.act({ do: 'write', count: 2 });
  watch(player, 100);
  player.setVisible(false);
  nowMs += 60_000;
  player.setVisible(true);
  expect(watch(player)[0]?.ms).toBeGreaterThan(1000);
});

test('a figure that was hidden and shown within one batch of observations is visible', () => {
  let report = (_: object[]) => {};
  vi.stubGlobal(
    'IntersectionObserver',
    class {
      constructor(callback: typeof report) {
        report = callback;
      }
      observe() {}
    },
  );
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener() {} }));
  const player = new Player(ledger);
  const onChange = vi.spyOn(player, 'setVisible');
  player.mount({} as HTMLElement);
  report([{ isIntersecting: false }, { isIntersecting: true }]);
  expect(onChange.mock.calls).toEqual([[true]]);
});

test('keySteps keeps the most important events, in their order', () => {
  const player = new Player({
    ...ledger,
    narrate: (passage) =>
      keySteps(
        passage,
        ({ event }) =>
          event.type === 'written'
            ? { caption: `${event.number}`, weight: event.number % 3 }
            : undefined,
        3,
      ),
  });
  player.act({ do: 'write', count: 9 });
  expect(player.stepsAhead().map(({ caption }) => captionText(caption))).toEqual([
    '17',
    '20',
    '23',
  ]);
});

test.each([
  ['has 6 steps', () => Array.from({ length: 6 }, () => ({ caption: 'A step.' }))],
  ['has a step of 200 characters', () => [{ caption: 'word '.repeat(40) }]],
  ['has an incomplete sentence', () => [{ caption: `It has ${undefined} numbers.` }]],
  ['has no step', () => []],
  ['Give it a phrase', () => [{ caption: 'Several events move under this sentence.' }]],
  ['out of order', () => [3, 2].map((at) => ({ caption: 'A step.', at }))],
])('the conformance check reports an action that %s', (problem, narrate) => {
  expect(() => checkRewind({ ...ledger, narrate })).toThrow(problem);
});

test('the default narration keeps a rare event that many others follow', () => {
  const types = ['rare', ...Array<string>(8).fill('common'), 'last'];
  const scenario = defineScenario<Context<AnyEvent>, { do: 'go' }, number, AnyEvent>({
    id: 'defaults',
    actions: { go: 'Go' },
    create: (context) => context,
    apply: ({ trace }) => {
      for (const type of types) trace({ type });
    },
    initial: 0,
    project: (count) => count + 1,
    events: Object.fromEntries(types.map((type) => [type, () => type])),
  });
  expect(scenario.buttons(0)).toEqual([{ action: { do: 'go' } }]);
  expect(sentencesAfter(scenario, (player) => player.act({ do: 'go' }))).toEqual([
    'rare',
    'common',
    'common',
    'common',
    'last',
  ]);
});

test('playback passes over details, and Step visits any number of them', () => {
  const player = new Player({
    ...ledger,
    narrate: (passage) => [
      ...passage.entries.slice(0, 8).map((at) => ({ caption: 'A detail.', at, isDetail: true })),
      { caption: 'The result.' },
    ],
  });
  const start = player.length;
  player.act({ do: 'write', count: 20 });
  expect(watch(player).map(({ text }) => text)).not.toContain('A detail.');
  player.seek(start);
  const visited = [];
  while (player.nextStep) {
    player.forward();
    watch(player);
    visited.push(textOf(player));
  }
  expect(visited).toEqual([...Array(8).fill('A detail.'), 'The result.']);
});
