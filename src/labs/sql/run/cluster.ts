// The lab's database: three simulated servers, and a client with the reader's two connections.
//
// 1. Simulated time passes only during an action, so a transaction stays open while the reader thinks.
// 2. At most one server is down, so every commit has a known outcome.
// 3. The opening loads only the customers. The orders load before the first action.

import { SqlError } from '../../../../engine/sql/errors.ts';
import { type SqlResultEvent, sqlLayer } from '../../../../engine/sql/sim/client.ts';
import type { Statement } from '../../../../engine/sql/syntax/ast.ts';
import { parseScript } from '../../../../engine/sql/syntax/parse.ts';
import { quoteName } from '../../../../engine/sql/transfer/quote.ts';
import { formatLiteral } from '../../../../engine/sql/values/format.ts';
import type { SqlValue } from '../../../../engine/sql/values/value.ts';
import { Deployment, FerrisError, FIRST_CLIENT, type WorldEvent } from '../../../kit/engine.ts';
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
  type RunAction,
  SERVERS,
} from '../actions.ts';
import type { Failure, LabEvent, Outcome } from '../events.ts';
import { OPENING_QUERY, SEED, SHOP } from '../sample.ts';
import { planCsv } from './csv.ts';
import { Observer } from './observer.ts';

/** The reader's CSV files by checksum. */
export type CsvFiles = ReadonlyMap<number, string>;
export type OnProgress = (message: string) => void;

interface Call {
  readonly text: string;
  readonly parameters?: readonly SqlValue[];
}

/** These keep a join without a condition from exhausting the tab's memory. */
const SQL_OPTIONS = { rowsMax: 100_000, limits: { memoryBytesMax: 64 << 20 } };
const ROWS_LISTED = 50;
const CELL_LENGTH_MAX = 200;
const STARTUP_MS = 600;
const STATEMENT_MS_MAX = 600_000;
/** An index build on the sample's orders has then copied some of the rows, but not most. */
const CRASH_AFTER_READS = 5;
/** 10 Mbit/s. The simulation counts no CPU time, so only the network can make a scan slow. */
const BANDWIDTH_BYTES_PER_MS = 1_250;
const PLANNED: readonly Statement['kind'][] = ['select', 'insert', 'update', 'delete'];
/** Imports have their own connection, so they stay out of the reader's transactions. */
const LOADER = 'loader';

export class LabCluster {
  readonly #files: CsvFiles;
  readonly #onProgress: OnProgress;
  readonly #observer = new Observer(() => this.#servers.world.nowMs);
  readonly #servers: Deployment;
  readonly #inTransaction = new Set<Connection>();
  #result: SqlResultEvent | undefined;
  #leader: number | undefined;
  #down: number | undefined;
  #hasOrders = false;

