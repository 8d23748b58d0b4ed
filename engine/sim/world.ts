// The deterministic simulator. A world consists of nodes, their disks, a network and virtual time.
//
//     const world = new World({ seed: 7, nodes: [{ id: 1, program }, { id: 2, program }] });
//     world.run(1_000_000);                     a second of virtual time
//     world.act({ do: 'crash', node: 1 });      any action in actions.ts
//
//     ┌─ heap ──────────────┐  take   ┌─────────┐ inputs  ┌─────────┐
//     │ messages, wakes,    │ ──────> │ machine │ ──────> │ program │ on its files
//     │ flushes, turns      │ <────── │         │ <────── │         │
//     └─────────────────────┘  push   └─────────┘ effects └─────────┘
//
// 1. The same options and actions produce the same events, bytes and states, in Node and in every
//    browser, with or without tracing.
// 2. A step processes one pending event to completion. Time does not advance during a step.
// 3. All nodes boot when the world is created, in the order in which they are listed.
// 4. The world halts after an invariant violation, so that its state can be inspected.
//
// The design follows FoundationDB's simulator (SIGMOD 2021, section 4), and programs are reducers
// as in TigerBeetle.

import { FerrisError } from '../base/errors.ts';
import { type NodeId, type RunningProgram, TICKS_PER_MS } from '../env/program.ts';
import type { FaultyFiles } from '../env/simulated/files-faulty.ts';
import { announce } from '../trace/systems.ts';
import type { WorldAction } from './actions.ts';
import type { NodeClock } from './clock.ts';
import { type DiskOptions, NodeDisk } from './disk.ts';
import { Flaps } from './flaps.ts';
import {
  EVENT_DISK,
  EVENT_MESSAGE,
  EVENT_TURN,
  EVENT_WAKE,
  Kernel,
  type Listening,
} from './kernel.ts';
import type { NetworkOptions } from './link.ts';
import { Machine, type NodeOptions, type NodeState, type NodeUsage } from './machine.ts';
import { type Describe, type Flight, Network } from './network.ts';
import type { Processor } from './processor.ts';
import { hashWorld } from './state-hash.ts';

export interface WorldOptions extends Listening {
  readonly seed: number;
  readonly nodes: readonly NodeOptions[];
  readonly network?: NetworkOptions;
  /** The default disk options for all nodes. */
  readonly disk?: DiskOptions;
  /** The CPUs of the nodes whose steps take time. Each belongs to one world. Default none. */
  readonly processors?: readonly Processor[];
  /** The nodes whose file operations are also traced, which adds many events. Default none. */
  readonly traceFiles?: boolean | readonly NodeId[];
  readonly describe?: Describe;
  /** Called after each step with the node that ran (0 for none). Check invariants here. */
  readonly onStep?: ((node: NodeId) => void) | undefined;
  /** Set to true to enable `stateHash`. */
  readonly hashes?: boolean;
}

/** A read-only view of a node. */
export interface NodeView {
  readonly id: NodeId;
  readonly state: NodeState;
  readonly disk: FaultyFiles;
  readonly clock: NodeClock;
  /** Undefined while the node is down. */
  readonly program: RunningProgram | undefined;
  readonly boots: number;
  readonly stepTicks: number;
  readonly usage: NodeUsage;
  /** The error that its program last threw. A crash does not set it. */
  readonly error: unknown;
}

/** An event that may happen next. */
export interface PendingEvent {
  /** The argument for `fire`. */
  readonly id: number;
  readonly timeTicks: number;
  /** `turn`: a slow node is ready for the next input in its inbox. */
  readonly kind: 'message' | 'wake' | 'flush' | 'turn' | 'flap';
  /** The affected node, or 0 for the network. */
  readonly node: NodeId;
  /** Set only for a message. */
  readonly message?: number;
  readonly from?: NodeId;
}

export interface Violation {
  readonly invariant: string;
  readonly message: string;
  /** The indexes of the events that demonstrate the violation. */
  readonly entries: readonly number[];
}

const KINDS = ['message', 'wake', 'flush', 'turn', 'flap'] as const;

export class World {
  /** The number of pending events processed so far. */
  steps = 0;
  /** The violation that halted the world, if any. */
  violation: Violation | undefined;
  readonly #kernel: Kernel;
  readonly #network: Network;
  readonly #flaps: Flaps;
  readonly #machines: readonly Machine[];
  readonly #options: WorldOptions;

