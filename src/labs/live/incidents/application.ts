// The application that runs on the clients during an incident. Users send requests at a fixed rate,
// however slowly the database responds.
//
//     request ──> free connection? ──> transaction ──> commits before the timeout: success
//        ^              │ no               │ timeout or error
//        └── retry <────┴──────────────────┘
//
// 1. A transaction that has timed out keeps running and keeps its connection, because the servers
//    do not know that its user has left. The pool therefore bounds every queue in the cluster.
// 2. Only balance checks are retried, because a repeated transfer could move the money twice.

import {
  accountKey,
  type ProgramCall,
  type Random,
  TICKS_PER_MS,
  type WorldEvent,
} from '../../../kit/engine.ts';
import type { DatabaseWorld } from '../../../systems/database/world.ts';

export const ACCOUNTS = 8;

/** A `record` is a write to a log, which reads nothing. */
type RequestKind = 'balance' | 'transfer' | 'record';

export interface Traffic {
  readonly perSecond: number;
  /** One in this many requests is a transfer, and the others are of the usual kind. */
  readonly transferEvery: number;
  readonly usual: RequestKind;
  /** Balance checks cycle through these accounts. The default is all accounts. */
  readonly accounts?: readonly number[];
}

export interface Policy {
  readonly connections: number;
  readonly timeoutTicks: number;
  readonly retries: number;
  /** If true, the pause before a retry is random and grows exponentially. Otherwise it is fixed. */
  readonly hasBackoff: boolean;
  /** The number of records that are written in one transaction. */
  readonly batch: number;
  /** Requests and retries fail immediately until this time. */
  readonly rejectsUntilTicks: number;
}

/** Receives everything that the application could measure about itself. */
export interface Outcomes {
  attempted(): void;
  succeeded(latencyTicks: number): void;
  failed(): void;
}

interface Request {
  readonly kind: RequestKind;
  readonly arrivedAtTicks: number;
  /** Counts the requests of this kind. */
  readonly number: number;
  readonly retries: number;
}

interface Attempt {
  /** Empty after the timeout. */
  requests: readonly Request[];
  readonly client: number;
  readonly boots: number;
  readonly timeoutAtTicks: number;
  id: number | undefined;
}

/** Alternates between the two halves of the key space. */
const ALL_ACCOUNTS = [0, 4, 1, 5, 2, 6, 3, 7];
const SECOND_TICKS = 1_000 * TICKS_PER_MS;
const PAUSE_TICKS = 100 * TICKS_PER_MS;
const PAUSE_TICKS_MAX = SECOND_TICKS;
/** These sort before and after the accounts, so records go to both ends of the key space. */
const LOGS = ['access', 'analytics'];
/** Logs wrap around, which bounds the size of the database. */
const LOG_KEYS = 32;

export class Application {
  traffic: Traffic;
  policy: Policy;
  readonly #world: DatabaseWorld;
  readonly #random: Random;
  readonly #outcomes: Outcomes;
  readonly #attempts = new Set<Attempt>();
  readonly #counts = { all: 0, balance: 0, transfer: 0, record: 0, transactions: 0 };
  #retries: { readonly request: Request; readonly atTicks: number }[] = [];
  readonly #batch: Request[] = [];
  #arrivalAtTicks: number | undefined;
  /** The attempt that the next `transaction.begin` event belongs to. */
  #starting: Attempt | undefined;

  constructor(
    world: DatabaseWorld,
    random: Random,
    outcomes: Outcomes,
    { traffic, policy }: Pick<Application, 'traffic' | 'policy'>,
  ) {
    this.#world = world;
    this.#random = random;
    this.#outcomes = outcomes;
    this.traffic = traffic;
    this.policy = policy;
  }

  get connectionsInUse(): number {
    return this.#attempts.size;
  }

