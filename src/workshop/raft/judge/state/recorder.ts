// Repeats a run, and takes a capture of a server's variables after each of its moves. The judge
// has its verdict by then, so nothing here can change it.

import type { Program, StepKind } from '../../../../tools/runner/harness.ts';
import { Cluster } from '../../sim/cluster.ts';
import { type ClusterEvent, isClient } from '../../sim/events.ts';
import type { ClusterOptions, Move } from '../../sim/moves.ts';
import { type Capture, captureOf } from './capture.ts';
import { Variables } from './variables.ts';

/** A handler with more events or steps than this is in a loop. */
const HANDLER_EVENTS_MAX = 100;
const HANDLER_STEPS_MAX = 300;
/** A timer with at most this delay that has no visible effect is taken to change no state. */
const TICK_MS_MAX = 50;

/** The level of detail of a recording. The last two include the state, and are much slower. */
export type Detail = 'events' | 'state' | 'lines' | 'steps';

/** A point in a handler at which a probe ran, or a timer was set. */
export interface Step {
  readonly stack: readonly number[];
  readonly capture: Capture | undefined;
  readonly kind: StepKind | 'timer';
}

export interface Recording {
  /** The first is the move's cause, such as `receive`. There are none if it was impossible. */
  readonly events: ClusterEvent[];
  readonly steps: Step[];
  setsTimer?: boolean;
  /** Missing unless a server ran a handler. */
  capture?: Capture | undefined;
}

export class Recorder {
  readonly cluster: Cluster;
  readonly #variables = new Map<number, Variables>();
  #recording: Recording = { events: [], steps: [] };

  constructor(program: Program, options: ClusterOptions) {
    this.cluster = new Cluster(program, options, (event) => this.#observe(event));
  }

  apply(move: Move, detail: Detail): Recording {
    const { probe } = this.cluster.program;
    this.#recording = { events: [], steps: [] };
    this.cluster.recordsLines = detail === 'lines';
    probe.onscope = (scope, owner) => this.#current?.onscope(scope, owner);
    probe.onstep = detail === 'steps' ? (kind) => this.#step(kind) : undefined;
    try {
      this.cluster.apply(move);
    } finally {
      probe.onscope = probe.onstep = undefined;
    }
    if (this.#current) this.#current.isStarting = false;
    if (detail !== 'events' && !this.#isIdleTick(move)) this.#recording.capture ??= this.#capture();
    return this.#recording;
  }

  /** The variables of the server that is making the move. */
  get #current(): Variables | undefined {
    return this.#variables.get(this.#recording.events[0]?.node ?? 0);
  }

  #observe(event: ClusterEvent): void {
    const { events } = this.#recording;
    const isFull = events.length >= HANDLER_EVENTS_MAX;
    if (isFull) this.cluster.recordsLines = false;
    if (event.type === 'start') this.#variables.set(event.node, new Variables());
    // After a crash in a handler, the reader's code continues to change its variables.
    if (event.type === 'crash' && event.unsaved) this.#recording.capture = this.#capture();
    if (event.type === 'timer') this.#recording.setsTimer = true;
    if (event.type === 'timer' && this.cluster.program.probe.onstep) this.#step('timer');
    const isRoutine = event.type === 'send' || event.type === 'save' || event.type === 'log';
    if (event.type !== 'timer' && !(isRoutine && isFull)) events.push(event);
  }

  #step(kind: Step['kind']): void {
    const { steps } = this.#recording;
    if (steps.length < HANDLER_STEPS_MAX)
      steps.push({ stack: this.cluster.program.stack(), capture: this.#capture(), kind });
  }

  #isIdleTick(move: Move): boolean {
    const { events, setsTimer } = this.#recording;
    if (move.do !== 'fire' || events.length > 1 || !setsTimer) return false;
    return (this.cluster.host(move.node).delays.get(move.name) ?? 0) <= TICK_MS_MAX;
  }

  #capture(): Capture | undefined {
    const [cause] = this.#recording.events;
    if (!cause || cause.type === 'lose' || isClient(cause.node)) return undefined;
    const server = this.cluster.server(cause.node);
    try {
      return server.isUp ? captureOf(this.#current?.list(server) ?? []) : undefined;
    } catch {
      return undefined; // The stack is nearly full, or a proxy has thrown.
    }
  }
}
