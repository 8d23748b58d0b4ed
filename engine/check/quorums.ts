// Quorum checks for Raft configurations.
//
// A quorum is a majority of `voters` and, during joint consensus, also a majority of `outgoing`
// (Raft paper, section 6). Two consecutive configurations are safe if they have no disjoint
// quorums. Groups are small and configuration changes are rare, so all 2^n subsets are tried.

import type { ConfigurationView } from '../trace/events-raft.ts';

type Includes = (node: number) => boolean;

function isMajority(voters: readonly number[], includes: Includes): boolean {
  let count = 0;
  for (const voter of voters) if (includes(voter)) count++;
  return count * 2 > voters.length;
}

/** Reports whether the nodes that `includes` selects form a quorum. */
export function isQuorum(configuration: ConfigurationView, includes: Includes): boolean {
  const { voters, outgoing } = configuration;
  return isMajority(voters, includes) && (outgoing.length === 0 || isMajority(outgoing, includes));
}

/** Returns a quorum of `a` whose complement is a quorum of `b`, or undefined if there is none. */
export function disjointQuorum(
  a: ConfigurationView,
  b: ConfigurationView,
): readonly number[] | undefined {
  const everyone = [...new Set([a, b].flatMap((c) => [...c.voters, ...c.outgoing]))].sort(
    (x, y) => x - y,
  );
  const sets = 2 ** everyone.length;
  for (let set = 0; set < sets; set++) {
    const inside = (node: number) => ((set >>> everyone.indexOf(node)) & 1) === 1;
    if (isQuorum(a, inside) && isQuorum(b, (node) => !inside(node))) return everyone.filter(inside);
  }
  return undefined;
}
