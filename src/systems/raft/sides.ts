// The sides into which cut links divide a cluster.

import type { RaftState } from './projection/state.ts';

/** Returns the groups of directly or indirectly connected servers. A healthy cluster has one. */
export function groupsOf(
  servers: readonly number[],
  severed: readonly (readonly [from: number, to: number])[],
): number[][] {
  const apart = new Set(severed.map(([from, to]) => `${from}>${to}`));
  const groups: number[][] = [];
  const left = new Set(servers);
  for (const first of servers) {
    if (!left.delete(first)) continue;
    const group = [first];
    for (const one of group)
      for (const other of [...left]) {
        if (apart.has(`${one}>${other}`) && apart.has(`${other}>${one}`)) continue;
        left.delete(other);
        group.push(other);
      }
    groups.push(group);
  }
  return groups;
}

/** Returns the sides of a partition, largest first. A whole network has one. */
export function sidesOf({ nodes, network }: RaftState): number[][] {
  const ids = nodes.map(({ id }) => id);
  return groupsOf(ids, network.severed).sort((a, b) => b.length - a.length);
}