  /** @throws FERRIS_INVALID_ARGUMENT */
  constructor(options: WorldOptions) {
    this.#options = options;
    const ids = checkedIds(options.nodes);
    const kernel = new Kernel(options.seed, options);
    this.#kernel = kernel;
    this.#network = new Network(kernel, ids, options.network, options.describe);
    this.#flaps = new Flaps(kernel, this.#network);
    this.#machines = options.nodes.map((node, index) => this.#machine(node, index));
    announce('cluster', this);
    for (const machine of this.#machines) machine.start();
  }

  get seed(): number {
    return this.#options.seed;
  }

  get nowTicks(): number {
    return this.#kernel.nowTicks;
  }

  /** The time of the next pending event, or Infinity if there is none. */
  get nextTicks(): number {
    return this.#kernel.heap.nextTicks;
  }

  get nowMs(): number {
    return this.#kernel.nowTicks / TICKS_PER_MS;
  }

  /** The number of trace events so far; 0 if tracing is off. */
  get events(): number {
    return this.#kernel.events;
  }

  get nodes(): readonly NodeId[] {
    return this.#machines.map(({ id }) => id);
  }

  // Time.

  /**
   * Advances time by `ticks`. Stops early at a violation, or after the step in which this call has
   * emitted `events` trace events.
   * @throws FERRIS_INVALID_ARGUMENT if `events` is given and tracing is off
   */
  run(ticks: number, events = Number.POSITIVE_INFINITY): void {
    const kernel = this.#kernel;
    if (events !== Number.POSITIVE_INFINITY && kernel.trace === undefined) {
      const message = 'cannot count events without a listener; give the world a trace';
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
    }
    const endTicks = kernel.nowTicks + ticks;
    const eventsEnd = kernel.events + events;
    while (this.violation === undefined) {
      if (kernel.heap.nextTicks > endTicks) {
        kernel.nowTicks = endTicks;
        return;
      }
      this.step();
      if (kernel.events >= eventsEnd) return;
    }
  }

  /** Processes the next pending event. Returns false if there is none, or after a violation. */
  step(): boolean {
    const { heap } = this.#kernel;
    if (this.violation !== undefined || !heap.take()) return false;
    this.#do(heap.timeTicks, heap.kind, heap.subject);
    return true;
  }

  /** Returns the events that may happen next, in the order in which they were scheduled. */
  pending(): PendingEvent[] {
    return this.#kernel.heap
      .list()
      .sort((a, b) => a.sequence - b.sequence)
      .map(({ sequence: id, timeTicks, kind, subject }) => {
        if (kind === EVENT_MESSAGE) {
          const { message, from, to: node } = this.#network.flight(subject);
          return { id, timeTicks, kind: 'message', node, message, from };
        }
        const node = kind <= EVENT_TURN ? (this.#machines[subject] as Machine).id : 0;
        return { id, timeTicks, kind: KINDS[kind] as PendingEvent['kind'], node };
      });
  }

  /**
   * Processes a pending event out of order. Time advances only for a timer, which cannot fire
   * early, whereas messages and flushes may be arbitrarily fast. Returns false if there is no such
   * event.
   */
  fire(id: number): boolean {
    const { heap, nowTicks } = this.#kernel;
    const slot = heap.find(id);
    if (slot < 0 || this.violation !== undefined) return false;
    heap.takeSlot(slot);
    this.#do(heap.kind === EVENT_WAKE ? heap.timeTicks : nowTicks, heap.kind, heap.subject);
    return true;
  }

  // Interventions.

  act(action: WorldAction): void {
    this.#kernel.as(0);
    if (action.do === 'run') this.run(action.ticks, action.events);
    else if (action.do === 'heal') this.#heal();
    else if (action.do === 'network') this.#network.change(action.options);
    else if (action.do === 'partition') this.#partition(action);
    else if (action.do === 'sever') this.#sever(action);
    else if (action.do === 'mend') this.#network.mend(action.from, action.to);
    else if (action.do === 'drop') this.#network.drop(action.message);
    else if (action.do === 'duplicate') this.#network.duplicate(action.message);
    else if (action.do === 'delay') this.#network.delay(action.message, action.ticks);
    else if (action.do === 'corrupt') this.#network.corrupt(action.message, action.bit);
    else this.#actOnNode(action);
  }

  /** Reports an invariant violation, and halts the world. Only the first violation is kept. */
  violate(violation: Violation): void {
    if (this.violation !== undefined) return;
    this.violation = violation;
    this.#kernel.trace?.({ type: 'sim.violation', ...violation });
  }

  // Inspection.

  /** @throws FERRIS_INVALID_ARGUMENT */
  node(id: NodeId): NodeView {
    const machine = this.#machines.find((one) => one.id === id);
    if (machine !== undefined) return machine;
    const message = `there is no node ${id} in this world; it has ${this.nodes.join(', ')}`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }

  /** Messages in flight, oldest first. */
  inFlight(): readonly (Flight & { readonly arrivesAtTicks: number })[] {
    return this.#network.inFlight();
  }

  /** The links that are currently cut. Each direction is listed separately. */
  get severed(): readonly (readonly [from: NodeId, to: NodeId])[] {
    return this.#network.severed;
  }

  /**
   * Returns a hash that is equal for worlds with the same possible futures, however they were
   * reached. `timeless` ignores when events are due.
   * @throws FERRIS_INVALID_ARGUMENT unless the world was created with `hashes`
   */
  stateHash(options: { readonly timeless?: boolean } = {}): number {
    if (this.#options.hashes !== true) {
      const message = 'this world does not track state hashes; create it with { hashes: true }';
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
    }
    return hashWorld(this.#kernel, this.#network, this.#machines, options.timeless === true);
  }

  #machine(node: NodeOptions, index: number): Machine {
    const { disk, traceFiles = false, hashes = false, processors } = this.#options;
    const isTraced = typeof traceFiles === 'boolean' ? traceFiles : traceFiles.includes(node.id);
    const nodeDisk = new NodeDisk(this.#kernel, index, node.id, isTraced, {
      ...disk,
      ...node.disk,
    });
    const machine = new Machine(this.#kernel, this.#network, index, node, nodeDisk, hashes);
    machine.processor = processors?.find(({ nodes }) => nodes.includes(node.id));
    return machine;
  }

  #do(timeTicks: number, kind: number, subject: number): void {
    const kernel = this.#kernel;
    if (timeTicks > kernel.nowTicks) kernel.nowTicks = timeTicks;
    this.steps++;
    const node = this.#dispatch(kind, subject);
    this.#options.onStep?.(node);
  }

  /** @returns the node that ran, or 0 for none */
  #dispatch(kind: number, subject: number): NodeId {
    if (kind === EVENT_MESSAGE) return this.#arrive(subject);
    if (kind > EVENT_TURN) {
      this.#flaps.turn(subject);
      return 0;
    }
    const machine = this.#machines[subject] as Machine;
    if (kind === EVENT_WAKE) machine.wake();
    else if (kind === EVENT_DISK) machine.flushed();
    else machine.turn();
    return machine.id;
  }

