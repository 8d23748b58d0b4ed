// The leader's view of the cluster, for `/system`, `status` and figures. It is sent as JSON.

import { show } from '../../base/bytes.ts';
import type { NodeId } from '../../env/program.ts';
import type { Retention } from '../../lsm/change-log.ts';
import type { RaftStatus } from '../../raft/raft.ts';
import { nodesInUse } from '../identity/roster.ts';
import type { ControllerMetrics } from '../metrics.ts';
import type { CommitPath, ServerId, Version } from '../records.ts';
import { divideServers } from './assignments.ts';
import {
  currentServers,
  type Health,
  healthOf,
  liveReplicas,
  type Observation,
  removedServers,
} from './health.ts';
import type { LeaderTaskOptions } from './leader-tasks.ts';
import { hasReplica } from './range-map.ts';

export interface DatabaseView {
  readonly leader: NodeId;
  readonly term: number;
  readonly version: Version;
  readonly floor: Version;
  /** The size of the log that is retained for storage servers. */
  readonly tailBytes: number;
  readonly sessions: number;
  readonly ranges: readonly RangeView[];
  /** One entry per storage node, except for removed servers. */
  readonly servers: readonly ServerView[];
  /** Every member of the Raft configuration, whether or not it responds. */
  readonly coordinators: readonly MemberView[];
  readonly replicationFactor: number;
  /** Ranges with fewer live replicas than the replication factor. */
  readonly underReplicatedRanges: number;
  /** Ranges without a live replica. */
  readonly unavailableRanges: number;
  /** Commits are being refused because `tailBytes` exceeds `tailBytesMax`. */
  readonly backPressure: boolean;
  readonly tailBytesMax: number;
  /** How far cluster time is ahead of the leader's wall clock. */
  readonly clockAheadMs: number;
  /** The route of commits. It is missing, and the route is direct, until one has been set. */
  readonly commitPath?: CommitPath | undefined;
  /** The storage nodes that are commit proxies. On the last path they are log servers too. */
  readonly commitProxies?: readonly NodeId[] | undefined;
  /** The limits and the approximate size of the change log. Missing unless changes are retained. */
  readonly changeLog?: Retention & { readonly bytes: number };
}

export interface RangeView {
  /** The first key as text, possibly truncated. */
  readonly start: string;
  readonly end: string | null;
  readonly changed: Version;
  /** The replicas of the range. */
  readonly copies: readonly {
    readonly server: ServerId;
    readonly serves: boolean;
    readonly node: NodeId;
  }[];
  /** Complete replicas on healthy servers. */
  readonly liveReplicas: number;
}

export interface ServerView {
  readonly server: ServerId;
  readonly node: NodeId;
  readonly state: 'serves' | 'drains' | 'silent';
  /** The number of versions that the server has not applied. */
  readonly lag: Version;
  readonly bytes: number;
  readonly perSecond: number;
  readonly health: Health;
  readonly isDraining: boolean;
  /** The number of ranges that the server holds or is copying. */
  readonly replicas: number;
  /** Set if it is a log server of commits that some replica has not persisted yet. */
  readonly holdsBatches?: true;
}

interface MemberView {
  readonly node: NodeId;
  readonly role: 'leader' | 'follower' | 'learner';
  /** The number of committed entries that the member has not acknowledged to this leader. */
  readonly lag: number;
  readonly health: Exclude<Health, 'stalled'>;
}

/** One field of a view: `/system/servers/0/state` is `serves`. */
export interface SystemEntry {
  readonly key: string;
  readonly value: string | number | boolean | null;
}

/**
 * Flattens a view into keys and values. They are not stored in the database, so transactions cannot
 * read them and user keys may also begin with `/system`.
 */
export function systemEntries(view: object, path = '/system'): SystemEntry[] {
  return Object.entries(view).flatMap(([name, value]) => {
    if (value === undefined) return [];
    const key = `${path}/${name}`;
    return value !== null && typeof value === 'object'
      ? systemEntries(value, key)
      : [{ key, value }];
  });
}

