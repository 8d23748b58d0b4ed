// The actions available for the selected node. Those that any cluster has come from the Raft figures.

import type { Selection } from '../../kit/draw/cluster-selection.ts';
import { letterOf, msText } from '../../kit/draw/nodes.ts';
import type { ActionButton } from '../../kit/play/scenario.ts';
import type { DatabaseAction } from '../../kit/worlds/database/actions.ts';
import type { DatabaseState } from '../../kit/worlds/database/state.ts';
import { nodeOf } from '../../kit/worlds/projections/cluster.ts';
import type { MessageView } from '../../kit/worlds/projections/cluster-network.ts';
import type { NodeView } from '../../kit/worlds/projections/cluster-node.ts';
import { VIOLATED } from '../../kit/worlds/raft/actions.ts';
import { buttonsFor } from '../../kit/worlds/raft/picked.ts';

export interface PickedButton extends ActionButton<DatabaseAction> {
  readonly label: string;
  /** The keyboard shortcut. */
  readonly key: string;
}

/** The virtual time that runs after each action. */
export const FOR_TICKS = 300_000;
const SLOW_TICKS = 60_000;

/** Lists the actions that need no selection. */
export function clusterButtons({ cluster }: DatabaseState): ActionButton<DatabaseAction>[] {
  return [
    { action: { do: 'run', ticks: FOR_TICKS } },
    {
      action: { do: 'heal', forTicks: FOR_TICKS },
      unavailable: cluster.network.severed.length === 0 ? 'No link is cut.' : undefined,
    },
  ];
}

/** Lists the actions for the selection. There are none once a violation has stopped the world. */
export function buttonsOf(state: DatabaseState, selected: Selection | undefined): PickedButton[] {
  // Clock faults matter only to the Raft figures.
  const common = buttonsFor(state.cluster, selected, FOR_TICKS).filter(({ key }) => key !== 'k');
  const node = selected?.kind === 'node' ? nodeOf(state.cluster, selected.id) : undefined;
  const buttons = [...(common as PickedButton[]), ...(node ? nodeButtons(node, state) : [])];
  if (!state.cluster.violation) return buttons;
  return buttons.map((button) => ({ ...button, unavailable: VIOLATED }));
}

function nodeButtons(
  { id: node, diskSlowTicks }: NodeView,
  { storage, drained }: DatabaseState,
): PickedButton[] {
  const forTicks = FOR_TICKS;
  const buttons: PickedButton[] = [
    diskSlowTicks > 0
      ? { key: 's', label: 'Fix disk', action: { do: 'disk', node, fault: 'well', forTicks } }
      : {
          key: 's',
          label: 'Slow disk',
          kind: 'fault',
          action: { do: 'disk', node, fault: 'slow', syncTicks: SLOW_TICKS, forTicks },
        },
  ];
  if (!storage.some((one) => one.node === node)) return buttons;
  const isWanted = !drained.includes(node);
  const command = { admin: 'drain', node, isWanted } as const;
  const label = isWanted ? 'Drain' : 'Undo drain';
  const action = { do: 'command', node: 100, command, forTicks } as const;
  return [...buttons, { key: 'g', label, action }];
}

/** Describes a node in one sentence. */
export function nodeSentence(state: DatabaseState, node: NodeView): string {
  const { id, machine, role, term, diskSlowTicks } = node;
  const followed = state.storage.find((one) => one.node === id);
  if (machine === 'down')
    return `is down${followed ? `. It had followed the log to ${followed.applied}` : ''}.`;
  const is = machine === 'paused' ? 'is paused' : 'is up';
  const disk = diskSlowTicks > 0 ? ` Its disk takes ${msText(diskSlowTicks)} for a sync.` : '';
  if (followed === undefined) return `${is}, ${role} in term ${term}.${disk}`;
  const { applied, oldest } = followed;
  const drains = state.drained.includes(id) ? ' It is being drained.' : '';
  return `${is}, and serves reads at versions ${oldest} to ${applied}.${disk}${drains}`;
}

export function messageSentence(message: MessageView): string {
  const { from, to, note, sentAtTicks, arrivesAtTicks, endedAtTicks = 0, fate, reason } = message;
  const became = {
    flying: `arrives at ${msText(arrivesAtTicks)}`,
    delivered: `arrived at ${msText(endedAtTicks)}`,
    dropped: `lost: ${reason}`,
  };
  const suffix = note ? `: ${note}` : '';
  return `${letterOf(from)} to ${letterOf(to)}${suffix}. Sent at ${msText(sentAtTicks)}, ${became[fate]}.`;
}
