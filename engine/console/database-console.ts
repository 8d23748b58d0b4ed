// The distributed database for the devtools console, which runs coordinators, storage servers and a
// client in the simulator, in virtual time.
//
//     d = await ferrisdb.distributed({ storage: 5, seed: 7 })
//     d.put('crab', 'orange')       as on one machine; later calls wait for it (call-order.ts)
//     d.transfer(0, 1, 30)          between accounts 0 to 3, which start with 100 each
//     d.crash('S1')                 any server, by name or node ID; d.run(1000) simulates one second
//     d.move('account/0001', 'S2', 'S4')
//     d.status()                    d.metrics() prints each server's counters
//     d.system()                    the cluster's metadata, as keys and values
//     d.link()                      the same run, as a figure on a page

import type { Database, PutOptions, WriteOptions } from '../api/database.ts';
import type { BytesLike } from '../api/encoding.ts';
import type { TransactOptions } from '../api/transact.ts';
import type { Transaction } from '../api/transaction.ts';
import { text } from '../base/bytes.ts';
import type { KnownOptions } from '../base/options.ts';
import type { AdminCall } from '../distributed/client/admin.ts';
import type { CoordinatorView } from '../distributed/coordinator/coordinator.ts';
import type { CoordinatorState } from '../distributed/coordinator/state.ts';
import type { SystemEntry } from '../distributed/coordinator/view.ts';
import type { DatabaseMetrics } from '../distributed/metrics.ts';
import type { StorageView } from '../distributed/storage/view.ts';
import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import type { WorldAction } from '../sim/actions.ts';
import { DATABASE_BEHAVIOR_VERSION } from '../sim/behavior.ts';
import { FIRST_CLIENT } from '../sim/cluster-world.ts';
import { databaseMetrics, programOf } from '../sim/database/database-world.ts';
import type { ProgramCall } from '../sim/workload/programs.ts';
import type { WorldEvent } from '../trace/events.ts';
import {
  byName,
  checkAction,
  checkServer,
  checkSize,
  checkText,
  nameOf,
  type Server,
  tooLarge,
} from './cluster-arguments.ts';
import { count, invalid } from './messages.ts';
import { getText, printScan, type ScanArgument } from './print-entries.ts';
import { RecordedCluster } from './recorded-cluster.ts';
import { LINK_TICKS_MAX, shareLink } from './share-link.ts';
import { Simulation, SimulationConsole, type SimulationOptions } from './simulation-console.ts';

export interface DatabaseConsoleOptions extends SimulationOptions {
  /** The number of storage servers, 3 to 8. Node IDs start at 11. Default 5. */
  readonly storage?: number;
}

export const DISTRIBUTED_OPTIONS: KnownOptions<DatabaseConsoleOptions> = {
  storage: true,
  seed: true,
  watch: true,
};

export interface RangeRow {
  readonly from: string;
  /** The exclusive end of the range, or '' if it is unbounded. */
  readonly to: string;
  /** The node IDs of the replicas. An ID is in parentheses while that replica is being copied. */
  readonly copies: string;
}

export interface ServerRow {
  readonly node: number;
  /** The Raft role of a coordinator, or 'storage'. */
  readonly role: string;
  readonly state: string;
  /** The latest version that the server has applied. */
  readonly version: number;
}

/**
 * Shared with the figure that replays links. Balancing is off, so ranges change only on request.
 */
export const DATABASE_CONSOLE_SETUP = { coordinator: { balances: false } } as const;

const PAGE = 'lab/database/';
const STORAGE_MIN = 3;
const STORAGE_MAX = 8;
const ACCOUNTS = 4;
const AMOUNT = 100;
/** Enough time to elect a leader and create the first range map. */
const START_MS = 500;
const CALL_MS_MAX = 20_000;
/** A watch keeps time running, so older events are dropped. */
const EVENTS_KEPT = 20_000;

type CompletionEvent = Extract<WorldEvent, { type: 'transaction.end' | 'database.change' }>;

