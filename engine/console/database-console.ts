// The distributed database at hand in the devtools console: coordinators, storage servers and a
// client in the simulator, virtual time.
//
//     d = await ferrisdb.distributed({ storage: 5, seed: 7 })
//     await d.transact(async (tx) => tx.put('crab', 'orange'))     as on one machine
//     d.transfer(0, 1, 30)          between the accounts 0 to 3, which have 100 each
//     d.crash(11)                   any server; d.run(1000) lets a second go by
//     d.move('account/0001', 12, 14)
//     d.status()                    d.metrics(): what each server counts
//     d.system()                    all that is known of it, as keys and values
//     d.link()                      the same run, as a figure on a page

import type { Database } from '../api/database.ts';
import type { TransactOptions } from '../api/transact.ts';
import type { Transaction } from '../api/transaction.ts';
import { text } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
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
import { KeptActions } from './action-log.ts';
import {
  checkAction,
  checkGroups,
  checkMs,
  checkSeed,
  checkServer,
  checkSurvival,
  checkText,
} from './cluster-arguments.ts';
import { LINK_EVENTS_MAX, shareLink } from './share-link.ts';
import { SimulatedCluster } from './simulated-cluster.ts';

export interface DatabaseConsoleOptions {
  /** Storage servers, 3 to 8; they have the numbers from 11. Default 5. */
  readonly storage?: number;
  /** Everything that is left to chance comes from it. Default 1. */
  readonly seed?: number;
}

export interface RangeRow {
  readonly from: string;
  /** Not included; '': all that follows. */
  readonly to: string;
  /** Servers, by their nodes; in brackets: it is still copying. */
  readonly copies: string;
}

export interface ServerRow {
  readonly node: number;
  /** Of a coordinator what Raft calls it. */
  readonly role: string;
  readonly state: string;
  /** The newest version that it has applied. */
  readonly version: number;
}

/** The figure that a link opens has the same. Ranges stay as they are cut and moved by hand. */
export const DATABASE_CONSOLE_SETUP = { coordinator: { balances: false } } as const;

const PAGE = 'lab/database/';
const STORAGE_MIN = 3;
const STORAGE_MAX = 8;
const ACCOUNTS = 4;
const AMOUNT = 100;
/** Until somebody leads, and the first map is made. */
const START_MS = 500;
const RUN_MS = 1000;
const CALL_MS_MAX = 20_000;

type Asked = { readonly ask?: string };
type Told = Extract<WorldEvent, { type: 'transaction.end' | 'database.change' }>;

/** What `ferrisdb.distributed()` gives. */
export class DatabaseConsole {
  /** The whole of it as a database: `db.put`, `db.scan`, `db.watch`, ... */
  readonly db: Database<'utf8'>;
  readonly #cluster: SimulatedCluster;
  readonly #servers: readonly NodeId[];
  readonly #coordinators: readonly NodeId[];
  readonly #seed: number;
  readonly #storage: number;
  readonly #home: string;
  readonly #actions = new KeptActions();
  #hasOwnCode = false;
  /** How the last call ended. */
  #lastTold: Told | undefined;

