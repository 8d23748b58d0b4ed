// Decides whether a server is healthy, from the local state of its nodes and the time.
//
// 1. The failure of another server does not make a server unhealthy while a quorum remains, and
//    neither does an ordinary election.
// 2. Contact with the leader is judged by the storage node, which every server has. A coordinator's
//    own state would mislead: one that was replaced while it was down never hears from a leader
//    again, and still considers itself a voter.
// 3. A server that started without its data is unhealthy until it has copied all of its ranges, so
//    that a rolling restart waits for it. A server that merely receives one more range is healthy.
// 4. With commit proxies, voters are empty by design and take ranges together after a failure. That
//    must not make all of them unhealthy.

import type { CoordinatorView } from '../../distributed/coordinator/coordinator.ts';
import type { CoordinatorState } from '../../distributed/coordinator/state.ts';
import type { ServerId, Version } from '../../distributed/records.ts';
import type { StoredReplica } from '../../distributed/storage/range-replicas.ts';
import type { StorageView } from '../../distributed/storage/view.ts';
import { TICKS_PER_MS } from '../../env/program.ts';
import type { WorldEvent } from '../../trace/events.ts';

export interface HealthReport {
  /** The reason that the server is unhealthy, or undefined if it is healthy. */
  readonly problem: string | undefined;
  readonly hasLeader: boolean;
  readonly isDiskFull: boolean;
  readonly isDiskStalled: boolean;
}

/** A leader responds to a storage server at least once a second, even when there are no writes. */
const CONTACT_TIMEOUT_MS = 5_000;
/** A disk counts as full until a node has run for this long without being suspended again. */
const DISK_RECOVERY_MS = 5_000;
/** The leader reports a storage server as stalled after the same time (coordinator/health.ts). */
const STALL_TIMEOUT_MS = 6_000;
/** The leader assigns a few ranges at a time, so a copy has ended only after a pause this long. */
const COPY_PAUSE_MS = 3_000;

export class ServerHealth {
  /** The nodes, once they run. */
  coordinator: CoordinatorView | undefined;
  storage: StorageView | undefined;
  readonly #nowMs: () => number;
  readonly #logSyncs = new StallTimer();
  readonly #storeSyncs = new StallTimer();
  #pullsAnswered = 0;
  #lastContactMs: number | undefined;
  #diskFullUntilMs = 0;
  /** The last version whose values the storage server could not get from any log server. */
  #blockedVersion: Version = 0;
  /** When the server was last seen refilling its store; undefined once it has finished. */
  #lastRefillMs: number | undefined;
  /** True if the server has been healthy without replicas, by rule 4. */
  #isStandby = false;
  #replicas: readonly StoredReplica[] | undefined;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** Takes note of an event of either node. */
  record(event: WorldEvent): void {
    if (event.type === 'replica.full') {
      const untilMs = this.#nowMs() + event.pauseTicks / TICKS_PER_MS + DISK_RECOVERY_MS;
      this.#diskFullUntilMs = Math.max(this.#diskFullUntilMs, untilMs);
    } else if (event.type === 'storage.trimmed') this.#lastRefillMs = this.#nowMs();
    else if (event.type === 'storage.blocked') this.#blockedVersion = event.version;
    else if (event.type === 'storage.start') this.#trackRefill(true);
    // The first range may be copied between two checks.
    else if (event.type === 'storage.apply' && this.storage?.replicas !== this.#replicas)
      this.#trackRefill(false);
  }

  /** Samples the nodes. It must be called about once a second. */
  check(): HealthReport {
    const nowMs = this.#nowMs();
    this.#trackRefill(false);
    const signals = {
      hasLeader: this.#hasLeader(nowMs),
      isDiskFull: nowMs < this.#diskFullUntilMs,
      isDiskStalled: this.#stalledMs(nowMs) >= STALL_TIMEOUT_MS,
    };
    const problem = this.#problem(signals);
    const path = this.coordinator?.machine?.state.commitPath;
    const isEmpty = this.#replicas?.every(({ until }) => Number.isFinite(until)) === true;
    if (path !== 'proxies' && path !== 'log-servers') this.#isStandby = false;
    else this.#isStandby ||= isEmpty && problem === undefined;
    return { ...signals, problem };
  }