/** The object that `ferrisdb.distributed()` returns. */
export class DatabaseConsole extends SimulationConsole<RecordedCluster> {
  /** The cluster as an ordinary database, with `db.put`, `db.scan`, `db.watch` and so on. */
  readonly db: Database<'utf8'>;
  readonly #siteUrl: string;
  /** The event that completed the last call. */
  #completion: CompletionEvent | undefined;

  /**
   * @param siteUrl the site's URL, including its base path
   * @throws FERRIS_INVALID_ARGUMENT
   */
  constructor({ storage = 5, ...options }: DatabaseConsoleOptions, siteUrl: string) {
    checkSize('storage', storage, STORAGE_MIN, STORAGE_MAX);
    const own = { ...DATABASE_CONSOLE_SETUP, storage };
    super(new Simulation('d', options, (setup) => new RecordedCluster({ ...own, ...setup })));
    const { host, recorder } = this.simulation;
    this.#siteUrl = siteUrl;
    recorder.onEntry = ({ event }) => {
      // A conflict does not complete a call, because the client retries.
      const isEnd = event.type === 'transaction.end' && event.outcome !== 'conflict';
      if (isEnd || event.type === 'database.change') this.#completion = event;
      if (recorder.entries.length === 2 * EVENTS_KEPT) recorder.dropOldest(EVENTS_KEPT);
    };
    this.db = host.open('utf8');
    this.run(START_MS);
    this.#call({ run: 'open', accounts: ACCOUNTS, amount: AMOUNT });
  }

  act(given: WorldAction): string {
    const action = checkAction(this.simulation.world.nodes, given);
    if (action.do === 'command')
      throw invalid("act sends no commands here; use a call such as d.put('crab', 'orange')");
    this.simulation.host.act(action);
    return this.toString();
  }

  // Data.

  /** Sets a key. The result is `'durable'`, because a cluster syncs every commit. */
  put(key: BytesLike, value: BytesLike, options?: PutOptions): Promise<'durable'> {
    return this.db.put(key, value, options).then(() => 'durable');
  }

  delete(key: BytesLike, options?: WriteOptions): Promise<'durable'> {
    return this.db.delete(key, options).then(() => 'durable');
  }

  /** Returns the value of a key as a string. */
  get(key: BytesLike): Promise<string | undefined> {
    return getText(this.db, key);
  }

  /** Prints and returns the entries in a range. A string argument is a prefix. */
  scan(options?: ScanArgument): Promise<[string, string][]> {
    return printScan(this.db, options);
  }

  /** See `Database.transact`. */
  transact<T>(
    run: (tx: Transaction<'utf8'>) => T | Promise<T>,
    options?: TransactOptions,
  ): Promise<T> {
    return this.db.transact(run, options);
  }

  /** Moves money between two of the accounts 0 to 3. */
  transfer(from: number, to: number, amount: number): string {
    const isAccount = (account: unknown) => [0, 1, 2, 3].includes(account as number);
    if (!isAccount(from) || !isAccount(to) || !(Number.isSafeInteger(amount) && amount > 0))
      throw invalid('transfer takes two accounts, 0 to 3, and an amount: transfer(0, 1, 30)');
    return this.#call({ run: 'transfer', from, to, amount });
  }

  /** Sums all accounts in one transaction. The total is always 400. */
  sum(): string {
    return this.#call({ run: 'sum', accounts: ACCOUNTS });
  }

  // The range map.

  /** Splits a range so that a new one starts at the given key: `split('account/0002')`. */
  split(at: string): string {
    return this.#call({ admin: 'split', at: checkText('key', at) });
  }

  /** Moves a replica of the range that contains `key` from one storage server to another. */
  move(key: string, source: Server, target: Server): string {
    checkText('key', key);
    const from = checkServer(this.simulation.servers, source);
    const to = checkServer(this.simulation.servers, target);
    return this.#call({ admin: 'move', key, from, to });
  }

  /** Moves all replicas off a storage server. `drain(11, false)` lets it accept replicas again. */
  drain(server: Server, isWanted = true): string {
    const node = checkServer(this.simulation.servers, server);
    return this.#call({ admin: 'drain', node, isWanted: Boolean(isWanted) });
  }