  #arrive(flight: number): NodeId {
    const machine = this.#machines[this.#network.receiver(flight)] as Machine;
    if (this.#network.advance(flight)) this.#reportFragment(this.#network.flight(flight), machine);
    else if (this.#network.arrive(flight)) machine.arrive(flight);
    return machine.id;
  }

  /** Tells both ends that a fragment has arrived. The receipt's own latency is not simulated. */
  #reportFragment({ from, to }: Flight, receiver: Machine): void {
    const sender = this.#machines.find(({ id }) => id === from) as Machine;
    if (sender.state !== 'up' || receiver.state !== 'up') return;
    if (this.#network.linkOf(from, to)?.cutBy !== 0) return;
    receiver.inject({ type: 'progress', node: from });
    if (this.#network.linkOf(to, from)?.cutBy === 0) sender.inject({ type: 'progress', node: to });
  }

  #heal(): void {
    this.#flaps.clear();
    this.#network.heal();
  }

  #partition({ groups, flapTicks }: Extract<WorldAction, { do: 'partition' }>): void {
    if (flapTicks === undefined) this.#network.partition(groups);
    else this.#flaps.add(this.#network.parted(groups), flapTicks);
  }

  #sever({ from, to, flapTicks }: Extract<WorldAction, { do: 'sever' }>): void {
    const link = this.#network.linkOf(from, to);
    if (link === undefined) return;
    if (flapTicks === undefined) this.#network.sever(from, to);
    else this.#flaps.add([link], flapTicks);
  }

  #actOnNode(action: Extract<WorldAction, { node: NodeId }>): void {
    const machine = this.#machines.find(({ id }) => id === action.node);
    if (machine === undefined) return;
    if (action.do === 'command') machine.inject({ type: 'command', command: action.command });
    else if (action.do === 'disconnect') machine.inject({ type: 'unreachable', node: action.peer });
    else if (action.do === 'crash') machine.crash(action.survive ?? 'chance', action.atCall ?? 0);
    else if (action.do === 'restart') machine.restart(action.survive);
    else if (action.do === 'pause') machine.pause();
    else if (action.do === 'resume') machine.resume();
    else if (action.do === 'slow') machine.slow(action.stepTicks);
    else if (action.do === 'clock')
      machine.setClock(
        action.ratePpm ?? machine.clock.ratePpm,
        action.jumpTicks ?? 0,
        action.wallStepTicks,
      );
    else machine.injectDiskFault(action);
  }
}

function checkedIds(nodes: readonly NodeOptions[]): NodeId[] {
  const ids = nodes.map(({ id }) => id);
  const isValid = ids.every((id, i) => Number.isInteger(id) && id > 0 && ids.indexOf(id) === i);
  if (isValid) return ids;
  const message = `node IDs must be unique positive integers, not ${ids.join(', ')}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