  #problem(signals: Omit<HealthReport, 'problem'>): string | undefined {
    const { coordinator, storage } = this;
    if (signals.isDiskFull) return 'disk full; free some space and it will resume';
    if (signals.isDiskStalled) return 'the disk is not completing writes; check the device';
    if (storage === undefined) return 'waiting for other members to verify its directory';
    if (storage.metrics.storage?.damaged) return 'the storage server has damaged data; see its log';
    if (storage.applied < this.#blockedVersion)
      return 'waiting for a log server to supply recent commits; see its log';
    if (this.#lastContactMs === undefined) return 'starting; waiting for a leader';
    if (!signals.hasLeader)
      return 'no leader; a majority of the coordinators must be running and reachable';
    // The state of a coordinator that is behind, as a non-voter is, says nothing about the cluster.
    const state = coordinator?.machine?.state;
    if (state !== undefined && state.version >= storage.applied) {
      if (state.map.ranges.length === 0) return 'starting; waiting for the other founding servers';
      if (hasLostOnlyReplica(state, storage.id))
        return 'the only replica of a range was lost; put the directory back, or restore a backup';
    }
    if (this.#lastRefillMs !== undefined) return 'copying its ranges from other replicas';
    return undefined;
  }

  #hasLeader(nowMs: number): boolean {
    const pulls = this.storage?.pullsAnswered ?? 0;
    // The count returns to 0 when the storage server reopens its store.
    if (pulls !== this.#pullsAnswered && pulls > 0) this.#lastContactMs = nowMs;
    this.#pullsAnswered = pulls;
    return this.#lastContactMs !== undefined && nowMs - this.#lastContactMs <= CONTACT_TIMEOUT_MS;
  }

  #stalledMs(nowMs: number): number {
    const { ticket = 0, durableTicket = 0 } = this.coordinator?.storage ?? {};
    const { version = 0, versionsNotDurable = 0 } = this.storage?.metrics.storage ?? {};
    return Math.max(
      this.#logSyncs.sample(nowMs, ticket, durableTicket),
      this.#storeSyncs.sample(nowMs, version, version - versionsNotDurable),
    );
  }

  /** @param isStart true at startup, when an incomplete replica may be the rest of a refill */
  #trackRefill(isStart: boolean): void {
    this.#replicas = this.storage?.replicas;
    const listed = (this.#replicas ?? []).filter(({ until }) => !Number.isFinite(until));
    const incomplete = listed.filter(({ serves }) => !serves).length;
    const nowMs = this.#nowMs();
    if (incomplete > 0) {
      const isFirstRange = incomplete === listed.length && !this.#isStandby;
      const isRefill = isStart || isFirstRange || this.#lastRefillMs !== undefined;
      if (isRefill) this.#lastRefillMs = nowMs;
    } else if (nowMs - (this.#lastRefillMs ?? nowMs) >= COPY_PAUSE_MS)
      this.#lastRefillMs = undefined;
  }
}

/** Reports whether a range is served only by an earlier store of the server that now has this ID. */
function hasLostOnlyReplica({ map, servers }: CoordinatorState, id: ServerId = 0): boolean {
  const isEarlierStore = (other: ServerId): boolean =>
    other !== id && servers.get(other)?.node === servers.get(id)?.node;
  return map.ranges.some(({ replicas }) =>
    replicas.every(({ server, serves }) => !serves || isEarlierStore(server)),
  );
}

/** Measures for how long a file has had unsynced writes without completing a sync. */
class StallTimer {
  #durable = 0;
  #sinceMs: number | undefined;

  sample(nowMs: number, written: number, durable: number): number {
    if (durable !== this.#durable || written <= durable) this.#sinceMs = undefined;
    if (written > durable) this.#sinceMs ??= nowMs;
    this.#durable = durable;
    return nowMs - (this.#sinceMs ?? nowMs);
  }
}
