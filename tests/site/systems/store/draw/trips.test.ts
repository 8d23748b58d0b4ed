// Tests that whatever a step copies in the store or in SQLite's pages travels in one of its legs.

import { beforeAll, expect, test } from 'vitest';
import {
  CHECKPOINT,
  crash,
  set,
  TRANSFER,
} from '../../../../../src/chapters/tree/page-recovery/histories.ts';
import { journal, wal } from '../../../../../src/chapters/tree/page-recovery/scenario.ts';
import { copiesBetween } from '../../../../../src/chapters/tree/page-recovery/state.ts';
import type { Trip } from '../../../../../src/kit/draw/travel.svelte.ts';
import { scriptOf } from '../../../../../src/kit/play/history.ts';
import { Player } from '../../../../../src/kit/play/player.svelte.ts';
import type { AnyAction, AnyEvent, Scenario } from '../../../../../src/kit/play/scenario.ts';
import { tripsBetween } from '../../../../../src/systems/store/draw/map/trips.ts';
import { storageLab } from '../../../../../src/systems/store/lsm/scenario.ts';
import type { LsmAction } from '../../../../../src/systems/store/lsm/world.ts';
import { connectSqlite } from '../../../../support/sqlite-figures.ts';

beforeAll(connectSqlite);

/** Returns the trips of each step that playback shows, and checks that they cover its copies. */
function tripsOf<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  actions: readonly A[],
  between: (before: S, after: S) => readonly Trip[],
): Trip[] {
  const player = new Player(scenario);
  player.replace({ ...scriptOf(scenario), actions }, 'test');
  return player.run.spans.flatMap(({ first }, action) => {
    const steps = player.stepsOf(action).filter(({ isDetail }) => !isDetail);
    return steps.flatMap((step, nth) => {
      const trips = (step.legs ?? []).flatMap((_, leg, { length }) => {
        player.restInside(step, (leg + 0.5) / length);
        return between(player.leg!.before, player.state);
      });
      const copies = between(
        player.stateAt(steps[nth - 1]?.end ?? first),
        player.stateAt(step.end),
      );
      const missed = copies.filter(
        ({ part, span }) => !span && !trips.some((trip) => trip.part === part),
      );
      expect(missed, `step ${step.index} of action ${action}`).toEqual([]);
      return trips;
    });
  });
}

const put = (key: string): LsmAction => ({ do: 'put', key, value: '1' });

test('every entry that the store copies travels', () => {
  const actions: LsmAction[] = [
    ...storageLab.script,
    { do: 'scan', key: 'a' },
    { do: 'get', key: 'owl' },
    { do: 'flush' },
    { do: 'delete', key: 'owl' },
    { do: 'cut' },
    { do: 'restart' },
    { do: 'compact' },
    { do: 'many' },
    ...[...'abcdefghi'].map(put),
    { do: 'sync', isOn: false },
    put('crab'),
  ];
  expect(tripsOf(storageLab, actions, tripsBetween).length).toBeGreaterThan(200);
});

test('a table that moves down a level takes its entries from its old row', () => {
  const actions = [...'abc'].flatMap((key): LsmAction[] => [put(key), { do: 'flush' }]);
  const { part, from } = tripsOf(storageLab, actions, tripsBetween).at(-1)!;
  expect(part).toMatch(/^table-\d+-1$/);
  expect(from).toBe(`vacated-${part}`);
});

test('every page that SQLite copies travels', () => {
  for (const synchronous of ['EXTRA', 'OFF'] as const) {
    const transfer = [set(synchronous), TRANSFER];
    for (const [trips, count] of [
      [tripsOf(wal, [...transfer, CHECKPOINT], copiesBetween), 4],
      [tripsOf(journal, transfer, copiesBetween), 5],
    ] as const) {
      const synced = trips.filter(({ from }) => from === 'unsynced');
      expect(trips.length - synced.length).toBe(count);
      expect(synced.length >= count).toBe(synchronous === 'EXTRA');
    }
  }
  const recovery = tripsOf(journal, [TRANSFER, ...crash('all', 21)], copiesBetween);
  expect(recovery).toContainEqual({ part: 'database-2', from: 'log-0' });
});
