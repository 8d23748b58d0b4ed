// The `ferrisdb` object in the devtools console: one database, with results that print readably.
//
//     await ferrisdb.put('crab', 'orange')     'durable'
//     await ferrisdb.scan()                    a table of keys and values
//     await ferrisdb.crash()                   the number of writes recovered and lost
//
// The first call opens a database named "console" on persistent storage (OPFS, if available), which
// all of the site's tabs share.
// `open({ simulate: { seed } })` uses a simulated disk instead. `crash` then cuts the power, and
// the seed determines whether unsynced data is kept, lost or torn.

import type { NumberOptions, Operand } from '../api/counters.ts';
import { Database, type Properties, type PutOptions, type WriteOptions } from '../api/database.ts';
import type { BytesLike } from '../api/encoding.ts';
import { open } from '../api/open.ts';
import type { BatchOperation, KeyRange } from '../api/operations.ts';
import type { DatabaseSnapshot, ReadOptions } from '../api/reader.ts';
import type { TransactOptions } from '../api/transact.ts';
import type { Transaction } from '../api/transaction.ts';
import type { WatchOptions } from '../api/watch.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import { optionsOf } from '../base/options.ts';
import { Random } from '../base/random.ts';
import type { FilesKind, FilesSource, FileWrapper } from '../env/files.ts';
import { type MemoryOptions, memoryFiles } from '../env/files-memory.ts';
import { wrapFiles } from '../env/files-wrapped.ts';
import { idbFiles } from '../env/idb/files-idb.ts';
import { opfsFiles } from '../env/opfs/files-opfs.ts';
import { type FaultySource, faultyFiles } from '../env/simulated/faulty-source.ts';
import type { OperatorName } from '../lsm/operators.ts';
import type { StoreStats } from '../lsm/store-stats.ts';
import type { VerifyReport } from '../lsm/verify.ts';
import type { LogReport } from '../lsm/wal/recovery-report.ts';
import type { ResultRow } from '../sql/api/types.ts';
import type { EngineEvent } from '../trace/events.ts';
import { printEvent } from '../trace/print.ts';
import { CLUSTER_OPTIONS, ClusterConsole, type ClusterConsoleOptions } from './cluster-console.ts';
import { throwIfText } from './counters.ts';
import {
  DatabaseConsole,
  type DatabaseConsoleOptions,
  DISTRIBUTED_OPTIONS,
} from './database-console.ts';
import {
  connectFigure,
  type FigureConsole,
  type FigureRow,
  printFigures,
} from './figure/figure-console.ts';
import type { FindFigures } from './figure/page-figure.ts';
import { printHelp, siteUrl } from './help.ts';
import { count, invalid, printTable } from './messages.ts';
import { getText, printScan, type ScanArgument } from './print-entries.ts';
import { type DumpOptions, type FileRow, findFile, printDump, printFiles } from './print-files.ts';
import type { SqlConsole } from './sql-console.ts';
import {
  CHOOSE_STORAGE,
  type ChosenOptions,
  chooseOptions,
  type OpenArgument,
} from './storage-choice.ts';
import {
  type DatabaseRow,
  destroyStored,
  mentionOthers,
  storedDatabases,
} from './stored-databases.ts';

/** The guarantee that a write had when its promise resolved. */
export type Acknowledgment = 'durable' | 'not durable yet' | 'in memory only';

/** The result of a crash. Each put, delete and batch operation counts as one write. */
export interface CrashReport {
  readonly written: number;
  readonly recovered: number;
  readonly lost: number;
  /** The recovery report for each log. */
  readonly logs: readonly LogReport[];
}

type TextDatabase = Database<'utf8'>;

export interface DatabaseOwner {
  /** Reports whether `open` has chosen another database since. */
  isReplaced(): boolean;
  /** Returns the database as it was last opened, or undefined while it is being opened. */
  latest(): TextDatabase | undefined;
  /** Returns the open database, after opening it again if necessary. */
  reopen(): Promise<TextDatabase>;
  acknowledgment(options?: WriteOptions): Acknowledgment;
  /** Whether its keys and values are strings. */
  readonly isText: boolean;
}

/** A terminated worker's locks are released after a short delay, so reopening is retried. */
const REOPEN_TRIES = 3;
const REOPEN_PAUSE_MS = 50;

