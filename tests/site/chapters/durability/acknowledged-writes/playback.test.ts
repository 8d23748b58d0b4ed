// Tests what the opening figure plays and draws for a power cut, a restart and each kind of write.

import { expect, onTestFinished, test, vi } from 'vitest';
import { DeferredSync } from '../../../../../engine/api/local/deferred-sync.ts';
import {
  unsyncedIn,
  viewOf,
} from '../../../../../src/chapters/durability/acknowledged-writes/projection.ts';
import { acknowledgedWrites } from '../../../../../src/chapters/durability/acknowledged-writes/scenario.ts';
import {
  IDLE_MS,
  type OrdersAction,
} from '../../../../../src/chapters/durability/acknowledged-writes/world.ts';
import { resultOfRun } from '../../../../../src/kit/exercise/history.ts';
import { Player } from '../../../../../src/kit/play/player.svelte.ts';
import { useFrames, watch } from '../../../kit/play/played.ts';

useFrames();

const CUT = { do: 'cut' } as const;
const RESTART = { do: 'restart', survive: 'nothing' } as const;
const NORMAL = { do: 'write', sync: 'normal', pauses: true } as const;

function emptyPlayer() {
  const player = new Player({ ...acknowledgedWrites, script: [] });
  return Object.assign(player, { shortensRepeats: true });
}

test('the power cut is instant, and the recovery takes six seconds', () => {
  const player = new Player(acknowledgedWrites);
  player.act(CUT);
  expect(watch(player).ms).toBeLessThan(250);
  expect(player.state.store.phase).toBe('off');
  player.act(RESTART);
  const { ms, captions } = watch(player);
  expect(Math.round(ms / 1000)).toBe(6);
  expect(captions).toEqual([
    'Recovery copies the log into memory',
    'The client looks for order 4',
    'The client looks for order 3',
    expect.stringContaining('Order 3 was acknowledged and then lost'),
  ]);
});

test('a recovered order is in memory and on disk, and a lost one is in neither', () => {
  const { state } = resultOfRun(acknowledgedWrites, [
    { do: 'write', sync: 'full' },
    { do: 'write', sync: 'none' },
    CUT,
    RESTART,
  ]);
  expect(viewOf(1, state)).toMatchObject({ isInMemory: true, isOnDisk: true, verdict: 'kept' });
  expect(viewOf(2, state)).toMatchObject({ isInMemory: false, isOnDisk: false, verdict: 'lost' });
});

test.for<[OrdersAction, string[]]>([
  [{ do: 'write', sync: 'none' }, ['Append', 'Reply']],
  [NORMAL, ['Append', 'Reply', 'Timer', 'Sync', 'Result']],
  [{ do: 'write', sync: 'full' }, ['Append', 'Sync', 'Reply']],
])('a first write already shows its sync mode: %j', ([action, names]) => {
  const player = emptyPlayer();
  player.act(action);
  expect(player.stepsAhead().map(({ name }) => name)).toEqual(names);
  watch(player);
  expect(viewOf(1, player.state).isOnDisk).toBe(names.includes('Sync'));
});

test.for([
  [3000, 'gone'],
  [5000, 'lost'],
  [7000, 'kept'],
  [9000, 'kept'],
] as const)(
  '%i ms into a repeated write with sync normal, a power cut leaves it %s',
  ([ms, verdict]) => {
    const player = emptyPlayer();
    player.act(NORMAL);
    watch(player);
    player.act(NORMAL);
    watch(player, ms);
    player.act(CUT);
    player.act(RESTART);
    watch(player);
    expect(viewOf(2, player.state).verdict).toBe(verdict);
  },
);

const FULL = { do: 'write', sync: 'full' } as const;

test.for<[string, OrdersAction[]]>([
  ['full', [FULL]],
  ['normal', [NORMAL]],
  ['none', [{ do: 'write', sync: 'none' }]],
  ['full on a lying disk', [{ do: 'lie', lies: true }, FULL]],
])('at every event of a write with sync %s, Disk holds what recovery finds', ([, actions]) => {
  const before = resultOfRun(acknowledgedWrites, actions.slice(0, -1)).entries.length;
  const { entries } = resultOfRun(acknowledgedWrites, actions);
  for (let after = 1; after <= entries.length - before; after++) {
    const state = entries
      .slice(0, before + after)
      .reduce(acknowledgedWrites.project, acknowledgedWrites.initial);
    const { isOnDisk, record } = viewOf(1, state);
    // The order is drawn in memory from the next event, which identifies the appended record.
    const isAppending = entries[before + after - 1]?.event.type === 'file.append';
    const isCached = isAppending || record === 'unstored' || unsyncedIn(state.store).length > 0;
    const [lost, kept] = (['nothing', 'everything'] as const).map((survive) => {
      const crash = [
        { ...CUT, after },
        { ...RESTART, survive },
      ];
      return viewOf(1, resultOfRun(acknowledgedWrites, [...actions, ...crash]).state).verdict;
    });
    expect([lost === 'kept', kept === 'kept'], `after ${after}`).toEqual([
      isOnDisk,
      isOnDisk || isCached,
    ]);
  }
});

test('an order travels into Disk only if a power cut would keep it', () => {
  const drawn = [1000, 2100, 3000, 3900, 5000].map((ms) => {
    const player = emptyPlayer();
    player.act(FULL);
    watch(player, ms);
    const { isOnDisk } = viewOf(1, player.between?.after ?? player.state);
    player.act(CUT);
    player.act(RESTART);
    watch(player);
    expect(viewOf(1, player.state).verdict === 'kept', `at ${ms} ms`).toBe(isOnDisk);
    return isOnDisk;
  });
  expect(new Set(drawn).size).toBe(2);
});

test('the engine’s timer fires after the pause that the figure names', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const sync = vi.fn();
  new DeferredSync(sync).wrote(0);
  vi.advanceTimersByTime(IDLE_MS - 1);
  expect(sync).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(sync).toHaveBeenCalledOnce();
});
