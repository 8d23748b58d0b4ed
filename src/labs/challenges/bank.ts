// The world of a challenge: the distributed database with one safeguard off, run in turns.
//
//     pay ──> reads ──> commit sent ──> confirmation sent ──> confirmation received
//                            ▲                  ▲                      ▲
//                      the clock stops at each of these stages, until the reader continues
//
// A run is therefore a list of moves without times. Winning needs no reflexes, and the same moves
// can be replayed with the safeguard on, although that changes the duration of every stage.

import { DATABASE_CODEC, type Safeguard, SafeguardSwitch, type World } from '../../kit/engine.ts';
import type { Context } from '../../kit/play/scenario.ts';
import { ms } from '../../kit/text/time.ts';
import {
  type DatabaseOptions,
  DatabaseWorld,
  type DatabaseWorldEvent,
} from '../../systems/database/world.ts';
import { type Commit, commitIn, type HoldingsEvent, Inspector } from './holdings.ts';
import {
  AMOUNTS,
  accountOf,
  BOB,
  CLUSTER,
  type Fault,
  isFault,
  laptopOf,
  type Move,
  NODES,
  OPENING_BALANCE,
  OWNERS,
  SERVERS,
} from './moves.ts';

export type BankEvent =
  | DatabaseWorldEvent
  | HoldingsEvent
  /** The accounts are open, and the reader's first move follows. */
  | { readonly type: 'bank.open' }
  | { readonly type: 'bank.move'; readonly move: Move }
  /** The clock stops, at a new stage of a request or at the end of a turn without one. */
  | { readonly type: 'bank.pause'; readonly isAtStage: boolean }
  /** A laptop sends a commit, for the first time or as a retry. */
  | ({ readonly type: 'bank.commit'; readonly to: number; readonly isRetry: boolean } & Commit)
  /** A coordinator sends its decision. */
  | ({ readonly type: 'bank.decision'; readonly isConfirmed: boolean } & Omit<Commit, 'writes'>)
  /** The network drops a commit or a confirmation at which the clock had stopped. */
  | { readonly type: 'bank.drop'; readonly payer: number; readonly isConfirmation: boolean };

export const SEED = 1;
/** Fixed latencies make the costs of the safeguards exact. */
export const NETWORK_MS = 20;
export const SYNC_MS = 8;
/** The longest that one move runs the clock, with and without a request in progress. */
const TURN_TICKS = ms(2_000);
const IDLE_TICKS = ms(1_000);
/**
 * The clock runs this far into a stage, so that the reader sees its messages on their cables.
 * After a whole sync, it would be too late for another transfer to overlap a commit.
 */
const HEAD_START_TICKS = ms(SYNC_MS - 1);
/** Longer than any run, so that versions stay readable and no server is evicted. */
const NEVER_TICKS = ms(3_600_000);
/** A stopped clock runs at a millionth of its rate, because its timers need a finite deadline. */
const STOPPED_PPM = -999_999;

/** Bob's laptop picks a replica at random, and avoids one that has failed until a probe succeeds. */
const CHECK_REPEATS_MAX = 12;

/** A page without entries has 42 bytes, and a page with the three balances has about 150. */
const EMPTY_PAGE_BYTES_MAX = 64;

const SUM = { run: 'sum', accounts: OWNERS.length };

const OPTIONS: DatabaseOptions = {
  ...CLUSTER,
  network: { latency: [[1, ms(NETWORK_MS), ms(NETWORK_MS)]] },
  disk: { latency: [[1, ms(SYNC_MS), ms(SYNC_MS)]] },
  coordinator: { replicationFactor: CLUSTER.storage, balances: false, windowTicks: NEVER_TICKS },
  server: { windowTicks: NEVER_TICKS },
  toleratesErrors: true,
};

export class Bank {
  #context: Context<BankEvent>;
  readonly #safeguards = new SafeguardSwitch();
  readonly #world: DatabaseWorld;
  #inspector!: Inspector;
  /** The events since the last call of `#observe`. */
  #unseen: { readonly event: DatabaseWorldEvent; readonly node: number }[] = [];
  /** The laptops that have a request in progress. */
  readonly #busy = new Set<number>();
  /** The attempt that each laptop last sent a commit for. */
  readonly #attempts = new Map<number, number>();
  /** The messages at which the clock has stopped. */
  readonly #watched = new Map<number, { payer: number; isConfirmation: boolean }>();
  /** The laptops whose requests have reached a new stage in this turn. */
  readonly #advanced = new Set<number>();
  /** The storage server that last sent Bob the balances, and the repeats that his check has left. */
  #replica = 0;
  #repeatsLeft = 0;

