// The distributed database for the devtools console, which runs coordinators, storage servers and a
// client in the simulator, in virtual time.
//
//     d = await ferrisdb.distributed({ storage: 5, seed: 7 })
//     await d.put('crab', 'orange')  put, get, scan and transact work as on one machine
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
import { FerrisError } from '../base/errors.ts';
import type { KnownOptions } from '../base/options.ts';
import type { AdminCall } from '../distributed/client/admin.ts';
import type { CoordinatorView } from '../distributed/coordinator/coordinator.ts';
import type { CoordinatorState } from '../distributed/coordinator/state.ts';
import type { SystemEntry } from '../distributed/coordinator/view.ts';
import type { DatabaseMetrics } from '../distributed/metrics.ts';
import type { StorageView } from '../distributed/storage/view.ts';
import { type NodeId, TICKS_PER_MS } from '../env/program.ts';
import type { Survival, WorldAction } from '../sim/actions.ts';
import { DATABASE_BEHAVIOR_VERSION } from '../sim/behavior.ts';
import { FIRST_CLIENT } from '../sim/cluster-world.ts';
import { databaseMetrics, databaseNodes } from '../sim/database/database-world.ts';
import type { ProgramCall } from '../sim/workload/programs.ts';
import type { WorldEvent } from '../trace/events.ts';
import { ActionLog } from './action-log.ts';
import {
  byName,
  checkAction,
  checkGroups,
  checkMs,
  checkSeed,
  checkServer,
  checkSurvival,
  checkText,
  nameOf,
  type Server,
} from './cluster-arguments.ts';
import { printFailure, printLeader } from './cluster-messages.ts';
import { printHelp } from './help.ts';
import { invalid } from './messages.ts';
import { getText, printScan, type ScanArgument } from './print-entries.ts';
import {
  type DumpOptions,
  type FileCopy,
  type FileRow,
  filesOfDisk,
  findFile,
  printDump,
  printFiles,
} from './print-files.ts';
import { LINK_EVENTS_MAX, shareLink } from './share-link.ts';
import { SimulatedCluster } from './simulated-cluster.ts';

export interface DatabaseConsoleOptions {
  /** The number of storage servers, 3 to 8. Node IDs start at 11. Default 5. */
  readonly storage?: number;
  /** The seed for all randomness in the simulation. Default 1. */
  readonly seed?: number;
}