/** @param probedTicks the time at which each new voter responded to its probe (voter-check.ts) */
export function viewOf(
  seen: Observation,
  raft: RaftStatus,
  { replicationFactor, silentTicks, tailBytesMax }: LeaderTaskOptions,
  clockAheadMs: number,
  probedTicks?: ReadonlyMap<NodeId, number>,
): DatabaseView {
  const { version, floor, tail, sessions, map, servers, commitPath, changeLog } = seen.state;
  const nodeOf = (server: ServerId): NodeId => servers.get(server)?.node ?? 0;
  const ranges = map.ranges.map((range) => ({
    start: show(range.start),
    end: range.end === undefined ? null : show(range.end),
    changed: range.changed,
    copies: range.replicas.map(({ server, serves }) => ({ server, serves, node: nodeOf(server) })),
    liveReplicas: liveReplicas(seen, range, silentTicks),
  }));
  return {
    leader: raft.id,
    term: raft.term,
    version,
    floor,
    tailBytes: tail.bytes,
    sessions: sessions.size,
    ranges,
    servers: serverViews(seen, silentTicks),
    coordinators: memberViews(raft, seen.nowTicks - silentTicks, probedTicks),
    replicationFactor,
    underReplicatedRanges: ranges.filter((range) => range.liveReplicas < replicationFactor).length,
    unavailableRanges: ranges.filter((range) => range.liveReplicas === 0).length,
    backPressure: tail.bytes > tailBytesMax,
    tailBytesMax,
    clockAheadMs,
    commitPath,
    commitProxies: commitPath && divideServers(seen, { replicationFactor, silentTicks }).proxies,
    ...(changeLog && { changeLog: { ...changeLog.retention, bytes: changeLog.bytes } }),
  };
}

/** Derives the controller's metrics from the view, so that the two always agree. */
export function controllerMetrics(
  { ranges, servers, underReplicatedRanges }: DatabaseView,
  changesProposed: number,
): ControllerMetrics {
  const reachable = servers.filter(({ health }) => health !== 'unreachable');
  return {
    changesProposed,
    ranges: ranges.length,
    rangesShortOfCopies: underReplicatedRanges,
    copiesUnderWay: ranges.filter(({ copies }) => copies.some(({ serves }) => !serves)).length,
    serversSilent: servers.length - reachable.length,
    versionsBehindMax: Math.max(0, ...reachable.map(({ lag }) => lag)),
  };
}

/** Returns the reason why a server cannot be removed, or undefined if it can. */
export function removalObstacle(server: ServerView): string | undefined {
  const name = `storage server ${server.node}`;
  if (!server.isDraining) return `${name} has not been drained; drain it first`;
  if (server.replicas !== 0)
    return `${name} still holds replicas; wait for the drain to finish, or add a server to take them`;
  if (server.holdsBatches)
    return `${name} still holds commits that a replica needs; start or drain the servers that are behind`;
  if (server.health !== 'unreachable')
    return `${name} is still running; stop it and try again in a few seconds`;
  return undefined;
}

function serverViews(seen: Observation, silentTicks: number): ServerView[] {
  const { version, map, servers, roster } = seen.state;
  const current = currentServers(seen);
  const removed = removedServers(seen.state);
  const { logServers } = seen.state.tail;
  const members = roster && nodesInUse(roster.members);
  return [...servers].flatMap(([server, { node, isDraining }]) => {
    if (!current.has(server)) return [];
    const { applied = 0, loads = [] } = seen.reports.get(server) ?? {};
    const health = healthOf(seen, server, silentTicks);
    const view: ServerView = {
      server,
      node,
      state: health === 'unreachable' ? 'silent' : isDraining ? 'drains' : 'serves',
      lag: Math.max(0, version - applied),
      bytes: loads.reduce((sum, { bytes }) => sum + bytes, 0),
      perSecond: loads.reduce((sum, { perSecond }) => sum + perSecond, 0),
      health,
      isDraining,
      replicas: map.ranges.filter((range) => hasReplica(range, server)).length,
      ...(logServers.has(node) && { holdsBatches: true }),
    };
    // A server that is running or holds data is never hidden.
    const hasDeparted = (removed.has(server) && isDraining) || members?.has(node) === false;
    return hasDeparted && health === 'unreachable' && view.replicas === 0 ? [] : [view];
  });
}

function memberViews(
  raft: RaftStatus,
  heardAfterTicks: number,
  probedTicks: ReadonlyMap<NodeId, number> | undefined,
): MemberView[] {
  const { voters, outgoing, learners } = raft.configuration;
  const nodes = [...new Set([...voters, ...outgoing, ...learners])].sort((a, b) => a - b);
  return nodes.map((node): MemberView => {
    if (node === raft.id) return { node, role: 'leader', lag: 0, health: 'healthy' };
    const peer = raft.peers.find(({ id }) => id === node);
    // A membership change can commit before the new voter has sent its first Raft reply.
    const heardTicks = peer?.round ? peer.heardTicks : probedTicks?.get(node);
    const responds = heardTicks !== undefined && heardTicks > heardAfterTicks;
    return {
      node,
      role: learners.includes(node) ? 'learner' : 'follower',
      lag: Math.max(0, raft.commitIndex - (peer?.matchIndex ?? 0)),
      health: responds ? 'healthy' : 'unreachable',
    };
  });
}