/** The implementation of the global `ferrisdb` object. */
export class FerrisConsole {
  #options: ChosenOptions = {};
  #simulated: FaultySource | undefined;
  #opening: Promise<TextDatabase> | undefined;
  /** The database that was opened last, which may have been closed since. */
  #latest: TextDatabase | undefined;
  #sql: SqlConsole | undefined;
  readonly #findFigures: FindFigures;

  /** @param findFigures lists the figures on the page */
  constructor(findFigures: FindFigures = async () => []) {
    this.#findFigures = findFigures;
  }

  /** Returns the parts of a console that the handle of its database needs (database-handle.ts). */
  static ownerOf(ferrisdb: FerrisConsole): DatabaseOwner {
    const options = ferrisdb.#options;
    return {
      isReplaced: () => ferrisdb.#options !== options,
      latest: () => ferrisdb.#latest,
      reopen: () => ferrisdb.#database(),
      acknowledgment: (writeOptions) => ferrisdb.#acknowledgment(writeOptions),
      isText: ferrisdb.#isText,
    };
  }

  /** Prints an example of every call, or those of 'figure', 'cluster' or 'distributed'. */
  async help(topic?: string): Promise<void> {
    printHelp(topic);
  }

  /** Opens a database for later calls, by name or with options. Closes the current one first. */
  async open(options?: OpenArgument): Promise<TextDatabase> {
    const chosen = chooseOptions(options);
    await this.#close();
    const previousOptions = this.#options;
    const previousSimulated = this.#simulated;
    try {
      this.#options = chosen;
      this.#simulated = this.#simulate();
      const database = await this.#reopen();
      if (this.#simulated) console.info('A reload of the page discards the simulated disk.');
      return database;
    } catch (error) {
      // Restore the previous options, so that the next call does not fail in the same way.
      if (isFerrisError(error, 'FERRIS_INVALID_ARGUMENT')) {
        this.#options = previousOptions;
        this.#simulated = previousSimulated;
      }
      throw error;
    }
  }

  async memoryFiles(name?: string, options?: MemoryOptions): Promise<FilesSource> {
    return memoryFiles(name, options);
  }

  async opfsFiles(name?: string): Promise<FilesSource> {
    return opfsFiles(name ?? 'console');
  }

  async idbFiles(name?: string): Promise<FilesSource> {
    return idbFiles(name ?? 'console');
  }

  /** Answers a line that was copied from a program for Node. @throws FERRIS_UNSUPPORTED */
  async nodeFiles(directory?: string): Promise<never> {
    const message = `nodeFiles needs Node; use opfsFiles(${JSON.stringify(directory ?? 'data')}) instead, or type ${CHOOSE_STORAGE}`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }

  async wrapFiles(source: FilesSource<string>, wrapper: FileWrapper): Promise<FilesSource<string>> {
    return wrapFiles(source, wrapper);
  }

  /** Sets a key. Resolves when the write is durable, unless `sync` specifies otherwise. */
  async put(key: BytesLike, value: BytesLike, options?: PutOptions): Promise<Acknowledgment> {
    await (await this.#database()).put(key, value, options);
    return this.#acknowledgment(options);
  }

  /** Returns the value of a key as a string, unless another encoding was chosen. */
  async get(key: BytesLike, options?: ReadOptions<'utf8'>): Promise<string | undefined> {
    const database = await this.#database();
    return options === undefined && this.#isText
      ? getText(database, key)
      : database.get(key, options);
  }

  /** Returns the value of a key as an integer, in the format that `add` uses. */
  async getNumber(key: BytesLike, options?: NumberOptions): Promise<bigint | undefined> {
    return (await this.#database()).getNumber(key, options);
  }

  /** Reports whether a key exists. */
  async has(...given: [key: BytesLike]): Promise<boolean> {
    return (await this.#database()).has(...given);
  }

  async delete(key: BytesLike, options?: WriteOptions): Promise<Acknowledgment> {
    await (await this.#database()).delete(key, options);
    return this.#acknowledgment(options);
  }

  /** Deletes a range of keys: `await ferrisdb.deleteRange({ prefix: 'order' })`. */
  async deleteRange(range: KeyRange, options?: WriteOptions): Promise<Acknowledgment> {
    await (await this.#database()).deleteRange(range, options);
    return this.#acknowledgment(options);
  }

  /** Applies add, and, or, xor, min or max to a key: `await ferrisdb.merge('flags', 'or', 4)`. */
  async merge(
    key: BytesLike,
    operator: OperatorName,
    operand: Operand,
    options?: WriteOptions & NumberOptions,
  ): Promise<Acknowledgment> {
    const database = await this.#database();
    if (typeof operand === 'number' || typeof operand === 'bigint')
      await throwIfText(database, key);
    await database.merge(key, operator, operand, options);
    return this.#acknowledgment(options);
  }

  /** Adds to the integer stored at a key and returns the new value. */
  async add(
    key: BytesLike,
    amount?: Operand,
    options?: WriteOptions & NumberOptions,
  ): Promise<bigint> {
    const database = await this.#database();
    await throwIfText(database, key);
    const isDigits = typeof amount === 'string' && /^-?\d+$/.test(amount);
    await database.add(key, isDigits ? BigInt(amount) : amount, options);
    return (await database.getNumber(key, options)) ?? 0n;
  }

  /**
   * Runs a function in a transaction, and retries it after a conflict:
   * `await ferrisdb.transact(async (tx) => tx.put('n', `${Number(await tx.get('n') ?? 0) + 1}`))`
   */
  async transact<T>(
    run: (tx: Transaction<'utf8'>) => T | Promise<T>,
    options?: TransactOptions,
  ): Promise<T> {
    return (await this.#database()).transact(run, options);
  }

  /** Resolves when the value of a key changes. */
  async watch(key: BytesLike, options?: WatchOptions): Promise<void> {
    return (await this.#database()).watch(key, options);
  }

  /** Takes a snapshot for later reads. Call `release` on it when done. */
  async snapshot(): Promise<DatabaseSnapshot<'utf8'>> {
    return (await this.#database()).snapshot();
  }

  /**
   * Applies several writes atomically: `await ferrisdb.batch([{ type: 'put', key, value }, { type:
   * 'delete', key }])`.
   */
  async batch(
    operations: Iterable<BatchOperation>,
    options?: WriteOptions,
  ): Promise<Acknowledgment> {
    await (await this.#database()).batch(operations, options);
    return this.#acknowledgment(options);
  }

  /** Prints and returns the entries in a range or with a string prefix. Default: all entries. */
  async scan(options?: ScanArgument): Promise<[string, string][]> {
    return printScan(await this.#database(), options, this.#isText);
  }

  /**
   * Runs SQL, and prints and returns the rows of the last statement:
   * `await ferrisdb.sql('SELECT * FROM users WHERE id = ?', [7])`. It also works as a template tag.
   * A transaction can span calls. The first call loads the SQL layer.
   */
  async sql(text: string | TemplateStringsArray, ...values: unknown[]): Promise<ResultRow[]> {
    const [database, layer] = await Promise.all([this.#database(), import('./sql-console.ts')]);
    this.#sql ??= new layer.SqlConsole(database);
    return this.#sql.run(text, values);
  }

  async flush(): Promise<void> {
    const database = await this.#database();
    await database.flush();
    console.info(`The memtable is empty. ${await tablesText(database)}`);
  }

  /** Compacts a range (default: all keys): `await ferrisdb.compact({ prefix: 'order' })`. */
  async compact(range?: KeyRange): Promise<void> {
    const database = await this.#database();
    await database.compact(range);
    console.info(`The compaction has finished. ${await tablesText(database)}`);
  }

  /** Prints the size of each level and returns the database's properties. */
  async properties(): Promise<Properties> {
    const properties = await (await this.#database()).properties();
    const levels = properties.levels.filter(({ tables }) => tables > 0);
    printTable(levels, 'There are no sorted tables yet. ferrisdb.flush() writes one.');
    return properties;
  }

  /** Verifies every file and reports any problems. */
  async verify(): Promise<VerifyReport> {
    const report = await (await this.#database()).verify();
    printTable(report.files, 'There are no files.');
    console.info(
      report.problems.map(({ message }) => message).join('\n') || 'No damage was found.',
    );
    return report;
  }

  /** Prints and returns the database's files. */
  async files(): Promise<FileRow[]> {
    const { admin } = Database.backendOf(await this.#database());
    const copies = [];
    for (const { name } of (await admin.verify()).files) {
      // A compaction may have deleted the file since it was listed.
      const bytes = await admin.readFile(name).catch(unlessNotFound);
      if (bytes !== undefined) copies.push({ name, bytes });
    }
    return printFiles(copies);
  }

  /** Prints the bytes of the file with this name, or of the last one whose name contains it. */
  async dump(part: string, options?: DumpOptions): Promise<void> {
    const { admin } = Database.backendOf(await this.#database());
    const { name } = findFile((await admin.verify()).files, part);
    printDump({ name, bytes: await admin.readFile(name) }, options);
  }

  async stats(): Promise<StoreStats> {
    const stats = await (await this.#database()).stats();
    console.table(stats);
    return stats;
  }

  /** Crashes and reopens the database, and reports how many writes were recovered and lost. */
  async crash(): Promise<CrashReport> {
    const database = await this.#database();
    await this.#closeSql();
    const { lastSequence: written } = await database.stats();
    const isOwner = database.runsIn !== 'another tab';
    this.#simulated?.disk.powerCut();
    await database.crash();
    this.#simulated?.restart();
    const again = await this.#reopen(REOPEN_TRIES);
    // Other tabs may have written since the crash.
    const recovered = Math.min((await again.stats()).lastSequence, written);
    const { logs } = again.report;
    const report = { written, recovered, lost: written - recovered, logs };
    const killed = isOwner
      ? 'The store was killed'
      : 'Only the connection was killed, because the store runs in another tab';
    console.info(`${this.#simulated ? 'The power was cut' : killed}. ${sum(report)}`);
    if (logs.length > 0) console.table(logs.map(logRow));
    return report;
  }

  /**
   * Starts a simulated Raft cluster with synchronous methods such as `run`, `put`, `get`, `crash`
   * and `partition`. It runs in virtual time and is independent of the console's database.
   */
  async cluster(options?: ClusterConsoleOptions | number): Promise<ClusterConsole> {
    const sized = typeof options === 'number' ? { nodes: options } : options;
    const given = optionsOf('cluster', sized, CLUSTER_OPTIONS);
    const cluster = new ClusterConsole(given, siteUrl());
    console.info(
      `${given.nodes ?? 5} servers are running. Try c.run(1000), c.put("crab", "orange"), c.crash(c.leader()), c.status() or c.help().`,
    );
    return cluster;
  }

  /**
   * Starts a simulated distributed database with methods such as `transact`, `transfer`, `crash`,
   * `move`, `split`, `status` and `link`. It is independent of the console's database.
   */
  async distributed(options?: DatabaseConsoleOptions | number): Promise<DatabaseConsole> {
    const sized = typeof options === 'number' ? { storage: options } : options;
    const given = optionsOf('distributed', sized, DISTRIBUTED_OPTIONS);
    const database = new DatabaseConsole(given, siteUrl());
    console.info(
      'Three coordinators (A, B, C) and storage servers (S1, S2, …) are running, with 4 accounts of 100. Try d.transfer(0, 1, 30), d.crash("S1"), d.sum(), d.status() or d.help().',
    );
    return database;
  }

  /** Prints and returns the figures on the page. */
  async figures(): Promise<FigureRow[]> {
    return printFigures(await this.#findFigures());
  }

  /** Connects to the figure with this number or ID. Default: the figure in view. */
  async figure(which?: number | string): Promise<FigureConsole> {
    return connectFigure(await this.#findFigures(), which);
  }

  async close(): Promise<void> {
    await this.#close();
    console.info('The database is closed. The next call reopens it.');
  }

  /** Prints and returns the databases that this browser stores for the site. */
  async databases(): Promise<DatabaseRow[]> {
    const rows = await storedDatabases();
    printTable(rows, 'This browser stores no databases for the site.');
    return rows;
  }

  /** Permanently deletes one of `databases()`, and closes it first in every tab. */
  async destroy(name: string): Promise<void> {
    if (typeof name !== 'string') throw invalid('destroy needs the name of a database');
    if (name === this.#latest?.name && !this.#simulated) await this.#close();
    await destroyStored(name);
    console.info(`The database ${JSON.stringify(name)} has been deleted.`);
  }

  async #closeSql(): Promise<void> {
    const sql = this.#sql;
    this.#sql = undefined;
    await sql?.close();
  }

  async #close(): Promise<void> {
    if (this.#sql) await this.#closeSql();
    const opening = this.#opening;
    this.#opening = undefined;
    const database = await opening?.catch(() => undefined);
    await database?.close();
  }

  get #isText(): boolean {
    const { encoding = 'utf8', keyEncoding = encoding, valueEncoding = encoding } = this.#options;
    return keyEncoding === 'utf8' && valueEncoding === 'utf8';
  }

  #simulate(): FaultySource | undefined {
    const { simulate, name = 'console' } = this.#options;
    if (!simulate) return undefined;
    const { seed = 1 } = simulate === true ? {} : optionsOf('simulate', simulate, { seed: true });
    return faultyFiles(name, { random: new Random(seed), trace: this.#trace() });
  }

  #acknowledgment(options?: WriteOptions): Acknowledgment {
    if (this.#sql?.inTransaction)
      console.info('This write is not part of the open SQL transaction.');
    if (this.#latest?.kind === 'memory') return 'in memory only';
    const sync = options?.sync ?? this.#options.sync ?? 'full';
    return sync === 'full' ? 'durable' : 'not durable yet';
  }

  #database(): Promise<TextDatabase> {
    // A program that has kept the result of `open` can close it.
    if (this.#opening && this.#latest && Database.isClosed(this.#latest)) {
      this.#opening = undefined;
      this.#sql = undefined;
    }
    return this.#opening ?? this.#reopen();
  }

  #reopen(tries = 1): Promise<TextDatabase> {
    const isFirst = this.#latest === undefined;
    this.#latest = undefined;
    const opening = this.#openWithRetries(tries).then(async (database) => {
      if (isFirst && Object.keys(this.#options).length === 0) await mentionOthers(database.name);
      this.#latest = database;
      return database;
    });
    this.#opening = opening;
    opening.catch(() => {
      if (this.#opening === opening) this.#opening = undefined;
    });
    return opening;
  }

  async #openWithRetries(tries: number): Promise<TextDatabase> {
    const { name = 'console', files, simulate: _simulate, watch: _watch, ...rest } = this.#options;
    const source = this.#simulated ?? files ?? opfsFiles(name);
    for (let attempt = 1; ; attempt++) {
      try {
        const database = (await open({
          ...rest,
          files: source,
          fallback: rest.fallback ?? 'memory',
          shared: rest.shared ?? (source.kind === 'opfs' || source.kind === 'idb'),
          encoding: rest.encoding ?? 'utf8',
          trace: rest.trace ?? this.#trace(),
        })) as TextDatabase;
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

const STORAGE_NAMES: Record<FilesKind, string> = {
  opfs: 'OPFS',
  idb: 'IndexedDB',
  memory: 'memory',
  node: 'the disk',
  faulty: 'a simulated disk',
  cluster: 'its storage servers',
};

async function tablesText(database: TextDatabase): Promise<string> {
  const { levels } = await database.stats();
  const tables = levels.reduce((total, level) => total + level.tables, 0);
  return `The database has ${count(tables, 'sorted table')}; ferrisdb.files() lists its files.`;
}

function unlessNotFound(error: unknown): undefined {
  if (isFerrisError(error, 'FERRIS_NOT_FOUND')) return undefined;
  throw error;
}

function greet(database: TextDatabase): void {
  const { name, kind, runsIn, report, notice } = database;
  const { logs, records } = report;
  const found =
    records === 0
      ? 'there was nothing to recover from a log'
      : `${count(records, 'record')} recovered from ${count(logs.length, 'log')}`;
  console.info(
    `FerrisDB "${name}" is open on ${STORAGE_NAMES[kind] ?? 'your own backend'}, in ${runsIn}; ${found}.`,
  );
  if (notice !== undefined) console.info(notice);
}

function sum({ written, recovered, lost }: CrashReport): string {
  const tail = lost === 0 ? '' : ', the newest';
  return `Writes: ${written}. Recovered: ${recovered}. Lost: ${lost}${tail}.`;
}

function logRow({ fileName, verdict, records, endBytes, droppedBytes }: LogReport) {
  return { log: fileName, verdict, records, endBytes, droppedBytes };
}