  // Inspection.

  /** Prints the ranges and servers as tables and returns the rows. */
  status(): { readonly ranges: readonly RangeRow[]; readonly servers: readonly ServerRow[] } {
    const ranges = this.#ranges();
    const servers = this.simulation.servers.map((node) => this.#row(node));
    const named = (ids: string): string => ids.replace(/\d+/g, (id) => nameOf(Number(id)));
    console.table(ranges.map(({ from, to, copies }) => ({ from, to, replicas: named(copies) })));
    console.table(byName(servers));
    return { ranges, servers };
  }

  /** Prints and returns the metrics of each running node, with one table per role. */
  metrics(): DatabaseMetrics {
    const metrics = databaseMetrics(this.simulation.world);
    for (const nodes of Object.values(metrics)) {
      const named = Object.entries(nodes).map(([node, row]) => [nameOf(Number(node)), row]);
      console.table(Object.fromEntries(named));
    }
    return metrics;
  }

  /** Prints and returns the coordinators' metadata under `/system`. */
  async system(): Promise<readonly SystemEntry[]> {
    const rows = await this.simulation.host.system();
    console.table(rows);
    return rows;
  }

  /** Returns the URL of a figure that replays this run. @throws FERRIS_TOO_LARGE if none can */
  link(): string {
    const { world, host, servers, voters } = this.simulation;
    if (world.nowTicks > LINK_TICKS_MAX)
      throw tooLarge(`${LINK_TICKS_MAX / TICKS_PER_MS} ms of virtual time`);
    const history = { version: DATABASE_BEHAVIOR_VERSION, seed: world.seed, actions: host.actions };
    return `${this.#siteUrl}${PAGE}${shareLink(`console-${servers.length - voters.length}`, { ...history, cursor: 0 })}`;
  }

  override toString(): string {
    const { version = 0, map } = this.#state ?? {};
    const ranges = count(map?.ranges.length ?? 0, 'range');
    return this.simulation.summary(`version ${version}, ${ranges}`);
  }

  /** Sends a command to the client and advances time until it completes. */
  #call(command: ProgramCall | AdminCall): string {
    this.#completion = undefined;
    this.simulation.host.act({ do: 'command', node: FIRST_CLIENT, command });
    const endMs = this.nowMs + CALL_MS_MAX;
    while (this.#completion === undefined && this.nowMs < endMs && !this.simulation.world.violation)
      this.simulation.host.act({ do: 'run', ticks: TICKS_PER_MS });
    const completion = this.#completion as CompletionEvent | undefined;
    if (completion?.type === 'database.change') return completion.outcome;
    if (completion?.outcome === 'committed') return completion.value;
    console.warn(this.simulation.failure());
    return completion?.outcome ?? 'no response yet';
  }

  /** The state of the most up-to-date coordinator. */
  get #state(): CoordinatorState | undefined {
    const states = this.simulation.voters.flatMap((node) => {
      const view = programOf<CoordinatorView>(this.simulation.world, node);
      return view?.machine === undefined ? [] : [view.machine.state];
    });
    return states.sort((a, b) => b.version - a.version)[0];
  }

  #ranges(): RangeRow[] {
    const state = this.#state;
    return (state?.map.ranges ?? []).map(({ start, end, replicas }) => {
      const nodes = replicas.map(({ server, serves }) => {
        const node = state?.servers.get(server)?.node;
        return serves ? `${node}` : `(${node})`;
      });
      return { from: text(start), to: end === undefined ? '' : text(end), copies: nodes.join(' ') };
    });
  }

  #row(node: NodeId): ServerRow {
    const { state, program } = this.simulation.world.node(node);
    if (this.simulation.voters.includes(node)) {
      const { raft, machine } = (program ?? {}) as Partial<CoordinatorView>;
      const role = raft?.status().role ?? 'coordinator';
      return { node, role, state, version: machine?.state.version ?? 0 };
    }
    const { applied = 0 } = (program ?? {}) as Partial<StorageView>;
    return { node, role: 'storage', state, version: applied };
  }
}
