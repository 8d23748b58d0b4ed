// The majorities that a membership change needs, and those that an election needs during one.

import { type ConfigurationView, majority } from '../../../kit/engine.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { type LogView, lastIndex } from '../../../systems/raft/projection/log.ts';
import { leadersOf, nodeOf, type RaftState } from '../../../systems/raft/projection/state.ts';
import { confirmedBy } from '../../../systems/raft/scene.ts';

export interface Quorum {
  readonly label: string;
  readonly voters: readonly number[];
  /** The running voters that count toward the majority. */
  readonly counted: readonly number[];
  readonly needed: number;
}

export interface Change {
  /** Undefined except during joint consensus. */
  readonly old: Quorum | undefined;
  readonly next: Quorum;
  /** Set while the leader replicates a configuration that it has appended. */
  readonly isPending: boolean;
}

const NO_MEMBERS: ConfigurationView = { voters: [], outgoing: [], learners: [] };

/** Returns the newest leader's configuration or, without a leader, that of the most up-to-date log. */
export function currentOf(state: RaftState): ConfigurationView {
  const [leader] = leadersOf(state);
  const termOf = ({ entries }: LogView) => entries.at(-1)?.term ?? 0;
  const [newest] = state.nodes.toSorted(
    ({ log: a }, { log: b }) => termOf(b) - termOf(a) || lastIndex(b) - lastIndex(a),
  );
  return (leader ?? newest)?.configuration ?? NO_MEMBERS;
}

/** Counts the voters that have stored the configuration or, without a leader, all that run. */
export function changeOf(state: RaftState): Change {
  const { voters, outgoing } = currentOf(state);
  const [leader] = leadersOf(state);
  const entry = leader?.log.entries.findLast(({ kind }) => kind === 'configuration');
  const index = entry?.index ?? (leader ? lastIndex(leader.log) : 0);
  const confirmed = leader ? confirmedBy(leader, index) : state.nodes.map(({ id }) => id);
  // A new leader does not know yet whether the entries of earlier terms are committed.
  const isPending = !!leader && entry?.term === leader.term && index > leader.log.commitIndex;
  const isJoint = outgoing.length > 0;
  const quorumOf = (label: string, ids: readonly number[]): Quorum => ({
    label,
    voters: ids,
    counted: confirmed.filter((id) => ids.includes(id) && nodeOf(state, id)?.machine !== 'down'),
    needed: majority(ids.length),
  });
  const verb = leader ? 'Stored' : 'Running';
  const settled = leader ? 'Latest entry on' : 'Running voters';
  return {
    old: isJoint ? quorumOf(`${verb} in old set`, outgoing) : undefined,
    next: quorumOf(isPending || isJoint ? `${verb} in new set` : settled, voters),
    isPending,
  };
}

/** Counts the votes of the strongest candidate among the servers that use the given voters. */
export function electionIn({ nodes, terms }: RaftState, voters: readonly number[]): Quorum {
  const [best] = nodes
    .filter(
      (node) => node.role !== 'follower' && node.configuration?.voters.length === voters.length,
    )
    .map(({ id, term }) => {
      const votes = terms.find((one) => one.term === term)?.votes ?? [];
      const counted = votes.filter(([, to]) => to === id).map(([voter]) => voter);
      return { label: `Term ${term}: votes for ${letterOf(id)}`, term, counted };
    })
    .sort((a, b) => b.term - a.term || b.counted.length - a.counted.length);
  const { label = `Set of ${voters.length}: no votes`, counted = [] } = best ?? {};
  return { label, voters, counted, needed: majority(voters.length) };
}
