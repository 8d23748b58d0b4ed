// Runs two requests one statement at a time. Every event carries the state after it.

import { FerrisError, LockManager, type Store } from '../../../kit/engine.ts';
import { openDatabase } from '../../../systems/sql/recorded-connection.ts';
import { LockingTransaction, type QueryResult } from './locking-transaction.ts';
import { NAMES, programOf, type RaceId, Request, TOTAL } from './programs.ts';

export type Row = QueryResult['rows'][number];

export interface ClientView {
  readonly position: number;
  readonly status: 'ready' | 'running' | 'waiting' | 'committed' | 'rolled back';
  readonly hasLock: boolean;
  /** The outcome of each line, up to the latest statement. */
  readonly phrases: readonly string[];
  /** The result of the latest SELECT. */
  readonly read?: readonly Row[];
  /** The row that the transaction has written, or the reason that its write has had no effect. */
  readonly write?: Row | 'waiting' | 'rejected' | undefined;
}

export interface RaceView {
  readonly repair: string;
  readonly clients: readonly ClientView[];
  /** The committed rows. */
  readonly rows: readonly Row[];
  /** Whether a request has had to wait, retry or roll back. */
  readonly hasCollided: boolean;
}

export interface StatementEvent {
  readonly type: 'race.statement';
  readonly client: number;
  readonly line: number;
  readonly phrase: string;
  readonly view: RaceView;
}

export type RaceEvent = StatementEvent | { readonly type: 'race.begin'; readonly view: RaceView };

/** Undefined if the statement waits for a lock. */
type Outcome = QueryResult | 'duplicate' | undefined;

export const TABLES: Record<RaceId, string> = { 'lost-update': 'customers', duplicate: 'users' };

export const isOver = ({ clients }: RaceView): boolean =>
  clients.every(({ status }) => status === 'committed' || status === 'rolled back');

export const isCorrect = (race: RaceId, { rows }: RaceView): boolean =>
  race === 'duplicate' ? rows.length === 1 : rows[0]?.['credit'] === TOTAL;

export class RaceRun {
  readonly repair: string;
  readonly #table: string;
  readonly #store: Store;
  readonly #locks = new LockManager();
  readonly #clients: { request: Request; tx: LockingTransaction; view: ClientView }[];
  #hasCollided = false;

  constructor(race: RaceId, repair: string) {
    const program = programOf(race, repair);
    this.repair = repair;
    this.#table = TABLES[race];
    this.#store = openDatabase(program.schema.split(';'));
    this.#clients = NAMES.map((_, client) => ({
      request: new Request(program, client),
      tx: new LockingTransaction(this.#store, this.#locks, client),
      view: { position: 0, status: 'ready', hasLock: false, phrases: [] },
    }));
  }

  get view(): RaceView {
    const { rows } = new LockingTransaction(this.#store).query(`SELECT * FROM ${this.#table}`)!;
    const clients = this.#clients.map(({ view }) => view);
    return { repair: this.repair, clients, rows, hasCollided: this.#hasCollided };
  }

  canStep(client: number): boolean {
    const { request, tx } = this.#clients[client]!;
    return !request.isDone && !tx.isWaiting;
  }

  /** Runs a client's next statement, and then the other's if that was waiting and can continue. */
  step(client: number): StatementEvent[] {
    if (!this.canStep(client)) return [];
    const events = [this.#run(client)];
    const other = 1 - client;
    if (this.#clients[other]!.view.status === 'waiting' && this.canStep(other))
      events.push(this.#run(other));
    return events;
  }

  #run(client: number): StatementEvent {
    const running = this.#clients[client]!;
    const { request, tx } = running;
    const { position: line, sql } = request;
    const outcome = outcomeOf(tx, sql);
    const phrase = outcome ? request.advance(outcome) : `waits for ${NAMES[1 - client]}’s lock`;
    if (request.position <= line || outcome === 'duplicate') this.#hasCollided = true;
    const ended = sql === 'COMMIT' ? 'committed' : 'rolled back';
    const { phrases } = running.view;
    running.view = {
      ...running.view,
      ...(!request.isDone && this.#effectOf(client, sql, outcome)),
      position: request.position,
      status: request.isDone ? ended : outcome ? 'running' : 'waiting',
      hasLock: this.#locks.held.some(({ transaction }) => transaction === client),
      phrases: [...Array.from({ length: line }, (_, i) => phrases[i] ?? 'skipped'), phrase],
    };
    return { type: 'race.statement', client, line, phrase, view: this.view };
  }

  /** Returns what a statement other than COMMIT or ROLLBACK has read or written. */
  #effectOf(client: number, sql: string, outcome: Outcome): Partial<ClientView> {
    if (sql.startsWith('SELECT'))
      return typeof outcome === 'object' ? { read: outcome.rows, write: undefined } : {};
    if (outcome === undefined) return { write: 'waiting' };
    if (outcome === 'duplicate' || outcome.rowCount === 0) return { write: 'rejected' };
    const { rows } = this.#clients[client]!.tx.query(`SELECT * FROM ${this.#table}`)!;
    return { write: rows.find(({ id }) => id === client + 1) ?? rows[0] };
  }
}

function outcomeOf(tx: LockingTransaction, sql: string): Outcome {
  if (sql === 'COMMIT' || sql === 'ROLLBACK') {
    tx.end(sql);
    return { rows: [], rowCount: 0 };
  }
  try {
    return tx.query(sql);
  } catch (error) {
    if (error instanceof FerrisError && error.code === 'FERRIS_SQL_CONSTRAINT') return 'duplicate';
    throw error;
  }
}
