// The world of a cluster figure: real servers and clients in the simulator, driven by the reader's
// actions.
//
// The world counts events so that an action can be cut short, and tracks which servers claim
// leadership so that it can produce the preset states.

import {
  type ClusterSetup,
  clientsOf,
  clusterWorld,
  majority,
  type RaftRole,
  type ReplicaView,
  serversOf,
  type Violation,
  type World,
  type WorldAction,
  type WorldEvent,
  type WorldOptions,
} from '../../kit/engine.ts';
import type { Context } from '../../kit/play/scenario.ts';
import { ms } from '../../kit/text/time.ts';
import type { RaftAction } from './actions.ts';
import { producePreset, type RaftControls } from './presets.ts';

export interface RaftSetup extends ClusterSetup {
  /** The nodes whose file events are traced. None by default. */
  readonly traceFiles?: NonNullable<WorldOptions['traceFiles']>;
  /** Creates a custom simulator with the same servers and clients. */
  readonly make?: (options: Parameters<typeof clusterWorld>[0]) => World;
  /** Custom actions on the real servers, which the `stage` action runs by name. */
  readonly stages?: Readonly<Record<string, (world: RaftWorld) => void>>;
  /** Creates one observer per world, which sees every event. A violation stops the run. */
  readonly watch?: () => Watch;
}

export type Watch = (event: WorldEvent, node: number, timeTicks: number) => Violation | undefined;

/** The part of a Raft log that custom actions inspect. */
type LogView = Pick<
  ReturnType<NonNullable<ReplicaView['raft']>['status']>['log'],
  'lastIndex' | 'termAt'
>;

/** Longer than any election timeout. */
const TIMEOUT_JUMP_TICKS = ms(1000);
/** The longest round of vote requests and responses, including their syncs. */
const BALLOT_TICKS = ms(38);

export class RaftWorld implements RaftControls {
  readonly simulator: World;
  readonly servers: readonly number[];
  readonly clients: readonly number[];
  readonly #roles = new Map<number, { readonly role: RaftRole; readonly term: number }>();
  readonly #trace: (event: WorldEvent) => void;
  readonly #stages: NonNullable<RaftSetup['stages']>;
  readonly #watch: Watch | undefined;
  #violation: Violation | undefined;
  #eventCount = 0;
  #eventCountMax = Number.POSITIVE_INFINITY;
  #stopsAtResponse = false;
  /** Includes the calls that wait in a client's queue. */
  #callsPending = 0;
  /** Undefined until an action overrides the servers' own options. */
  #isBasic: boolean | undefined;
  #emitter = 0;
  #emitterTicks = 0;

  constructor({ seed, trace, stamp }: Context<WorldEvent>, setup: RaftSetup) {
    this.#trace = trace;
    this.servers = serversOf(setup);
    this.clients = clientsOf(setup);
    const { watch, stages = {}, make = clusterWorld, ...options } = setup;
    this.#stages = stages;
    this.#watch = watch?.();
    this.simulator = make({
      ...options,
      seed,
      trace: (event) => this.#onEvent(event),
      stamp: (node, timeTicks) => {
        this.#emitter = node;
        this.#emitterTicks = timeTicks;
        stamp(node, timeTicks);
      },
      onStep: (node) => {
        this.#configure(node);
        this.#reportViolation();
      },
    });
  }

