// Observes the nodes of one server process for its log, health check and metrics.
//
// The monitor only reads local state, so it also responds during an outage.

import {
  faultToleranceOf,
  processesOf,
  votersOf,
} from '../../distributed/client/fault-tolerance.ts';
import {
  type CoordinatorView,
  coordinatorMetrics,
} from '../../distributed/coordinator/coordinator.ts';
import type { DatabaseView } from '../../distributed/coordinator/view.ts';
import type { StorageView } from '../../distributed/storage/view.ts';
import type { NodeEnvironment, NodeId } from '../../env/program.ts';
import type { WorldEvent } from '../../trace/events.ts';
import { addressOf } from './address.ts';
import { type HttpListener, listenHttp, type Monitored } from './http.ts';
import { formatMetrics } from './prometheus.ts';
import { ServerHealth } from './server-health.ts';
import { type AddressLookup, ServerLog } from './server-log.ts';

type ProgramOf<View> = (environment: NodeEnvironment) => View;

const CHECK_INTERVAL_MS = 1_000;
/** A new leader has not heard from the other servers yet, so its first views are not logged. */
const NEW_LEADER_CHECKS = 3;

export class ServerMonitor implements Monitored {
  readonly #log: ServerLog;
  readonly #addressOf: AddressLookup;
  readonly #health = new ServerHealth(() => performance.now());
  #http: HttpListener | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;
  #checksAsLeader = 0;

  constructor(log: (message: string) => void, addresses: AddressLookup) {
    this.#log = new ServerLog(log, addresses);
    this.#addressOf = addresses;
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
    if (this.#health.storage !== undefined) this.#log.update('health', 'shutting down');
    clearInterval(this.#timer);
    this.#http?.close();
  }

  watchCoordinator(program: ProgramOf<CoordinatorView>): ProgramOf<CoordinatorView> {
    return (environment) => (this.#health.coordinator = program(environment));
  }

  watchStorage(program: ProgramOf<StorageView>): ProgramOf<StorageView> {
    return (environment) => (this.#health.storage = program(environment));
  }

  record(node: NodeId, event: WorldEvent): void {
    this.#health.record(event);
    this.#log.record(node, event);
  }

  problem(): string | undefined {
    return this.#health.check().problem;
  }

  metrics(): string {
    const { coordinator, storage } = this.#health;
    const view = this.#leaderView();
    return formatMetrics({
      ...storage?.metrics,
      ...(coordinator && coordinatorMetrics(coordinator)),
      cluster: view && { ...view, faultTolerance: this.#faultTolerance(view) },
      health: this.#health.check(),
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
    const { raft, handler } = this.#health.coordinator ?? {};
    return raft?.role === 'leader' ? handler?.view(raft) : undefined;
  }

  /** The leader does not know of damaged stores, so their replicas count until they withdraw. */
  #faultTolerance(view: DatabaseView): number {
    const voters = votersOf(view);
    const processes = processesOf(voters, view.servers, this.#addressOf);
    return faultToleranceOf(view, voters, processes, () => false).servers;
  }
}
