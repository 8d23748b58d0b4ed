// Applies the reader's actions to one database, which is either the sample or a file.
//
// Each action returns the events that the page plays back. A statement runs on connection A or B,
// which actions and events call `who`, and emits `lab.statement`, `lab.plan`, its reads and
// `lab.result`. The index tuner keeps the costliest statement of a script, to try indexes on it.
//
// The sample opens with only its customers. The orders load before the first action.

import { SqlError } from '../../../../engine/sql/errors.ts';
import type { Statement } from '../../../../engine/sql/syntax/ast.ts';
import { parseScript } from '../../../../engine/sql/syntax/parse.ts';
import { analyzeStatement, quoteName } from '../../../../engine/sql/transfer/quote.ts';
import { FerrisError } from '../../../kit/engine.ts';
import { counted, grouped } from '../../../kit/text/format.ts';
import {
  CREATE_CUSTOMERS,
  CREATE_ORDERS,
  customerRows,
  insertStatements,
  orderRows,
} from '../../../systems/sql/shop.ts';
import {
  CONNECTIONS,
  type Connection,
  type FileAction,
  type ImportAction,
  type LabAction,
  nameOf,
  type OpenAction,
  type RunAction,
} from '../actions.ts';
import { type Cost, type CsvImport, type LabEvent, type OnProgress, STOPPED } from '../events.ts';
import type { FileContents } from '../files.ts';
import { OPENING_QUERY, SHOP } from '../sample.ts';
import { AnalyzedTables } from './analyzed-tables.ts';
import { type Backend, type Call, finish, load, type Work } from './backend.ts';
import { planCsv } from './csv.ts';
import { loadDatabase, type OpenFile } from './database-file.ts';
import type { EventLog } from './event-log.ts';
import { findLookups } from './lookups.ts';
import { outcomeOf, withoutCode } from './outcome.ts';
import type { PagePool } from './paged-files.ts';
import { previewOf } from './schema.ts';
import { LabServers } from './servers.ts';
import { LabStore } from './store.ts';
import { EXPLAIN, IndexTuner, type LabStatement, type Measurement } from './tuner.ts';

/** The default of five seconds is too short to scan the largest file over the lab's network. */
const FILE_TRANSACTION_MS_MAX = 60_000;
const PROGRESS_INTERVAL_KEYS = 2_000;
const KINDS_WITH_PLAN: readonly Statement['kind'][] = ['select', 'insert', 'update', 'delete'];

/** Returns the events with which the lab opens. The site's build calls it. */
export function openSample(): LabEvent[] {
  return finish(new LabDatabase(new Map(), () => {}).open());
}

