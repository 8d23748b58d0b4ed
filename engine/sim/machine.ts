// A simulated machine, which boots a node's program, feeds it inputs and carries out its effects.
//
//                   ┌───────── up and idle: immediately ─────────┐
//     arrival ──────┤                                            ├──> step ──> effects
//                   └─ paused, slow or backlogged: the inbox ────┘
//                        o o o o   one input per turn, in order
//
// 1. A program receives one input at a time, in order of arrival.
// 2. A paused machine only queues its inputs, and a slow one waits `stepTicks` before each step. In
//    both cases, a completed disk flush is queued like any other input.
// 3. A crash discards the program and its inbox, and cuts the power to the disk. A program that
//    throws ends only its own process, and the disk keeps its contents.
// 4. A queued timer is delivered only if the program's current deadline has passed.
// 5. On a processor, a step waits until the processor is free, and takes effect when it ends.

import {
  type NodeEffects,
  type NodeId,
  type NodeInput,
  type Program,
  type RunningProgram,
  TICKS_PER_MS,
} from '../env/program.ts';
import type { FaultyFiles } from '../env/simulated/files-faulty.ts';
import type { DiskFault, Survival } from './actions.ts';
import { type ClockOptions, NodeClock } from './clock.ts';
import type { DiskOptions, NodeDisk } from './disk.ts';
import { failureOf } from './failure.ts';
import { InputHash } from './input-hash.ts';
import { EVENT_TURN, EVENT_WAKE, type Kernel } from './kernel.ts';
import type { Network } from './network.ts';
import type { Processor } from './processor.ts';

/** The configuration of one node. */
export interface NodeOptions {
  readonly id: NodeId;
  readonly program: Program;
  readonly clock?: ClockOptions;
  /** Overrides the world's disk options. */
  readonly disk?: DiskOptions;
}

export type NodeState = 'up' | 'paused' | 'down';

/** A machine's resource counters, which accumulate across restarts. */
export interface NodeUsage {
  /** The time spent on steps. Steps take no time without a processor or the `slow` action. */
  readonly cpuTicks: number;
  /** The number of completed disk flushes, and their total duration. */
  readonly flushes: number;
  readonly flushTicks: number;
}

/** An input in the inbox: a flight's index, a timer, a flush, or an injected input. */
type Waiting = number | Injected;
type Injected = Extract<NodeInput, { type: 'command' | 'unreachable' | 'progress' }>;
const WAITING_WAKE = -1;
const WAITING_FLUSH = -2;

const NOT_SCHEDULED = -1;
const START: NodeInput = { type: 'start' };
const WAKE: NodeInput = { type: 'wake' };
const DURABLE: NodeInput = { type: 'durable' };

export class Machine {
  readonly id: NodeId;
  readonly clock: NodeClock;
  readonly nodeDisk: NodeDisk;
  state: NodeState = 'down';
  /** Undefined while the node is down. */
  program: RunningProgram | undefined;
  /** The error that the program last threw. */
  error: unknown;
  boots = 0;
  stepTicks = 0;
  processor: Processor | undefined;
  /** A hash of the inputs since boot, kept only if states are compared. */
  readonly inputs: InputHash | undefined;
  readonly #kernel: Kernel;
  readonly #network: Network;
  readonly #index: number;
  readonly #boot: Program;
  readonly #inbox: Waiting[] = [];
  #survive: Survival = 'chance';
  #wakeAtTicks: number | undefined;
  #wakeSlot = NOT_SCHEDULED;
  #turnSlot = NOT_SCHEDULED;
  #cpuTicks = 0;
  /** The effects of the step that the processor is running. */
  #unfinished: NodeEffects | undefined;

  constructor(
    kernel: Kernel,
    network: Network,
    index: number,
    options: NodeOptions,
    disk: NodeDisk,
    hashesInputs: boolean,
  ) {
    this.id = options.id;
    this.clock = new NodeClock(options.clock);
    this.nodeDisk = disk;
    this.inputs = hashesInputs ? new InputHash() : undefined;
    this.#kernel = kernel;
    this.#network = network;
    this.#index = index;
    this.#boot = options.program;
  }

  // Inputs.

