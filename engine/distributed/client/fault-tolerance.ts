// Derives from the leader's view how many servers can fail before the cluster becomes unavailable.
//
//     server       a    b    c    d    e
//     voters       1    2    3              a majority must remain:  1 may fail
//     replicas              13  101  102    one of each range must:  2 may fail
//
// A server runs at most one voter and holds at most one replica of a range, so the smaller of the
// two numbers is exact.

import type { NodeId } from '../../env/program.ts';
import type { DatabaseView, ServerView } from '../coordinator/view.ts';

/** The number of simultaneous failures that the cluster can survive in its present state. */
export interface FaultTolerance {
  /** Failures of any servers: the smaller of the other two numbers. */
  readonly servers: number;
  /** Failures that leave a majority of the voters. */
  readonly voters: number;
  /** Failures that leave a replica of every range. */
  readonly replicas: number;
}

/** A server process, and the nodes that it runs. */
export interface ClusterProcess {
  readonly address: string;
  readonly nodes: readonly NodeId[];
}

/** A coordinator, whether or not it votes. */
export interface CoordinatorHealth {
  readonly node: NodeId;
  readonly health: 'healthy' | 'unreachable';
}

export function votersOf({ coordinators }: DatabaseView): CoordinatorHealth[] {
  return coordinators.filter(({ role }) => role !== 'learner');
}

/** Groups the nodes whose addresses are known by the process that runs them. */
export function processesOf(
  coordinators: readonly CoordinatorHealth[],
  servers: readonly ServerView[],
  addressOf: (node: NodeId) => string | undefined,
): ClusterProcess[] {
  const members = [
    ...coordinators.map(({ node, health }) => ({
      node,
      isStorage: false,
      isUp: health === 'healthy',
    })),
    ...servers.map(({ node, state }) => ({ node, isStorage: true, isUp: state !== 'silent' })),
  ].sort((a, b) => a.node - b.node);
  return [...new Set(members.map(({ node }) => addressOf(node)))].flatMap((address) => {
    if (address === undefined) return [];
    const here = members.filter(({ node }) => addressOf(node) === address);
    // Two nodes of one kind mean that a new server has taken over the address of a lost one.
    const isReused = new Set(here.map(({ isStorage }) => isStorage)).size < here.length;
    const groups = isReused
      ? [false, true].map((up) => here.filter(({ isUp }) => isUp === up))
      : [here];
    return groups
      .filter((group) => group.length > 0)
      .map((group) => ({ address, nodes: group.map(({ node }) => node) }));
  });
}

/** @param isDamaged reports whether a storage server has found damaged data */
export function faultToleranceOf(
  { ranges, servers }: DatabaseView,
  voters: readonly CoordinatorHealth[],
  processes: readonly ClusterProcess[],
  isDamaged: (node: NodeId) => boolean,
): FaultTolerance {
  // A voter whose disk has stalled still responds to heartbeats, but cannot acknowledge entries.
  const stalled = servers
    .filter(({ health }) => health === 'stalled')
    .flatMap(({ node }) => processes.find(({ nodes }) => nodes.includes(node))?.nodes ?? [node]);
  const liveVoters = voters.filter(
    ({ node, health }) => health === 'healthy' && !stalled.includes(node),
  );
  const liveServers = servers
    .filter(({ node, state }) => state !== 'silent' && !stalled.includes(node) && !isDamaged(node))
    .map(({ server }) => server);
  const liveReplicas = ranges.map(
    ({ copies }) =>
      copies.filter(({ server, serves }) => serves && liveServers.includes(server)).length,
  );
  const byVoters = Math.max(0, liveVoters.length - majorityOf(voters.length));
  const byReplicas = ranges.length === 0 ? 0 : Math.max(0, Math.min(...liveReplicas) - 1);
  return { servers: Math.min(byVoters, byReplicas), voters: byVoters, replicas: byReplicas };
}

export function majorityOf(voterCount: number): number {
  return Math.floor(voterCount / 2) + 1;
}
