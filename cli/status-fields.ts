// Facts about a cluster's status that both its table and its advice need.

import type { ClusterStatus, CommitPath } from '../engine/api/cluster/cluster-database.ts';

export type Server = ClusterStatus['servers'][number];

export function isReachable({ state }: Server): boolean {
  return state !== 'silent';
}

/** Also counts a server that has responded to this client, but has not reported to a new leader yet. */
export function isRunning({ metrics }: ClusterStatus, server: Server): boolean {
  return isReachable(server) || server.node in metrics.storage;
}

/** Reports whether a drain has finished, so that the cluster needs nothing from the server. */
export function isDrained({ isDraining, replicas, holdsBatches }: Server): boolean {
  return isDraining && replicas === 0 && !holdsBatches;
}

export function commitPathOf({ commitPath }: ClusterStatus): CommitPath {
  return commitPath ?? 'direct';
}

export function hasProxies(path: CommitPath): boolean {
  return path === 'proxies' || path === 'log-servers';
}