export const DISTRIBUTED_OPTIONS: KnownOptions<DatabaseConsoleOptions> = {
  storage: true,
  seed: true,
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
const RUN_MS = 1000;
const CALL_MS_MAX = 20_000;

type ExternalCommand = { readonly ask?: string };
type CompletionEvent = Extract<WorldEvent, { type: 'transaction.end' | 'database.change' }>;

/** The object that `ferrisdb.distributed()` returns. */
export class DatabaseConsole {
  /** The cluster as an ordinary database, with `db.put`, `db.scan`, `db.watch` and so on. */
  readonly db: Database<'utf8'>;
  readonly #cluster: SimulatedCluster;
  readonly #servers: readonly NodeId[];
  readonly #coordinators: readonly NodeId[];
  readonly #seed: number;
  readonly #storage: number;
  readonly #siteUrl: string;
  readonly #actions = new ActionLog();
  #hasOwnCode = false;
  /** Resolves when all calls of `put`, `delete`, `get` and `scan` so far have settled. Never rejects. */
  #earlierCalls: Promise<unknown> = Promise.resolve();
  /** The event that completed the last call. */
  #completion: CompletionEvent | undefined;

  /**
   * @param siteUrl the site's URL, including its base path
   * @throws FERRIS_INVALID_ARGUMENT
   */
  constructor({ storage = 5, seed = 1 }: DatabaseConsoleOptions, siteUrl: string) {
    if (!Number.isInteger(storage) || storage < STORAGE_MIN || storage > STORAGE_MAX)
      throw invalid(`storage must be an integer from ${STORAGE_MIN} to ${STORAGE_MAX}`);
    this.#seed = checkSeed(seed);
    this.#storage = storage;
    this.#siteUrl = siteUrl;
    const nodes = databaseNodes({ storage });
    this.#coordinators = nodes.coordinators;
    this.#servers = [...nodes.coordinators, ...nodes.storage];
    this.#cluster = new SimulatedCluster({
      ...DATABASE_CONSOLE_SETUP,
      seed,
      storage,
      trace: (event) => {
        if (isEnd(event)) this.#completion = event;
      },
      onAct: (action) => {
        this.#hasOwnCode ||= isOwnCode(action);
        this.#actions.add(action);
      },
    });
    this.db = this.#cluster.open('utf8');
    this.run(START_MS);
    this.#call({ run: 'open', accounts: ACCOUNTS, amount: AMOUNT });
  }

  // Data.

  /** Sets a key. The result is `'durable'`, because a cluster syncs every commit. */
  put(key: BytesLike, value: BytesLike, options?: PutOptions): Promise<'durable'> {
    return this.#inOrder(async () => {
      await this.db.put(key, value, options);
      return 'durable' as const;
    });
  }

  delete(key: BytesLike, options?: WriteOptions): Promise<'durable'> {
    return this.#inOrder(() => this.db.delete(key, options).then(() => 'durable' as const));
  }

  /** Returns the value of a key as a string. */
  get(key: BytesLike): Promise<string | undefined> {
    return this.#inOrder(() => getText(this.db, key));
  }

  /** Prints and returns the entries in a range. A string argument is a prefix. */
  scan(options?: ScanArgument): Promise<[string, string][]> {
    return this.#inOrder(() => printScan(this.db, options));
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
    if (!isAccount(from) || !isAccount(to) || !(Number.isInteger(amount) && amount > 0))
      throw invalid('transfer takes two accounts, 0 to 3, and an amount: transfer(0, 1, 30)');
    return this.#call({ run: 'transfer', from, to, amount });
  }

  /** Sums all accounts in one transaction. The total is always 400. */
  sum(): string {
    return this.#call({ run: 'sum', accounts: ACCOUNTS });
  }

  // Time and faults.

  /** Advances virtual time by `ms` and returns a summary of the cluster's state. */
  run(ms: number = RUN_MS): string {
    return this.#act({ do: 'run', ticks: Math.round(checkMs(ms) * TICKS_PER_MS) });
  }

  /** Cuts a server's power. `survive` selects how much unsynced data its disk keeps. */
  crash(server: Server, survive?: Survival): string {
    const kept = checkSurvival(survive);
    const node = checkServer(this.#servers, server);
    return this.#act({ do: 'crash', node, ...(kept && { survive: kept }) });
  }

  restart(server: Server): string {
    return this.#toServer('restart', server);
  }

  pause(server: Server): string {
    return this.#toServer('pause', server);
  }

  resume(server: Server): string {
    return this.#toServer('resume', server);
  }

  /** Partitions the network, as in `partition([1], [2, 3])`. Servers reach only their own group. */
  partition(...groups: (readonly Server[])[]): string {
    return this.#act({ do: 'partition', groups: checkGroups(this.#servers, groups) });
  }

  /** Restores all network links. */
  heal(): string {
    return this.#act({ do: 'heal' });
  }

  /** Applies any simulator action, such as `act({ do: 'slow', node: 11, stepTicks: 500 })`. */
  act(action: WorldAction): string {
    return this.#act(checkAction(this.#cluster.world.nodes, action));
  }

  // The range map.

  /** Splits a range so that a new one starts at the given key: `split('account/0002')`. */
  split(at: string): string {
    return this.#call({ admin: 'split', at: checkText('key', at) });
  }

  /** Moves a replica of the range that contains `key` from one storage server to another. */
  move(key: string, source: Server, target: Server): string {
    checkText('key', key);
    const from = checkServer(this.#servers, source);
    const to = checkServer(this.#servers, target);
    return this.#call({ admin: 'move', key, from, to });
  }

  /** Moves all replicas off a storage server. `drain(11, false)` lets it accept replicas again. */
  drain(server: Server, isWanted = true): string {
    const node = checkServer(this.#servers, server);
    return this.#call({ admin: 'drain', node, isWanted });
  }

  // Inspection.

  /** Returns the coordinator that leads in the highest term, or 0 if there is none. */
  leader(): number {
    return printLeader(this.#cluster.world, this.#coordinators);
  }

  /** Prints the ranges and servers as tables and returns the rows. */
  status(): { readonly ranges: readonly RangeRow[]; readonly servers: readonly ServerRow[] } {
    const rows = { ranges: this.#ranges(), servers: this.#servers.map((node) => this.#row(node)) };
    const named = (ids: string): string => ids.replace(/\d+/g, (id) => nameOf(Number(id)));
    console.table(
      rows.ranges.map(({ from, to, copies }) => ({ from, to, replicas: named(copies) })),
    );
    console.table(byName(rows.servers));
    return rows;
  }

  /** Prints and returns the metrics of each running node, with one table per role. */
  metrics(): DatabaseMetrics {
    const metrics = databaseMetrics(this.#cluster.world);
    for (const nodes of Object.values(metrics)) {
      const named = Object.entries(nodes).map(([node, row]) => [nameOf(Number(node)), row]);
      console.table(Object.fromEntries(named));
    }
    return metrics;
  }

  /** Prints and returns the coordinators' metadata under `/system`. */
  async system(): Promise<readonly SystemEntry[]> {
    const rows = await this.#cluster.system();
    console.table(rows);
    return rows;
  }

  /**
   * Returns the URL of a figure that replays this run.
   * @throws FERRIS_TOO_LARGE or FERRIS_UNSUPPORTED if the run cannot be replayed from a link
   */
  link(): string {
    if (this.#hasOwnCode) {
      const message =
        'a link cannot replay calls made through put, delete, get, scan, db or transact; use only transfer, split, move and the fault methods before link()';
      throw new FerrisError('FERRIS_UNSUPPORTED', message);
    }
    const actions = this.#actions.all;
    const history = { version: DATABASE_BEHAVIOR_VERSION, seed: this.#seed, actions };
    // Point past the end, because the figure emits additional events of its own.
    const cursor = Math.max(this.#cluster.world.events, LINK_EVENTS_MAX);
    return `${this.#siteUrl}${PAGE}${shareLink(`console-${this.#storage}`, { ...history, cursor })}`;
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
    printHelp('d');
  }

  toString(): string {
    return this.#summary();
  }

  #filesOf(server: Server): FileCopy[] {
    return filesOfDisk(this.#cluster.world.node(checkServer(this.#servers, server)).disk);
  }

  /** Runs calls in the order in which they were typed, so that they work without `await`. */
  #inOrder<T>(call: () => Promise<T>): Promise<T> {
    const result = this.#earlierCalls.then(call);
    this.#earlierCalls = result.catch(() => undefined);
    return result;
  }

  /** Sends a command to the client and advances time until it completes. */
  #call(command: ProgramCall | AdminCall): string {
    this.#completion = undefined;
    this.#cluster.act({ do: 'command', node: FIRST_CLIENT, command });
    for (let ms = 0; ms < CALL_MS_MAX; ms++) {
      this.#cluster.act({ do: 'run', ticks: TICKS_PER_MS });
      const completion = this.#completion as CompletionEvent | undefined;
      if (completion?.type === 'database.change') return completion.outcome;
      if (completion?.outcome === 'committed') return completion.value;
      if (completion !== undefined) return this.#failed(completion.outcome);
    }
    return this.#failed('no response yet');
  }

  #failed(outcome: string): string {
    printFailure('d', this.#cluster.world, this.#coordinators);
    return outcome;
  }

  #toServer(verb: 'restart' | 'pause' | 'resume', server: Server): string {
    return this.#act({ do: verb, node: checkServer(this.#servers, server) });
  }

  #act(action: WorldAction): string {
    this.#cluster.act(action);
    return this.#summary();
  }

  /** The state of the most up-to-date coordinator. */
  get #state(): CoordinatorState | undefined {
    const { world } = this.#cluster;
    const states = this.#coordinators.flatMap((node) => {
      const view = world.node(node).program as CoordinatorView | undefined;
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
    const { state, program } = this.#cluster.world.node(node);
    if (this.#coordinators.includes(node)) {
      const { raft, machine } = (program ?? {}) as Partial<CoordinatorView>;
      const role = raft?.status().role ?? 'coordinator';
      return { node, role, state, version: machine?.state.version ?? 0 };
    }
    const { applied = 0 } = (program ?? {}) as Partial<StorageView>;
    return { node, role: 'storage', state, version: applied };
  }

  /** Summarizes the state, as in `1200 ms: version 14, 1 range; S1 is down`. */
  #summary(): string {
    const { world } = this.#cluster;
    const { violation } = world;
    if (violation) return `${violation.invariant} was violated: ${violation.message}`;
    const { version = 0, map } = this.#state ?? {};
    const ranges = map?.ranges ?? [];
    const unavailable = this.#servers.filter((node) => world.node(node).state !== 'up');
    const noun = ranges.length === 1 ? 'range' : 'ranges';
    return [
      `${world.nowMs} ms: version ${version}, ${ranges.length} ${noun}`,
      ...unavailable.map((node) => `${nameOf(node)} is ${world.node(node).state}`),
    ].join('; ');
  }
}

/** Reports whether an event completes a call. A conflict does not, because the client retries. */
function isEnd(event: WorldEvent): event is CompletionEvent {
  return (
    event.type === 'database.change' ||
    (event.type === 'transaction.end' && event.outcome !== 'conflict')
  );
}

/** Reports whether an action came from the user's own code, which a figure cannot replay. */
function isOwnCode(action: WorldAction): boolean {
  return (
    action.do === 'command' &&
    !['inspect', undefined].includes((action.command as ExternalCommand).ask)
  );
}