  /** Accepts a message that has arrived over a working link. */
  arrive(flight: number): void {
    if (this.state === 'down') {
      this.#kernel.as(this.id);
      this.#network.discard(flight, 'node is down');
    } else if (this.#isFree) this.#handle(flight);
    else this.#wait(flight);
  }

  wake(): void {
    this.#wakeSlot = NOT_SCHEDULED;
    if (this.#isFree) this.#handle(WAITING_WAKE);
    else if (this.processor === undefined || !this.#inbox.includes(WAITING_WAKE))
      this.#wait(WAITING_WAKE);
  }

  flushed(): void {
    this.nodeDisk.due();
    if (this.#isFree) this.#handle(WAITING_FLUSH);
    else this.#wait(WAITING_FLUSH);
  }

  /** Ends the step in progress, or handles the next input in the inbox. */
  turn(): void {
    this.#turnSlot = NOT_SCHEDULED;
    const effects = this.#unfinished;
    if (effects !== undefined) {
      this.#unfinished = undefined;
      this.#kernel.as(this.id);
      this.#do(effects);
    } else if (this.#kernel.nowTicks >= (this.processor?.freeAtTicks ?? 0)) {
      this.#cpuTicks += this.stepTicks;
      const waiting = this.#inbox.shift();
      if (waiting !== undefined) this.#handle(waiting);
    }
    this.#scheduleTurn();
  }

  inject(input: Injected): void {
    if (this.state === 'down') return;
    if (this.#isFree) this.#handle(input);
    else this.#wait(input);
  }

  // Faults and control. An action that does not apply in the current state is a no-op.

  /** Boots the program. */
  start(): void {
    this.state = 'up';
    this.boots++;
    this.clock.boot();
    this.error = undefined;
    const kernel = this.#kernel;
    kernel.as(this.id);
    kernel.trace?.({ type: 'node.start', boot: this.boots });
    this.#guard(() => {
      const files = this.nodeDisk.mount();
      this.program = this.#boot({
        id: this.id,
        files: this.processor?.meterFiles(files) ?? files,
        meter: this.processor?.charge,
        random: kernel.random(`node ${this.id}: boot ${this.boots}`),
        wallClockMs: () => this.clock.readWall(kernel.nowTicks) / TICKS_PER_MS,
        ...(kernel.trace === undefined ? {} : { trace: kernel.trace }),
      });
    });
    if (this.program !== undefined) this.#step(START);
  }

  /** @param atCall n cuts the power during the nth mutating disk call from now; 0 cuts it now */
  crash(survive: Survival, atCall: number): void {
    if (this.state === 'down') return;
    this.#survive = survive;
    if (atCall > 0) this.nodeDisk.files.cutAtCall(atCall);
    else this.#powerCut();
  }

  restart(survive?: Survival): void {
    if (this.state !== 'down') return;
    this.#kernel.as(this.id);
    if (this.nodeDisk.files.isDead) this.nodeDisk.restart(survive ?? this.#survive);
    else this.nodeDisk.reopen();
    this.start();
  }

  pause(): void {
    if (this.state !== 'up') return;
    this.state = 'paused';
    this.#cancelTurn();
    this.#kernel.as(this.id);
    this.#kernel.trace?.({ type: 'node.pause' });
  }

  resume(): void {
    if (this.state !== 'paused') return;
    this.state = 'up';
    this.#kernel.as(this.id);
    this.#kernel.trace?.({ type: 'node.resume' });
    this.#scheduleTurn();
  }

  slow(stepTicks: number): void {
    if (this.stepTicks === stepTicks) return;
    this.stepTicks = stepTicks;
    this.#kernel.as(this.id);
    this.#kernel.trace?.({ type: 'node.slow', stepTicks });
  }

  setClock(ratePpm: number, jumpTicks: number, wallStepTicks = 0): void {
    const { nowTicks } = this.#kernel;
    this.clock.set(nowTicks, ratePpm, jumpTicks);
    this.clock.wallOffsetTicks += wallStepTicks;
    this.#kernel.as(this.id);
    const step = wallStepTicks === 0 ? {} : { wallStepTicks };
    this.#kernel.trace?.({ type: 'node.clock', ratePpm, jumpTicks, ...step });
    if (this.#wakeSlot !== NOT_SCHEDULED) this.#arm(this.#wakeAtTicks);
  }

  injectDiskFault(fault: DiskFault): void {
    // After a power cut, the disk's contents are not determined until the restart.
    const isDown = this.state === 'down';
    if (isDown && (fault.fault === 'decay' || fault.fault === 'copy')) return;
    if (!isDown && ['empty', 'older', 'foreign', 'damage'].includes(fault.fault)) return;
    this.#kernel.as(this.id);
    if (fault.fault === 'damage' && this.disk.isDead) this.nodeDisk.restart(this.#survive);
    this.nodeDisk.injectFault(fault);
  }

  /** The contents of the disk, for inspection. */
  get disk(): FaultyFiles {
    return this.nodeDisk.files;
  }

  get usage(): NodeUsage {
    const { flushes, flushTicks } = this.nodeDisk;
    return { cpuTicks: this.#cpuTicks, flushes, flushTicks };
  }

  /** The flights in the inbox, oldest first. */
  get waiting(): number[] {
    return this.#inbox.filter((waiting) => typeof waiting === 'number' && waiting >= 0) as number[];
  }

  // Steps.

  get #isFree(): boolean {
    const isInstant = this.stepTicks === 0 && this.processor === undefined;
    return this.state === 'up' && isInstant && this.#inbox.length === 0;
  }

  #wait(waiting: Waiting): void {
    this.#inbox.push(waiting);
    this.#scheduleTurn();
  }

  #scheduleTurn(): void {
    if (this.state !== 'up' || this.#turnSlot !== NOT_SCHEDULED) return;
    if (this.#inbox.length === 0 && this.#unfinished === undefined) return;
    const { heap, nowTicks } = this.#kernel;
    const atTicks = Math.max(nowTicks + this.stepTicks, this.processor?.freeAtTicks ?? 0);
    this.#turnSlot = heap.push(atTicks, EVENT_TURN, this.#index);
  }

  #handle(waiting: Waiting): void {
    this.#kernel.as(this.id);
    if (typeof waiting !== 'number') this.#step(waiting);
    else if (waiting === WAITING_WAKE) this.#wakeIfWanted();
    else if (waiting === WAITING_FLUSH) {
      if (this.#guard(() => this.nodeDisk.complete())) this.#step(DURABLE);
    } else {
      const { from, bytes } = this.#network.take(waiting);
      this.#step({ type: 'message', from, bytes });
    }
  }

  #wakeIfWanted(): void {
    if (this.#wakeAtTicks === undefined) return;
    if (this.clock.read(this.#kernel.nowTicks) < this.#wakeAtTicks) return;
    this.#wakeAtTicks = undefined;
    this.#step(WAKE);
  }

  #step(input: NodeInput): void {
    const nowTicks = this.clock.read(this.#kernel.nowTicks);
    this.inputs?.add(nowTicks, input);
    let effects: NodeEffects;
    try {
      effects = (this.program as RunningProgram).step(nowTicks, input);
    } catch (error) {
      this.#onError(error);
      return;
    }
    if (this.nodeDisk.files.isDead) this.#powerCut();
    else if (this.processor === undefined) this.#do(effects);
    else {
      this.#cpuTicks += this.processor.finishStep(this.#kernel.nowTicks, input, effects);
      this.#unfinished = effects;
      this.#scheduleTurn();
    }
  }

  #do({ send, wakeAtTicks }: NodeEffects): void {
    for (let i = 0; i < send.length; i++) {
      const { to, bytes, isUrgent } = send[i] as NodeEffects['send'][number];
      this.#network.send(this.id, to, bytes, isUrgent);
    }
    this.#arm(wakeAtTicks);
    this.nodeDisk.poll();
  }

  #arm(wakeAtTicks: number | undefined): void {
    const { heap, nowTicks } = this.#kernel;
    this.#wakeAtTicks = wakeAtTicks;
    if (wakeAtTicks === undefined || !Number.isFinite(wakeAtTicks)) {
      this.#cancelWake();
      return;
    }
    const at = Math.max(nowTicks, this.clock.worldTicksAt(wakeAtTicks));
    if (this.#wakeSlot === NOT_SCHEDULED) this.#wakeSlot = heap.push(at, EVENT_WAKE, this.#index);
    else if (heap.timeOf(this.#wakeSlot) !== at) heap.move(this.#wakeSlot, at);
  }

  #cancelWake(): void {
    if (this.#wakeSlot !== NOT_SCHEDULED) this.#kernel.heap.cancel(this.#wakeSlot);
    this.#wakeSlot = NOT_SCHEDULED;
  }

  #cancelTurn(): void {
    if (this.#turnSlot !== NOT_SCHEDULED) this.#kernel.heap.cancel(this.#turnSlot);
    this.#turnSlot = NOT_SCHEDULED;
  }

  // Termination.

  /** Runs `work`, which calls into the program. Returns false if the program threw. */
  #guard(work: () => void): boolean {
    try {
      work();
      return true;
    } catch (error) {
      this.#onError(error);
      return false;
    }
  }

  #onError(error: unknown): void {
    this.#kernel.rethrowListeners(error);
    if (this.nodeDisk.files.isDead) {
      this.#powerCut();
      return;
    }
    this.error = error;
    this.#kernel.trace?.({ type: 'node.fail', ...failureOf(error) });
    this.#end();
  }

  #powerCut(): void {
    this.#kernel.as(this.id);
    this.nodeDisk.crash();
    this.#kernel.trace?.({ type: 'node.crash' });
    this.#end();
  }

  #end(): void {
    this.state = 'down';
    this.program = undefined;
    this.#unfinished = undefined;
    this.#wakeAtTicks = undefined;
    this.inputs?.clear();
    this.#cancelWake();
    this.#cancelTurn();
    this.nodeDisk.abort();
    this.#network.dropUnsent(this.id);
    const waiting = this.#inbox.splice(0);
    for (const item of waiting)
      if (typeof item === 'number' && item >= 0) this.#network.discard(item, 'node is down');
  }
}
