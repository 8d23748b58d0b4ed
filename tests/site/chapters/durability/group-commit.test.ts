import { describe, expect, test } from 'vitest';
import {
  gridOf,
  logOf,
  pendingOf,
} from '../../../../src/chapters/durability/group-commit/layout.ts';
import { moreClients } from '../../../../src/chapters/durability/group-commit/predictions.ts';
import {
  acknowledgedCount,
  type LaneState,
  longestWait,
  NOT_YET,
  syncsDone,
} from '../../../../src/chapters/durability/group-commit/projection.ts';
import {
  groupCommit,
  LOADS,
  loadUnder,
} from '../../../../src/chapters/durability/group-commit/scenario.ts';
import type { GroupAction } from '../../../../src/chapters/durability/group-commit/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind, checkSteps } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { DISK_X } from '../../../../src/systems/store/draw/sync-lane.ts';
import { SYNC_TICKS } from '../../../../src/systems/store/timed-store.ts';

const history = (actions: readonly GroupAction[]) => ({ ...scriptOf(groupCommit), actions });
const lanesOf = (actions: readonly GroupAction[]) => resultOfRun(groupCommit, actions).state.lanes;
const latenciesOf = ({ clients }: LaneState) =>
  clients.map((one) => one.answeredTicks - one.arrivedTicks);
const IMPORT = loadUnder({}, { everyTicks: 0, isImport: true });
/** Arrivals that are so rare that each finds the disk idle. */
const RARE = { clients: 8, everyTicks: 1000 };

function tilesOf(lane: LaneState, final: LaneState, writes: number) {
  const grid = gridOf(writes);
  const { tiles } = logOf(lane, grid);
  return { grid, tiles: [...tiles, ...pendingOf(lane, final, tiles.length, grid)] };
}

/** Cuts the power after every `stride`-th event, and compares the drawing before it with the recovery. */
function checkCuts(actions: readonly GroupAction[], stride = 1): void {
  const { entries } = run(groupCommit, history(actions));
  const final = lanesOf(actions);
  let state = groupCommit.initial;
  for (const entry of entries) {
    state = groupCommit.project(state, entry);
    const after = entry.index;
    if (after === 0 || after % stride > 0) continue;
    const result = run(groupCommit, history([...actions, { do: 'cut', after }]));
    const { lanes } = result.entries.reduce(groupCommit.project, groupCommit.initial);
    checkSteps(groupCommit, result);
    for (const [node, lane] of state.lanes.entries()) {
      const { grid, tiles } = tilesOf(lane, final[node]!, final[0].clients.length);
      const durable = tiles.filter(({ record }) => record === 'durable');
      const check = { recovered: durable.length, lost: 0 };
      expect(lanes[node]?.check, `lane ${node} after ${after} events`).toMatchObject(check);
      expect(acknowledgedCount(lane)).toBeLessThanOrEqual(durable.length);
      const inDisk = tiles.filter(
        ({ from, to }) => Math.max(from[0], to[0]) + grid.size[0] > DISK_X,
      );
      expect(inDisk.map(({ nth }) => nth)).toEqual(durable.map(({ nth }) => nth));
    }
  }
}

describe('a power cut recovers exactly the writes that are drawn on the disk', () => {
  test('at every event of a short race', { tags: 'extended' }, () =>
    checkCuts(loadUnder({}, { clients: 5 })),
  );

  test.for([{}, { waitTicks: 40 }, { logBytes: 512 }, { groupMax: 2 }])(
    'at every event with %o',
    { tags: 'extended' },
    (rules) => checkCuts(loadUnder(rules)),
  );
  test('at every event of an import', { tags: 'extended' }, () => checkCuts(IMPORT));
  test('with 400 clients', { tags: 'extended' }, () => checkCuts(loadUnder({}, LOADS[2]), 331));
});

