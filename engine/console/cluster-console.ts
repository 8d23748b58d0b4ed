// A Raft cluster for the devtools console, which runs the real servers in the simulator.
//
//     const cluster = await ferrisdb.cluster({ nodes: 5, seed: 7 })
//     cluster.run(1000)                 simulates one second and reports the leader
//     cluster.put('crab', 'orange')     'ok'
//     cluster.crash(cluster.leader())
//     cluster.partition(['A', 'B'])     a server is a node ID, or its name in the figures
//     cluster.link()                    the same run, as a figure on a page
//
// Time is virtual, so every call is synchronous. Each call is also recorded as an action, and a
// share link holds these actions for a figure to replay.

import type { KnownOptions } from '../base/options.ts';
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
  byName,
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
  nameOf,
  RUN_MS_MAX,
  type Server,
} from './cluster-arguments.ts';
import { printFailure, printLeader } from './cluster-messages.ts';
import { printHelp } from './help.ts';
import {
  type DumpOptions,
  type FileCopy,
  type FileRow,
  filesOfDisk,
  findFile,
  printDump,
  printFiles,
} from './print-files.ts';
import { shareLink } from './share-link.ts';

export interface ClusterConsoleOptions {
  /** The number of servers, 1 to 7. Node IDs start at 1. Default 5. */
  readonly nodes?: number;
  /** The seed for all randomness in the simulation. Default 1. */
  readonly seed?: number;
  /** Prints every event as it happens. */
  readonly watch?: boolean;
}

export const CLUSTER_OPTIONS: KnownOptions<ClusterConsoleOptions> = {
  nodes: true,
  seed: true,
  watch: true,
};

/** The outcome of a request. `unknown` means that it may have taken effect or may still do so. */
export type Outcome = 'ok' | 'failed' | 'unknown';

/** One row of the `status` table. */
export interface NodeStatus {
  readonly node: number;
  readonly state: string;
  readonly role: string;
  readonly term: number;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
}

/** The path of the page that opens share links. */
const PAGE = 'lab/world/';

/** An upper bound on one request. The client times out long before it. */
const CALL_TICKS_MAX = RUN_MS_MAX * TICKS_PER_MS;
const RUN_MS = 1000;
const EVENTS_SHOWN = 20;

/** The object that `ferrisdb.cluster()` returns. */
export class ClusterConsole {
  readonly #world: World;
  readonly #servers: readonly number[];
  readonly #seed: number;
  readonly #actions: RecordedAction[] = [];
  readonly #recorder = new Recorder<WorldEvent>();
  readonly #siteUrl: string;
  readonly #isWatched: boolean;
  /** Set when the pending request completes. */
  #returned: CallResult | undefined;

