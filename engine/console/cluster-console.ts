// A cluster at hand in the devtools console: real servers in the simulator, virtual time.
//
//     const cluster = await ferrisdb.cluster({ nodes: 5, seed: 7 })
//     cluster.run(1000)                 a second goes by; who leads?
//     cluster.put('crab', 'orange')     'ok'
//     cluster.crash(cluster.leader())
//     cluster.partition([1, 2], [3, 4, 5])
//     cluster.link()                    the same run, as a figure on a page
//
// Nothing here waits: time is virtual, so every call has its answer when it returns. All that
// was done is kept as actions, which are what a link is made of; the figure at its other end
// does them again.

import { TICKS_PER_MS } from '../env/program.ts';
import type { Survival, WorldAction } from '../sim/actions.ts';
import { BEHAVIOR_VERSION } from '../sim/behavior.ts';
import { ClientHistory } from '../sim/client-history.ts';
import { clusterWorld, FIRST_CLIENT, serversOf } from '../sim/cluster-world.ts';
import type { World } from '../sim/world.ts';
import type { ReplicaView } from '../teaching/raft-kv/replica.ts';
import type { WorldEvent } from '../trace/events.ts';
import { printEvent } from '../trace/print.ts';
import { type Recorded, Recorder } from '../trace/recorder.ts';
import {
  checkAction,
  checkClient,
  checkGroups,
  checkLinked,
  checkMs,
  checkNodes,
  checkSeed,
  checkServer,
  checkSurvival,
  checkText,
  RUN_MS_MAX,
} from './cluster-arguments.ts';
import { shareLink } from './share-link.ts';

export interface ClusterConsoleOptions {
  /** Servers, 1 to 7; they have the numbers from 1. Default 5. */
  readonly nodes?: number;
  /** Everything that is left to chance comes from it. Default 1. */
  readonly seed?: number;
  /** Print every event as it happens. */
  readonly watch?: boolean;
}

/** How a call of the store ended. `unknown`: it may have taken effect, or may yet. */
export type Outcome = 'ok' | 'failed' | 'unknown';

/** One server, as `status` tells it. */
export interface NodeStatus {
  readonly node: number;
  readonly state: string;
  readonly role: string;
  readonly term: number;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
}

/** Of the page whose figure opens a link. */
const PAGE = 'lab/world/';

/** A call is given up by its client long before. */
const CALL_TICKS_MAX = RUN_MS_MAX * TICKS_PER_MS;
const RUN_MS = 1000;
const EVENTS_SHOWN = 20;

/** What `ferrisdb.cluster()` gives. */
export class ClusterConsole {
  readonly #world: World;
  readonly #servers: readonly number[];
  readonly #seed: number;
  readonly #actions: Done[] = [];
  readonly #recorder = new Recorder<WorldEvent>();
  readonly #home: string;
  readonly #isWatched: boolean;
  /** Set by the answer to the call under way. */
  #returned: Ended | undefined;

