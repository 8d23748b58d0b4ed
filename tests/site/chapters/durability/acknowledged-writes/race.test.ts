// Tests the race of the three sync modes.

import { expect, test, vi } from 'vitest';
import { atRisk } from '../../../../../src/chapters/durability/acknowledged-writes/race/projection.ts';
import { syncRace } from '../../../../../src/chapters/durability/acknowledged-writes/race/scenario.ts';
import {
  SIZE,
  tilesOf,
} from '../../../../../src/chapters/durability/acknowledged-writes/race/tiles.ts';
import {
  DELAY_TICKS,
  type RaceAction,
} from '../../../../../src/chapters/durability/acknowledged-writes/race/world.ts';
import { resultOfRun } from '../../../../../src/kit/exercise/history.ts';
import { checkRewind, checkSteps } from '../../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../../src/kit/play/history.ts';
import { Player } from '../../../../../src/kit/play/player.svelte.ts';
import { DISK_X } from '../../../../../src/systems/store/draw/sync-lane.ts';
import { SYNC_TICKS, TimedStore } from '../../../../../src/systems/store/timed-store.ts';
import { settle, useFrames, watch } from '../../../kit/play/played.ts';

useFrames();

const RACE = { do: 'race' } as const;
const CUT = { do: 'cut' } as const;
const historyOf = (...actions: RaceAction[]) => ({ ...scriptOf(syncRace), actions });
const { entries } = run(syncRace, historyOf(RACE));

test('the race takes twelve seconds, even when it is repeated', () => {
  const player = Object.assign(new Player(syncRace), { shortensRepeats: true });
  for (const _ of ['first', 'repeat']) {
    player.actInstead([RACE]);
    const { ms, captions } = watch(player);
    expect(Math.round(ms / 1000)).toBe(12);
    expect(captions).toEqual([
      'Each square is one order',
      'full syncs first, and risks nothing',
      'normal stalls for a periodic sync',
      'none never waits, and risks everything',
      'Cut the power at any moment',
      expect.stringMatching(/Cut the power\.$/),
    ]);
  }
});

test('each stronger mode acknowledges fewer orders, and loses fewer', () => {
  const player = new Player(syncRace);
  player.act(RACE);
  watch(player);
  player.act(CUT);
  expect(settle(player)).toMatchInlineSnapshot(
    `"In the worst case, this power cut loses 41 of 41 acknowledged orders with none, 9 of 35 with normal, and 0 of 15 with full."`,
  );
});

test('normal syncs when its oldest unsynced order has waited for the limit', () => {
  const waits: number[] = [];
  entries.reduce((state, entry) => {
    const { orders, durable } = state.lanes[1]!;
    if (entry.node === 1 && entry.event.type === 'file.durable')
      waits.push(entry.timeTicks - orders[durable]!.appendedTicks);
    return syncRace.project(state, entry);
  }, syncRace.initial);
  expect(waits).toEqual(Array(3).fill(DELAY_TICKS + SYNC_TICKS));
});

test('with full, waiting orders share a sync', () => {
  const syncs = entries.filter(({ node, event }) => node === 2 && event.type === 'file.durable');
  expect(resultOfRun(syncRace, [RACE]).state.lanes[2]?.durable).toBeGreaterThan(syncs.length);
});

test('a power cut inside a step applies to the moment on display', () => {
  const player = new Player(syncRace);
  player.act(RACE);
  watch(player);
  player.restInside(player.stepsOf(0)[2]!, 0.5);
  const { lanes } = player.state;
  player.act(CUT);
  watch(player);
  expect(player.state.lanes).toEqual(lanes.map((lane) => ({ ...lane, lost: atRisk(lane) })));
  expect(lanes[0]?.acknowledged).toBeLessThan(30);
});

test('at every event, recovery loses exactly the orders at risk', { tags: 'extended' }, () => {
  const crash = vi.spyOn(TimedStore.prototype, 'crash');
  let state = syncRace.initial;
  for (const entry of entries) {
    state = syncRace.project(state, entry);
    crash.mockClear();
    const result = run(syncRace, historyOf(RACE, { ...CUT, after: entry.index + 1 }));
    const { lanes } = result.entries.reduce(syncRace.project, syncRace.initial);
    expect(lanes.map(({ lost }) => lost)).toEqual(state.lanes.map(atRisk));
    expect(lanes[2]?.lost).toBe(0);
    checkSteps(syncRace, result);
    for (const [node, lane] of lanes.entries()) {
      const tiles = tilesOf(state.lanes[node]!, false);
      const inDisk = tiles.filter(({ from, to }) => Math.max(from[0], to[0]) + SIZE[0] > DISK_X);
      expect(inDisk).toEqual(tiles.filter(({ record }) => record === 'durable'));
      expect(inDisk).toHaveLength(crash.mock.results[node]?.value.recovered);
      expect(tilesOf(lane, true).filter(({ record }) => record === 'lost')).toHaveLength(
        lane.lost!,
      );
    }
  }
});

test('a link may have the actions in any order', () => {
  expect(checkRewind(syncRace, historyOf(CUT, RACE)).entries).toHaveLength(4);
  const { entries: repeated } = checkRewind(syncRace, historyOf(RACE, RACE, CUT, CUT, RACE));
  expect(repeated).toHaveLength(entries.length + 4);
});
