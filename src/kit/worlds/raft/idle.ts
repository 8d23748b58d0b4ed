// The actions that only let time pass, with which a clock (clock.svelte.ts) lengthens a run.

import type { ClusterAction } from './actions.ts';

/** Returns the duration of an action that only lets a fixed time pass. */
export function idleTicksOf(action: ClusterAction | undefined): number | undefined {
  return action?.do === 'run' && Object.keys(action).length === 2 ? action.ticks : undefined;
}

/** The `Scenario.remainder` of a cluster. */
export function remainder(done: ClusterAction, longer: ClusterAction): ClusterAction | undefined {
  const ticks = (idleTicksOf(longer) ?? 0) - (idleTicksOf(done) ?? Infinity);
  return ticks > 0 ? { do: 'run', ticks } : undefined;
}
