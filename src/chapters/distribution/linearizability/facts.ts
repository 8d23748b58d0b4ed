// Numbers quoted on the page, computed at build time by running the checker and the clusters.

import { msText } from '../../../kit/draw/nodes.ts';
import { checkLinearizable } from '../../../kit/engine.ts';
import { run, scriptOf } from '../../../kit/play/history.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import { eventsOf } from '../../../kit/worlds/raft/pair.ts';
import { historyOf, NAMED, NAMES } from './calls.ts';
import { judge } from './judged.ts';
import { leases, READ_AGAIN } from './lease-scenario.ts';

export { RIGHT_CLOCKS } from './lease-scenario.ts';

/** Runs the actions on both clusters and returns the events of one of them. */
export function eventsOfSide(actions: readonly ClusterAction[], which: 0 | 1) {
  return eventsOf(run(leases, { ...scriptOf(leases), actions }).entries, which);
}

/** Returns the latency of the run's last call. */
function lastCall(actions: readonly ClusterAction[], which: 0 | 1): string {
  const { operations } = judge(eventsOfSide(actions, which));
  const last = operations.at(-1);
  return msText((last?.returnedTicks ?? 0) - (last?.invokedTicks ?? 0));
}

export const LEASE_READ = lastCall(READ_AGAIN, 0);
export const INDEX_READ = lastCall(READ_AGAIN, 1);

/** The most attempts to place a call that the checker needs for any preset history. */
export const CHECKER_STEPS_MAX = Math.max(
  ...NAMES.map((name) => checkLinearizable(historyOf(NAMED[name])).steps),
);
