// Finds the quorums of a configuration, and the leaders that they allow, with
// the engine's vote counting.

import { type Configuration, type Founders, voteResult } from '../../../kit/engine.ts';

/** Reports whether the votes of exactly these servers win an election. */
function decides({ voters, outgoing = [] }: Founders, servers: readonly number[]): boolean {
  if (voters.length === 0) return false;
  const configuration: Configuration = {
    voters,
    outgoing,
    learners: [],
    learnersNext: [],
    autoLeave: false,
  };
  const votes = new Map(servers.map((id) => [id, true]));
  return voteResult(configuration, votes) === 'won';
}

/** Returns the minimal quorums of a configuration. */
export function quorumsOf(founders: Founders): number[][] {
  const all = [...new Set([...founders.voters, ...(founders.outgoing ?? [])])];
  const sets = Array.from({ length: 2 ** all.length }, (_, set) =>
    all.filter((_, bit) => ((set >>> bit) & 1) === 1),
  );
  const isLeast = (set: readonly number[]) =>
    set.every(
      (left) =>
        !decides(
          founders,
          set.filter((id) => id !== left),
        ),
    );
  return sets.filter((set) => decides(founders, set) && isLeast(set));
}

/** Returns the most servers that can win an election in one term when each server votes once. */
export function leadersMax(
  servers: readonly number[],
  foundersOf: (server: number) => Founders,
): number {
  let most = 0;
  for (const id of servers)
    for (const quorum of quorumsOf(foundersOf(id))) {
      if (!quorum.includes(id) || !quorum.every((one) => servers.includes(one))) continue;
      const rest = servers.filter((one) => !quorum.includes(one));
      most = Math.max(most, 1 + leadersMax(rest, foundersOf));
    }
  return most;
}
