// The leader's failure detector for storage servers. Every pull is a heartbeat.
//
//     unreachable   no pull, and no progress of a large response, for `silentTicks`
//     stalled       pulls arrive, but the server is behind and persists nothing (a full disk, say)
//     healthy       otherwise, however far behind the server is
//
// A wrong verdict causes unnecessary copying but cannot lose data, because the log validates every
// change to the range map. None of this is replicated: a new leader starts with no reports.

import type { NodeId } from '../../env/program.ts';
import type { RangeLoad } from '../messages.ts';
import { REMOVAL_NODE, type ServerId, type Version } from '../records.ts';
import type { Range } from './range-map.ts';
import type { CoordinatorState } from './state.ts';

export type Health = 'healthy' | 'stalled' | 'unreachable';

/** A storage server's latest report. */
export interface Report {
  readonly atTicks: number;
  readonly applied: Version;
  readonly durable: Version;
  /** For how long the server had been behind without advancing `durable`. */
  readonly stalledTicks: number;
  /** In key order. Undefined until the server reports its load to this leader. */
  readonly loads: readonly RangeLoad[] | undefined;
}

/** The leader's knowledge of the cluster at one moment. */
export interface Observation {
  readonly nowTicks: number;
  /** When this coordinator became the leader. */
  readonly sinceTicks: number;
  readonly reports: ReadonlyMap<ServerId, Report>;
  readonly state: CoordinatorState;
  readonly voters?: readonly NodeId[];
}

/** A slow sync is more common than a missed heartbeat, so a stall is tolerated for longer. */
const STALL_TIMEOUTS = 2;

/** Classifies a server by its latest report. */
export function healthOf(seen: Observation, server: ServerId, silentTicks: number): Health {
  const report = seen.reports.get(server);
  if (report === undefined || seen.nowTicks - report.atTicks >= silentTicks) return 'unreachable';
  return report.stalledTicks >= silentTicks * STALL_TIMEOUTS ? 'stalled' : 'healthy';
}

/** Reports whether a server is unhealthy even though it has had time to find this leader. */
export function hasFailed(seen: Observation, server: ServerId, silentTicks: number): boolean {
  const isNewLeader = seen.nowTicks - seen.sinceTicks < silentTicks;
  return !isNewLeader && healthOf(seen, server, silentTicks) !== 'healthy';
}

/** Counts the complete replicas of a range that are on healthy servers. */
export function liveReplicas(seen: Observation, { replicas }: Range, silentTicks: number): number {
  return replicas.filter(
    ({ server, serves }) => serves && healthOf(seen, server, silentTicks) === 'healthy',
  ).length;
}

/** Returns the storage servers that an operator has removed (see `removalOf`). */
export function removedServers({ servers }: CoordinatorState): ReadonlySet<ServerId> {
  const markers = [...servers.values()].filter(({ node }) => node === REMOVAL_NODE);
  return new Set(markers.map(({ nonce }) => nonce));
}

/**
 * Returns the server ID that each node uses now. A node that loses its disk registers again under a
 * new ID. The newest ID is only the fallback, because a delayed `REGISTER` creates an unused one.
 */
export function currentServers({ state, reports }: Observation): ReadonlySet<ServerId> {
  const reportedAt = (id: ServerId): number => reports.get(id)?.atTicks ?? Number.NEGATIVE_INFINITY;
  const byNode = new Map<NodeId, ServerId>();
  for (const [id, { node }] of state.servers)
    if (node !== REMOVAL_NODE && reportedAt(id) >= reportedAt(byNode.get(node) ?? id))
      byNode.set(node, id);
  return new Set(byNode.values());
}