  /** A bank accepts moves after `open` and `handOver`, which opening.ts calls. */
  constructor(context: Context<BankEvent>) {
    this.#context = context;
    let node = 0;
    const stamp = (speaker: number, timeTicks: number): void => {
      node = speaker;
      this.#context.stamp(speaker, timeTicks);
    };
    const trace = (event: DatabaseWorldEvent): void => {
      this.#unseen.push({ event, node });
      this.#context.trace(event);
    };
    const options = { ...OPTIONS, wrap: this.#safeguards.wrap };
    this.#world = new DatabaseWorld({ seed: SEED, trace, stamp }, options);
  }

  /** Opens the accounts with every safeguard on, one step of the simulator at a time. */
  *open(): Generator<void> {
    yield* this.#openAccounts();
    this.#unseen = [];
    this.#inspector = new Inspector(this.simulator, (server, event) => this.#emit(server, event));
    for (const server of SERVERS) this.#inspector.inspect(server);
    this.#emit(0, { type: 'bank.open' });
  }

  /** Turns `off` off, and starts a run whose events go to `context`. */
  handOver(context: Context<BankEvent>, off: Safeguard | undefined): void {
    this.#context = context;
    this.#safeguards.off = off;
    this.#emit(0, { type: 'bank.open' });
  }

  get simulator(): World {
    return this.#world.simulator;
  }

  get isBusy(): boolean {
    return this.#busy.size > 0;
  }

  apply(move: Move): void {
    this.#emit(0, { type: 'bank.move', move });
    if (isFault(move)) {
      this.#inject(move);
      this.#observe();
      for (const server of SERVERS) this.#inspector.inspect(server);
      return;
    }
    if (move.do === 'wait') this.#run(NODES.clients);
    else if (move.do === 'check') {
      this.#repeatsLeft = move.repeats ? CHECK_REPEATS_MAX : 0;
      this.#request(BOB, SUM);
    } else {
      const { account: from } = move;
      this.#request(from, { run: 'transfer', from, to: BOB, amount: AMOUNTS.get(from) });
    }
    this.#repeatCheck();
  }

  /** Every laptop also commits once, so that it knows the leader and has a session. */
  *#openAccounts(): Generator<void> {
    const world = this.#world;
    const open = { run: 'open', accounts: OWNERS.length, amount: OPENING_BALANCE };
    yield* world.steps(ms(1_200));
    world.act({ do: 'command', node: laptopOf(BOB), command: open });
    yield* world.steps(ms(500));
    for (const node of NODES.clients) {
      for (const command of [{ run: 'put', key: `customer/${node}`, value: 'new' }, SUM])
        world.act({ do: 'command', node, command });
      yield* world.steps(1); // grouping these commits would change later elections in shared wins
    }
    yield* world.steps(ms(1_200) - NODES.clients.length);
  }

  #request(account: number, command: object): void {
    const node = laptopOf(account);
    if (this.#busy.has(node)) return;
    this.#busy.add(node);
    this.#world.act({ do: 'command', node, command });
    this.#run([node]);
  }

  /** Repeats a finished check that missed a damaged replica, so that a win does not need luck. */
  #repeatCheck(): void {
    while (this.#repeatsLeft > 0 && !this.#busy.has(laptopOf(BOB))) {
      const damaged = this.#inspector.damagedReplicas();
      const hasMissed = damaged.length > 0 && !damaged.includes(this.#replica);
      this.#repeatsLeft = hasMissed ? this.#repeatsLeft - 1 : 0;
      if (hasMissed) this.#request(BOB, SUM);
    }
  }

