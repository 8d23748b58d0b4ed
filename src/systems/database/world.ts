// The world of a distributed database figure: the whole database in the simulator, a workload, and
// probes for state that the servers do not trace.
//
// 1. After each step, the world inspects the node that ran and emits any changes as `look.*`
//    events, so the figure's state derives from events alone.
// 2. Every read served by a storage server is checked against a replay of the log. The first wrong
//    result stops the world.

import {
  type CoordinatorView,
  DatabaseOracle,
  databaseNodes,
  databaseWorld,
  type DatabaseSetup as NodesSetup,
  programOf,
  Random,
  type StorageView,
  type StoredReplica,
  text,
  type World,
  type WorldAction,
  type WorldEvent,
} from '../../kit/engine.ts';
import type { Context } from '../../kit/play/scenario.ts';
import type { DatabaseAction } from './actions.ts';
import type { KeyRange } from './key-range.ts';

type KeysView = Pick<KeyRange, 'start' | 'end'>;

export interface RangeView extends KeysView {
  /** The version at which the range last changed. */
  readonly changed: number;
  readonly copies: readonly RangeReplicaView[];
}

export interface RangeReplicaView {
  /** The node ID of the replica's server. */
  readonly node: number;
  /** False while the replica is being copied. */
  readonly serves: boolean;
  /** The server whose replica this one will replace, if any. */
  readonly replaces: number | undefined;
}

/** A replica as its storage server sees it. */
export interface StoredReplicaView extends KeysView {
  /** The keys before this one have been copied. Undefined when the copy is complete. */
  readonly copiedTo: string | undefined;
  /** The oldest version that the replica can serve. */
  readonly from: number;
  /** The version at which the replica was removed from the map, if it has been. */
  readonly until: number | undefined;
}

/** State changes that the world finds by inspecting nodes. */
export type LookEvent =
  | { readonly type: 'look.map'; readonly version: number; readonly ranges: readonly RangeView[] }
  /** The oldest version at which transactions can read. */
  | { readonly type: 'look.floor'; readonly floor: number }
  /** The storage servers that are being drained. */
  | { readonly type: 'look.drained'; readonly nodes: readonly number[] }
  /** A storage server has advanced past versions that contain no writes for it. */
  | { readonly type: 'look.followed'; readonly version: number }
  /** A storage server has discarded the versions before this one. */
  | { readonly type: 'look.oldest'; readonly version: number }
  | { readonly type: 'look.copies'; readonly copies: readonly StoredReplicaView[] }
  | { readonly type: 'look.load'; readonly perSecond: number };

export type DatabaseWorldEvent = WorldEvent | LookEvent;

export interface DatabaseOptions extends NodesSetup {
  /** Custom actions, which the `stage` action runs by name. */
  readonly stages?: Readonly<Record<string, (world: DatabaseWorld) => void>>;
  /** Creates a custom workload. It must not use the world until it is first called. */
  readonly driver?: (world: DatabaseWorld, random: Random) => Driver;
  /** Checks only reads of about this many of the newest versions. By default all are checked. */
  readonly checkedVersions?: number;
  /** Keeps the world running after a wrong result, for a database that is expected to fail. */
  readonly toleratesErrors?: boolean;
}

/** Code that runs alongside the world in virtual time, and is therefore replayed with it. */
export interface Driver {
  /** The time of the next call of `wake`, which must move this time forward. */
  readonly wakeAtTicks: number;
  wake(): void;
  /** Observes an event. It is called during a step, so it must not act on the world. */
  observe(event: WorldEvent, node: number): void;
}

type CoordinatorState = NonNullable<CoordinatorView['machine']>['state'];

const SECOND_TICKS = 1_000_000;
/** One in this many workload transactions sums all balances. */
const SUM_EVERY = 8;

interface Stored {
  applied: number;
  oldest: number;
  replicas: readonly StoredReplica[];
}

export class DatabaseWorld {
  readonly simulator: World;
  readonly nodes: ReturnType<typeof databaseNodes>;
  readonly driver: Driver | undefined;
  readonly #stages: NonNullable<DatabaseOptions['stages']>;
  readonly #trace: (event: DatabaseWorldEvent) => void;
  readonly #stamp: (node: number, timeTicks: number) => void;
  readonly #truth = new DatabaseOracle();
  readonly #random: Random;
  readonly #checkedVersions: number;
  readonly #toleratesErrors: boolean;
  #wrong: string | undefined;
  #eventCount = 0;
  #eventCountMax = Number.POSITIVE_INFINITY;

