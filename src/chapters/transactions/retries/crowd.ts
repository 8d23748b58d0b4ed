// Simulates twenty clients that increment one counter for a second of virtual time. The store and
// the transactions are real, and only the timing is modeled.
//
//     client   rest ─── read ─── think ─── commit ───> committed, rest
//                         ^                  └───────> conflict, pause
//                         └──────────────────────────────────┘
//     store    serves one request at a time, each with a fixed service time
//
// An aborted attempt therefore wastes two requests, during which the other clients wait.

import {
  Committer,
  MemoryFiles,
  Random,
  Retries,
  Store,
  StoreTransaction,
  text,
  utf8,
} from '../../../kit/engine.ts';
import { Agenda } from '../../../kit/play/agenda.ts';

export const CLIENTS = 20;
export const RUN_MS = 1000;
const STEP_MS = 50;
/** The service time of a request, for a fast store and for one that is half as fast. */
export const REQUEST_MS = [0.5, 1] as const;
/** The mean pause between a client's increments. Pauses range from 0.5 to 1.5 times this. */
export const REST_MS = 100;

/** Client strategies: read-modify-write with or without backoff, or an atomic add. */
export const PROGRAMS = ['pauses', 'at-once', 'add'] as const;
export type Program = (typeof PROGRAMS)[number];

export interface CrowdSetup {
  /** The time between the read and the commit. */
  readonly thinkMs: number;
  readonly program: Program;
  /** Overrides the think time of the first client. */
  readonly longMs?: number;
  /** Defaults to the service time of the fast store. */
  readonly requestMs?: number;
}

/** One attempt of a transaction, traced when it commits or aborts. */
export interface Attempt {
  readonly client: number;
  readonly beganMs: number;
  readonly endedMs: number;
  readonly isCommitted: boolean;
  /** The attempt number within this increment. */
  readonly number: number;
}

export type CrowdEvent =
  | ({ readonly type: 'crowd.begin' } & CrowdSetup)
  | ({ readonly type: 'client.try'; readonly busyMs: number } & Attempt)
  | { readonly type: 'crowd.end'; readonly counter: number; readonly busyMs: number };

const COUNTER = utf8('counter');
const ONE = Uint8Array.of(1, 0, 0, 0);
const LIMITS = { triesMax: 100, retryMsMax: 10_000 };

export class Crowd {
  readonly #setup: CrowdSetup;
  readonly #trace: (event: CrowdEvent) => void;
  readonly #random: Random;
  readonly #agenda = new Agenda();
  readonly #store: Store;
  readonly #committer: Committer;
  #freeMs = 0;
  #busyMs = 0;

  constructor(setup: CrowdSetup, seed: number, trace: (event: CrowdEvent) => void) {
    this.#setup = setup;
    this.#trace = trace;
    this.#random = new Random(seed);
    this.#store = Store.open({ files: new MemoryFiles(), seed, compaction: 'none' });
    this.#committer = new Committer(this.#store);
  }

  /** Runs the simulation in steps, between which the page can do other work. */
  *run(): Generator<void> {
    this.#trace({ type: 'crowd.begin', ...this.#setup });
    for (let client = 0; client < CLIENTS; client++) this.#rest(client, 0, REST_MS);
    for (let ms = STEP_MS; ms <= RUN_MS; ms += STEP_MS) {
      this.#agenda.runUntil(ms);
      yield;
    }
    const counter = this.#numberOf(this.#store.get(COUNTER));
    this.#trace({ type: 'crowd.end', counter, busyMs: Math.min(this.#busyMs, RUN_MS) });
  }

  /** Schedules the client's next increment after a random pause. */
  #rest(client: number, nowMs: number, restMs: number): void {
    const ms = nowMs + (restMs * this.#random.below(1000)) / 1000;
    this.#agenda.add(ms, (then) => {
      this.#attempt(client, then, new Retries(LIMITS, this.#random, then));
    });
  }

  #attempt(client: number, nowMs: number, retries: Retries): void {
    this.#request(nowMs, (beganMs) => {
      const tx = new StoreTransaction(this.#store, this.#committer);
      this.#addOne(tx);
      this.#agenda.add(beganMs + this.#thinkMs(client), (askedMs) => {
        this.#request(askedMs, (endedMs) => {
          const isCommitted = tx.commit() === undefined;
          const number = retries.tries + 1;
          const attempt = { client, beganMs, endedMs, isCommitted, number };
          this.#trace({ type: 'client.try', ...attempt, busyMs: this.#busyMs });
          if (isCommitted) this.#rest(client, endedMs + REST_MS / 2, REST_MS);
          else this.#retry(client, endedMs, retries);
        });
      });
    });
  }

  #retry(client: number, nowMs: number, retries: Retries): void {
    const pauseMs = retries.pauseMs(nowMs);
    if (pauseMs === undefined) {
      this.#rest(client, nowMs, REST_MS);
      return;
    }
    const againMs = this.#setup.program === 'at-once' ? nowMs : nowMs + pauseMs;
    this.#agenda.add(againMs, (then) => this.#attempt(client, then, retries));
  }

  #thinkMs(client: number): number {
    const { longMs, thinkMs } = this.#setup;
    return client === 0 ? (longMs ?? thinkMs) : thinkMs;
  }

  #addOne(tx: StoreTransaction): void {
    if (this.#setup.program === 'add') tx.writes.merge(COUNTER, 'add', ONE);
    else tx.writes.put(COUNTER, utf8(String(this.#numberOf(tx.get(COUNTER)) + 1)));
  }

  #numberOf(value: Uint8Array | undefined): number {
    if (value === undefined) return 0;
    if (this.#setup.program !== 'add') return Number(text(value));
    return new DataView(value.buffer, value.byteOffset).getUint32(0, true);
  }

  /** Queues a request, and calls `serve` after its wait and service time. */
  #request(nowMs: number, serve: (doneMs: number) => void): void {
    const { requestMs = REQUEST_MS[0] } = this.#setup;
    this.#freeMs = Math.max(nowMs, this.#freeMs) + requestMs;
    this.#busyMs += requestMs;
    this.#agenda.add(this.#freeMs, serve);
  }
}
