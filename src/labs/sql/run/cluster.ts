// Applies the reader's actions to one database, which is either the sample or a file.
//
// The sample's opening loads only the customers. The orders load before the first action.

import { SqlError } from '../../../../engine/sql/errors.ts';
import type { Statement } from '../../../../engine/sql/syntax/ast.ts';
import { parseScript } from '../../../../engine/sql/syntax/parse.ts';
import type { SqliteSource } from '../../../../engine/sql/transfer/load/source.ts';
import { quoteName } from '../../../../engine/sql/transfer/quote.ts';
import { FerrisError } from '../../../kit/engine.ts';
import {
  CREATE_CUSTOMERS,
  CREATE_ORDERS,
  customerRows,
  insertStatements,
  orderRows,
} from '../../../kit/worlds/sql/shop.ts';
import {
  CONNECTIONS,
  type Connection,
  type ImportAction,
  type LabAction,
  type OpenAction,
  type RunAction,
} from '../actions.ts';
import type { CsvImport, LabEvent } from '../events.ts';
import { OPENING_QUERY, SHOP } from '../sample.ts';
import { planCsv } from './csv.ts';
import { loadDatabase } from './database-file.ts';
import type { Observer } from './observer.ts';
import { outcomeOf, withoutCode } from './outcome.ts';
import { previewOf } from './schema.ts';
import { type Call, LabServers } from './servers.ts';
import { EXPLAIN, type LabStatement, type Measurement, Tuner } from './tuner.ts';

/** The reader's files by checksum: the bytes of a CSV file, or an open SQLite database. */
export type LabFiles = ReadonlyMap<number, Uint8Array | SqliteSource>;
export type OnProgress = (message: string) => void;

/** An index build on the sample's orders has then copied some of the rows, but not most. */
const CRASH_AFTER_READS = 5;
/** The default of five seconds is too short to scan the largest file over the lab's network. */
const FILE_TRANSACTION_MS_MAX = 60_000;
const PROGRESS_KEYS = 2_000;
const PLANNED: readonly Statement['kind'][] = ['select', 'insert', 'update', 'delete'];

