// Tests the runs that a figure computes ahead of time.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { prepare, run, scriptOf } from '../../../../src/kit/play/history.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import { type LedgerAction, ledger } from './ledger.ts';

const WRITE: LedgerAction = { do: 'write', count: 2 };
const OTHER: LedgerAction = { do: 'write', count: 5 };

/** Returns a new scenario, which counts the worlds that it creates. */
const counted = () => ({
  ...ledger,
  create: vi.fn(ledger.create),
  buttons: () => [{ action: OTHER }, { action: WRITE, isSuggested: true }],
});
const hashOf = (...actions: LedgerAction[]) => run(ledger, { ...scriptOf(ledger), actions }).hash;
const mount = (player: { mount(figure: HTMLElement): unknown }) => player.mount({} as HTMLElement);

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('matchMedia', () => new EventTarget());
  vi.stubGlobal(
    'IntersectionObserver',
    class {
      observe(): void {}
    },
  );
});
afterEach(() => void vi.unstubAllGlobals());

test('a run that is needed early finishes the work that prepare has started', async () => {
  const scenario = counted();
  const preparing = prepare(scenario);
  expect(run(scenario, scriptOf(scenario)).hash).toBe(hashOf(...ledger.script));
  await preparing;
  expect(scenario.create).toHaveBeenCalledTimes(1);
});

test('a prepared run is not used for another seed', async () => {
  const scenario = counted();
  await prepare(scenario);
  const history = { ...scriptOf(scenario), seed: 8 };
  expect(run(scenario, history).hash).toBe(run(ledger, history).hash);
});

test('the suggested press of a prepared scenario is computed before the press', async () => {
  const scenario = counted();
  await prepare(scenario);
  const player = new Player(scenario);
  mount(player);
  await expect.poll(() => scenario.create).toHaveBeenCalledTimes(2);
  expect(player.hash).toBe(hashOf(...ledger.script));
  player.act(WRITE);
  expect(scenario.create).toHaveBeenCalledTimes(2);
  expect(player.hash).toBe(hashOf(...ledger.script, WRITE));
});

test('a figure can name the run that its suggested press substitutes', async () => {
  const scenario = counted();
  await prepare(scenario);
  const player = new Player(scenario);
  player.expectInstead([OTHER]);
  mount(player);
  await expect.poll(() => scenario.create).toHaveBeenCalledTimes(2);
  player.actInstead([{ ...OTHER }]);
  expect(scenario.create).toHaveBeenCalledTimes(2);
  expect(player.hash).toBe(hashOf(OTHER));
});

test('prepare yields between the steps of setUp, whose events precede the first action', async () => {
  let nowMs = 0;
  vi.stubGlobal('performance', { now: () => nowMs });
  const postTask = vi.fn(async () => {});
  vi.stubGlobal('scheduler', { postTask });
  const tasks = new Set<number>();
  const scenario: typeof ledger = {
    ...ledger,
    *setUp(world) {
      for (let step = 0; step < 3; step++) {
        tasks.add(postTask.mock.calls.length);
        world.trace({ type: 'end' });
        nowMs += 10;
        yield;
      }
    },
  };
  await prepare(scenario);
  expect(tasks.size).toBe(3);
  expect(run(scenario, scriptOf(scenario)).spans[0]?.first).toBe(3);
});

test('the first frame of a press shows the event that its step names as `from`', () => {
  const frames: FrameRequestCallback[] = [];
  vi.stubGlobal('requestAnimationFrame', (frame: FrameRequestCallback) => frames.push(frame));
  vi.stubGlobal('performance', { now: () => 0 });
  const scenario: typeof ledger = {
    ...ledger,
    narrate: (passage) => [{ caption: 'It is written.', from: passage.find('written') }],
  };
  const player = new Player(scenario);
  const { length } = player.state.numbers;
  player.act(WRITE);
  frames.shift()!(16);
  expect(player.state.numbers).toHaveLength(length + 1);
});
