// Requests that come at their own pace, whether the database keeps up or not.
//
//     arrivals ──> queue ──> a free connection ──> leader ──> majority ──> answer
//                    │ full
//                    └──────> refused
//
// The database is the replicated store in the simulator: three servers, and a client for each connection,
// which writes one key after the other. Each step of a server takes half a millisecond, so that a
// second of overload is a few hundred requests.

import {
  clusterWorld,
  FIRST_CLIENT,
  Random,
  TICKS_PER_MS,
  type World,
} from '../../../../engine/index.ts';

export const RUN_MS = 2000;
/** How long a burst lasts, and when it begins. */
export const BURST_MS = 500;
/** Between two events of the figure. */
export const SLICE_MS = 10;

export interface LoadSetup {
  readonly perSecond: number;
  /** In the middle of the run, for `BURST_MS`; absent: no burst. */
  readonly burstPerSecond?: number;
  readonly connections: number;
  /** Requests that may wait for a connection; null: as many as come. */
  readonly queueMax: number | null;
}

/** An answered request, in milliseconds. */
export interface Answer {
  /** When it was given. */
  readonly atMs: number;
  /** Since it came: what its user sees. */
  readonly ms: number;
  /** Since it was sent: what is measured by a client that only then looks at the clock. */
  readonly sentMs: number;
}

export interface Slice {
  readonly nowMs: number;
  readonly answers: readonly Answer[];
  readonly refused: number;
  /** On a connection, and waiting for one. */
  readonly sent: number;
  readonly waiting: number;
  /** How long the oldest request without an answer has been there. */
  readonly oldestMs: number;
}

interface Request {
  readonly number: number;
  readonly atTicks: number;
  sentTicks: number;
}

const SERVERS = [1, 2, 3] as const;
const STEP_TICKS = TICKS_PER_MS / 2;
const NETWORK = { latency: [[1, 200, 400]] } as const;
const DISK = { latency: [[1, 500, 1500]] } as const;
/** By then there is a leader, and each client knows it. */
const ELECTION_TICKS = 600 * TICKS_PER_MS;
const FIRST_WRITES_TICKS = 400 * TICKS_PER_MS;
/** Clients never give up: here the queue is where a request is refused. */
const NEVER_TICKS = 60_000 * TICKS_PER_MS;
const KEYS = 100;
/** Requests come with a certain chance in each tenth of a millisecond. */
const CHANCE_TICKS = TICKS_PER_MS / 10;
const CHANCES_A_SECOND = (1000 * TICKS_PER_MS) / CHANCE_TICKS;

export class Requests {
  readonly #setup: LoadSetup;
  readonly #random: Random;
  readonly #world: World;
  readonly #startTicks: number;
  readonly #waiting: Request[] = [];
  /** By client. */
  readonly #sent = new Map<number, Request>();
  readonly #free: number[] = [];
  /** Clients that have just had an answer. */
  readonly #answered: number[] = [];
  #answers: Answer[] = [];
  #refused = 0;
  #count = 0;
  #nextTicks: number;

  constructor(setup: LoadSetup, seed: number) {
    this.#setup = setup;
    this.#random = new Random(seed);
    let speaker = 0;
    this.#world = clusterWorld({
      seed,
      servers: SERVERS.length,
      clients: setup.connections,
      network: NETWORK,
      disk: DISK,
      clientTimeoutTicks: NEVER_TICKS,
      clientGiveUpTicks: NEVER_TICKS,
      stamp: (node) => {
        speaker = node;
      },
      trace: ({ type }) => {
        if (type === 'client.return') this.#answered.push(speaker);
      },
    });
    this.#begin();
    this.#startTicks = this.#world.nowTicks;
    this.#nextTicks = this.#drawNext(this.#startTicks);
  }

  /** Each client writes once; then the servers are as slow as they will be. */
  #begin(): void {
    const world = this.#world;
    world.run(ELECTION_TICKS);
    for (let i = 0; i < this.#setup.connections; i++) this.#write(FIRST_CLIENT + i, i);
    world.run(FIRST_WRITES_TICKS);
    this.#free.push(...this.#answered.splice(0));
    for (const node of SERVERS) world.act({ do: 'slow', node, stepTicks: STEP_TICKS });
  }

  /** Lets time go by until `ms` after the start, and tells what has happened since the last call. */
  runUntil(ms: number): Slice {
    const world = this.#world;
    const endTicks = this.#startTicks + ms * TICKS_PER_MS;
    while (Math.min(world.nextTicks, this.#nextTicks) <= endTicks) {
      if (this.#nextTicks < world.nextTicks) this.#arrive();
      else world.step();
      this.#take();
      this.#give();
    }
    world.run(endTicks - world.nowTicks);
    const slice = {
      nowMs: ms,
      answers: this.#answers,
      refused: this.#refused,
      ...this.#unanswered(),
    };
    this.#answers = [];
    this.#refused = 0;
    return slice;
  }

  #unanswered(): Pick<Slice, 'sent' | 'waiting' | 'oldestMs'> {
    const { nowTicks } = this.#world;
    const first = Math.min(
      this.#waiting[0]?.atTicks ?? nowTicks,
      ...[...this.#sent.values()].map(({ atTicks }) => atTicks),
    );
    const oldestMs = (nowTicks - first) / TICKS_PER_MS;
    return { sent: this.#sent.size, waiting: this.#waiting.length, oldestMs };
  }

  #arrive(): void {
    const atTicks = this.#nextTicks;
    this.#world.run(atTicks - this.#world.nowTicks);
    this.#nextTicks = this.#drawNext(atTicks);
    const { queueMax } = this.#setup;
    const isFull = this.#free.length === 0 && this.#waiting.length >= (queueMax ?? Infinity);
    if (isFull) this.#refused++;
    else this.#waiting.push({ number: this.#count++, atTicks, sentTicks: 0 });
  }

  /** Answers free their connections. */
  #take(): void {
    const { nowTicks } = this.#world;
    for (const client of this.#answered.splice(0)) {
      const { atTicks, sentTicks } = this.#sent.get(client) as Request;
      this.#sent.delete(client);
      this.#free.push(client);
      this.#answers.push({
        atMs: (nowTicks - this.#startTicks) / TICKS_PER_MS,
        ms: (nowTicks - atTicks) / TICKS_PER_MS,
        sentMs: (nowTicks - sentTicks) / TICKS_PER_MS,
      });
    }
  }

  /** Free connections take what has waited longest. */
  #give(): void {
    while (this.#free.length > 0 && this.#waiting.length > 0) {
      const client = this.#free.shift() as number;
      const request = this.#waiting.shift() as Request;
      request.sentTicks = this.#world.nowTicks;
      this.#sent.set(client, request);
      this.#write(client, request.number);
    }
  }

  #write(client: number, number: number): void {
    const command = { call: 'put', key: `key ${number % KEYS}`, value: `${number}` };
    this.#world.act({ do: 'command', node: client, command });
  }

  #drawNext(afterTicks: number): number {
    let ticks = afterTicks + CHANCE_TICKS;
    while (!this.#random.chance(this.#perSecondAt(ticks), CHANCES_A_SECOND)) ticks += CHANCE_TICKS;
    return ticks;
  }

  #perSecondAt(ticks: number): number {
    const { perSecond, burstPerSecond = perSecond } = this.#setup;
    const ms = (ticks - this.#startTicks) / TICKS_PER_MS;
    return ms >= BURST_MS && ms < 2 * BURST_MS ? burstPerSecond : perSecond;
  }
}
