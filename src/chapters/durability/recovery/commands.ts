// The commands of the recovery figures that go back to a power cut, and give it another outcome.

import { actionsAt } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { recordsOf } from './files.ts';
import { CUT, type crashAnywhere, TORN } from './scenario.ts';
import type { CrashAction, Restart } from './world.ts';

export type CrashPlayer = PlayerOf<typeof crashAnywhere>;

/** Returns the cursor positions at which the power has been cut, and then the current one. */
function cutsOf({ entries, cursor }: CrashPlayer): number[] {
  const cuts = entries.filter(({ event, index }) => event.type === 'power.cut' && index < cursor);
  return [...cuts.map(({ index }) => index), cursor];
}

/** Returns the run's first restart, which decides what becomes of the unsynced records. */
export function restartOf({ run }: CrashPlayer): Restart {
  return run.history.actions.find((action) => action.do === 'restart') ?? TORN;
}

/** Repeats the first power cut, or makes one at the cursor, with another restart or another disk. */
export function crash(player: CrashPlayer, restart: Restart, lies = player.state.isLying): void {
  const actions = actionsAt(player.run, cutsOf(player)[0]!, CUT);
  const disk: CrashAction = { do: 'disk', lies };
  player.actInstead([...actions.map((one) => (one.do === 'disk' ? disk : one)), restart]);
}

/** Tears a record in the latest power cut at which it was not synced, or else in a new one. */
export function tear(player: CrashPlayer, id: number): void {
  const isUnsyncedAt = (cursor: number) => {
    const state = player.stateAt(cursor);
    const record = recordsOf(state).find(({ write }) => write === id);
    return state.store.files.power === 'on' && record?.condition === 'volatile';
  };
  const cursor = cutsOf(player).findLast(isUnsyncedAt);
  if (cursor === undefined)
    player.notify(`Record ${id + 1} was synced before any power cut, so it can’t be torn.`);
  else player.actInstead([...actionsAt(player.run, cursor, CUT), { ...TORN, tears: id }]);
}
