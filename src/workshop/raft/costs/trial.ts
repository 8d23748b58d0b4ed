// One simulated run on a healthy network, which measures what a program costs.
//
//     start ── first write ── WRITES writes ── pause ── the leader crashes ── recovery
//                             └ messages, latency ┘     └────── failover ──────┘

import { Random } from '../../../kit/engine.ts';
import type { Program } from '../../../tools/runner/harness.ts';
import { type ClusterEvent, FIRST_CLIENT } from '../sim/events.ts';
import { Scheduler } from '../sim/scheduler.ts';

export const WRITES = 20;
const WAIT_MS_MAX = 10_000;
/** The solutions need fewer than 1,000 moves. */
const MOVES_MAX = 20_000;
/** Varies the time between the last heartbeat and the crash. */
const PAUSE_MS = [100, 200] as const;

export interface Plan {
  readonly servers: number;
  readonly hasWrites: boolean;
  /** The event that ends a failover, or undefined if the servers can't replace their leader. */
  readonly recovery: 'election' | 'write' | undefined;
}

/** A cost is NaN if the plan omits it, or if the run did not finish. */
export interface Costs {
  readonly messagesPerWrite: number;
  readonly latencyMs: number;
  readonly failoverMs: number;
}

export function costsOf(program: Program, plan: Plan, seed: number): Costs {
  const trial = new Trial(program, plan.servers, seed);
  // The first write also finds the leader, so it is not measured.
  const isReady = plan.hasWrites ? trial.write() : trial.awaitElection();
  const writes = isReady && plan.hasWrites ? trial.measureWrites() : undefined;
  return {
    messagesPerWrite: writes?.messagesPerWrite ?? Number.NaN,
    latencyMs: writes?.latencyMs ?? Number.NaN,
    failoverMs: isReady && plan.recovery ? trial.measureFailover(plan.recovery) : Number.NaN,
  };
}

class Trial {
  readonly #scheduler: Scheduler;
  readonly #pauseMs: number;
  #messageCount = 0;
  #writeCount = 0;
  #leader: number | undefined;

  constructor(program: Program, servers: number, seed: number) {
    this.#pauseMs = new Random(seed).between(...PAUSE_MS);
    this.#scheduler = new Scheduler(program, { seed, servers }, (event) => this.#observe(event));
    this.#scheduler.movesLeft = MOVES_MAX;
    this.#scheduler.startAll();
  }

  /** Returns false if the write is not acknowledged in time. */
  write(): boolean {
    const { clients, cluster } = this.#scheduler;
    const value = String(++this.#writeCount);
    return (
      clients.call(FIRST_CLIENT, { kind: 'put', key: 'x', value }) &&
      this.#scheduler.advance(WAIT_MS_MAX, () => !cluster.client(FIRST_CLIENT).call)
    );
  }

  /** Returns false if no server wins in time. */
  awaitElection(): boolean {
    return this.#scheduler.advance(WAIT_MS_MAX, () => this.#leader !== undefined);
  }

  measureWrites(): Omit<Costs, 'failoverMs'> | undefined {
    const startMs = this.#scheduler.nowMs;
    this.#messageCount = 0;
    for (let count = 0; count < WRITES; count++) if (!this.write()) return undefined;
    return {
      messagesPerWrite: this.#messageCount / WRITES,
      latencyMs: (this.#scheduler.nowMs - startMs) / WRITES,
    };
  }

  measureFailover(recovery: Plan['recovery']): number {
    this.#scheduler.advance(this.#pauseMs);
    if (this.#leader === undefined) return Number.NaN;
    const crashMs = this.#scheduler.nowMs;
    this.#scheduler.apply({ do: 'crash', node: this.#leader });
    this.#leader = undefined;
    const hasRecovered = recovery === 'write' ? this.write() : this.awaitElection();
    return hasRecovered ? this.#scheduler.nowMs - crashMs : Number.NaN;
  }

  #observe(event: ClusterEvent): void {
    if (event.type === 'leads') this.#leader = event.node;
    if (event.type === 'send' && event.message.kind === 'peer') this.#messageCount++;
  }
}