  /**
   * @param siteUrl the site's URL, including its base path
   * @throws FERRIS_INVALID_ARGUMENT
   */
  constructor({ nodes = 5, seed = 1, watch = false }: ClusterConsoleOptions, siteUrl: string) {
    this.#seed = checkSeed(seed);
    this.#siteUrl = siteUrl;
    this.#isWatched = watch;
    this.#servers = serversOf({ servers: checkNodes(nodes) });
    this.#world = clusterWorld({
      seed,
      servers: nodes,
      trace: (event) => this.#onEvent(event),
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

  /** Advances virtual time by `ms` and returns a summary of the cluster's state. */
  run(ms: number = RUN_MS): string {
    this.#do({ do: 'run', ticks: Math.round(checkMs(ms) * TICKS_PER_MS) });
    return this.#summary();
  }

  /** Runs until the next event and returns it as text. */
  step(): string {
    const before = this.#recorder.entries.length;
    this.#do({ do: 'run', ticks: CALL_TICKS_MAX, events: 1 });
    return this.#lines(before).join('\n');
  }

  // Faults.

  /** Cuts a server's power. `survive` selects how much unsynced data its disk keeps. */
  crash(server: Server, survive?: Survival): string {
    const kept = checkSurvival(survive);
    const node = checkServer(this.#servers, server);
    return this.act({ do: 'crash', node, ...(kept && { survive: kept }) });
  }

  restart(server: Server): string {
    return this.#toNode('restart', server);
  }

  /** Suspends a server until `resume`. Its incoming messages are queued. */
  pause(server: Server): string {
    return this.#toNode('pause', server);
  }

  resume(server: Server): string {
    return this.#toNode('resume', server);
  }

  /**
   * Partitions the network, as in `partition([1, 2], [3, 4, 5])`. Servers can reach only their own
   * group, but clients can reach every server. A single group is separated from all other servers.
   */
  partition(...groups: (readonly Server[])[]): string {
    this.#do({ do: 'partition', groups: checkGroups(this.#servers, groups) });
    return this.#summary();
  }

  /** Restores all network links. */
  heal(): string {
    this.#do({ do: 'heal' });
    return this.#summary();
  }

  /** Applies any simulator action, such as `act({ do: 'clock', node: 1, ratePpm: 50000 })`. */
  act(action: WorldAction): string {
    this.#do(action);
    return this.#summary();
  }

  // Reads and writes.

  /** Sets a key, advancing time until the client has a response. */
  put(key: string, value: string): Outcome {
    checkText('key', key);
    checkText('value', value);
    const command = { call: 'put', key, value };
    return this.#call({ do: 'put', client: FIRST_CLIENT, key, value }, command).outcome;
  }

  /** Reads a key linearizably. Returns null if it is missing, or undefined if the read failed. */
  get(key: string): string | null | undefined {
    const command = { call: 'get', key: checkText('key', key) };
    const { outcome, value } = this.#call({ do: 'get', client: FIRST_CLIENT, key }, command);
    return outcome === 'ok' ? value : undefined;
  }

  // Inspection.

  /** Returns the node that considers itself leader in the highest term, or 0 if there is none. */
  leader(): number {
    return printLeader(this.#world, this.#servers);
  }

  /** Prints the status of each server as a table and returns the rows. */
  status(): NodeStatus[] {
    const rows = this.#statuses();
    console.table(byName(rows));
    return rows;
  }

  /** Prints and returns the latest events, `events(50)`, or one type, `events('raft.vote')`. */
  events(what: number | string = EVENTS_SHOWN): readonly Recorded<WorldEvent>[] {
    const { entries } = this.#recorder;
    const found =
      typeof what === 'number'
        ? entries.slice(Math.max(0, entries.length - what))
        : entries.filter(({ event }) => event.type.startsWith(checkText('type', what)));
    const none = `None of the ${entries.length} events matches; events() prints the latest.`;
    console.info(found.map(lineOf).join('\n') || none);
    return found;
  }

  /** Returns the client history as JSON Lines, one operation per line, for external checkers. */
  history(): string {
    const history = new ClientHistory();
    for (const entry of this.#recorder.entries) history.see(entry);
    return history.toJsonLines();
  }

  /** A hash of all events so far. The same seed and calls give the same hash on every platform. */
  get hash(): string {
    return this.#recorder.hash;
  }

  /** Returns the URL of a figure that replays this run. @throws FERRIS_TOO_LARGE if none can */
  link(): string {
    for (const action of this.#actions) checkLinked(action);
    const history = { version: BEHAVIOR_VERSION, seed: this.#seed, actions: this.#actions };
    const cursor = this.#recorder.entries.length;
    return `${this.#siteUrl}${PAGE}${shareLink(`world-${this.#servers.length}`, { ...history, cursor })}`;
  }

  /** Prints and returns the files on a server's disk. */
  files(server: Server): FileRow[] {
    return printFiles(this.#filesOf(server));
  }

  /** Prints the bytes of the file with this name, or of the last one whose name contains it. */
  dump(server: Server, name: string, options?: DumpOptions): void {
    printDump(findFile(this.#filesOf(server), name), options);
  }

  help(): void {
    printHelp('c');
  }

  toString(): string {
    return this.#summary();
  }

  #filesOf(server: Server): FileCopy[] {
    return filesOfDisk(this.#world.node(checkServer(this.#servers, server)).disk);
  }

  #call(action: RecordedAction, command: object): CallResult {
    const world = this.#world;
    checkClient(world.node(FIRST_CLIENT));
    const fromTicks = world.nowTicks;
    this.#returned = undefined;
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    while (this.#returned === undefined && world.nextTicks <= fromTicks + CALL_TICKS_MAX)
      if (!world.step()) break;
    world.run(0); // finish the events at the current time, as the figure's replay does
    this.#actions.push({ ...action, forTicks: world.nowTicks - fromTicks });
    const result = (this.#returned as CallResult | undefined) ?? {
      outcome: 'unknown',
      value: null,
    };
    if (result.outcome !== 'ok') printFailure('c', world, this.#servers);
    return result;
  }

  #toNode(verb: 'restart' | 'pause' | 'resume', server: Server): string {
    return this.act({ do: verb, node: checkServer(this.#servers, server) });
  }

  #do(given: WorldAction): void {
    const action = checkAction(this.#world.nodes, given);
    this.#actions.push(action);
    this.#world.act(action);
  }

  #onEvent(event: WorldEvent): void {
    this.#recorder.trace(event);
    if (event.type === 'client.return') this.#returned = event;
    if (this.#isWatched) console.log(lineOf(this.#recorder.entries.at(-1) as Recorded<WorldEvent>));
  }

  #leading(): NodeStatus | undefined {
    const leaders = this.#statuses().filter(({ role }) => role === 'leader');
    return leaders.sort((a, b) => b.term - a.term)[0];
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

  /** Summarizes the state, as in `1200 ms: C leads in term 2; A is down`. */
  #summary(): string {
    const { violation } = this.#world;
    if (violation) return `${violation.invariant} was violated: ${violation.message}`;
    const leader = this.#leading();
    const unavailable = this.#statuses().filter(({ state }) => state !== 'up');
    const leads = leader ? `${nameOf(leader.node)} leads in term ${leader.term}` : 'no leader';
    return [
      `${this.nowMs} ms: ${leads}`,
      ...unavailable.map(({ node, state }) => `${nameOf(node)} is ${state}`),
    ].join('; ');
  }
}

/** An action in the form that a share link's figure replays. */
interface RecordedAction {
  readonly do: string;
  readonly client?: number;
  readonly ticks?: number;
  readonly key?: string;
  readonly value?: string;
  readonly forTicks?: number;
}

type CallResult = Pick<Extract<WorldEvent, { type: 'client.return' }>, 'outcome' | 'value'>;
/** Formats an event, as in `  812.4 ms  C  raft.vote ...`. */
function lineOf({ timeTicks, node, event }: Recorded<WorldEvent>): string {
  return `${(timeTicks / TICKS_PER_MS).toFixed(1).padStart(8)} ms  ${nameOf(node)}  ${printEvent(event)}`;
}