  apply(action: RaftAction): void {
    const { forTicks = 0, events, ...plain } = action;
    this.#eventCount = 0;
    this.#eventCountMax = events ?? Number.POSITIVE_INFINITY;
    this.#stopsAtResponse = action.do === 'put' && action.stopsAtResponse === true;
    this.#do(plain as RaftAction);
    if (forTicks > 0) this.run(forTicks, () => this.#hasEnded(action));
  }

  #do(action: RaftAction): void {
    switch (action.do) {
      case 'run':
        this.run(action.ticks, () => this.#hasEnded(action));
        break;
      case 'isolate':
        this.#isolate(action.node);
        break;
      case 'timeout':
        this.timeOut(action.node);
        break;
      case 'basic':
        this.setBasic(action.isOn);
        break;
      case 'put':
        this.call(action.client, 'put', action.key, action.value, action.via);
        break;
      case 'get':
        this.call(action.client, 'get', action.key, undefined, action.via);
        break;
      case 'tell':
        producePreset(this, action.state);
        break;
      case 'stage':
        this.#stages[action.stage]?.(this);
        break;
      default:
        this.act(action);
    }
  }

  get isOver(): boolean {
    return this.#eventCount >= this.#eventCountMax;
  }

  act(action: WorldAction): void {
    if (this.isOver) return;
    this.simulator.act(action);
    this.#reportViolation();
  }

  call(id: number, call: 'put' | 'get', key: string, value?: string, via?: number): void {
    const command = { call, key, ...(value !== undefined && { value }), ...(via && { via }) };
    if (!this.isOver) this.#callsPending++;
    this.act({ do: 'command', node: id, command });
  }

  /** Expires a server's election timer, and runs its pre-vote and its election. */
  timeOut(node: number): void {
    this.run(BALLOT_TICKS, () => this.#hasStarted(node));
    this.act({ do: 'clock', node, jumpTicks: TIMEOUT_JUMP_TICKS });
    this.run(BALLOT_TICKS, () => this.roleOf(node) === 'candidate');
    if (this.roleOf(node) === 'candidate') this.run(BALLOT_TICKS);
  }

  /** Turns pre-vote and check-quorum off or on, on every server. */
  setBasic(isBasic: boolean): void {
    this.#isBasic = isBasic;
    for (const node of this.servers) this.#configure(node);
  }

  /** See `Timed.until`. */
  get isSettled(): boolean {
    const [leader] = this.leaders();
    const own = leader === undefined ? undefined : this.#statusOf(leader);
    if (!own) return false;
    const { severed } = this.simulator;
    const isCut = (id: number) => severed.some(([from, to]) => from === leader && to === id);
    const reached = own.configuration.voters.filter((id) => this.#isUp(id) && !isCut(id));
    const hasCaughtUp = (id: number): boolean => {
      const status = this.#statusOf(id);
      return status?.term === own.term && status.handedIndex === own.log.lastIndex;
    };
    return (
      reached.length >= majority(own.configuration.voters.length) && reached.every(hasCaughtUp)
    );
  }

  run(ticks: number, done: () => boolean = () => false): void {
    const { simulator } = this;
    const endTicks = simulator.nowTicks + ticks;
    while (!this.isOver && !done() && simulator.nowTicks < endTicks && !simulator.violation)
      simulator.run(endTicks - simulator.nowTicks, 1);
  }

  leaders(): readonly number[] {
    const leaders = [...this.#roles].filter(([, { role }]) => role === 'leader');
    return leaders.sort(([, a], [, b]) => b.term - a.term).map(([id]) => id);
  }

  /** Returns the Raft log of a live server. */
  logOf(node: number): LogView | undefined {
    return this.#statusOf(node)?.log;
  }

  /** Returns the commit index of a live server. */
  commitIndexOf(node: number): number | undefined {
    return this.#statusOf(node)?.commitIndex;
  }

  roleOf(node: number): RaftRole | undefined {
    return this.#roles.get(node)?.role;
  }

  #statusOf(node: number): ReturnType<NonNullable<ReplicaView['raft']>['status']> | undefined {
    return this.#raftOf(node)?.status();
  }

  #raftOf(node: number): ReplicaView['raft'] {
    return (this.simulator.node(node).program as Partial<ReplicaView> | undefined)?.raft;
  }

  #isUp(node: number): boolean {
    return this.servers.includes(node) && this.simulator.node(node).state === 'up';
  }

  /** A server that is up has no timer until it has loaded its log. */
  #hasStarted(node: number): boolean {
    return !this.#isUp(node) || this.#raftOf(node) !== undefined;
  }

  #hasEnded({ do: verb, until }: RaftAction): boolean {
    if (until === 'started') return this.servers.every((id) => this.#hasStarted(id));
    if (until === 'answered') return this.#callsPending <= 0;
    const awaitsResponse = (verb === 'put' || verb === 'get') && this.#callsPending > 0;
    return until === 'settled' && !awaitsResponse && this.isSettled;
  }

  /** Called after each step, because a restarted server returns to its own options. */
  #configure(node: number): void {
    if (this.#isBasic === undefined || !this.servers.includes(node)) return;
    const isOn = !this.#isBasic;
    this.#raftOf(node)?.setElectionOptions({ preVote: isOn, checkQuorum: isOn });
  }

  #isolate(node: number): void {
    const others = this.servers.filter((id) => id !== node);
    this.act({ do: 'partition', groups: [[node], others] });
  }

  /** Reports a pending violation. Called between steps, so that no step is interrupted. */
  #reportViolation(): void {
    if (this.#violation) this.simulator.violate(this.#violation);
  }

  #onEvent(event: WorldEvent): void {
    this.#eventCount++;
    const node = this.#emitter;
    const { type } = event;
    if (type === 'raft.role') this.#roles.set(node, { role: event.role, term: event.term });
    else if (type === 'node.crash' || type === 'node.fail') this.#roles.delete(node);
    else if (type === 'client.return') {
      this.#callsPending--;
      if (this.#stopsAtResponse && this.#callsPending <= 0) this.#eventCountMax = 0;
    }
    this.#trace(event);
    this.#violation ??= this.#watch?.(event, node, this.#emitterTicks);
  }
}
