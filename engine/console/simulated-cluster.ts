// A simulated cluster that applications use like any database. Virtual time advances while they
// wait.
//
//     const cluster = new SimulatedCluster({ seed: 7, storage: 5 });
//     const db = cluster.open('utf8');
//     await db.transact(async (tx) => ...);
//
// Each request becomes a JSON command to a client in the simulation, and time advances until the
// client emits the response as a `database.answer` event. The run is not recorded; pass `trace` and
// `onAct` to observe it.

import { ClusterBackend, COMMIT_RELATIVE_CLOCK } from '../api/cluster/cluster-backend.ts';
import {
  type ClusterClient,
  PendingRequests,
  unknownOutcome,
} from '../api/cluster/cluster-client.ts';

import { holdIds } from '../api/cluster/cluster-reads.ts';
import { Database } from '../api/database.ts';
import { checkEncoding, type Encoding } from '../api/encoding.ts';
import { Handle } from '../api/handle.ts';
import { later, sleep } from '../api/scheduling.ts';
import { FerrisError } from '../base/errors.ts';
import { toJsonRequest } from '../distributed/client/json-requests.ts';
import type { ClientRequest, ResponseTo } from '../distributed/client/requests.ts';
import { type SystemEntry, systemEntries } from '../distributed/coordinator/view.ts';
import { TICKS_PER_MS } from '../env/program.ts';
import type { WorldAction } from '../sim/actions.ts';
import { FIRST_CLIENT } from '../sim/cluster-world.ts';
import { type DatabaseSetup, databaseWorld } from '../sim/database/database-world.ts';
import type { ExternalCall } from '../sim/workload/external-calls.ts';
import type { World, WorldOptions } from '../sim/world.ts';
import type { WorldEvent } from '../trace/events.ts';

/** Time advances in steps of this size while a request is pending. */
const SLICE_TICKS = TICKS_PER_MS;
/** A request other than a watch fails after this long. */
const WAIT_TICKS_MAX = 60_000 * TICKS_PER_MS;

/** Large enough for the largest values. By default, a link drops messages over 4 MiB. */
const QUEUE_BYTES_MAX = 128 << 20;

/** The real time between steps while only watches are pending. */
const PAUSE_MS = 10;

export interface SimulatedClusterOptions extends DatabaseSetup {
  /** The seed of all randomness in the run. */
  readonly seed: number;
  /** Called with every event. */
  readonly trace?: ((event: WorldEvent) => void) | undefined;
  /** @internal */
  readonly stamp?: WorldOptions['stamp'];
  /** Called with every action. Replaying the same actions reproduces the run. */
  readonly onAct?: ((action: WorldAction) => void) | undefined;
}

export class SimulatedCluster extends Handle {
  readonly world: World;
  readonly #onAct: SimulatedClusterOptions['onAct'];
  readonly #backends: ClusterBackend[] = [];
  readonly #nextHoldId = holdIds();
  readonly #pending = new PendingRequests({
    send: (id, request) => this.#command({ ...toJsonRequest(request), id }),
    cancel: (id) => this.#command({ ask: 'forget', id }),
  });
  /** The deadline of each pending request other than a watch. */
  readonly #deadlines = new Map<number, number>();
  #isRunningFast = false;
  #isRunningSlowly = false;

  /** @throws FERRIS_INVALID_ARGUMENT */
  constructor({ trace, onAct, ...setup }: SimulatedClusterOptions) {
    super();
    this.#onAct = onAct;
    this.world = databaseWorld({
      ...setup,
      network: { queueBytesMax: QUEUE_BYTES_MAX, ...setup.network },
      trace: (event) => {
        trace?.(event);
        if (event.type === 'database.answer') this.#pending.resolve(event.id, event.answer);
      },
    });
  }

  /** Returns a new handle to the database. Closing a handle does not affect the others. */
  open<D extends Encoding>(encoding: D): Database<D> {
    const self = this.self();
    const client: ClusterClient = { request: (request, signal) => self.#request(request, signal) };
    const backend = new ClusterBackend('a simulated cluster', client, undefined, self.#nextHoldId);
    self.#backends.push(backend);
    return new Database(backend, checkEncoding(encoding), undefined, COMMIT_RELATIVE_CLOCK);
  }

  /** The number of read versions in use by transactions and snapshots. */
  get openSnapshots(): number {
    return this.self().#backends.reduce((sum, backend) => sum + backend.openSnapshots, 0);
  }

  /**
   * Returns the coordinators' view of the range map, membership and health, and every node's
   * metrics, as entries under `/system`.
   * @throws FERRIS_NO_QUORUM if no coordinator responds
   */
  async system(): Promise<SystemEntry[]> {
    const status = await this.self().#request({ type: 'inspect' });
    if (status !== undefined) return systemEntries(status);
    const message = 'no coordinator responded; retry when a majority of them are running';
    throw new FerrisError('FERRIS_NO_QUORUM', message);
  }

  /** Applies an action, such as a crash or a partition, to the simulation. */
  act(action: WorldAction): void {
    this.self().#onAct?.(action);
    this.world.act(action);
  }

  #command(command: ExternalCall): void {
    this.act({ do: 'command', node: FIRST_CLIENT, command });
  }

  #request<R extends ClientRequest>(request: R, signal?: AbortSignal): Promise<ResponseTo<R>> {
    const isClientUp = this.world.node(FIRST_CLIENT).program !== undefined;
    const { id, response } = this.#pending.start(request, signal);
    const mayWait = request.type === 'watch' || (request.type === 'changes' && request.waitMs > 0);
    if (mayWait) this.#runSlowly();
    else {
      this.#deadlines.set(id, this.world.nowTicks + WAIT_TICKS_MAX);
      this.#runFast();
    }
    if (request.type !== 'commit' || !isClientUp) return response;
    // The client may have sent the commit before it stopped.
    return response.catch((cause: unknown) => Promise.reject(unknownOutcome(cause)));
  }

  /**
   * Advances time until every request has ended, yielding between steps so that callers can
   * continue.
   */
  #runFast(): void {
    if (this.#isRunningFast || this.#deadlines.size === 0) return;
    this.#isRunningFast = true;
    later(() => {
      this.#isRunningFast = false;
      const hasFailed = this.world.violation !== undefined;
      if (!hasFailed) this.act({ do: 'run', ticks: SLICE_TICKS });
      for (const [id, endTicks] of this.#deadlines) {
        const isPending = this.#pending.has(id);
        if (isPending && !hasFailed && this.world.nowTicks < endTicks) continue;
        this.#deadlines.delete(id);
        if (isPending) this.#pending.fail(id, clientIsDown());
      }
      this.#runFast();
    });
  }

  /** Advances time at about real speed while a watch or a change stream is waiting. */
  #runSlowly(): void {
    if (this.#isRunningSlowly || this.#pending.count === 0) return;
    this.#isRunningSlowly = true;
    void sleep(PAUSE_MS).then(() => {
      this.#isRunningSlowly = false;
      if (this.#pending.count > 0) this.act({ do: 'run', ticks: SLICE_TICKS * 10 });
      this.#runSlowly();
    });
  }
}

function clientIsDown(): FerrisError {
  const message = 'the client is down or has stopped; restart it to continue';
  return new FerrisError('FERRIS_NO_QUORUM', message);
}