  /** Handles the timeouts, retries and new requests that are due. */
  work(nowTicks: number): void {
    for (const attempt of this.#attempts) this.#expire(attempt, nowTicks);
    const due = this.#retries.filter(({ atTicks }) => atTicks <= nowTicks);
    this.#retries = this.#retries.filter(({ atTicks }) => atTicks > nowTicks);
    for (const { request } of due)
      if (request.retries > this.policy.retries) this.#outcomes.failed();
      else this.#send([request], nowTicks);
    this.#arrivalAtTicks ??= nowTicks;
    while (this.#arrivalAtTicks <= nowTicks) {
      this.#arrivalAtTicks += Math.round(SECOND_TICKS / this.traffic.perSecond);
      this.#arrive(nowTicks);
    }
  }

  observe(event: WorldEvent, node: number): void {
    if (event.type === 'transaction.begin') {
      if (this.#starting?.client === node) this.#starting.id = event.id;
      this.#starting = undefined;
    }
    if (event.type !== 'transaction.end') return;
    const attempt = [...this.#attempts].find(
      ({ client, id }) => client === node && id === event.id,
    );
    if (attempt === undefined) return;
    // The client library retries a conflict, and traces the new attempt next.
    if (event.outcome === 'conflict') {
      this.#starting = attempt;
      return;
    }
    this.#attempts.delete(attempt);
    const { nowTicks } = this.#world.simulator;
    for (const request of attempt.requests)
      if (event.outcome === 'committed')
        this.#outcomes.succeeded(nowTicks - request.arrivedAtTicks);
      else this.#fail(request, nowTicks);
  }

  #arrive(nowTicks: number): void {
    const { transferEvery, usual } = this.traffic;
    const kind = ++this.#counts.all % transferEvery === 0 ? 'transfer' : usual;
    const request = { kind, arrivedAtTicks: nowTicks, number: this.#counts[kind]++, retries: 0 };
    if (kind !== 'record') this.#send([request], nowTicks);
    else if (this.#batch.push(request) >= this.policy.batch)
      this.#send(this.#batch.splice(0), nowTicks);
  }

  #send(requests: readonly Request[], nowTicks: number): void {
    const { connections, timeoutTicks, rejectsUntilTicks } = this.policy;
    if (nowTicks < rejectsUntilTicks) {
      for (const _ of requests) this.#outcomes.failed();
      return;
    }
    this.#outcomes.attempted();
    const { simulator, nodes } = this.#world;
    const running = nodes.clients.filter((id) => simulator.node(id).state === 'up');
    const client = running[this.#counts.transactions++ % running.length];
    if (client === undefined || this.#attempts.size >= connections) {
      for (const request of requests) this.#fail(request, nowTicks);
      return;
    }
    const { boots } = simulator.node(client);
    const timeoutAtTicks = nowTicks + timeoutTicks;
    this.#starting = { requests, client, boots, timeoutAtTicks, id: undefined };
    this.#attempts.add(this.#starting);
    this.#world.act({ do: 'command', node: client, command: this.#callFor(requests) });
  }

  #callFor(requests: readonly Request[]): ProgramCall {
    const { kind, number } = requests[0] as Request;
    if (kind === 'record') {
      const keyOf = ({ number: n }: Request) => `${LOGS[n % LOGS.length]}/${n % LOG_KEYS}`;
      return { run: 'put all', keys: requests.map(keyOf), value: 'ok' };
    }
    if (kind === 'balance') {
      const { accounts = ALL_ACCOUNTS } = this.traffic;
      return { run: 'get', key: accountKey(accounts[number % accounts.length] as number) };
    }
    // Consecutive transfers use different pairs of accounts, so they rarely conflict.
    const from = ((2 * number) % ACCOUNTS) + this.#random.below(2);
    return { run: 'transfer', from, to: from ^ 1, amount: this.#random.between(1, 9) };
  }

  /** Fails an attempt that has timed out, or whose client has crashed. */
  #expire(attempt: Attempt, nowTicks: number): void {
    const { state, boots } = this.#world.simulator.node(attempt.client);
    const isLost = state === 'down' || boots !== attempt.boots || attempt.id === undefined;
    if (isLost) this.#attempts.delete(attempt);
    else if (nowTicks < attempt.timeoutAtTicks) return;
    for (const request of attempt.requests) this.#fail(request, nowTicks);
    attempt.requests = [];
  }

  #fail(request: Request, nowTicks: number): void {
    const { retries, hasBackoff } = this.policy;
    if (request.kind !== 'balance' || request.retries >= retries) {
      this.#outcomes.failed();
      return;
    }
    const longestTicks = Math.min(PAUSE_TICKS * 2 ** (request.retries + 1), PAUSE_TICKS_MAX);
    const atTicks = nowTicks + (hasBackoff ? this.#random.between(0, longestTicks) : PAUSE_TICKS);
    this.#retries.push({ request: { ...request, retries: request.retries + 1 }, atTicks });
  }
}
