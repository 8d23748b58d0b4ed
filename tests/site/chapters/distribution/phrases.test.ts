// Whatever moves in a cluster figure does so under a phrase, and the key moments stay in view.

import { expect, test, vi } from 'vitest';
import { changeOf } from '../../../../src/chapters/distribution/membership/quorums.ts';
import { GROW, membership } from '../../../../src/chapters/distribution/membership/scenario.ts';
import { messages } from '../../../../src/chapters/distribution/messages/scenario.ts';
import { RUN, reload } from '../../../../src/chapters/distribution/replica-lag/scenario.ts';
import { ANN } from '../../../../src/chapters/distribution/replica-lag/trial.ts';
import { snapshots } from '../../../../src/chapters/distribution/snapshots/scenario.ts';
import { stepMsOf } from '../../../../src/kit/play/pace.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import type { AnyAction, AnyScenario } from '../../../../src/kit/play/scenario.ts';
import { FRAME_MS, framesOf } from '../frames.ts';

const PRESS_MS_MAX = 15_000;

/** Checks each available button after the given presses, and then each button after that one. */
function checkPresses(scenario: AnyScenario, earlier: readonly AnyAction[] = []): void {
  const playerAfter = () => {
    const player = new Player(scenario);
    for (const action of earlier) {
      player.act(action);
      player.seek(player.length);
    }
    return player;
  };
  for (const { action, unavailable } of playerAfter().buttons) {
    if (unavailable || action.do === 'set') continue;
    const player = playerAfter();
    player.act(action);
    const steps = player.stepsAhead().filter((step) => step.action === player.run.spans.length - 1);
    const where = JSON.stringify([...earlier, action]);
    for (const { name, phrase, motionMs, index, count } of steps) {
      expect(name, where).toBeDefined();
      if (!phrase) expect([motionMs, index], where).toEqual([0, count - 1]);
    }
    const times = steps.map((step) => (step.phrase ? stepMsOf(step) : 0));
    expect(
      times.reduce((sum, one) => sum + one),
      where,
    ).toBeLessThanOrEqual(PRESS_MS_MAX);
    if (earlier.length === 0) checkPresses(scenario, [action]);
  }
}

for (const scenario of [membership, reload, messages, snapshots] as AnyScenario[])
  test(`distribution/${scenario.id}: every step has a name and a phrase, unless it is an immediate result`, () => {
    vi.stubGlobal('requestAnimationFrame', () => 1);
    vi.stubGlobal('cancelAnimationFrame', () => {});
    checkPresses(scenario);
  });

test('distribution/membership: one majority, and then both, stay in view for two seconds', () => {
  const counts = framesOf(membership, (player) => player.act(GROW)).map(({ state }) => {
    const { old, next } = changeOf(state);
    return old && [old, next].filter(({ counted, needed }) => counted.length >= needed).length;
  });
  for (const reached of [1, 2])
    expect(FRAME_MS * counts.filter((one) => one === reached).length).toBeGreaterThanOrEqual(2000);
});

test('distribution/replica-lag: Ann sees that her change is saved before she reloads', () => {
  const frames = framesOf(reload, (player) => player.act(RUN));
  const saved = frames.filter(({ state }) => state.calls[ANN]?.response?.type === 'saved');
  expect(FRAME_MS * saved.length).toBeGreaterThan(500);
});
