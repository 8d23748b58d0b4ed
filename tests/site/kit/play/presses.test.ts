// Tests that every press is narrated, and that none is lost while the previous one plays. No frames
// are drawn here, so the second press arrives before any of the first has been shown.

import { beforeAll, expect, test, vi } from 'vitest';
import { checkRun, checkSteps } from '../../../../src/kit/play/check-scenario.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import type { AnyAction } from '../../../../src/kit/play/scenario.ts';
import { challengeOf } from '../../../../src/labs/challenges/challenges.ts';
import { challengeScenario } from '../../../../src/labs/challenges/scenario.ts';
import { scenarios } from '../../../../src/site/scenarios.ts';
import { connectSqlite } from '../../../support/sqlite-figures.ts';
import { oneIn } from '../../../support/tiers.ts';
import { type LedgerAction, ledger } from './ledger.ts';

beforeAll(connectSqlite);

beforeAll(() => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
});

const write = (count: number): LedgerAction => ({ do: 'write', count });
const added = (player: Player<never, LedgerAction, never, never>) =>
  player.run.history.actions.slice(ledger.script.length);

function atTheEnd() {
  const player = new Player(ledger);
  player.seek(player.length);
  return player as unknown as Player<never, LedgerAction, never, never>;
}

test('four presses are four actions, on one branch, and the last one begins to play', () => {
  const player = atTheEnd();
  for (const count of [1, 2, 3]) player.act(write(count));
  const before = player.length;
  player.act(write(4));
  expect(added(player)).toEqual([write(1), write(2), write(3), write(4)]);
  expect(player.branches.list).toHaveLength(1);
  expect(player.cursor).toBe(before);
  expect(player.playing).toBe(true);
});

test('a power cut interrupts the playing action after its first event', () => {
  const player = atTheEnd();
  player.act(write(3));
  player.act({ do: 'cut' });
  expect(added(player)).toEqual([write(3), { do: 'cut', after: 1 }]);
  expect(player.branches.list.at(-1)?.name).toBe('cut at 15, during “write 3”');
});

test('a press in the past changes the history, and a second press follows the first', () => {
  const player = atTheEnd();
  player.seek(5);
  player.act(write(1));
  player.act(write(2));
  expect(player.run.history.actions).toEqual([ledger.script[0], write(1), write(2)]);
  expect(player.branches.list).toHaveLength(2);
});

test('a press that its own first half invalidates changes nothing', () => {
  const player = atTheEnd();
  player.act({ do: 'cut' });
  player.seek(player.length);
  player.act({ do: 'restart' });
  const { hash } = player.run;
  player.act({ do: 'restart' });
  expect(player.run.hash).toBe(hash);
  expect(player.playing).toBe(true);
});

test('a stopped run accepts no more actions, and the buttons explain why', () => {
  const player = atTheEnd();
  player.act({ do: 'fail' });
  player.seek(player.length);
  expect(player.ended).toBe('it failed');
  expect(player.buttons.every(({ unavailable }) => unavailable !== undefined)).toBe(true);
  player.act(write(1));
  expect(added(player)).toEqual([{ do: 'fail' }]);
  player.seek(3);
  expect(player.ended).toBeUndefined();
});

test('an action without events still gets a sentence', () => {
  const player = new Player({ ...ledger, narrate: () => [] });
  player.act({ do: 'quiet' });
  expect(player.sentencesAhead()).toMatchInlineSnapshot(`
    [
      "That action changes nothing here.",
    ]
  `);
});

test('an action during another is queued after it, and is refused if it is invalid by then', () => {
  const player = atTheEnd();
  player.seek(2);
  player.act(write(1));
  expect(player.run.history.actions).toEqual([ledger.script[0], write(1)]);
  expect(player.cursor).toBe(5);
});

const isLike = (one: AnyAction) => (other: AnyAction) => one.do === other.do;

/** This figure's two stores take over a second. */
const SLOW = 'compaction';

for (const { page, scenario } of oneIn(20, scenarios))
  test(`${page}: ${scenario.id}: every button plays one to five steps, and counts when it is pressed twice`, {
    tags: scenario.id === SLOW ? 'extended' : [],
  }, () => {
    checkSteps(scenario, new Player(scenario).run);
    const buttons = new Player(scenario).buttons.filter(({ unavailable }) => !unavailable);
    for (const { action } of buttons) {
      const player = new Player(scenario);
      player.act(action);
      const once = player.run.history.actions.filter(isLike(action)).length;
      const label = scenario.label(action);
      const why = player.buttons.find((one) => scenario.label(one.action) === label)?.unavailable;
      expect(player.playing || why, `${label} shows something`).toBeTruthy();
      if (!player.playing) continue;
      const own = player.stepsAhead().filter((step) => step.action === player.run.spans.length - 1);
      expect(own.length, `steps of ${label}`).toBeLessThanOrEqual(5);
      checkRun(scenario, player.run);
      // A cut acts at once, instead of after the previous action.
      const afterwards = player.stateAt(
        action.do === 'cut' ? player.run.spans.at(-1)!.first + 1 : player.length,
      );
      const again = scenario.buttons(afterwards).find((one) => one.action.do === action.do);
      player.act(action);
      const twice = player.run.history.actions.filter(isLike(action)).length;
      expect(player.run.error).toBeUndefined();
      checkSteps(scenario, player.run);
      if (!again?.unavailable && !scenario.ended?.(afterwards)) expect(twice).toBe(once + 1);
    }
  });

test('a press that immediately follows a change of settings keeps the settings', () => {
  const player = new Player(challengeScenario(challengeOf('fsync')));
  player.actInstead([{ do: 'blackout' }]);
  player.act({ do: 'wait' });
  expect(player.run.history.actions).toEqual([{ do: 'blackout' }, { do: 'wait' }]);
  player.destroy();
});