export class LabDatabase {
  readonly #files: ReadonlyMap<number, FileContents>;
  readonly #onProgress: OnProgress;
  readonly #openAction: OpenAction | undefined;
  readonly #backend: Backend;
  /** The backend, if it is a simulated cluster instead of one store. */
  readonly #servers: LabServers | undefined;
  readonly #log: EventLog;
  readonly #analyzed: AnalyzedTables;
  readonly #inTransaction = new Set<Connection>();
  readonly #tuner = new IndexTuner({
    run: (statement, options) => this.#runStatement(statement, options),
    isInTransaction: (connection) => this.#inTransaction.has(connection),
    hasIndex: (name) => this.#log.keys.hasIndex(name),
  });
  #hasOrders = false;
  /** Set if a replay names a database file that the reader has not opened. */
  #missingFile: OpenAction | undefined;

  /**
   * @param files the contents of the reader's files, by checksum
   * @param file the database to load instead of the sample
   * @param pool the memory for a store's files
   */
  constructor(
    files: ReadonlyMap<number, FileContents>,
    onProgress: OnProgress,
    file?: OpenAction,
    pool?: PagePool,
  ) {
    this.#files = files;
    this.#onProgress = onProgress;
    this.#openAction = file;
    this.#servers = file?.isOnStore ? undefined : new LabServers(file && FILE_TRANSACTION_MS_MAX);
    this.#backend = this.#servers ?? new LabStore(pool);
    this.#log = this.#backend.log;
    this.#analyzed = new AnalyzedTables(this.#log.keys);
  }

  /**
   * Loads the tables. Call it once, before `apply`.
   * @param source the contents of the file, unless the reader has yet to supply them
   */
  *open(source?: OpenFile): Work<LabEvent[]> {
    this.#backend.start();
    if (this.#openAction) yield* this.#openFile(this.#openAction, source);
    else {
      const inserts = insertStatements('customers', customerRows(SHOP.customers));
      this.#loadTable('customers', [CREATE_CUSTOMERS, CREATE_ORDERS, ...inserts]);
      yield* this.#runStatement({ connection: 'A', text: OPENING_QUERY, kind: 'select' });
    }
    return this.#log.take();
  }

  /** Returns the action's events, of which there is at least one. */
  *apply(action: LabAction): Work<LabEvent[]> {
    if (!this.#openAction && !this.#hasOrders)
      this.#loadTable('orders', insertStatements('orders', orderRows(SHOP)));
    this.#hasOrders = true;
    this.#onProgress({ text: 'Running…' });
    if (this.#missingFile) this.#reportMissing(this.#missingFile);
    else if (action.do === 'run') yield* this.#throttled(this.#runScript(action));
    else if (action.do === 'try') yield* this.#throttled(this.#tryIndex(action.text));
    else if (action.do === 'import') this.#importCsv(action);
    else if (this.#servers === undefined) this.#log.reject('One store has no servers to crash.');
    else if ('server' in action) this.#servers.switchServer(action.do, action.server);
    return this.#log.take();
  }

  /** Runs `work` while the network's bandwidth is limited. */
  *#throttled(work: Work<void>): Work<void> {
    this.#servers?.setThrottled(true);
    yield* work;
    this.#servers?.setThrottled(false);
  }

  *#openFile(file: OpenAction, source: OpenFile | undefined): Work<void> {
    this.#backend.timeMs = file.timeMs;
    const lookups = source ? findLookups(source) : [];
    const warnings = source ? yield* loadDatabase(source, this.#backend, this.#onProgress) : [];
    // A load analyzes its tables.
    this.#analyzed.add();
    this.#log.emit({ type: 'lab.open', file, warnings, lookups });
    if (source) return;
    this.#missingFile = file;
    this.#reportMissing(file);
  }

  *#runScript({ who: connection, text, crashes, timeMs }: RunAction): Work<void> {
    this.#backend.timeMs = timeMs ?? this.#backend.timeMs;
    this.#tuner.report = undefined;
    this.#log.tuningReport = undefined;
    const statements = this.#parse(connection, text);
    for (const { kind, span } of statements) {
      const statement = { connection, text: text.slice(span.offset, span.end), kind };
      const measurement = yield* this.#runStatement(statement, { crashes: crashes === true });
      this.#tuner.keepIfCostliest(statement, measurement, statements.length > 1);
      if (measurement.error !== undefined) break;
    }
    this.#log.attachToLastEvent(this.#tuner.report);
  }

  /** Reports a text that is malformed or empty, and then returns no statements. */
  #parse(connection: Connection, text: string): Statement[] {
    try {
      const statements = parseScript(text);
      if (statements.length === 0) this.#log.reject('There is no statement to run.');
      return statements;
    } catch (thrown) {
      if (!(thrown instanceof FerrisError)) throw thrown;
      const position = thrown instanceof SqlError ? thrown.position : undefined;
      const error = { code: thrown.code, message: thrown.message, position, key: undefined };
      const inTransaction = this.#inTransaction.has(connection);
      const result = { columns: [], rows: [], changes: 0, plan: undefined, inTransaction, error };
      this.#log.emit({ type: 'lab.statement', who: connection, text });
      this.#log.emit({ type: 'lab.result', outcome: outcomeOf(result, this.#log.keys) });
      return [];
    }
  }

  /** Runs a statement, emits its events, and returns its plan and cost. */
  *#runStatement(
    { connection, text, kind }: LabStatement,
    { crashes = false, rollsBack = false } = {},
  ): Work<Measurement> {
    const backend = this.#backend;
    const log = this.#log;
    // Only EXPLAIN returns a plan. It runs first, so that it does not count toward the statement.
    const plan = KINDS_WITH_PLAN.includes(kind)
      ? backend.call(connection, { text: EXPLAIN + text }).plan
      : undefined;
    if (rollsBack) backend.call(connection, { text: 'BEGIN' });
    log.emit({ type: 'lab.statement', who: connection, text });
    if (plan) log.emit({ type: 'lab.plan', plan });

    let keysReported = 0;
    const onRead = (keysRead: number): void => {
      if (keysRead < keysReported + PROGRESS_INTERVAL_KEYS) return;
      keysReported = keysRead;
      const task = kind === 'create-index' ? 'Building the index' : 'Running';
      this.#onProgress({ text: `${task}: ${grouped(keysRead)} keys read…` });
    };
    const watched = yield* backend.watch(connection, text, { crashes, onRead });
    const { result, keysRead, indexesRead, keysByTable, network } = watched;

    if (result.plan && kind === 'explain') log.emit({ type: 'lab.plan', plan: result.plan });
    const { inTransaction } = rollsBack ? backend.call(connection, { text: 'ROLLBACK' }) : result;
    if (inTransaction) this.#inTransaction.add(connection);
    else this.#inTransaction.delete(connection);
    const outcome = outcomeOf({ ...result, inTransaction }, log.keys);
    const { failure } = outcome;
    const analyzeSql =
      failure || rollsBack ? '' : this.#analyzed.recordStatement(text, keysByTable.keys());
    log.emit({
      type: 'lab.result',
      outcome: rollsBack ? { ...outcome, isRolledBack: true } : outcome,
      ...(result.plan && { plan: result.plan }),
      ...(analyzeSql && { analyzeSql }),
    });

    const cost: Cost = {
      keysRead,
      ...network,
      rowCount: Math.max(outcome.rowCount, outcome.changes),
      isComplete: failure === undefined,
      ...(failure?.code === STOPPED && { isStopped: true }),
    };
    return { plan, cost, indexesRead, keysByTable, error: failure?.message };
  }

  *#tryIndex(text: string): Work<void> {
    if (this.#tuner.report === undefined) {
      this.#log.reject('Run a query before you try an index.');
      return;
    }
    yield* this.#tuner.tryIndex(text);
    this.#log.tuningReport = this.#tuner.report;
    this.#log.emit({ type: 'lab.trial' });
  }

  #importCsv(action: ImportAction): void {
    const { table, checksum, replaces = action.decimal !== undefined } = action;
    const bytes = this.#files.get(checksum);
    if (!(bytes instanceof Uint8Array)) {
      this.#reportMissing(action);
      return;
    }
    const warnings: string[] = [];
    let isCreated = false;
    try {
      const { create, inserts } = planCsv(table, bytes, action, warnings);
      if (replaces) load(this.#backend, { text: `DROP TABLE IF EXISTS ${quoteName(table)}` });
      load(this.#backend, { text: create });
      isCreated = true;
      this.#loadTable(table, inserts, { action: { ...action, replaces: true }, warnings });
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      if (isCreated) load(this.#backend, { text: `DROP TABLE ${quoteName(table)}` });
      const message = `The file was not imported: ${withoutCode(error)}.`;
      const csv = { action: { ...action, replaces }, warnings };
      this.#log.emit({ type: 'lab.rejected', message, csv });
      return;
    }
    // An open transaction would not see the new table.
    const connection = CONNECTIONS.find((name) => !this.#inTransaction.has(name));
    if (connection) finish(this.#runScript({ do: 'run', who: connection, text: previewOf(table) }));
  }

  #loadTable(table: string, calls: readonly (Call | string)[], csv?: CsvImport): void {
    let rowCount = 0;
    for (const call of calls) {
      rowCount += load(this.#backend, typeof call === 'string' ? { text: call } : call).changes;
      this.#onProgress({ text: `Loading ${table}: ${counted(rowCount, 'row')}…` });
    }
    load(this.#backend, { text: analyzeStatement(table) });
    this.#analyzed.add(table);
    this.#log.emit({ type: 'lab.load', table, rowCount, ...(csv && { csv }) });
  }

  #reportMissing(file: FileAction): void {
    const message = `Open ${nameOf(file)} to run this step. The lab never saves or shares a file.`;
    this.#log.emit({ type: 'lab.rejected', message, missing: file.checksum });
  }
}