  // The node state that was last reported.
  #map: readonly RangeView[] = [];
  #floor = 0;
  #drained = '';
  readonly #stored = new Map<number, Stored>();

  // Workload state.
  #accounts = 0;
  #perSecond = 0;
  #loadAtTicks = Number.POSITIVE_INFINITY;
  #transactionCount = 0;

  constructor({ seed, trace, stamp }: Context<DatabaseWorldEvent>, options: DatabaseOptions) {
    const { stages = {}, driver, ...setup } = options;
    this.#checkedVersions = options.checkedVersions ?? Number.POSITIVE_INFINITY;
    this.#toleratesErrors = options.toleratesErrors ?? false;
    this.#stages = stages;
    this.#trace = (event) => {
      this.#eventCount++;
      trace(event);
    };
    this.#stamp = stamp;
    this.#random = new Random(seed).fork('load');
    this.nodes = databaseNodes(setup);
    this.driver = driver?.(this, new Random(seed).fork('driver'));
    let speaker = 0;
    this.simulator = databaseWorld({
      ...setup,
      seed,
      trace: (event) => this.#onEvent(event, speaker),
      stamp: (node, timeTicks) => {
        speaker = node;
        stamp(node, timeTicks);
      },
      onStep: (node) => this.#look(node),
    });
  }

  apply({ forTicks = 0, events, ...action }: DatabaseAction): void {
    this.#eventCount = 0;
    this.#eventCountMax = events ?? Number.POSITIVE_INFINITY;
    if (action.do === 'run') this.run(action.ticks);
    else if (action.do === 'load') this.#load(action.perSecond);
    else if (action.do === 'link') this.#link(action.between, action.isCut);
    else if (action.do === 'isolate') this.#isolate(action.node);
    else if (action.do === 'stage') this.#stages[action.stage]?.(this);
    else this.act(action as WorldAction);
    if (forTicks > 0) this.run(forTicks);
  }

  get isOver(): boolean {
    return this.#eventCount >= this.#eventCountMax || this.simulator.violation !== undefined;
  }

  act(action: WorldAction): void {
    if (this.isOver) return;
    const { accounts } = action.do === 'command' ? (action.command as { accounts?: number }) : {};
    this.#accounts = accounts ?? this.#accounts;
    this.simulator.act(action);
  }

  run(ticks: number): void {
    for (const _ of this.steps(ticks));
  }

  /** Runs for this long, and yields after each step of the simulator. */
  *steps(ticks: number): Generator<void> {
    const { simulator } = this;
    const endTicks = simulator.nowTicks + ticks;
    while (!this.isOver && simulator.nowTicks < endTicks) {
      const wakeAtTicks = this.driver?.wakeAtTicks ?? endTicks;
      const untilTicks = Math.min(endTicks, this.#loadAtTicks, wakeAtTicks);
      if (simulator.nowTicks < untilTicks) simulator.run(untilTicks - simulator.nowTicks, 1);
      else if (untilTicks === wakeAtTicks) this.driver?.wake();
      else this.#startTransaction();
      yield;
    }
  }

  /** If only a process dies, its operating system closes the connections, and the peers notice. */
  hangUp(peer: number): void {
    const { nodes, severed } = this.simulator;
    const reachable = nodes.filter(
      (node) => !severed.some(([from, to]) => from === peer && to === node),
    );
    for (const node of reachable) this.act({ do: 'disconnect', node, peer });
  }

  #link([a, b]: readonly [number, number], isCut: boolean): void {
    this.act({ do: isCut ? 'sever' : 'mend', from: a, to: b });
    this.act({ do: isCut ? 'sever' : 'mend', from: b, to: a });
  }

  /** Partitions a server from the other servers. Clients can still reach it. */
  #isolate(node: number): void {
    const { coordinators, storage } = this.nodes;
    const others = [...coordinators, ...storage].filter((id) => id !== node);
    this.act({ do: 'partition', groups: [[node], others] });
  }

  /** Returns the servers with a replica of the key's range, including incomplete replicas. */
  serversOf(key: string): readonly number[] {
    return this.rangeOf(key)?.copies.map(({ node }) => node) ?? [];
  }

  /** Returns the range that contains the key, or undefined before the first range map exists. */
  rangeOf(key: string): RangeView | undefined {
    return this.#map.findLast(({ start }) => start <= key);
  }

  // Workload.

  #load(perSecond: number): void {
    this.#perSecond = perSecond;
    this.#stamp(0, this.simulator.nowTicks);
    this.#trace({ type: 'look.load', perSecond });
    this.#plan();
  }

  #plan(): void {
    const pauseTicks = Math.round(SECOND_TICKS / this.#perSecond);
    this.#loadAtTicks = this.simulator.nowTicks + pauseTicks;
  }

  /** Starts one transaction, using the clients in round-robin order. */
  #startTransaction(): void {
    const { clients } = this.nodes;
    const random = this.#random;
    const accounts = this.#accounts;
    const node = clients[this.#transactionCount++ % clients.length] as number;
    this.#plan();
    if (accounts < 2) return;
    const from = random.below(accounts);
    const to = (from + 1 + random.below(accounts - 1)) % accounts;
    const command =
      this.#transactionCount % SUM_EVERY === 0
        ? { run: 'sum', accounts }
        : { run: 'transfer', from, to, amount: random.between(1, 20) };
    this.simulator.act({ do: 'command', node, command });
  }

  // Observation.

  #onEvent(event: WorldEvent, node: number): void {
    if (event.type === 'coordinator.apply') this.#wrong ??= this.#truth.apply(event);
    else if (event.type === 'storage.read') this.#wrong ??= this.#truth.check(event);
    else if (event.type === 'storage.apply') this.#storedOn(node).applied = event.upTo;
    else if (event.type === 'storage.start') this.#storedOn(node).applied = event.version;
    this.#truth.keepNewest(this.#checkedVersions);
    this.driver?.observe(event, node);
    this.#trace(event);
  }

  #storedOn(node: number): Stored {
    const known = this.#stored.get(node) ?? { applied: 0, oldest: 0, replicas: [] };
    this.#stored.set(node, known);
    return known;
  }

  #look(node: number): void {
    const { coordinators, storage } = this.nodes;
    const isCoordinator = coordinators.includes(node);
    if (isCoordinator || storage.includes(node)) {
      const program = programOf(this.simulator, node);
      this.#stamp(node, this.simulator.nowTicks);
      if (program !== undefined && isCoordinator) this.#lookAtMap(program as CoordinatorView);
      else if (program !== undefined) this.#lookAtReplicas(node, program as StorageView);
    }
    if (this.#wrong !== undefined && !this.#toleratesErrors)
      this.simulator.violate({ invariant: 'answers are right', message: this.#wrong, entries: [] });
  }

  /** Reports map changes. Coordinators that lag behind the newest applied version are skipped. */
  #lookAtMap({ machine }: CoordinatorView): void {
    if (machine === undefined || machine.state.version < this.#truth.version) return;
    const { version, floor, map, servers } = machine.state;
    const isChanged =
      map.ranges.length !== this.#map.length ||
      map.ranges.some((range, i) => range.changed !== this.#map[i]?.changed);
    if (isChanged) {
      this.#map = rangesOf(machine.state);
      this.#trace({ type: 'look.map', version, ranges: this.#map });
    }
    const drained = [...servers.values()].filter(({ isDraining }) => isDraining);
    const nodes = drained.map(({ node }) => node);
    if (nodes.join() !== this.#drained) {
      this.#drained = nodes.join();
      this.#trace({ type: 'look.drained', nodes });
    }
    if (floor === this.#floor) return;
    this.#floor = floor;
    this.#trace({ type: 'look.floor', floor });
  }

  #lookAtReplicas(node: number, { applied, oldest, replicas }: StorageView): void {
    const known = this.#storedOn(node);
    if (applied !== known.applied) this.#trace({ type: 'look.followed', version: applied });
    if (oldest !== known.oldest) this.#trace({ type: 'look.oldest', version: oldest });
    const isNew = replicas !== known.replicas && replicas.length + known.replicas.length > 0;
    Object.assign(known, { applied, oldest, replicas });
    if (!isNew) return;
    this.#trace({
      type: 'look.copies',
      copies: replicas.map((replica) => ({
        ...keysOf(replica),
        copiedTo: replica.copiedTo && text(replica.copiedTo),
        from: replica.from,
        until: replica.until === Number.POSITIVE_INFINITY ? undefined : replica.until,
      })),
    });
  }
}

function rangesOf({ map, servers }: CoordinatorState): RangeView[] {
  const nodeOf = (server: number) => servers.get(server)?.node ?? 0;
  return map.ranges.map((range) => ({
    ...keysOf(range),
    changed: range.changed,
    copies: range.replicas.map(({ server, serves, replaces }) => ({
      node: nodeOf(server),
      serves,
      replaces: replaces === 0 ? undefined : nodeOf(replaces),
    })),
  }));
}

function keysOf({ start, end }: { start: Uint8Array; end: Uint8Array | undefined }): KeysView {
  return { start: text(start), end: end && text(end) };
}
