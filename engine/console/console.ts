// `ferrisdb` in the devtools console: one database at hand, results that print well.
//
//     await ferrisdb.put('crab', 'orange')     'durable'
//     await ferrisdb.scan()                    a table of keys and values
//     await ferrisdb.crash()                   what was written, what is there
//
// The first call opens a database named "console" where it lasts (OPFS, if there is
// any). `open({ simulate: { seed } })` opens one on a simulated disk instead, and then
// `crash` is a power cut: what wasn't durable is kept, lost or torn as the seed says.

import type { Database, Properties, PutOptions, WriteOptions } from '../api/database.ts';
import type { BytesLike } from '../api/encoding.ts';
import type { ScanOptions } from '../api/entry-scan.ts';
import {
  CLUSTER_OPTIONS,
  CONSOLE_OPTIONS,
  DISTRIBUTED_OPTIONS,
  optionsOf,
} from '../api/known-options.ts';
import { open } from '../api/open.ts';
import type { BatchOperation, KeyRange, Operand } from '../api/operations.ts';
import type { DatabaseSnapshot } from '../api/reader.ts';
import type { TransactOptions } from '../api/transact.ts';
import type { Transaction } from '../api/transaction.ts';
import type { WatchOptions } from '../api/watch.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import { Random } from '../base/random.ts';
import type { FilesKind, FilesSource } from '../env/files.ts';
import { opfsFiles } from '../env/opfs/files-opfs.ts';
import { type FaultySource, faultyFiles } from '../env/simulated/faulty-source.ts';
import type { OperatorName } from '../lsm/operators.ts';
import type { SyncMode } from '../lsm/options.ts';
import type { StoreStats } from '../lsm/store-stats.ts';
import type { VerifyReport } from '../lsm/verify.ts';
import type { LogReport } from '../lsm/wal/recovery-report.ts';
import type { EngineEvent } from '../trace/events.ts';
import { printEvent } from '../trace/print.ts';
import { ClusterConsole, type ClusterConsoleOptions } from './cluster-console.ts';
import { DatabaseConsole, type DatabaseConsoleOptions } from './database-console.ts';

export interface ConsoleOpenOptions {
  /** Which database. Default 'console'. */
  readonly name?: string | undefined;
  /** Another place for its files than OPFS. */
  readonly files?: FilesSource | undefined;
  /** Use a simulated disk, whose power `crash` cuts. */
  readonly simulate?: { readonly seed?: number } | boolean | undefined;
  readonly sync?: SyncMode | undefined;
  /** Print every event of the engine. */
  readonly watch?: boolean | undefined;
}

/** What a write was promised when its promise resolved. */
export type Acknowledgment = 'durable' | 'not durable yet';

/** What a crash left. Every write counts one: a put, a delete, each step of a batch. */
export interface CrashReport {
  readonly written: number;
  readonly recovered: number;
  readonly lost: number;
  /** What recovery found in each log. */
  readonly logs: readonly LogReport[];
}

type TextDatabase = Database<'utf8'>;

/** A crashed worker's locks are let go a moment after its end. */
const REOPEN_TRIES = 3;
const REOPEN_PAUSE_MS = 50;

/** What the global `ferrisdb` forwards to. */
export class FerrisConsole {
  #options: ConsoleOpenOptions = {};
  #simulated: FaultySource | undefined;
  #opening: Promise<TextDatabase> | undefined;