export class LabCluster {
  readonly #files: LabFiles;
  readonly #onProgress: OnProgress;
  readonly #file: OpenAction | undefined;
  readonly #servers: LabServers;
  readonly #observer: Observer;
  readonly #inTransaction = new Set<Connection>();
  readonly #tuner = new Tuner({
    run: (statement) => this.#runStatement(statement),
    runAndRollBack: (statement) => this.#runStatement(statement, { rollsBack: true }),
    isInTransaction: (who) => this.#inTransaction.has(who),
    hasIndex: (name) => this.#observer.keys.hasIndex(name),
  });
  #hasOrders = false;
  /** Set if a share link names a database file that the reader has not opened. */
  #missing: OpenAction | undefined;

  /** @param file the database to load instead of the sample */
  constructor(files: LabFiles = new Map(), onProgress: OnProgress = () => {}, file?: OpenAction) {
    this.#files = files;
    this.#onProgress = onProgress;
    this.#file = file;
    this.#servers = new LabServers(file && FILE_TRANSACTION_MS_MAX);
    this.#observer = this.#servers.observer;
  }

  /** Starts the cluster and loads its tables. Call it once, before `apply`. */
  open(): LabEvent[] {
    this.#servers.start();
    if (this.#file) this.#openFile(this.#file);
    else {
      const inserts = insertStatements('customers', customerRows(SHOP.customers));
      this.#load('customers', [CREATE_CUSTOMERS, CREATE_ORDERS, ...inserts].map(toCall));
      this.#runStatement({ who: 'A', text: OPENING_QUERY, kind: 'select' });
    }
    return this.#observer.take();
  }

  /** Returns the action's events, of which there is at least one. */
  apply(action: LabAction): LabEvent[] {
    if (!this.#file && !this.#hasOrders)
      this.#load('orders', insertStatements('orders', orderRows(SHOP)).map(toCall));
    this.#hasOrders = true;
    this.#onProgress('Running…');
    const servers = this.#servers;
    if (this.#missing) this.#askFor(`the file ${this.#missing.name}`, this.#missing.checksum);
    else if (action.do === 'run' && action.isThrottled) servers.throttled(() => this.#run(action));
    else if (action.do === 'run') this.#run(action);
    else if (action.do === 'try') servers.throttled(() => this.#tryIndex(action.text));
    else if (action.do === 'import') this.#import(action);
    else if ('server' in action) servers.switchServer(action.do, action.server);
    return this.#observer.take();
  }

  #openFile(file: OpenAction): void {
    const { name, checksum, timeMs } = file;
    const source = this.#files.get(checksum);
    const isOpen = source !== undefined && !(source instanceof Uint8Array);
    this.#servers.timeMs = timeMs;
    const warnings = isOpen ? loadDatabase(source, this.#servers, this.#onProgress) : [];
    this.#observer.emit({ type: 'lab.open', name, warnings });
    if (isOpen) return;
    this.#missing = file;
    this.#askFor(`the file ${name}`, checksum);
  }

  #run({ who, text, crashes, timeMs }: RunAction): void {
    this.#servers.timeMs = timeMs ?? this.#servers.timeMs;
    this.#tuner.tuning = undefined;
    this.#observer.tuning = undefined;
    const statements = this.#parse(who, text);
    for (const { kind, span } of statements) {
      const statement = { who, text: text.slice(span.offset, span.end), kind };
      const measurement = this.#runStatement(statement, { crashes });
      this.#tuner.consider(statement, measurement, statements.length > 1);
      if (measurement.error !== undefined) break;
    }
    this.#observer.attach(this.#tuner.tuning);
  }

  /** Reports a text that is malformed or empty, and then returns no statements. */
  #parse(who: Connection, text: string): Statement[] {
    try {
      const statements = parseScript(text);
      if (statements.length === 0) this.#observer.reject('There is no statement to run.');
      return statements;
    } catch (thrown) {
      if (!(thrown instanceof FerrisError)) throw thrown;
      const position = thrown instanceof SqlError ? thrown.position : undefined;
      const error = { code: thrown.code, message: thrown.message, position, key: undefined };
      const inTransaction = this.#inTransaction.has(who);
      const result = { columns: [], rows: [], changes: 0, inTransaction, error };
      this.#observer.emit({ type: 'lab.statement', who, text });
      this.#observer.emit({ type: 'lab.result', outcome: outcomeOf(result, this.#observer.keys) });
      return [];
    }
  }

  #runStatement(
    { who, text, kind }: LabStatement,
    {
      crashes = false,
      rollsBack = false,
    }: { crashes?: boolean | undefined; rollsBack?: boolean } = {},
  ): Measurement {
    const servers = this.#servers;
    const observer = this.#observer;
    // Only EXPLAIN returns a plan. It runs first, so that it does not count toward the statement.
    const plan = PLANNED.includes(kind)
      ? servers.call(who, toCall(EXPLAIN + text)).plan
      : undefined;
    if (rollsBack) servers.call(who, toCall('BEGIN'));
    observer.emit({ type: 'lab.statement', who, text });
    if (plan) observer.emit({ type: 'lab.plan', plan });

    const startMs = servers.nowMs;
    let keysReported = 0;
    observer.isWatching = true;
    const result = servers.call(who, { text }, () => {
      if (crashes && observer.readCount >= CRASH_AFTER_READS) servers.crashLeader();
      if (observer.keysRead < keysReported + PROGRESS_KEYS) return;
      keysReported = observer.keysRead;
      this.#onProgress(`Running: ${keysReported.toLocaleString('en')} keys read…`);
    });
    observer.isWatching = false;
    const elapsedMs = servers.nowMs - startMs;

    if (result.plan) observer.emit({ type: 'lab.plan', plan: result.plan });
    const { inTransaction } = rollsBack ? servers.call(who, toCall('ROLLBACK')) : result;
    if (inTransaction) this.#inTransaction.add(who);
    else this.#inTransaction.delete(who);
    const outcome = outcomeOf({ ...result, inTransaction }, observer.keys);
    observer.emit({
      type: 'lab.result',
      outcome: rollsBack ? { ...outcome, isRolledBack: true } : outcome,
    });

    const { keysRead, indexesRead, readCount: roundTrips } = observer;
    const rowCount = Math.max(outcome.rowCount, outcome.changes);
    const cost = {
      keysRead,
      roundTrips,
      elapsedMs,
      rowCount,
      isComplete: outcome.failure === undefined,
    };
    return { plan, cost, indexesRead, error: outcome.failure?.message };
  }

  #tryIndex(text: string): void {
    if (this.#tuner.tuning === undefined) {
      this.#observer.reject('Run a query before you try an index.');
      return;
    }
    this.#tuner.tryIndex(text);
    this.#observer.tuning = this.#tuner.tuning;
    this.#observer.emit({ type: 'lab.trial' });
  }

  #import(action: ImportAction): void {
    const { table, checksum, replaces = action.decimal !== undefined } = action;
    const bytes = this.#files.get(checksum);
    if (!(bytes instanceof Uint8Array)) {
      this.#askFor(`the CSV file of the table ${table}`, checksum);
      return;
    }
    const warnings: string[] = [];
    let isCreated = false;
    try {
      const { create, inserts } = planCsv(table, bytes, action, warnings);
      if (replaces) this.#servers.load({ text: `DROP TABLE IF EXISTS ${quoteName(table)}` });
      this.#servers.load({ text: create });
      isCreated = true;
      this.#load(table, inserts, { action: { ...action, replaces: true }, warnings });
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      if (isCreated) this.#servers.load({ text: `DROP TABLE ${quoteName(table)}` });
      const message = `The file was not imported: ${withoutCode(error)}.`;
      const csv = { action: { ...action, replaces }, warnings };
      this.#observer.emit({ type: 'lab.rejected', message, csv });
      return;
    }
    // An open transaction would not see the new table.
    const who = CONNECTIONS.find((name) => !this.#inTransaction.has(name));
    if (who) this.#run({ do: 'run', who, text: previewOf(table) });
  }

  #load(table: string, calls: readonly Call[], csv?: CsvImport): void {
    let rowCount = 0;
    for (const call of calls) {
      rowCount += this.#servers.load(call).changes;
      this.#onProgress(`Loading ${table}: ${rowCount.toLocaleString('en')} rows…`);
    }
    this.#observer.emit({ type: 'lab.load', table, rowCount, ...(csv && { csv }) });
  }

  #askFor(file: string, checksum: number): void {
    const message = `The link does not contain ${file}. Open the same file to replay the run.`;
    this.#observer.emit({ type: 'lab.rejected', message, missing: checksum });
  }
}

function toCall(text: string): Call {
  return { text };
}
