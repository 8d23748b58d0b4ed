// The records that the leader proposes on its own, in rounds a few times per second:
//
//     found    the first range map, once enough storage servers have registered
//     floor    the version that was current five seconds ago; older reads can no longer commit
//     trim     drops the part of the tail that every listed server has persisted
//     time     advances the log's time while values are waiting to expire and no client writes,
//              and discards the commits that exceed the limits of the change log
//     leave    evicts a failed server (eviction.ts)
//     other changes to the range map (controller.ts)
//
// Nothing here is replicated. A new leader starts from the reports that it receives, and a record
// based on outdated state has no effect.

import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { WorldTrace } from '../../trace/events.ts';
import type { MessageOf } from '../messages.ts';
import {
  BOOTSTRAP,
  type CommitPath,
  type LogRecord,
  type ServerId,
  type Version,
} from '../records.ts';
import type { ClusterClock } from './clock.ts';
import { type ControllerOptions, decide } from './controller.ts';
import { type Eviction, type EvictionOptions, evictions } from './eviction.ts';
import type { Observation, Report } from './health.ts';
import type { CoordinatorState } from './state.ts';

export interface LeaderTaskOptions extends ControllerOptions, EvictionOptions {
  /** The interval between rounds. Default 100 ms. */
  readonly dutyTicks: number;
  /** The time for which transactions may read at a version. Default 5 s. */
  readonly windowTicks: number;
  /** The idle timeout of a session. Default 10 minutes. */
  readonly sessionMs: number;
  /** The storage servers needed for the first range map. Default: `replicationFactor`. */
  readonly founders?: number;
  /** The first commit path of a simulated cluster. The servers' releases are not checked. */
  readonly commitPath?: CommitPath | undefined;
}

/** An idle log lags by a second and a round before `time` commits, which must not delay reads. */
const READ_LAG_TICKS_MAX = 1_200 * TICKS_PER_MS;

export class LeaderTasks {
  /** The number of range map changes proposed, including those that had no effect. */
  changesProposed = 0;
  /** The voters as of the latest round. */
  voters: readonly NodeId[] = [];
  readonly #reports = new Map<ServerId, Report>();
  readonly #options: LeaderTaskOptions;
  readonly #clock: ClusterClock;
  readonly #trace: WorldTrace | undefined;
  /** Samples of the current version over the last window. */
  #marks: { readonly atTicks: number; readonly version: Version }[] = [];
  #sinceTicks: number | undefined;
  /** The servers whose eviction was proposed in the previous round. */
  #evicting: ReadonlySet<ServerId> = new Set();

  constructor(options: LeaderTaskOptions, clock: ClusterClock, trace: WorldTrace | undefined) {
    this.#options = options;
    this.#clock = clock;
    this.#trace = trace;
  }