  /** Opens a database for the calls below, by its name or with options; an open one is closed first. */
  async open(options?: ConsoleOpenOptions | string): Promise<TextDatabase> {
    const given = typeof options === 'string' ? { name: options } : options;
    await this.close();
    const before = { options: this.#options, simulated: this.#simulated };
    try {
      this.#options = optionsOf('open', given, CONSOLE_OPTIONS);
      this.#simulated = this.#simulate();
      return await this.#reopen();
    } catch (error) {
      // What can't be opened at all is not what the next call is for.
      if (isFerrisError(error, 'FERRIS_INVALID_ARGUMENT'))
        ({ options: this.#options, simulated: this.#simulated } = before);
      throw error;
    }
  }

  /** Sets a key; resolves when that would survive a power cut, unless `sync` says otherwise. */
  async put(key: BytesLike, value: BytesLike, options?: PutOptions): Promise<Acknowledgment> {
    await (await this.#database()).put(key, value, options);
    return this.#promised(options);
  }

  /** The value of a key as text. */
  async get(key: BytesLike): Promise<string | undefined> {
    const value = await (await this.#database()).get(key);
    if (value?.includes('\0'))
      console.info('This value is no text. What add has counted is read by getNumber.');
    return value;
  }

  /** The value of a key as the number that `add` keeps. */
  async getNumber(key: BytesLike): Promise<bigint | undefined> {
    return (await this.#database()).getNumber(key);
  }

  /** Whether there is a value for a key. */
  async has(key: BytesLike): Promise<boolean> {
    return (await this.#database()).has(key);
  }

  async delete(key: BytesLike, options?: WriteOptions): Promise<Acknowledgment> {
    await (await this.#database()).delete(key, options);
    return this.#promised(options);
  }

  /** `await ferrisdb.deleteRange({ prefix: 'order' })` */
  async deleteRange(range: KeyRange, options?: WriteOptions): Promise<Acknowledgment> {
    await (await this.#database()).deleteRange(range, options);
    return this.#promised(options);
  }

  /** `await ferrisdb.merge('flags', 'or', 4)`; the operators are add, and, or, xor, min and max. */
  async merge(
    key: BytesLike,
    operator: OperatorName,
    operand: Operand,
    options?: WriteOptions,
  ): Promise<Acknowledgment> {
    const database = await this.#database();
    if (typeof operand === 'number' || typeof operand === 'bigint') await refuseText(database, key);
    await database.merge(key, operator, operand, options);
    return this.#promised(options);
  }

  /** Adds to the number under a key, and returns what it is then. */
  async add(key: BytesLike, amount?: Operand, options?: WriteOptions): Promise<bigint> {
    const database = await this.#database();
    await refuseText(database, key);
    const isDigits = typeof amount === 'string' && /^-?\d+$/.test(amount);
    await database.add(key, isDigits ? BigInt(amount) : amount, options);
    return (await database.getNumber(key)) ?? 0n;
  }

  /**
   * Runs a function on one moment, commits what it wrote, and runs it again when others were first:
   * `await ferrisdb.transact(async (tx) => tx.put('n', `${Number(await tx.get('n') ?? 0) + 1}`))`
   */
  async transact<T>(
    run: (tx: Transaction<'utf8'>) => T | Promise<T>,
    options?: TransactOptions,
  ): Promise<T> {
    return (await this.#database()).transact(run, options);
  }

  /** Resolves when a key holds something else than now. */
  async watch(key: BytesLike, options?: WatchOptions): Promise<void> {
    return (await this.#database()).watch(key, options);
  }

  /** Holds this moment for later reads; `release` it when done. */
  async snapshot(): Promise<DatabaseSnapshot<'utf8'>> {
    return (await this.#database()).snapshot();
  }

  /** `await ferrisdb.batch([{ type: 'put', key, value }, { type: 'delete', key }])` */
  async batch(
    operations: Iterable<BatchOperation>,
    options?: WriteOptions,
  ): Promise<Acknowledgment> {
    await (await this.#database()).batch(operations, options);
    return this.#promised(options);
  }

  /** Prints a range, or what begins with a text, and returns its entries. Default: everything. */
  async scan(options?: ScanOptions<'utf8'> | string): Promise<[string, string][]> {
    const given = typeof options === 'string' ? { prefix: options } : options;
    const entries = await (await this.#database()).scan(given).all();
    console.table(entries.map(([key, value]) => ({ key, value })));
    return entries;
  }

  async flush(): Promise<void> {
    await (await this.#database()).flush();
  }

  /** Merges tables into one sorted run: `await ferrisdb.compact({ prefix: 'order' })`. Default: all. */
  async compact(range?: KeyRange): Promise<void> {
    await (await this.#database()).compact(range);
  }

  /** What the database holds, level by level, and what that costs. */
  async properties(): Promise<Properties> {
    const properties = await (await this.#database()).properties();
    console.table(properties.levels.filter(({ tables }) => tables > 0));
    return properties;
  }

  /** Reads everything and says what is wrong, if anything is. */
  async verify(): Promise<VerifyReport> {
    const report = await (await this.#database()).verify();
    console.table(report.files);
    return report;
  }

  async stats(): Promise<StoreStats> {
    const stats = await (await this.#database()).stats();
    console.table(stats);
    return stats;
  }

  /** Crashes the database, opens it again, and says what was written and what is there. */
  async crash(): Promise<CrashReport> {
    const database = await this.#database();
    const { lastSequence: written } = await database.stats();
    this.#simulated?.disk.powerCut();
    await database.crash();
    this.#simulated?.restart();
    const again = await this.#reopen(REOPEN_TRIES);
    const { lastSequence: recovered } = await again.stats();
    const { logs } = again.report;
    const report = { written, recovered, lost: written - recovered, logs };
    console.info(
      `${this.#simulated ? 'The power was cut' : 'The store was killed'}. ${sum(report)}`,
    );
    console.table(logs.map(logRow));
    return report;
  }

  /**
   * A cluster in the simulator, with virtual time: `run`, `put`, `get`, `crash`, `partition`, ...
   * It has nothing to do with the database above, and nothing of it waits.
   */
  async cluster(options?: ClusterConsoleOptions | number): Promise<ClusterConsole> {
    const sized = typeof options === 'number' ? { nodes: options } : options;
    const given = optionsOf('cluster', sized, CLUSTER_OPTIONS);
    const cluster = new ClusterConsole(given, siteOf(import.meta.url));
    console.info(
      `${given.nodes ?? 5} servers are switched on. Try run(1000), put("crab", "orange"), leader(), crash(leader()), status(), link().`,
    );
    return cluster;
  }

  /**
   * The whole distributed database in the simulator: `transact`, `transfer`, `crash`, `move`, `split`,
   * `status`, `link`, ... It has nothing to do with the database above.
   */
  async distributed(options?: DatabaseConsoleOptions): Promise<DatabaseConsole> {
    const given = optionsOf('distributed', options, DISTRIBUTED_OPTIONS);
    const database = new DatabaseConsole(given, siteOf(import.meta.url));
    console.info(
      'Three coordinators (1 to 3) and storage servers (from 11) are switched on, with 4 accounts of 100. Try transfer(0, 1, 30), crash(11), sum(), status(), link().',
    );
    return database;
  }

  async close(): Promise<void> {
    const opening = this.#opening;
    this.#opening = undefined;
    const database = await opening?.catch(() => undefined);
    await database?.close();
  }

  #simulate(): FaultySource | undefined {
    const { simulate, name = 'console' } = this.#options;
    if (!simulate) return undefined;
    const { seed = 1 } = simulate === true ? {} : optionsOf('simulate', simulate, { seed: true });
    return faultyFiles(name, { random: new Random(seed), trace: this.#trace() });
  }

  #promised(options?: WriteOptions): Acknowledgment {
    const sync = options?.sync ?? this.#options.sync ?? 'full';
    return sync === 'full' ? 'durable' : 'not durable yet';
  }

  #database(): Promise<TextDatabase> {
    return this.#opening ?? this.#reopen();
  }

  #reopen(tries = 1): Promise<TextDatabase> {
    const opening = this.#openPatiently(tries);
    this.#opening = opening;
    opening.catch(() => {
      if (this.#opening === opening) this.#opening = undefined;
    });
    return opening;
  }

  async #openPatiently(tries: number): Promise<TextDatabase> {
    const { name = 'console', files, sync } = this.#options;
    const source = this.#simulated ?? files ?? opfsFiles(name);
    for (let attempt = 1; ; attempt++) {
      try {
        const database = await open({
          files: source,
          sync,
          encoding: 'utf8',
          trace: this.#trace(),
        });
        greet(database);
        return database;
      } catch (error) {
        if (!isFerrisError(error, 'FERRIS_LOCKED') || attempt >= tries) throw error;
        await new Promise((resolve) => setTimeout(resolve, REOPEN_PAUSE_MS));
      }
    }
  }

  #trace(): ((event: EngineEvent) => void) | undefined {
    return this.#options.watch ? (event) => console.log(printEvent(event)) : undefined;
  }
}

const PLACES: Record<FilesKind, string> = {
  opfs: 'OPFS',
  idb: 'IndexedDB',
  memory: 'memory',
  node: 'the disk',
  faulty: 'a simulated disk',
};

/** The site of this module: the folder that it is in, or above the copy that pages load. */
function siteOf(module: string): string {
  return module.replace(/(_astro\/[^/]+\/)?[^/]*$/, '');
}

function greet(database: TextDatabase): void {
  const { name, kind, runsIn, report, notice } = database;
  const { logs, records } = report;
  const found =
    records === 0
      ? 'there was nothing to recover from a log'
      : `${count(records, 'record')} recovered from ${count(logs.length, 'log')}`;
  console.info(`FerrisDB "${name}" is open on ${PLACES[kind]}, in ${runsIn}; ${found}.`);
  if (notice !== undefined) console.info(notice);
}

/** Text that is taken for a number becomes neither. */
async function refuseText(database: TextDatabase, key: BytesLike): Promise<void> {
  const value = await database.get(key);
  if (!value || /[\p{C}\uFFFD]/u.test(value)) return;
  const message = `this key holds the text ${JSON.stringify(value.slice(0, 40))}, and no number to count with; delete it first, or take another key`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

function sum({ written, recovered, lost }: CrashReport): string {
  const tail = lost === 0 ? '' : ', the newest';
  return `Writes: ${written}. Recovered: ${recovered}. Lost: ${lost}${tail}.`;
}

function logRow({ fileName, verdict, records, endBytes, droppedBytes }: LogReport) {
  return { log: fileName, verdict, records, endBytes, droppedBytes };
}

function count(amount: number, what: string): string {
  return `${amount} ${what}${amount === 1 ? '' : 's'}`;
}
