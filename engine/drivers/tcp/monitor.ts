// Observes the nodes of one server process for its log, health check and metrics.
//
// A server is healthy when its disk has space and its nodes are in contact with a leader. The
// failure of another server does not make it unhealthy while a quorum remains. The monitor only
// reads local state, so it also responds during an outage.

import {
  type CoordinatorView,
  coordinatorMetrics,
} from '../../distributed/coordinator/coordinator.ts';
import type { DatabaseView } from '../../distributed/coordinator/view.ts';
import type { StorageView } from '../../distributed/storage/view.ts';
import { type NodeEnvironment, type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { WorldEvent } from '../../trace/events.ts';
import { addressOf } from './address.ts';
import { type HttpListener, listenHttp, type Monitored } from './http.ts';
import { formatMetrics } from './prometheus.ts';
import { type AddressLookup, ServerLog } from './server-log.ts';

type ProgramOf<View> = (environment: NodeEnvironment) => View;

const CHECK_INTERVAL_MS = 1_000;
/** A new leader has not heard from the other servers yet, so its first views are not logged. */
const NEW_LEADER_CHECKS = 3;
/** A leader responds to a storage server at least once a second, even when there are no writes. */
const CONTACT_TIMEOUT_MS = 5_000;
/** A disk counts as full until a node has run for this long without being suspended again. */
const DISK_RECOVERY_MS = 5_000;

export class ServerMonitor implements Monitored {
  readonly #log: ServerLog;
  #coordinator: { readonly id: NodeId; readonly view: CoordinatorView } | undefined;
  #storage: { readonly id: NodeId; readonly view: StorageView } | undefined;
  #http: HttpListener | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;
  #checksAsLeader = 0;
  #pullsAnswered = 0;
  #lastContactMs: number | undefined;
  #diskFullUntilMs = 0;

  constructor(log: (message: string) => void, addresses: AddressLookup) {
    this.#log = new ServerLog(log, addresses);
  }

  /**
   * Starts logging changes in health. If `http` is given, listens there and returns the address.
   * @throws FERRIS_INVALID_ARGUMENT, FERRIS_IO
   */
  async start(http: string | undefined): Promise<string | undefined> {
    if (http !== undefined) {
      this.#http = await listenHttp(addressOf(`${http}`), this);
      this.#log.update('http', `serving /health and /metrics on http://${this.#http.address}`);
    }
    this.#timer = setInterval(() => this.#check(), CHECK_INTERVAL_MS).unref();
    return this.#http?.address;
  }

  stop(): void {
    if (this.#storage !== undefined) this.#log.update('health', 'shutting down');
    clearInterval(this.#timer);
    this.#http?.close();
  }

  watchCoordinator(id: NodeId, program: ProgramOf<CoordinatorView>): ProgramOf<CoordinatorView> {
    return (environment) => {
      this.#coordinator = { id, view: program(environment) };
      return this.#coordinator.view;
    };
  }

  watchStorage(id: NodeId, program: ProgramOf<StorageView>): ProgramOf<StorageView> {
    return (environment) => {
      this.#storage = { id, view: program(environment) };
      return this.#storage.view;
    };
  }

  record(node: NodeId, event: WorldEvent): void {
    if (event.type === 'replica.full') {
      const untilMs = performance.now() + event.pauseTicks / TICKS_PER_MS + DISK_RECOVERY_MS;
      this.#diskFullUntilMs = Math.max(this.#diskFullUntilMs, untilMs);
    }
    this.#log.record(node, event);
  }

  problem(): string | undefined {
    const nowMs = performance.now();
    const pulls = this.#storage?.view.pullsAnswered ?? 0;
    // The count returns to 0 when the storage server reopens its store.
    if (pulls !== this.#pullsAnswered && pulls > 0) this.#lastContactMs = nowMs;
    this.#pullsAnswered = pulls;

    if (nowMs < this.#diskFullUntilMs) return 'disk full; free some space and it will resume';
    if (this.#storage === undefined) return 'waiting for other members to verify its directory';
    if (this.#storage.view.metrics.storage?.damaged)
      return `storage server ${this.#storage.id} has damaged data and is copying it from its peers`;
    if (this.#lastContactMs === undefined) return 'starting; waiting for a leader';
    if (this.#isLeaderless()) return 'no leader; an election needs a majority of the coordinators';
    if (nowMs - this.#lastContactMs > CONTACT_TIMEOUT_MS)
      return `storage server ${this.#storage.id} cannot reach a leader`;
    return undefined;
  }

  metrics(): string {
    const coordinator = this.#coordinator?.view;
    return formatMetrics({
      ...this.#storage?.view.metrics,
      ...(coordinator && coordinatorMetrics(coordinator)),
      cluster: this.#leaderView(),
      isHealthy: this.problem() === undefined,
      isDiskFull: performance.now() < this.#diskFullUntilMs,
    });
  }

  #check(): void {
    const problem = this.problem();
    this.#log.update('health', problem ? `server is not ready: ${problem}` : 'server is ready');
    const view = this.#leaderView();
    this.#checksAsLeader = view === undefined ? 0 : this.#checksAsLeader + 1;
    if (view !== undefined && this.#checksAsLeader > NEW_LEADER_CHECKS) this.#log.observe(view);
  }

  #leaderView(): DatabaseView | undefined {
    const { raft, desk } = this.#coordinator?.view ?? {};
    return raft?.role === 'leader' ? desk?.view(raft) : undefined;
  }

  /** A coordinator that is not a voter receives no heartbeats, so it needs no leader. */
  #isLeaderless(): boolean {
    if (this.#coordinator === undefined) return false;
    const { id, view } = this.#coordinator;
    return view.raft?.leader === 0 && view.raft.status().configuration.voters.includes(id);
  }
}
