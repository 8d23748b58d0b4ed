// The current cluster membership, and the changes that the figure offers next.

import { type ConfigurationView, majority } from '../../../kit/engine.ts';
import { type ClusterState, leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import { lastIndex } from '../../../kit/worlds/projections/cluster-log.ts';

/** The membership that a client requests. */
export interface Members {
  readonly voters: readonly number[];
  readonly learners?: readonly number[];
}

const NOBODY: ConfigurationView = { voters: [], outgoing: [], learners: [] };

/** Returns the newest leader's configuration or, without a leader, that of the longest log. */
export function currentOf(state: ClusterState): ConfigurationView {
  const [leader] = leadersOf(state);
  const longest = state.nodes.toSorted((a, b) => lastIndex(b.log) - lastIndex(a.log))[0];
  return (leader ?? longest)?.configuration ?? NOBODY;
}

/**
 * Lists possible changes: add or remove a spare, add a learner, or change several voters at once.
 */
export function nextSteps({ voters, learners }: ConfigurationView): Members[] {
  const toggled = (id: number): Members => ({
    voters: voters.includes(id) ? voters.filter((one) => one !== id) : sorted([...voters, id]),
    learners: learners.filter((one) => one !== id),
  });
  const newcomer = SPARES.find((id) => !voters.includes(id) && !learners.includes(id));
  const all: Members[] = [
    ...SPARES.map(toggled),
    { voters: ALL, learners: [] },
    { voters: FOUNDERS, learners: [] },
  ];
  if (newcomer) all.push({ voters, learners: sorted([...learners, newcomer]) });
  const known = new Set([nameOf({ voters, learners }), nameOf({ voters: [] })]);
  return all.filter((one) => !known.has(nameOf(one)) && known.add(nameOf(one)));
}

const nameOf = ({ voters, learners = [] }: Members) => `${voters}; ${learners}`;
const sorted = (ids: readonly number[]) => ids.toSorted((a, b) => a - b);

const FOUNDERS: readonly number[] = [1, 2, 3];
const SPARES: readonly number[] = [4, 5];
const ALL: readonly number[] = [...FOUNDERS, ...SPARES];

/** Formats the quorum as `2 of 3`. During joint consensus it includes the old voters' quorum. */
export function neededText({ voters, outgoing }: ConfigurationView): string {
  const of = (ids: readonly number[]) => `${majority(ids.length)} of ${ids.length}`;
  if (voters.length === 0) return 'no vote';
  return outgoing.length > 0 ? `${of(outgoing)} and ${of(voters)}` : of(voters);
}
