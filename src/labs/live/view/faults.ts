// The faults that the reader can inject and repair, and their short names.

import { TICKS_PER_MS } from '../../../kit/engine.ts';
import { machineName } from '../../../kit/text/names.ts';
import { type DatabaseAction, databaseLabel } from '../../../systems/database/actions.ts';
import type { DatabaseState } from '../../../systems/database/state.ts';
import type { NodeView } from '../../../systems/raft/projection/node.ts';
import { nodeOf } from '../../../systems/raft/projection/state.ts';
import type { LiveSetup } from '../run/setup.ts';

const SLOW_SYNC_TICKS = 150 * TICKS_PER_MS;

/** Kills the process only, so its disk loses nothing and its connections are closed. */
export const kill = (node: number): DatabaseAction => ({
  do: 'crash',
  node,
  survive: 'everything',
});

export const slowDisk = (node: number): DatabaseAction => ({
  do: 'disk',
  node,
  fault: 'slow',
  syncTicks: SLOW_SYNC_TICKS,
});

export const hasSlowDisk = (node: NodeView): boolean => node.diskSlowTicks > 0 || node.diskStuck;

/** Returns the spare servers that have not been added yet. */
export function unusedSpares({ cluster }: DatabaseState, { spares = [] }: LiveSetup): number[] {
  return spares.filter((id) => (nodeOf(cluster, id)?.boots ?? 0) <= 1);
}

/** Returns the actions that restart every server, and repair every disk and cable. */
export function repairs(state: DatabaseState, setup: LiveSetup): DatabaseAction[] {
  const { nodes, network } = state.cluster;
  const unused = unusedSpares(state, setup);
  const actions: DatabaseAction[] = network.severed.length > 0 ? [{ do: 'heal' }] : [];
  for (const node of nodes.filter(({ id }) => !unused.includes(id))) {
    if (hasSlowDisk(node)) actions.push({ do: 'disk', node: node.id, fault: 'well' });
    if (node.machine === 'down') actions.push({ do: 'restart', node: node.id });
  }
  return actions;
}

/** Returns a label for the chart and the list of branches. */
export function actionName(action: DatabaseAction): string {
  const name = 'node' in action ? machineName(action.node) : '';
  switch (action.do) {
    case 'crash':
      return `${name} ${action.survive === 'everything' ? 'killed' : 'unplugged'}`;
    case 'restart':
      return `${name} started`;
    case 'disk':
      return `${name} disk ${action.fault === 'well' ? 'repaired' : action.fault}`;
    case 'link':
      return `${action.between.map(machineName).join('–')} ${action.isCut ? 'cut' : 'reconnected'}`;
    case 'heal':
      return 'reconnected';
    case 'command':
      if ('admin' in action.command) return `range ${action.command.admin}`;
      return 'run' in action.command ? databaseLabel(action) : 'request';
    default:
      return databaseLabel(action);
  }
}