  /**
   * @param home address of the site, with its base path
   * @throws FERRIS_INVALID_ARGUMENT
   */
  constructor({ storage = 5, seed = 1 }: DatabaseConsoleOptions, home: string) {
    if (!Number.isInteger(storage) || storage < STORAGE_MIN || storage > STORAGE_MAX)
      throw invalid(`storage is a number of servers from ${STORAGE_MIN} to ${STORAGE_MAX}`);
    this.#seed = checkSeed(seed);
    this.#storage = storage;
    this.#home = home;
    const nodes = databaseNodes({ storage });
    this.#coordinators = nodes.coordinators;
    this.#servers = [...nodes.coordinators, ...nodes.storage];
    this.#cluster = new SimulatedCluster({
      ...DATABASE_CONSOLE_SETUP,
      seed,
      storage,
      trace: (event) => {
        if (isEnd(event)) this.#lastTold = event;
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

  /** All the money there is, counted in one transaction. It is 400. */
  sum(): string {
    return this.#call({ run: 'sum', accounts: ACCOUNTS });
  }

  // Time and faults.

  /** Lets `ms` of virtual time go by; tells what came of it. */
  run(ms: number = RUN_MS): string {
    return this.#act({ do: 'run', ticks: Math.round(checkMs(ms) * TICKS_PER_MS) });
  }

  /** Takes the power of a server away; `survive` says what its disk keeps of what isn't durable. */
  crash(node: number, survive?: Survival): string {
    const kept = checkSurvival(survive);
    return this.#toServer(node, { do: 'crash', node, ...(kept && { survive: kept }) });
  }

  restart(node: number): string {
    return this.#toServer(node, { do: 'restart', node });
  }

  pause(node: number): string {
    return this.#toServer(node, { do: 'pause', node });
  }

  resume(node: number): string {
    return this.#toServer(node, { do: 'resume', node });
  }

  /** `partition([1], [2, 3])`: servers hear only those of their own group. */
  partition(...groups: (readonly number[])[]): string {
    return this.#act({ do: 'partition', groups: checkGroups(this.#servers, groups) });
  }

  /** All links work again. */
  heal(): string {
    return this.#act({ do: 'heal' });
  }

  /** Anything else that may be done to a world: `act({ do: 'slow', node: 11, stepTicks: 500 })`. */
  act(action: WorldAction): string {
    return this.#act(checkAction(this.#cluster.world.nodes, action));
  }

  // The map.

  /** Cuts the range that holds a key, right before it: `split('account/0002')`. */
  split(at: string): string {
    return this.#call({ admin: 'split', at: checkText('key', at) });
  }

  /** Moves a copy of the range that holds a key from one storage server to another. */
  move(key: string, from: number, to: number): string {
    checkText('key', key);
    for (const node of [from, to]) checkServer(this.#servers, node);
    return this.#call({ admin: 'move', key, from, to });
  }

  /** Moves everything away from a storage server; `drain(11, false)` lets it take some again. */
  drain(node: number, isWanted = true): string {
    checkServer(this.#servers, node);
    return this.#call({ admin: 'drain', node, isWanted });
  }

  // To look at.

  /** Prints ranges and servers as tables, and returns the rows. */
  status(): { readonly ranges: readonly RangeRow[]; readonly servers: readonly ServerRow[] } {
    const rows = { ranges: this.#ranges(), servers: this.#servers.map((node) => this.#row(node)) };
    console.table(rows.ranges);
    console.table(rows.servers);
    return rows;
  }

  /** Prints what each node that is up counts, a table for each part that it plays, and returns it. */
  metrics(): DatabaseMetrics {
    const metrics = databaseMetrics(this.#cluster.world);
    for (const nodes of Object.values(metrics)) console.table(nodes);
    return metrics;
  }

  /** Prints what the coordinators know of the database, under `/system`, and returns the rows. */
  async system(): Promise<readonly SystemEntry[]> {
    const rows = await this.#cluster.system();
    console.table(rows);
    return rows;
  }

  /** The address of a figure that shows this very run. @throws FERRIS_TOO_LARGE, FERRIS_UNSUPPORTED when no figure can */
  link(): string {
    if (this.#hasOwnCode) {
      const message =
        'a link can’t hold what your own code did through db or transact; use transfer, split, move and the faults, and then link()';
      throw new FerrisError('FERRIS_UNSUPPORTED', message);
    }
    const actions = this.#actions.all;
    const history = { version: DATABASE_BEHAVIOR_VERSION, seed: this.#seed, actions };
    // At its end: the figure tells events of its own, so it has more of them.
    const cursor = Math.max(this.#cluster.world.events, LINK_EVENTS_MAX);
    return `${this.#home}${PAGE}${shareLink(`database-${this.#storage}`, { ...history, cursor })}`;
  }

  toString(): string {
    return this.#told();
  }

  /** Asks the client for something, and lets time go by until that is done. */
  #call(command: ProgramCall | AdminCall): string {
    this.#lastTold = undefined;
    this.#cluster.act({ do: 'command', node: FIRST_CLIENT, command });
    for (let ms = 0; ms < CALL_MS_MAX; ms++) {
      this.#cluster.act({ do: 'run', ticks: TICKS_PER_MS });
      const told = this.#lastTold as Told | undefined;
      if (told?.type === 'database.change') return told.outcome;
      if (told !== undefined) return told.outcome === 'committed' ? told.value : told.outcome;
    }
    return 'no answer yet';
  }

  #toServer(node: number, action: WorldAction): string {
    checkServer(this.#servers, node);
    return this.#act(action);
  }

  #act(action: WorldAction): string {
    this.#cluster.act(action);
    return this.#told();
  }

  /** As the coordinator knows it that has come furthest. */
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
    return (state?.map.ranges ?? []).map(({ start, end, copies }) => {
      const nodes = copies.map(({ server, serves }) => {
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

  /** `1200 ms: version 14, 1 range on 3 servers; 11 is down` */
  #told(): string {
    const { world } = this.#cluster;
    const { violation } = world;
    if (violation) return `${violation.invariant} is broken: ${violation.message}`;
    const { version = 0, map } = this.#state ?? {};
    const ranges = map?.ranges ?? [];
    const away = this.#servers.filter((node) => world.node(node).state !== 'up');
    const noun = ranges.length === 1 ? 'range' : 'ranges';
    return [
      `${world.nowMs} ms: version ${version}, ${ranges.length} ${noun}`,
      ...away.map((node) => `${node} is ${world.node(node).state}`),
    ].join('; ');
  }
}

/** A try that met a conflict is followed by another one. */
function isEnd(event: WorldEvent): event is Told {
  return (
    event.type === 'database.change' ||
    (event.type === 'transaction.end' && event.outcome !== 'conflict')
  );
}

/** No figure can do it again. */
function isOwnCode(action: WorldAction): boolean {
  return action.do === 'command' && !['inspect', undefined].includes((action.command as Asked).ask);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
