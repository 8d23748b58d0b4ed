// Quorum arithmetic for simple and joint configurations (paper, 5.3 and 6).
//
//     match  7 5 9        sorted descending: 9 7 5        two of three have 7
//
// The same computation, the highest value that a majority has reached, yields the commit index, the
// latest confirmed heartbeat round (for reads), and the last contact with a quorum (CheckQuorum).

import { assert } from '../base/assert.ts';
import type { NodeId } from '../env/program.ts';
import type { Configuration } from './message.ts';

/** Returns the size of a majority of `count` voters. */
export function majority(count: number): number {
  return Math.floor(count / 2) + 1;
}

// Reused by every call, to avoid allocation.
const scratch: number[] = [];

/** Returns the highest value that a majority of `members` has reached, or Infinity if empty. */
export function majorityReached<T>(members: readonly T[], reached: (member: T) => number): number {
  const count = members.length;
  if (count === 0) return Number.POSITIVE_INFINITY;
  for (let i = 0; i < count; i++) insert(i, reached(members[i]!));
  return scratch[majority(count) - 1]!;
}

/** Inserts `value` among the first `count` elements of `scratch`, in descending order. */
function insert(count: number, value: number): void {
  let at = count;
  for (; at > 0 && scratch[at - 1]! < value; at--) scratch[at] = scratch[at - 1]!;
  scratch[at] = value;
}

/** Returns the highest value reached by majorities of both `voters` and `outgoing` (paper, 6). */
export function quorumReached<T>(
  voters: readonly T[],
  outgoing: readonly T[],
  reached: (member: T) => number,
): number {
  assert(voters.length > 0, 'configuration has no voters');
  return Math.min(majorityReached(voters, reached), majorityReached(outgoing, reached));
}

export type VoteResult = 'won' | 'lost' | 'open';

/** Tallies an election (paper, 5.2). A joint configuration needs both majorities (paper, 6). */
export function voteResult(
  configuration: Configuration,
  votes: ReadonlyMap<NodeId, boolean>,
): VoteResult {
  const a = resultOf(configuration.voters, votes);
  const b = configuration.outgoing.length === 0 ? 'won' : resultOf(configuration.outgoing, votes);
  if (a === 'lost' || b === 'lost') return 'lost';
  return a === 'won' && b === 'won' ? 'won' : 'open';
}

function resultOf(voters: readonly NodeId[], votes: ReadonlyMap<NodeId, boolean>): VoteResult {
  const needed = majority(voters.length);
  const granted = voters.filter((id) => votes.get(id) === true).length;
  const refused = voters.filter((id) => votes.get(id) === false).length;
  if (granted >= needed) return 'won';
  return voters.length - refused < needed ? 'lost' : 'open';
}