describe('the figure of group commit', () => {
  test('an import takes one sync for each row, or one for all rows', () => {
    expect(
      lanesOf(IMPORT).map((lane) => [acknowledgedCount(lane), syncsDone(lane), longestWait(lane)]),
    ).toEqual([
      [24, 24, 24 * SYNC_TICKS],
      [24, 1, SYNC_TICKS],
    ]);
  });

  test('rewinds bursts, waiting, rotations and actions in any order', { tags: 'extended' }, () => {
    const burst: GroupAction = { do: 'serve', clients: 10, everyTicks: 0 };
    const cut: GroupAction = { do: 'cut' };
    checkRewind(groupCommit, history([...loadUnder({}), burst]));
    checkRewind(groupCommit, history([burst, cut, ...loadUnder({}), cut, cut, burst, ...IMPORT]));
    checkRewind(groupCommit, history(loadUnder({ groupMax: 4, waitTicks: 30 })));
    checkRewind(groupCommit, history(loadUnder({ logBytes: 512 })));
  });

  test('both stores receive the same writes, and acknowledge each one sync after its append', () => {
    const [alone, grouped] = lanesOf(loadUnder({}));
    const arrivalsIn = ({ clients }: LaneState) => clients.map(({ arrivedTicks }) => arrivedTicks);
    expect(arrivalsIn(alone)).toEqual(arrivalsIn(grouped));
    for (const { appendedTicks, answeredTicks } of [...alone.clients, ...grouped.clients]) {
      expect(appendedTicks).not.toBe(NOT_YET);
      expect(answeredTicks - appendedTicks).toBe(SYNC_TICKS);
    }
  });

  test('a write to an idle disk waits for one sync; others also wait for the sync in flight', () => {
    const [first, ...others] = latenciesOf(lanesOf(loadUnder({}))[1]);
    expect(first).toBe(SYNC_TICKS);
    expect(Math.min(...others)).toBeGreaterThanOrEqual(SYNC_TICKS);
    expect(Math.max(...others)).toBeLessThan(2 * SYNC_TICKS);
  });

  test('no write is acknowledged before it is durable, even during a rotation', () => {
    for (const rules of [{}, { logBytes: 256 }]) {
      const { entries } = run(groupCommit, history(loadUnder(rules, {})));
      let durable = 0;
      for (const { event } of entries.filter(({ node }) => node === 1)) {
        if (event.type === 'store.write.acknowledge') durable = event.lastSequence;
        // Sequence number 1 was written before the picture begins.
        if (event.type === 'client.answer') expect(event.client + 1).toBeLessThanOrEqual(durable);
      }
      expect(durable).toBe(25);
    }
  });

  test('a group never exceeds its limit and is flushed early when full', () => {
    const { entries } = run(groupCommit, history(loadUnder({ groupMax: 3, waitTicks: 500 }, {})));
    const sizes = entries.flatMap(({ event, node }) =>
      node === 1 && event.type === 'store.write.begin' ? [event.count] : [],
    );
    expect(Math.max(...sizes)).toBe(3);
    expect(sizes.slice(0, -1).every((size) => size === 3)).toBe(true);
  });

  test('the first write of a group waits no longer than the configured delay', () => {
    const [, grouped] = lanesOf(loadUnder({ waitTicks: 30 }, RARE));
    expect(longestWait(grouped)).toBe(50);
  });

  test('a write that arrives during a rotation waits for three syncs', () => {
    const [, grouped] = lanesOf(loadUnder({ logBytes: 256, groupMax: 1 }, RARE));
    expect(new Set(latenciesOf(grouped))).toEqual(new Set([20, 60]));
    expect(grouped.syncs.filter(({ hasWrites }) => hasWrites)).toHaveLength(8);
  });

  test('every durable write has its own place in the log', () => {
    const rules = [{ waitTicks: 40 }, { logBytes: 512 }].map((one) => loadUnder(one));
    for (const actions of [...LOADS.map((load) => loadUnder({}, load)), ...rules, IMPORT])
      for (const lane of lanesOf(actions)) {
        const { tiles } = tilesOf(lane, lane, lane.clients.length);
        expect(new Set(tiles.map(({ to }) => String(to))).size).toBe(lane.clients.length);
      }
  });

  test('the prediction of the page is answered by the engine', () => {
    expect(moreClients.answer).toBe('unchanged');
  });

  test('a link with unrealistic parameters is refused', () => {
    const rules = loadUnder({}, {})[0] as GroupAction;
    expect(groupCommit.parse({ ...rules, logBytes: 0 })).toBeUndefined();
    expect(groupCommit.parse({ ...rules, groupMax: 1e9 })).toBeUndefined();
    expect(groupCommit.parse({ do: 'serve', clients: 1e9, everyTicks: 1 })).toBe(undefined);
    expect(groupCommit.parse({ do: 'serve', clients: 5, everyTicks: 1.5 })).toBe(undefined);
  });
});
