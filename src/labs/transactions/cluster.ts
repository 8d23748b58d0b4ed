// The lab's simulated cluster: three coordinators, two storage servers with one range each, and a
// client for Ann and for Bob. Time advances only within a call, and never while the reader thinks.

import {
  administer,
  type CoordinatorView,
  type DatabaseClient,
  databaseWorld,
  FIRST_CLIENT,
  FIRST_STORAGE,
  programOf,
  SteppedTransaction,
  type Steps,
  type StorageView,
  startOnClient,
  TICKS_PER_MS,
  utf8,
  type World,
  type WorldEvent,
} from '../../kit/engine.ts';
import { CLIENTS, type Client } from './operations.ts';

export const COORDINATORS = [1, 2, 3] as const;
export const SERVERS = [FIRST_STORAGE, FIRST_STORAGE + 1] as const;
/** The first key of the second server. */
export const SPLIT_KEY = 'm';

/** Longer than any run. */
const HOUR_TICKS = 3_600_000 * TICKS_PER_MS;
const TIMEOUT_TICKS = 10_000 * TICKS_PER_MS;

export function serverOf(key: string): number {
  return SERVERS[key < SPLIT_KEY ? 0 : 1];
}

export class Cluster {
  readonly simulator: World;
  /**
   * Receives each event after the simulator's step, when it is safe to inspect or crash a node.
   * `isRequested` is true if the step handled a message from a client.
   */
  onEvent: ((event: WorldEvent, node: number, isRequested: boolean) => void) | undefined;
  readonly #events: [WorldEvent, node: number][] = [];

  constructor(seed: number) {
    let node = 0;
    this.simulator = databaseWorld({
      seed,
      storage: SERVERS.length,
      clients: CLIENTS.length,
      // No transaction expires, however many crashes it outlasts.
      coordinator: { replicationFactor: 1, balances: false, founders: 2, windowTicks: HOUR_TICKS },
      server: { windowTicks: HOUR_TICKS },
      trace: (event) => this.#events.push([event, node]),
      stamp: (speaker) => {
        node = speaker;
      },
    });
  }

  /** Assigns the ranges, and opens each client's session, which would otherwise take a log entry. */
  *setUp(): Generator<void> {
    yield* this.until(() => this.#holders.length > 0);
    const from = this.#holders[0] as number;
    const key = from === SERVERS[0] ? SPLIT_KEY : '';
    yield* this.call('Ann', function* (client) {
      yield* administer(client, { admin: 'split', at: SPLIT_KEY });
      yield* administer(client, { admin: 'move', key, from, to: serverOf(key) });
    });
    yield* this.until(() => this.#holders.join() === SERVERS.join());
    for (const name of CLIENTS)
      yield* this.call(name, (client) => {
        const tx = new SteppedTransaction(client);
        tx.writes.delete(utf8(SPLIT_KEY));
        return tx.commit();
      });
  }

  get leader(): number | undefined {
    return COORDINATORS.find((node) => this.#coordinator(node)?.raft?.role === 'leader');
  }

  /** Returns a coordinator's state machine, by default the leader's. */
  stateOf(node = this.leader) {
    return node === undefined ? undefined : this.#coordinator(node)?.machine?.state;
  }

  storage(node: number): StorageView {
    return programOf(this.simulator, node) as StorageView;
  }

  /** Runs a coroutine on a client, and the simulation until it returns. */
  *call<T>(name: Client, steps: (client: DatabaseClient) => Steps<T>): Generator<void, T> {
    const results: T[] = [];
    const node = FIRST_CLIENT + CLIENTS.indexOf(name);
    startOnClient(this.simulator, node, steps, (result) => results.push(result));
    yield* this.until(() => results.length > 0);
    return results[0] as T;
  }

  *until(isDone: () => boolean): Generator<void> {
    const deadlineTicks = this.simulator.nowTicks + TIMEOUT_TICKS;
    while (!isDone()) {
      if (!this.simulator.step() || this.simulator.nowTicks > deadlineTicks)
        throw new Error('The cluster does not respond.');
      const events = this.#events.splice(0);
      const isRequested = events.some(
        ([one]) => one.type === 'net.deliver' && one.from >= FIRST_CLIENT,
      );
      for (const [event, node] of events) this.onEvent?.(event, node, isRequested);
      yield;
    }
  }

  #coordinator(node: number): CoordinatorView | undefined {
    return programOf(this.simulator, node);
  }

  /** The node of each replica, in key order. */
  get #holders(): (number | undefined)[] {
    const { map, servers } = this.stateOf() ?? {};
    const replicas = map?.ranges.flatMap((range) => range.replicas) ?? [];
    return replicas.map(({ server }) => servers?.get(server)?.node);
  }
}