  #inject(move: Fault): void {
    const world = this.#world;
    if (move.do === 'kill') this.#kill(move.node);
    else if (move.do === 'unplug') this.#unplug(move.node);
    else if (move.do === 'start') world.act({ do: 'restart', node: move.node });
    else if (move.do === 'blackout') for (const node of SERVERS) this.#unplug(node);
    else if (move.do === 'cable') this.#link(move.from, move.to, move.isCut);
    else if (move.do === 'isolate')
      for (const to of peersOf(move.node)) this.#link(move.node, to, true);
    else if (move.do === 'clock') this.#setClock(move.node, move.isStopped);
    else if (move.do === 'flip') this.#inspector.flip(move.node, move.account);
    else this.#repair();
  }

  /** The simulator would deliver a message if its link were restored before its arrival. */
  #link(a: number, b: number, isCut: boolean): void {
    this.#world.apply({ do: 'link', between: [a, b], isCut });
    for (const { message, from, to } of isCut ? this.simulator.inFlight() : [])
      if ((from === a && to === b) || (from === b && to === a))
        this.#world.act({ do: 'drop', message });
  }

  #repair(): void {
    this.#world.act({ do: 'heal' });
    for (const node of SERVERS) {
      this.#setClock(node, false);
      this.#world.act({ do: 'restart', node });
    }
  }

  #kill(node: number): void {
    this.#world.act({ do: 'crash', node, survive: 'everything' });
    this.#world.hangUp(node);
  }

  #unplug(node: number): void {
    if (this.simulator.node(node).state === 'down') return;
    this.#world.act({ do: 'crash', node, survive: 'nothing' });
    this.#inspector.losePower(node);
  }

  #setClock(node: number, isStopped: boolean): void {
    const ratePpm = isStopped ? STOPPED_PPM : 0;
    if (this.simulator.node(node).clock.ratePpm !== ratePpm)
      this.#world.act({ do: 'clock', node, ratePpm });
  }

  /** Runs the clock until the request of one of these laptops reaches a new stage. */
  #run(laptops: readonly number[]): void {
    const { simulator } = this;
    const endTicks = simulator.nowTicks + (this.isBusy ? TURN_TICKS : IDLE_TICKS);
    const reached = (): number | undefined => laptops.find((laptop) => this.#advanced.has(laptop));
    this.#advanced.clear();
    this.#runUntil(endTicks, () => reached() !== undefined);
    if (reached() !== undefined) this.#runUntil(simulator.nowTicks + HEAD_START_TICKS);
    this.#emit(0, { type: 'bank.pause', isAtStage: reached() !== undefined });
  }

  #runUntil(endTicks: number, isDone = (): boolean => false): void {
    const { simulator } = this;
    while (!isDone() && simulator.nowTicks < endTicks) {
      simulator.run(endTicks - simulator.nowTicks, 1);
      this.#observe();
    }
  }

  /** Inspects the servers that have run, and reports the stages that the requests have reached. */
  #observe(): void {
    const entries = this.#unseen.splice(0);
    for (const { event, node } of entries) this.#inspector.observe(event, node);
    const hasApplied = entries.some(({ event }) => event.type === 'coordinator.apply');
    for (const server of SERVERS)
      if (hasApplied || entries.some(({ node }) => node === server))
        this.#inspector.inspect(server);
    for (const { event, node } of entries) {
      if (event.type === 'net.send') this.#observeMessage(event.message);
      if (event.type === 'net.send' && isPageForBob(event)) this.#replica = event.from;
      const dropped = event.type === 'net.drop' && this.#watched.get(event.message);
      if (dropped) this.#emit(node, { type: 'bank.drop', ...dropped });
      if (event.type !== 'transaction.end' || event.outcome === 'conflict') continue;
      this.#busy.delete(node);
      this.#advanced.add(node);
    }
  }

  #observeMessage(id: number): void {
    const flight = this.simulator.inFlight().find(({ message }) => message === id);
    if (flight === undefined) return;
    const { from, to, bytes } = flight;
    const message = DATABASE_CODEC.decode(bytes, from, to);
    const commit =
      message && 'record' in message && this.#busy.has(from) && commitIn(message.record);
    if (commit) {
      const isRetry = this.#attempts.get(from) === commit.attempt;
      this.#attempts.set(from, commit.attempt);
      this.#emit(from, { type: 'bank.commit', to, isRetry, ...commit });
      if (!isRetry) this.#stopAt(id, from, false);
    }
    const attempt = this.#attempts.get(to);
    if (message?.type !== 'decided' || attempt === undefined || !this.#busy.has(to)) return;
    const isConfirmed = message.decision.outcome === 'done';
    this.#emit(from, { type: 'bank.decision', payer: accountOf(to), attempt, isConfirmed });
    if (isConfirmed) this.#stopAt(id, to, true);
  }

  #stopAt(message: number, laptop: number, isConfirmation: boolean): void {
    this.#watched.set(message, { payer: accountOf(laptop), isConfirmation });
    this.#advanced.add(laptop);
  }

  #emit(node: number, event: BankEvent): void {
    this.#context.stamp(node, this.simulator.nowTicks);
    this.#context.trace(event);
  }
}

/** True if a message carries the balances to Bob, and is not the empty response to a probe. */
export function isPageForBob(sent: Extract<BankEvent, { type: 'net.send' }>): boolean {
  return sent.name === 'page' && sent.to === laptopOf(BOB) && sent.sizeBytes > EMPTY_PAGE_BYTES_MAX;
}

/** Returns the servers to which a server has a cable. */
export function peersOf(server: number): number[] {
  const peers = NODES.storage.includes(server) ? NODES.coordinators : SERVERS;
  return peers.filter((peer) => peer !== server);
}