  constructor(files: CsvFiles = new Map(), onProgress: OnProgress = () => {}) {
    this.#files = files;
    this.#onProgress = onProgress;
    this.#servers = new Deployment({
      seed: SEED,
      sql: sqlLayer(SQL_OPTIONS),
      describe: this.#observer.describe,
      trace: (event: WorldEvent) => {
        if (event.type === 'sql.result') this.#result = event as SqlResultEvent;
        else this.#observer.observe(event);
      },
    });
  }

  /** Starts the cluster and runs a first query. Call it once, before `apply`. */
  open(): LabEvent[] {
    this.#observer.emit({ type: 'lab.ready' });
    this.#servers.wait(STARTUP_MS);
    const inserts = insertStatements('customers', customerRows(SHOP.customers));
    const texts = [CREATE_CUSTOMERS, CREATE_ORDERS, ...inserts];
    this.#load('customers', texts.map(toCall));
    this.#run({ do: 'run', who: 'A', text: OPENING_QUERY });
    return this.#observer.take();
  }

  /** Returns the action's events, of which there is at least one. */
  apply(action: LabAction): LabEvent[] {
    if (!this.#hasOrders)
      this.#load('orders', insertStatements('orders', orderRows(SHOP)).map(toCall));
    this.#hasOrders = true;
    this.#onProgress('Running…');
    if (action.do === 'run' && action.isThrottled) this.#runThrottled(action);
    else if (action.do === 'run') this.#run(action);
    else if (action.do === 'import') this.#import(action);
    else this.#switchServer(action.do, action.server);
    return this.#observer.take();
  }

  /** Tables load at full speed, so the limit applies only while the reader's statements run. */
  #runThrottled(action: RunAction): void {
    const { world } = this.#servers;
    world.act({ do: 'network', options: { bandwidthBytesPerMs: BANDWIDTH_BYTES_PER_MS } });
    this.#run(action);
    world.act({ do: 'network', options: { bandwidthBytesPerMs: 0 } });
  }

  #run({ who, text, crashes }: RunAction): void {
    let statements: Statement[];
    try {
      statements = parseScript(text);
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      const position = error instanceof SqlError ? error.position : undefined;
      const failure = this.#failureOf({ code: error.code, message: error.message, position });
      const empty = { columns: [], rowCount: 0, rows: [], changes: 0 };
      const outcome = { ...empty, inTransaction: this.#inTransaction.has(who), failure };
      this.#observer.emit({ type: 'lab.statement', who, text });
      this.#observer.emit({ type: 'lab.result', outcome });
      return;
    }
    if (statements.length === 0) this.#reject('There is no statement to run.');
    for (const { kind, span } of statements)
      if (!this.#runStatement(who, text.slice(span.offset, span.end), kind, crashes === true))
        return;
  }

  /** Returns whether the statement succeeded. */
  #runStatement(who: Connection, text: string, kind: Statement['kind'], crashes: boolean): boolean {
    const observer = this.#observer;
    // Only EXPLAIN returns a plan. It runs first, so that it does not count toward the statement.
    const explained = PLANNED.includes(kind)
      ? this.#call(who, toCall(`EXPLAIN ${text}`))
      : undefined;
    observer.emit({ type: 'lab.statement', who, text });
    if (explained?.plan) observer.emit({ type: 'lab.plan', plan: explained.plan });
    observer.isWatching = true;
    const result = this.#call(who, { text }, () => {
      const isDue = crashes && observer.readCount >= CRASH_AFTER_READS;
      if (isDue && this.#down === undefined) this.#crash(this.#leader as number);
    });
    observer.isWatching = false;
    if (result.plan) observer.emit({ type: 'lab.plan', plan: result.plan });
    if (result.inTransaction) this.#inTransaction.add(who);
    else this.#inTransaction.delete(who);
    observer.emit({ type: 'lab.result', outcome: this.#outcomeOf(result) });
    return result.error === undefined;
  }

  #import({ table, checksum }: ImportAction): void {
    const text = this.#files.get(checksum);
    if (text === undefined) {
      const message = `The link does not contain the CSV file of the table ${table}. Open the same file to replay the run.`;
      this.#observer.emit({ type: 'lab.rejected', message, missing: checksum });
      return;
    }
    let isCreated = false;
    try {
      const { create, inserts } = planCsv(table, text);
      this.#require({ text: create });
      isCreated = true;
      this.#load(table, inserts);
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      if (isCreated) this.#require({ text: `DROP TABLE ${quoteName(table)}` });
      this.#reject(`The file was not imported: ${withoutCode(error)}.`);
      return;
    }
    // An open transaction would not see the new table.
    const who = CONNECTIONS.find((name) => !this.#inTransaction.has(name));
    if (who) this.#run({ do: 'run', who, text: `SELECT * FROM ${quoteName(table)} LIMIT 10` });
  }

  #load(table: string, calls: readonly Call[]): void {
    let rowCount = 0;
    for (const call of calls) {
      rowCount += this.#require(call).changes;
      this.#onProgress(`Loading ${table}: ${rowCount.toLocaleString('en')} rows…`);
    }
    this.#observer.emit({ type: 'lab.load', table, rowCount });
  }

  #switchServer(verb: 'crash' | 'restart', server: number): void {
    if (verb === 'crash' && this.#down !== undefined) {
      this.#reject(
        `Restart server ${this.#down} first. The cluster needs two of its three servers.`,
      );
    } else if (verb === 'crash') {
      this.#crash(server);
      this.#waitUntil(() => this.#leader !== undefined);
    } else if (this.#down === server) {
      this.#down = undefined;
      this.#servers.start(server);
      this.#observer.emit({ type: 'lab.restart', server });
      const applied = (id: number) => this.#servers.storage(id)?.applied ?? 0;
      const target = Math.max(...SERVERS.map(applied));
      this.#waitUntil(() => applied(server) >= target);
    } else this.#reject(`Server ${server} is already running.`);
  }

  #crash(server: number): void {
    this.#down = server;
    if (this.#leader === server) this.#leader = undefined;
    this.#servers.kill(server);
    this.#observer.emit({ type: 'lab.crash', server });
  }

  #reject(message: string): void {
    this.#observer.emit({ type: 'lab.rejected', message });
  }

  /** Runs a statement on the loader's connection, and throws its error. */
  #require(call: Call): SqlResultEvent {
    const result = this.#call(LOADER, call);
    if (result.error === undefined) return result;
    throw new FerrisError(result.error.code as FerrisError['code'], withoutCode(result.error));
  }

  /** Runs one statement to its end, and calls `onStep` between the simulator's steps. */
  #call(connection: string, { text, parameters }: Call, onStep?: () => void): SqlResultEvent {
    this.#result = undefined;
    const command = { run: 'sql', connection, text, parameters };
    this.#servers.world.act({ do: 'command', node: FIRST_CLIENT, command });
    this.#waitUntil(() => {
      onStep?.();
      return this.#result !== undefined;
    });
    return this.#result as unknown as SqlResultEvent;
  }

  #waitUntil(condition: () => boolean): void {
    const isMet = this.#servers.waitUntil(() => {
      const { leader } = this.#servers;
      if (leader !== undefined && leader !== this.#leader) {
        this.#leader = leader;
        this.#observer.emit({ type: 'lab.leader', server: leader });
      }
      return condition();
    }, STATEMENT_MS_MAX);
    if (!isMet) throw new Error('the cluster did not finish within ten simulated minutes');
  }

  #outcomeOf({ columns, rows, changes, inTransaction, error }: SqlResultEvent): Outcome {
    const listed = rows.slice(0, ROWS_LISTED).map((row) => row.map(cellOf));
    const outcome = { columns, rowCount: rows.length, rows: listed, changes, inTransaction };
    return error ? { ...outcome, failure: this.#failureOf(error) } : outcome;
  }

  #failureOf(
    error: Omit<NonNullable<SqlResultEvent['error']>, 'key'> & { key?: Uint8Array | undefined },
  ): Failure {
    const { code, position, key } = error;
    const message = key
      ? `another transaction wrote ${this.#observer.keys.describe(key)} after this one read it; retry the transaction`
      : withoutCode(error);
    return { code, message, ...(position && { offset: position.offset }) };
  }
}

function toCall(text: string): Call {
  return { text };
}

function withoutCode({ code, message }: { code: string; message: string }): string {
  return message.replace(`${code}: `, '');
}

function cellOf(value: SqlValue): string {
  const literal = formatLiteral(value);
  return literal.length > CELL_LENGTH_MAX ? `${literal.slice(0, CELL_LENGTH_MAX)}…` : literal;
}