  /**
   * @param home address of the site, with its base path
   * @throws FERRIS_INVALID_ARGUMENT
   */
  constructor({ nodes = 5, seed = 1, watch = false }: ClusterConsoleOptions, home: string) {
    this.#seed = checkSeed(seed);
    this.#home = home;
    this.#isWatched = watch;
    this.#servers = serversOf({ servers: checkNodes(nodes) });
    this.#world = clusterWorld({
      seed,
      servers: nodes,
      trace: (event) => this.#hear(event),
      stamp: (node, timeTicks) => {
        this.#recorder.node = node;
        this.#recorder.timeTicks = timeTicks;
      },
    });
  }

  // Time.

  /** Milliseconds of virtual time since the start. */
  get nowMs(): number {
    return this.#world.nowMs;
  }

  /** Lets `ms` of virtual time go by; tells what came of it. */
  run(ms: number = RUN_MS): string {
    this.#do({ do: 'run', ticks: Math.round(checkMs(ms) * TICKS_PER_MS) });
    return this.#told();
  }

  /** Goes on until something is heard; returns it. */
  step(): string {
    const before = this.#recorder.entries.length;
    this.#do({ do: 'run', ticks: CALL_TICKS_MAX, events: 1 });
    return this.#lines(before).join('\n');
  }

  // Faults.

  /** Takes the power of a server away; `survive` says what its disk keeps of what isn't durable. */
  crash(node: number, survive?: Survival): string {
    const kept = checkSurvival(survive);
    return this.#toNode(node, { do: 'crash', node, ...(kept && { survive: kept }) });
  }

  restart(node: number): string {
    return this.#toNode(node, { do: 'restart', node });
  }

  /** It does nothing until `resume`, and its messages wait. */
  pause(node: number): string {
    return this.#toNode(node, { do: 'pause', node });
  }

  resume(node: number): string {
    return this.#toNode(node, { do: 'resume', node });
  }

  /**
   * `partition([1, 2], [3, 4, 5])`: servers hear only those of their own group; clients hear all.
   * One group alone is parted from all other servers.
   */
  partition(...groups: (readonly number[])[]): string {
    this.#do({ do: 'partition', groups: checkGroups(this.#servers, groups) });
    return this.#told();
  }

  /** All links work again. */
  heal(): string {
    this.#do({ do: 'heal' });
    return this.#told();
  }

  /** Anything else that may be done to a world: `act({ do: 'clock', node: 1, ratePpm: 50000 })`. */
  act(action: WorldAction): string {
    this.#do(action);
    return this.#told();
  }

  // The store.

  /** Sets a key, and lets time go by until the client has its answer. */
  put(key: string, value: string): Outcome {
    checkText('key', key);
    checkText('value', value);
    const command = { call: 'put', key, value };
    return this.#call({ do: 'put', client: FIRST_CLIENT, key, value }, command).outcome;
  }

  /** What a key has, read linearizably; null: nothing. Undefined: nobody could tell. */
  get(key: string): string | null | undefined {
    const command = { call: 'get', key: checkText('key', key) };
    const { outcome, value } = this.#call({ do: 'get', client: FIRST_CLIENT, key }, command);
    return outcome === 'ok' ? value : undefined;
  }

  // To look at.

  /** Who calls itself leader, in the newest term; 0: nobody. */
  leader(): number {
    const leading = this.#statuses().filter(({ role }) => role === 'leader');
    return leading.sort((a, b) => b.term - a.term)[0]?.node ?? 0;
  }

  /** Prints the servers as a table, and returns it. */
  status(): NodeStatus[] {
    const rows = this.#statuses();
    console.table(rows);
    return rows;
  }

  /** Prints the newest events, and returns them: `events(50)`, or `events('raft.vote')`. */
  events(what: number | string = EVENTS_SHOWN): readonly Recorded<WorldEvent>[] {
    const { entries } = this.#recorder;
    const found =
      typeof what === 'number'
        ? entries.slice(Math.max(0, entries.length - what))
        : entries.filter(({ event }) => event.type.startsWith(checkText('type', what)));
    const none = `None of ${entries.length} events is called so; events() prints the newest.`;
    console.info(found.map(lineOf).join('\n') || none);
    return found;
  }

  /** What clients asked and were told, as JSON Lines, an operation a line: for other checkers. */
  history(): string {
    const history = new ClientHistory();
    for (const entry of this.#recorder.entries) history.see(entry);
    return history.toJsonLines();
  }

  /** Stands for every event so far: the same seed and calls give the same hash everywhere. */
  get hash(): string {
    return this.#recorder.hash;
  }

  /** The address of a figure that shows this very run. @throws FERRIS_TOO_LARGE when no figure can */
  link(): string {
    for (const action of this.#actions) checkLinked(action);
    const history = { version: BEHAVIOR_VERSION, seed: this.#seed, actions: this.#actions };
    const cursor = this.#recorder.entries.length;
    return `${this.#home}${PAGE}${shareLink(`world-${this.#servers.length}`, { ...history, cursor })}`;
  }

  toString(): string {
    return this.#told();
  }

  #call(action: Done, command: object): Ended {
    const world = this.#world;
    checkClient(world.node(FIRST_CLIENT));
    const fromTicks = world.nowTicks;
    this.#returned = undefined;
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    while (this.#returned === undefined && world.nextTicks <= fromTicks + CALL_TICKS_MAX)
      if (!world.step()) break;
    world.run(0); // all of this moment, as the figure will do it
    this.#actions.push({ ...action, forTicks: world.nowTicks - fromTicks });
    return this.#returned ?? { outcome: 'unknown', value: null };
  }

  #toNode(node: number, action: WorldAction): string {
    checkServer(this.#servers, node);
    this.#do(action);
    return this.#told();
  }

  #do(given: WorldAction): void {
    const action = checkAction(this.#world.nodes, given);
    this.#actions.push(action);
    this.#world.act(action);
  }

  #hear(event: WorldEvent): void {
    this.#recorder.trace(event);
    if (event.type === 'client.return') this.#returned = event;
    if (this.#isWatched) console.log(lineOf(this.#recorder.entries.at(-1) as Recorded<WorldEvent>));
  }

  #statuses(): NodeStatus[] {
    return this.#servers.map((node) => {
      const { state, program } = this.#world.node(node);
      const { raft, machine } = (program ?? {}) as Partial<ReplicaView>;
      const { role = 'none', term = 0, commitIndex = 0, log } = raft?.status() ?? {};
      const appliedIndex = machine?.appliedIndex ?? 0;
      return { node, state, role, term, lastIndex: log?.lastIndex ?? 0, commitIndex, appliedIndex };
    });
  }

  #lines(from: number): string[] {
    return this.#recorder.entries.slice(from).map(lineOf);
  }

  /** `1200 ms: 3 leads in term 2; 1 is down` */
  #told(): string {
    const { violation } = this.#world;
    if (violation) return `${violation.invariant} is broken: ${violation.message}`;
    const leader = this.leader();
    const { term } = this.#statuses().find(({ node }) => node === leader) ?? { term: 0 };
    const away = this.#statuses().filter(({ state }) => state !== 'up');
    const leads = leader === 0 ? 'nobody leads' : `${leader} leads in term ${term}`;
    return [
      `${this.nowMs} ms: ${leads}`,
      ...away.map(({ node, state }) => `${node} is ${state}`),
    ].join('; ');
  }
}

/** An action as the figure at the end of a link does it again. */
interface Done {
  readonly do: string;
  readonly client?: number;
  readonly ticks?: number;
  readonly key?: string;
  readonly value?: string;
  readonly forTicks?: number;
}

type Ended = Pick<Extract<WorldEvent, { type: 'client.return' }>, 'outcome' | 'value'>;
/** `  812.4 ms  3  raft.vote ...` */
function lineOf({ timeTicks, node, event }: Recorded<WorldEvent>): string {
  return `${(timeTicks / TICKS_PER_MS).toFixed(1).padStart(8)} ms  ${node}  ${printEvent(event)}`;
}
