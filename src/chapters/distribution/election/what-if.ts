// Starts a partitioned cluster, in an engine whose `majority` is edited.

import { recorded } from '../../../kit/recorded.ts';
import { ms } from '../../../kit/text/time.ts';
import { editedRaft, SERVERS } from '../../../systems/raft/what-if.ts';

export const SIDES = [SERVERS.slice(0, 2), SERVERS.slice(2)];

/** Returns the votes of the first term, and every server that wins a term within three seconds. */
export async function elect(needed: number, seed = 13) {
  const run = await editedRaft({
    file: 'engine/raft/configuration.ts',
    find: 'return Math.floor(count / 2) + 1;',
    replace: `return ${needed};`,
  });
  const { entries } = run(seed, [{ do: 'partition', groups: SIDES, forTicks: ms(3000) }]);
  const leaders: number[] = [];
  const votes = SERVERS.map(() => 0);
  for (const { node, event } of entries) {
    if (event.type === 'raft.role' && event.role === 'leader') leaders.push(node);
    if (event.type === 'raft.role' && event.role === 'candidate' && event.term === 1)
      votes[node - 1] = node;
    if (event.type === 'raft.vote' && event.granted && event.term === 1)
      votes[node - 1] = event.candidate;
  }
  return { needed, votes, leaders };
}

export const RUNS = await recorded('what-if/election', () =>
  Promise.all([2, 3, 4, 5].map((needed) => elect(needed))),
);
