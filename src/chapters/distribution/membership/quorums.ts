// The majorities that the leader needs to commit a membership change.

import { majority } from '../../../kit/engine.ts';
import { type ClusterState, leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import { lastIndex } from '../../../kit/worlds/projections/cluster-log.ts';
import { confirmedBy } from '../../../kit/worlds/raft/scene.ts';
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
