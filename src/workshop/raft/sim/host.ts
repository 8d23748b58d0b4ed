// Runs the reader's code for one server or client, with its timers and its randomness.

import { Random } from '../../../kit/engine.ts';
import { type Program, ProgramError, thrownText } from '../../../tools/runner/harness.ts';
import { lineOf } from '../../../tools/runner/program.ts';
import type { Timers } from '../solutions/api.ts';
import type { EventBody, Message } from './events.ts';
import type { ClusterOptions } from './moves.ts';

/** Ties must end, because an election can finish only if timeouts differ. */
const TIES_END_MS = 2000;
const TIMERS_MAX = 1000;

/** The part of the cluster that a host uses. */
export interface Surroundings {
  readonly program: Program;
  readonly options: ClusterOptions;
  readonly nowMs: number;
  emit(node: number, event: EventBody, line?: number): void;
  send(from: number, to: number, kind: Message['kind'], json: string): void;
}

export abstract class Host {
  readonly id: number;
  /** The due time of each pending timer. */
  readonly timers = new Map<string, number>();
  /** The delay with which each timer was last set. */
  readonly delays = new Map<string, number>();
  protected readonly cluster: Surroundings;
  /** False after a crash in the middle of a handler, whose remaining effects are discarded. */
  isUp = false;
  /** Set once the reader's code has used `Date` or `performance.now`. */
  hasReadClock = false;
  /** The lead of this host's clock over the cluster's. It grows when a timer fires early. */
  #aheadMs = 0;
  readonly #random: Random;
  readonly #ambient: Program['ambient'];

  constructor(cluster: Surroundings, id: number) {
    this.cluster = cluster;
    this.id = id;
    this.#random = new Random(cluster.options.seed).fork(`node ${id}`);
    this.#ambient = {
      random: () => this.#random.below(2 ** 30) / 2 ** 30,
      nowMs: () => {
        this.hasReadClock = true;
        return this.clockMs;
      },
      log: (text) => this.emit({ type: 'log', text }),
    };
  }

  get clockMs(): number {
    return this.cluster.nowMs + this.#aheadMs;
  }

  abstract receive(message: Message): void;
  protected abstract onTimer(name: string): void;

  fire(name: string): boolean {
    const dueMs = this.timers.get(name);
    if (dueMs === undefined) return false;
    this.timers.delete(name);
    this.#aheadMs += Math.max(dueMs - this.cluster.nowMs, 0);
    this.emit({ type: 'fire', name });
    this.onTimer(name);
    return true;
  }

  protected emit(event: EventBody): void {
    if (this.isUp) this.cluster.emit(this.id, event);
  }

  /** Calls into the reader's code. An exception becomes an `error` event. */
  protected run(act: () => unknown): void {
    const { program } = this.cluster;
    program.ambient = this.#ambient;
    try {
      if (program.call(act) instanceof Promise)
        throw new ProgramError('Handlers can’t be async. To wait, set a timer with node.timer.');
    } catch (thrown) {
      if (!this.isUp) return;
      this.cluster.emit(this.id, { type: 'error', text: thrownText(thrown) }, lineOf(thrown));
    }
  }

  /** Throws an error that points at the reader's current line. */
  protected reject(message: string): never {
    throw new ProgramError(message, this.cluster.program.line());
  }

  protected timerMethods(): Timers {
    return {
      timer: (name, ms) => {
        if (typeof name !== 'string' || !(Number.isFinite(ms) && ms >= 0))
          this.reject('node.timer takes a name and a delay, as in node.timer("retry", 100).');
        if (!this.isUp) return;
        if (this.timers.size >= TIMERS_MAX)
          this.reject(`More than ${TIMERS_MAX} timers are pending. Reuse names, or cancel timers.`);
        const delayMs = Math.max(ms, 1);
        const dueMs = this.cluster.nowMs + delayMs;
        this.delays.set(name, delayMs);
        this.timers.set(name, dueMs);
        this.emit({ type: 'timer', name, dueMs });
      },
      cancel: (name) => void this.timers.delete(name),
      random: (low, high) => {
        if (!(Number.isInteger(low) && Number.isInteger(high) && low <= high))
          this.reject('node.random takes two integers in order, as in node.random(150, 300).');
        const { options, nowMs } = this.cluster;
        const isTied = options.tiesTimers && nowMs < TIES_END_MS && this.#random.chance(3, 4);
        return isTied ? low : this.#random.between(low, high);
      },
    };
  }
}
