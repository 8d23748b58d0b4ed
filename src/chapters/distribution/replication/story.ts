// The captions and message labels of the replication drawing, which follows the latest write.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { majority, type WorldEvent } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import {
  type ClusterState,
  type CommandView,
  leadersOf,
} from '../../../kit/worlds/projections/cluster.ts';
import type { OperationView } from '../../../kit/worlds/projections/cluster-clients.ts';
import { entryAt } from '../../../kit/worlds/projections/cluster-log.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import type { Narration } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import {
  confirmedBy,
  confirmsEntries,
  hasLabeledMessage,
  type Labeler,
} from '../../../kit/worlds/raft/scene.ts';

export interface Write {
  /** For example, `x = 3`. */
  readonly text: string;
  readonly operation: OperationView;
  /** Undefined until a leader has appended the write. */
  readonly entry: CommandView | undefined;
  /** The servers that the current leader knows to have the write on disk. */
  readonly confirmed: readonly number[];
}

export function latestWrite(state: ClusterState): Write | undefined {
  const operation = state.operations.findLast(({ call }) => call === 'put');
  if (!operation) return undefined;
  const { key, value, client, request } = operation;
  const entry = state.commands.findLast((one) =>
    one.isApplied
      ? one.client === client && one.request === request
      : one.call.endsWith(`"${value}"`),
  );
  const [leader] = leadersOf(state);
  const isHeld = entry && leader && copyOn(leader, entry) !== 'none';
  const confirmed = isHeld ? confirmedBy(leader, entry.index) : [];
  return { text: `${key} = ${value}`, operation, entry, confirmed };
}

/** Returns the state of a server's copy of an entry. */
export function copyOn(
  { log, machine }: NodeView,
  command: CommandView | undefined,
): 'none' | 'volatile' | 'durable' {
  const entry = command && entryAt(log, command.index);
  if (!entry || entry.term !== command.term) return 'none';
  if (entry.persisted) return 'durable';
  return machine === 'down' ? 'none' : 'volatile';
}

export const labelOf: Labeler = (message, state) => {
  if (confirmsEntries(message, state)) return 'stored';
  if (message.name === 'reply') return message.note.endsWith('ok') ? 'OK' : 'retry';
  if (message.name !== 'request' && message.name !== 'append') return undefined;
  const write = latestWrite(state);
  if (message.name === 'request') return message.note.replace(/^put |"/g, '');
  const last = Number(/(\d+), commit/.exec(message.note)?.[1]);
  return write?.entry?.index === last ? write.text : 'entry';
};

export const narration: Narration<ClusterState, WorldEvent> = {
  caption: ({ state }) => situationOf(state),
  isSlow: (state) =>
    hasLabeledMessage(state, (message) =>
      state.nodes.some(({ id, machine }) => id === message.to && machine === 'down')
        ? undefined
        : labelOf(message, state),
    ),
};

function situationOf(state: ClusterState): Caption {
  const write = latestWrite(state);
  const [leader] = leadersOf(state);
  const needed = majority(state.nodes.length);
  const up = state.nodes.filter(({ machine }) => machine === 'up').length;
  if (up < needed && write?.operation.outcome !== 'open')
    return [`Fewer than ${needed} servers are up, so no new write can reach a majority.`];
  if (!write)
    return [
      leader
        ? `${letterOf(leader.id)} is the leader, and is ready for writes.`
        : 'The servers must elect a leader before they can accept a write.',
    ];
  const { text, operation, entry, confirmed } = write;
  const code = { code: text };
  if (operation.outcome === 'ok')
    return [
      'The client has its acknowledgment. A majority stored ',
      code,
      ', so the write survives the loss of any two servers.',
    ];
  if (operation.outcome !== 'open')
    return ['The client gave up on ', code, ' without an acknowledgment.'];
  if (entry?.isApplied)
    return [
      'A majority has stored ',
      code,
      ', so it is ',
      { concept: 'committed' },
      '. The leader responds without waiting for the others.',
    ];
  if (up < needed)
    return [
      `Fewer than ${needed} servers are up, so `,
      code,
      ' can’t reach a majority. The client gets no acknowledgment.',
    ];
  if (!leader) return ['There is no leader, so ', code, ' must wait for an election.'];
  if (!entry) return ['The client sends ', code, ' to the leader and waits.'];
  return [
    'The leader replicates ',
    code,
    `. It has confirmed ${confirmed.length} of the ${needed} copies that it needs, so the client keeps waiting.`,
  ];
}
