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

import { FerrisError } from '../base/errors.ts';
import type { KnownOptions } from '../base/options.ts';
import { TICKS_PER_MS } from '../env/program.ts';
import type { WorldAction } from '../sim/actions.ts';
import { BEHAVIOR_VERSION } from '../sim/behavior.ts';
import { ClientHistory } from '../sim/client-history.ts';
import { clusterWorld, FIRST_CLIENT } from '../sim/cluster-world.ts';
import { parseCall } from '../teaching/raft-kv/calls.ts';
import type { ReplicaView } from '../teaching/raft-kv/replica.ts';
import type { WorldEvent } from '../trace/events.ts';
import {
  byName,
  checkAction,
  checkClient,
  checkLinked,
  checkSize,
  checkText,
  type LinkedAction,
  nameOf,
  RUN_MS_MAX,
} from './cluster-arguments.ts';
import { shareLink } from './share-link.ts';
import { Simulation, SimulationConsole, type SimulationOptions } from './simulation-console.ts';

export interface ClusterConsoleOptions extends SimulationOptions {
  /** The number of servers, 1 to 7. Node IDs start at 1. Default 5. */
  readonly nodes?: number;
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
const NODES_MAX = 7;

/** The object that `ferrisdb.cluster()` returns. */
export class ClusterConsole extends SimulationConsole {
  readonly #actions: LinkedAction[] = [];
  readonly #siteUrl: string;

  /**
   * @param siteUrl the site's URL, including its base path
   * @throws FERRIS_INVALID_ARGUMENT
   */
  constructor({ nodes: servers = 5, ...options }: ClusterConsoleOptions, siteUrl: string) {
    checkSize('nodes', servers, 1, NODES_MAX);
    super(
      new Simulation('c', options, (setup) => ({ world: clusterWorld({ ...setup, servers }) })),
    );
    this.#siteUrl = siteUrl;
  }

  act(given: WorldAction): string {
    const { world } = this.simulation;
    const action = checkAction(world.nodes, given);
    if (action.do === 'command') parseCall(action.command);
    this.#actions.push(action);
    world.act(action);
    return this.toString();
  }

  // Reads and writes.

  /** Sets a key, advancing time until the client has a response. */
  put(key: string, value: string): Outcome {
    checkText('key', key);
    checkText('value', value);
    const command = { call: 'put', key, value };
    const { outcome } = this.#call({ do: 'put', client: FIRST_CLIENT, key, value }, command);
    if (outcome !== 'ok') console.warn(this.simulation.failure());
    return outcome;
  }

  /** Reads a key linearizably. Returns undefined if it is missing. @throws FERRIS_NO_QUORUM */
  get(key: string): string | undefined {
    const command = { call: 'get', key: checkText('key', key) };
    const { outcome, value } = this.#call({ do: 'get', client: FIRST_CLIENT, key }, command);
    if (outcome !== 'ok') throw new FerrisError('FERRIS_NO_QUORUM', this.simulation.failure());
    return value ?? undefined;
  }

  // Inspection.

  /** Prints the status of each server as a table and returns the rows. */
  status(): NodeStatus[] {
    const rows = this.simulation.servers.map((node) => {
      const { state, program } = this.simulation.world.node(node);
      const { raft, machine } = (program ?? {}) as Partial<ReplicaView>;
      const { role = 'none', term = 0, commitIndex = 0, log } = raft?.status() ?? {};
      const appliedIndex = machine?.appliedIndex ?? 0;
      return { node, state, role, term, lastIndex: log?.lastIndex ?? 0, commitIndex, appliedIndex };
    });
    console.table(byName(rows));
    return rows;
  }

  /** Returns the client history as JSON Lines, one operation per line, for external checkers. */
  history(): string {
    const history = new ClientHistory();
    for (const entry of this.simulation.recorder.entries) history.see(entry);
    return history.toJsonLines();
  }

  /** Returns the URL of a figure that replays this run. @throws FERRIS_TOO_LARGE if none can */
  link(): string {
    const { world, recorder, servers } = this.simulation;
    for (const action of this.#actions) checkLinked(action);
    const history = { version: BEHAVIOR_VERSION, seed: world.seed, actions: this.#actions };
    const cursor = recorder.entries.length;
    return `${this.#siteUrl}${PAGE}${shareLink(`world-${servers.length}`, { ...history, cursor })}`;
  }

  override toString(): string {
    const { leader } = this.simulation;
    const leads = leader ? `${nameOf(leader.node)} leads in term ${leader.term}` : 'no leader';
    return this.simulation.summary(leads);
  }

  #call(action: LinkedAction, command: object): CallResult {
    const { world, recorder } = this.simulation;
    checkClient(world.node(FIRST_CLIENT));
    const fromTicks = world.nowTicks;
    let result: CallResult | undefined;
    recorder.onEntry = ({ event }) => {
      if (event.type === 'client.return') result = event;
    };
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    while (result === undefined && world.nextTicks <= fromTicks + CALL_TICKS_MAX)
      if (!world.step()) break;
    world.run(0); // finish the events at the current time, as the figure's replay does
    this.#actions.push({ ...action, forTicks: world.nowTicks - fromTicks });
    return result ?? { outcome: 'unknown', value: null };
  }
}

type CallResult = Pick<Extract<WorldEvent, { type: 'client.return' }>, 'outcome' | 'value'>;