  /** Records the report in a pull. `version` is the newest version that the leader has applied. */
  recordPull(nowTicks: number, pull: MessageOf<'pull'>, version: Version): void {
    const { server, after, durable, loads } = pull;
    const last = this.#reports.get(server);
    const gapTicks = nowTicks - (last?.atTicks ?? nowTicks);
    // Time spent unreachable does not count, so a returning server gets a chance to catch up.
    const isStuck =
      last !== undefined &&
      durable <= last.durable &&
      durable < version &&
      gapTicks < this.#options.silentTicks;
    this.#reports.set(server, {
      atTicks: nowTicks,
      applied: after,
      durable,
      stalledTicks: isStuck ? last.stalledTicks + gapTicks : 0,
      loads: loads ?? last?.loads,
    });
  }

  /** A server cannot pull while it receives a large response, so each fragment is a heartbeat. */
  recordTransfer(nowTicks: number, server: ServerId): void {
    const last = this.#reports.get(server);
    if (last !== undefined) this.#reports.set(server, { ...last, atTicks: nowTicks });
  }

  /** A server that is receiving a large part of the log has nothing to persist, but is not stalled. */
  recordReceiving(server: ServerId): void {
    const last = this.#reports.get(server);
    if (last !== undefined) this.#reports.set(server, { ...last, stalledTicks: 0 });
  }

  /** Discards all reports when the leader steps down. */
  stop(): void {
    this.#reports.clear();
    this.#marks = [];
    this.#sinceTicks = undefined;
  }

  observe(nowTicks: number, state: CoordinatorState): Observation {
    const sinceTicks = this.#sinceTicks ?? nowTicks;
    return { nowTicks, sinceTicks, reports: this.#reports, state, voters: this.voters };
  }

  /** Returns the records to propose in this round. */
  due(nowTicks: number, state: CoordinatorState): readonly LogRecord[] {
    this.#sinceTicks ??= nowTicks;
    if (state.map.ranges.length === 0) return this.#bootstrap(state);
    const records: LogRecord[] = [];
    const { commitPath: path } = this.#options;
    if (path !== undefined && state.commitPath === undefined) records.push({ type: 'path', path });
    const clusterTicks = this.#clock.read(nowTicks, state.timeMs);
    const idleTicks = clusterTicks - state.timeMs * TICKS_PER_MS;
    const floor = this.#floorAt(nowTicks, state);
    if (floor !== undefined)
      records.push({ type: 'floor', version: floor, idleMs: this.#sessionTimeoutMs(nowTicks) });
    const durable = this.#durableEverywhere(state);
    if ((state.tail.entries[0]?.version ?? Number.POSITIVE_INFINITY) <= durable)
      records.push({ type: 'trim', version: durable });
    const mayExpire = state.timeMs < state.expiresMs && idleTicks >= this.#timeIntervalTicks;
    if (mayExpire || state.changeLog?.isOverLimit(Math.floor(clusterTicks / TICKS_PER_MS)))
      records.push({ type: 'time' });
    const changes = this.#mapChanges(this.observe(nowTicks, state));
    this.changesProposed += changes.length;
    return [...records, ...changes];
  }

  /** Returns the oldest log time by which a read that arrives now may judge expiry. */
  readTimeMsMin(nowTicks: number, { timeMs }: CoordinatorState): number {
    const lagTicksMax = Math.max(READ_LAG_TICKS_MAX, this.#timeIntervalTicks);
    return (this.#clock.read(nowTicks, timeMs) - lagTicksMax) / TICKS_PER_MS;
  }

  /** The age of the log's time at which a `time` record is due. */
  get #timeIntervalTicks(): number {
    return this.#options.windowTicks / 5;
  }

  #mapChanges(seen: Observation): readonly LogRecord[] {
    const leaves = evictions(seen, this.#options);
    this.#traceEvictions(leaves, seen.state);
    if (leaves.length > 0) return leaves;
    const change = decide(seen, this.#options);
    return change === undefined ? [] : [change];
  }

  #traceEvictions(leaves: readonly Eviction[], { servers }: CoordinatorState): void {
    const evicting = new Set(leaves.map(({ server }) => server));
    for (const id of evicting) {
      if (this.#evicting.has(id)) continue;
      const ranges = leaves.filter(({ server }) => server === id).length;
      this.#trace?.({ type: 'coordinator.evict', node: servers.get(id)?.node ?? 0, ranges });
    }
    this.#evicting = evicting;
  }

  /** Only servers that have pulled count, because a pull proves that the server ID is on disk. */
  #bootstrap({ servers }: CoordinatorState): readonly LogRecord[] {
    const { replicationFactor, founders = replicationFactor } = this.#options;
    const ids = [...servers.keys()].filter((id) => this.#reports.has(id));
    return ids.length < founders
      ? []
      : [{ type: BOOTSTRAP, servers: ids.slice(0, replicationFactor) }];
  }

  /** The floor rises at most ten times per window, and only after writes. */
  #floorAt(nowTicks: number, { version, floor, written }: CoordinatorState): Version | undefined {
    const { windowTicks } = this.#options;
    const newest = this.#marks.at(-1);
    if (newest === undefined || nowTicks - newest.atTicks >= windowTicks / 10)
      this.#marks.push({ atTicks: nowTicks, version });
    let risen: Version | undefined;
    while ((this.#marks[0]?.atTicks ?? nowTicks) <= nowTicks - windowTicks)
      risen = this.#marks.shift()?.version;
    const isUseful = risen !== undefined && risen > floor && written.count > 1;
    return isUseful ? risen : undefined;
  }

  /**
   * Clients measure idle time on a monotonic clock. If a jump in cluster time expired their
   * sessions, their next commits would end with an unknown outcome.
   */
  #sessionTimeoutMs(nowTicks: number): number {
    const { sessionMs } = this.#options;
    return sessionMs + this.#clock.skippedMsSince(nowTicks - sessionMs * TICKS_PER_MS);
  }

  /** Returns the newest version that every server in the range map has persisted. */
  #durableEverywhere(state: CoordinatorState): Version {
    let durable = state.version;
    for (const server of listed(state))
      durable = Math.min(durable, this.#reports.get(server)?.durable ?? 0);
    return durable;
  }
}

/** Returns the servers that hold or are copying a replica. */
function listed({ map }: CoordinatorState): ReadonlySet<ServerId> {
  const ids = new Set<ServerId>();
  for (const { replicas } of map.ranges) for (const { server } of replicas) ids.add(server);
  return ids;
}
