// The actions that only let time pass, with which a clock (clock.svelte.ts) lengthens a run.

import type { WorldEvent } from '../../kit/engine.ts';
import type { Run } from '../../kit/play/history.ts';
import { type RaftAction, shortenRaft } from './actions.ts';

/** Returns the duration of an action that only lets a fixed time pass. */
export function idleTicksOf(action: RaftAction | undefined): number | undefined {
  return action?.do === 'run' && Object.keys(action).length === 2 ? action.ticks : undefined;
}

/** The `Scenario.remainder` of a cluster. */
export function remainder(done: RaftAction, longer: RaftAction): RaftAction | undefined {
  const ticks = (idleTicksOf(longer) ?? 0) - (idleTicksOf(done) ?? Infinity);
  return ticks > 0 ? { do: 'run', ticks } : undefined;
}

/** Returns the actions that produce the events up to `cursor`, and then wait until `nowTicks`. */
export function actionsUntil(
  { history: { actions }, spans, entries }: Run<RaftAction, WorldEvent>,
  cursor: number,
  nowTicks: number,
): RaftAction[] {
  const last = spans.findLastIndex(({ first }) => first < cursor);
  const shortened = shortenRaft(actions[last]!, cursor - spans[last]!.first);
  const ticks = Math.floor(nowTicks - entries[cursor - 1]!.timeTicks);
  return [...actions.slice(0, last), shortened, { do: 'run', ticks }];
}
