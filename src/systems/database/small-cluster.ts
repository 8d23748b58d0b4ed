// A minimal distributed database for figures that show only a few kinds of events. It has one
// coordinator, three storage servers and one replica per range. Ranges are split and moved only
// manually.
//
//     const cluster = new SmallCluster({ seed: 1, onEvent: (event, node) => ... });
//     cluster.layOut(['', 'm']);                                    a range on S1, one on S2
//     cluster.request(FIRST_CLIENT, { run: 'get', key: 'crab' });       runs until the response arrives
//     cluster.move('crab', 12);                                     runs until S2 serves the key

import {
  type AdminCall,
  type CoordinatorView,
  type DatabaseSetup,
  databaseWorld,
  FIRST_CLIENT,
  FIRST_STORAGE,
  type ProgramCall,
  TICKS_PER_MS,
  text,
  type World,
  type WorldEvent,
} from '../../kit/engine.ts';
import { type KeyRange, rangeAt } from './key-range.ts';

export const STORAGE: readonly number[] = [0, 1, 2].map((index) => FIRST_STORAGE + index);
const COORDINATOR = 1;
/** A timeout that no operation here reaches. */
const TIMEOUT_TICKS = 5_000 * TICKS_PER_MS;
/** Retains old versions for longer than any figure runs. */
const WINDOW_TICKS = 3_600_000 * TICKS_PER_MS;
const SILENT_TICKS = 400 * TICKS_PER_MS;

export interface SmallSetup extends Pick<DatabaseSetup, 'server' | 'clients'> {
  readonly seed: number;
  readonly onEvent: (event: WorldEvent, node: number) => void;
}

/** A background workload. */
export interface Load {
  readonly everyTicks: number;
  readonly next: () => { readonly client: number; readonly call: ProgramCall };
}

export class SmallCluster {
  readonly simulator: World;
  /** A separate client for admin commands, so that its lookups do not fill the others' caches. */
  readonly #operator: number;
  /** The client that is waiting for a response, or 0. */
  #waitingClient = 0;
  #load: Load | undefined;
  #loadAtTicks = 0;

  constructor({ seed, clients = 1, server, onEvent }: SmallSetup) {
    this.#operator = FIRST_CLIENT + clients;
    let speaker = 0;
    this.simulator = databaseWorld({
      seed,
      clients: clients + 1,
      coordinators: 1,
      storage: STORAGE.length,
      coordinator: {
        replicationFactor: 1,
        balances: false,
        windowTicks: WINDOW_TICKS,
        // Makes storage servers report several times a second, even when the log is idle.
        silentTicks: SILENT_TICKS,
      },
      server: { windowTicks: WINDOW_TICKS, ...server },
      trace: (event) => {
        const isResponse = event.type === 'transaction.end' || event.type === 'database.change';
        if (isResponse && speaker === this.#waitingClient) this.#waitingClient = 0;
        onEvent(event, speaker);
      },
      stamp: (node) => {
        speaker = node;
      },
    });
    this.#until(() => this.ranges.length > 0 && this.#state?.servers.size === STORAGE.length);
  }

  /** The coordinator's range map. */
  get ranges(): readonly KeyRange[] {
    const { map, servers } = this.#state ?? {};
    return (map?.ranges ?? []).map(({ start, end, replicas }) => ({
      start: text(start),
      end: end && text(end),
      copies: replicas.map(({ server, serves }) => ({
        node: servers?.get(server)?.node ?? 0,
        serves,
      })),
    }));
  }

  /** Returns the server that serves a key. */
  holderOf(key: string): number {
    return rangeAt(this.ranges, key)?.copies.find(({ serves }) => serves)?.node ?? 0;
  }

  /** Splits the key space at these keys, and assigns the ranges to the storage servers in turn. */
  layOut(starts: readonly string[]): void {
    for (const at of starts) if (at !== '') this.split(at);
    starts.forEach((start, index) => {
      this.move(start, STORAGE[index % STORAGE.length] as number);
    });
  }

  /** Sends a command from a client and runs until it completes. */
  request(client: number, command: ProgramCall | AdminCall): void {
    this.#waitingClient = client;
    this.simulator.act({ do: 'command', node: client, command });
    this.#until(() => this.#waitingClient === 0);
  }

  /** Splits a range in two, before `key`. */
  split(key: string): void {
    this.request(this.#operator, { admin: 'split', at: key });
  }

  /** Moves the range that contains `key` to another server. */
  move(key: string, to: number): void {
    const from = this.holderOf(key);
    if (from === to) return;
    this.request(this.#operator, { admin: 'move', key, from, to });
    this.#until(() => this.holderOf(key) === to);
  }

  get #state() {
    return (this.simulator.node(COORDINATOR).program as CoordinatorView).machine?.state;
  }

  /** Replaces the background workload. */
  set load(load: Load | undefined) {
    this.#load = load;
    this.#loadAtTicks = this.simulator.nowTicks;
  }

  run(ticks: number): void {
    this.#until(() => false, ticks);
  }

  #until(isDone: () => boolean, ticks = TIMEOUT_TICKS): void {
    const { simulator } = this;
    const endTicks = simulator.nowTicks + ticks;
    while (!isDone() && simulator.nowTicks < endTicks) {
      const untilTicks = this.#load ? Math.min(endTicks, this.#loadAtTicks) : endTicks;
      if (simulator.nextTicks <= untilTicks) simulator.step();
      else simulator.run(untilTicks - simulator.nowTicks);
      if (this.#load && simulator.nowTicks >= this.#loadAtTicks) this.#sendNext(this.#load);
    }
  }

  #sendNext({ everyTicks, next }: Load): void {
    const { client, call } = next();
    this.simulator.act({ do: 'command', node: client, command: call });
    this.#loadAtTicks += everyTicks;
  }
}
