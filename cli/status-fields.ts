// Reads the optional fields of a cluster's status. A leader that runs an older release omits them,
// so they are derived from the range map and the servers' states.

import type { ClusterStatus, CommitPath } from '../package/node.ts';

export type Server = ClusterStatus['servers'][number];

const DEFAULT_REPLICATION_FACTOR = 3;

export function replicationFactorOf({ replicationFactor }: ClusterStatus): number {
  return replicationFactor ?? DEFAULT_REPLICATION_FACTOR;
}

export function replicasOf({ ranges }: ClusterStatus, { server, replicas }: Server): number {
  return (
    replicas ?? ranges.filter(({ copies }) => copies.some((copy) => copy.server === server)).length
  );
}

export function isReachable({ state }: Server): boolean {
  return state !== 'silent';
}

/** Also counts a server that has responded to this client, but has not reported to a new leader yet. */
export function isRunning({ metrics }: ClusterStatus, server: Server): boolean {
  return isReachable(server) || server.node in metrics.storage;
}

export function isDraining(server: Server): boolean {
  return server.isDraining ?? server.state === 'drains';
}

/** Reports whether a drain has finished, so that the cluster needs nothing from the server. */
export function isDrained(status: ClusterStatus, server: Server): boolean {
  return isDraining(server) && replicasOf(status, server) === 0 && !server.holdsBatches;
}

export function commitPathOf({ commitPath }: ClusterStatus): CommitPath {
  return commitPath ?? 'direct';
}

export function hasProxies(path: CommitPath): boolean {
  return path === 'proxies' || path === 'log-servers';
}
