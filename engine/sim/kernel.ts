// The state that all parts of a simulation share: time, the event queue, randomness and tracing.
//
// 1. Each component has its own random stream, derived only from the seed and a name. A stream does
//    not depend on when it is created or on what other components have drawn.
// 2. `as` reports the current node and time to the listener before that node's events.
// 3. An error thrown by the listener (such as a player that stops the run) propagates through the
//    program that emitted the event, and is not treated as a failure of that program.

import { Random } from '../base/random.ts';
import type { NodeId } from '../env/program.ts';
import type { WorldTrace } from '../trace/events.ts';
import { Heap } from './heap.ts';

/** Kinds of pending events. The subject is the index of a flight, a machine or a flap. */
export const EVENT_MESSAGE = 0;
export const EVENT_WAKE = 1;
export const EVENT_DISK = 2;
export const EVENT_TURN = 3;
export const EVENT_FLAP = 4;

/** The callbacks that observe a simulation. */
export interface Listening {
  /** Receives every trace event. */
  readonly trace?: WorldTrace | undefined;
  /** Receives the node (0 for none) and the time of the events that follow. */
  readonly stamp?: ((node: NodeId, timeTicks: number) => void) | undefined;
}

export class Kernel {
  readonly heap = new Heap();
  /** Ticks since the start of the simulation. */
  nowTicks = 0;
  /** The number of trace events so far. Events are counted only while tracing. */
  events = 0;
  /** Undefined if tracing is off. */
  readonly trace: WorldTrace | undefined;
  readonly #seed: number;
  readonly #stamp: Listening['stamp'];
  #stampedNode = -1;
  #stampedTicks = -1;
  #thrown: unknown;

  constructor(seed: number, { trace, stamp }: Listening) {
    this.#seed = seed;
    this.#stamp = stamp;
    if (trace !== undefined) this.trace = (event) => this.#emit(trace, event);
  }

  /** Returns the random stream with this name, from its beginning. */
  random(name: string): Random {
    return new Random(this.#seed).fork(name);
  }

  /** Attributes the events that follow to `node`. */
  as(node: NodeId): void {
    if (this.#stampedNode === node && this.#stampedTicks === this.nowTicks) return;
    this.#stampedNode = node;
    this.#stampedTicks = this.nowTicks;
    this.#stamp?.(node, this.nowTicks);
  }

  /** Rethrows `error` if the listener threw it. */
  rethrowListeners(error: unknown): void {
    if (error !== undefined && error === this.#thrown) throw error;
  }

  #emit(trace: WorldTrace, event: Parameters<WorldTrace>[0]): void {
    this.events++;
    try {
      trace(event);
    } catch (error) {
      this.#thrown = error;
      throw error;
    }
  }
}
