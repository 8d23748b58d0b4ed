// The majorities that the leader needs for a membership change, and the captions and message labels
// of the drawing that outlines them.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { majority, type WorldEvent } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { type ClusterState, leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import { lastIndex } from '../../../kit/worlds/projections/cluster-log.ts';
import type { Narration } from '../../../kit/worlds/raft/narrated-player.svelte.ts';
import {
  confirmedBy,
  confirmsEntries,
  hasLabeledMessage,
  type Labeler,
  listText,
} from '../../../kit/worlds/raft/scene.ts';
import { currentOf } from './members.ts';

export interface Quorum {
  readonly voters: readonly number[];
  /** The voters that the leader knows to have stored the configuration. */
  readonly counted: readonly number[];
  readonly needed: number;
}

export interface Change {
  /** Undefined except during joint consensus. */
  readonly old: Quorum | undefined;
  readonly next: Quorum;
  readonly isCommitted: boolean;
}

export function changeOf(state: ClusterState): Change {
  const { voters, outgoing } = currentOf(state);
  const [leader] = leadersOf(state);
  const entry = leader?.log.entries.findLast(({ kind }) => kind === 'configuration');
  const index = entry?.index ?? (leader ? lastIndex(leader.log) : 0);
  const confirmed = leader ? confirmedBy(leader, index) : [];
  const quorumOf = (ids: readonly number[]): Quorum => ({
    voters: ids,
    counted: confirmed.filter((id) => ids.includes(id)),
    needed: majority(ids.length),
  });
  return {
    old: outgoing.length > 0 ? quorumOf(outgoing) : undefined,
    next: quorumOf(voters),
    isCommitted: leader !== undefined && (!entry || index <= leader.log.commitIndex),
  };
}

export const labelOf: Labeler = (message, state) => {
  if (message.name === 'append') return state.operations.length > 0 ? 'change' : 'entry';
  return confirmsEntries(message, state) ? 'stored' : undefined;
};

export const narration: Narration<ClusterState, WorldEvent> = {
  caption: ({ state }) => situationOf(state),
  isSlow: (state) => !changeOf(state).isCommitted && hasLabeledMessage(state, labelOf),
};

function situationOf(state: ClusterState): Caption {
  const [leader] = leadersOf(state);
  if (!leader) return ['There is no leader, so the membership can’t change until one is elected.'];
  const { old, next, isCommitted } = changeOf(state);
  const isReached = ({ counted, needed }: Quorum) => counted.length >= needed;
  if (old && isReached(next) && !isReached(old))
    return [
      `${listText(next.counted)} are a majority of the new voters, but that isn’t enough. The other old voters could elect their own leader, so the change waits.`,
    ];
  if (old && isReached(old) && !isReached(next))
    return [
      `${listText(old.counted)} are a majority of the old voters, but the change also needs ${next.needed} of the ${next.voters.length} new voters.`,
    ];
  if (old)
    return [
      `${letterOf(leader.id)} replicates a joint configuration. It needs both majorities, so neither group can make a decision alone.`,
    ];
  if (!isCommitted)
    return [
      `${letterOf(leader.id)} now replicates the new configuration by itself, which needs only a majority of the new voters.`,
    ];
  return [
    `The voters are ${listText(next.voters)}. Elections and commits need ${next.needed} of these ${next.voters.length}.`,
  ];
}
