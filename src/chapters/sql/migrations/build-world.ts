// The world of the index build figure: one CREATE INDEX statement that is paused between its
// transactions and before each batch commits, a writer, and a disk that can lose power.

import { DEFAULT_PREFIX } from '../../../../engine/sql/context.ts';
import { SqlConflict } from '../../../../engine/sql/drivers/common.ts';
import { SqlConnection } from '../../../../engine/sql/drivers/store.ts';
import type { Entry, Outcome, SqlRequest } from '../../../../engine/sql/requests.ts';
import { schemaKey } from '../../../../engine/sql/storage/keys.ts';
import { findIndex, type IndexState } from '../../../../engine/sql/storage/schema.ts';
import { Committer, FaultyFiles, Random, Store } from '../../../kit/engine.ts';
import { openDatabase } from '../../../systems/sql/recorded-connection.ts';
import { showKey } from '../../../systems/sql/request-events.ts';
import { shopStatements } from '../../../systems/sql/shop.ts';
import { storedKeys, storedTable } from '../../../systems/sql/stored.ts';

export const SHOP = { customers: 4, orders: 8 };
const CREATE_INDEX = 'CREATE INDEX by_total ON orders (total)';
const INDEX = 'by_total';
export const BATCH_ROWS = 3;
/** An update adds this amount to an order's total. */
export const INCREMENT = 1;

export type BuildAction =
  | { readonly do: 'step' | 'crash' }
  | { readonly do: 'update'; readonly id: number }
  /** An update, after which the backfill continues until it has passed the order. */
  | { readonly do: 'race'; readonly id: number }
  /** A slow writer, whose update stays uncommitted until `finish`. */
  | { readonly do: 'start'; readonly id: number }
  | { readonly do: 'finish' };

/** The committed contents of the store. */
export interface Stored {
  readonly state: IndexState | 'absent';
  /** `entries` has the total in each of the order's index entries. */
  readonly orders: readonly { id: number; total: number; entries: readonly number[] }[];
  /** The number of orders before the saved position of the backfill, if there is one. */
  readonly position: number | undefined;
}

type BuildChange =
  | { readonly type: 'build.open' | 'build.add' | 'build.publish' | 'build.crash' }
  | { readonly type: 'build.resume' }
  /** A batch has read these orders and prepared their entries, but has not committed. */
  | { readonly type: 'batch.read'; readonly ids: readonly number[] }
  | { readonly type: 'batch.commit' | 'batch.abort' }
  | { readonly type: 'writer.start' | 'writer.commit' | 'writer.abort'; readonly id: number };

export type BuildEvent = BuildChange & { readonly stored: Stored };

export interface BuildState extends Stored {
  /** The orders in the latest batch. */
  readonly batch: readonly number[];
  /** The totals that the batch read. */
  readonly batchTotals: readonly number[];
  readonly batchIs: 'open' | 'committed' | 'aborted' | 'lost' | undefined;
  /** Whether the CREATE INDEX statement is running. */
  readonly isRunning: boolean;
  /** The latest update, and the status of its transaction. */
  readonly writer:
    | { readonly id: number; readonly is: 'pending' | 'committed' | 'aborted' }
    | undefined;
  /** The total that the latest slow writer wrote, and the state of the index that it read. */
  readonly slowWrite: { readonly total: number; readonly state: Stored['state'] } | undefined;
}

export class BuildWorld {
  readonly #trace: (event: BuildEvent) => void;
  #disk: FaultyFiles;
  #store: Store;
  #build: Iterator<void> | undefined;
  #slowWriter: { readonly id: number; readonly connection: SqlConnection } | undefined;
  /** The orders that the current batch has read. */
  #batch: readonly number[] = [];
  #isResumed = false;
  #eventCount = 0;

  constructor(seed: number, trace: (event: BuildEvent) => void) {
    this.#trace = trace;
    this.#disk = new FaultyFiles({ random: new Random(seed) });
    this.#store = openDatabase(shopStatements(SHOP), this.#open());
    this.#emit({ type: 'build.open' });
  }

  apply(action: BuildAction): void {
    if (action.do === 'step') this.#step();
    else if (action.do === 'crash') this.#crash();
    else if (action.do === 'finish') this.#finishSlowWriter();
    else if (action.do === 'start') this.#startSlowWriter(action.id);
    else if (action.do === 'update') this.#commit(action.id, this.#update(action.id));
    else if (action.do === 'race') this.#race(action.id);
  }

  #race(id: number): void {
    this.#commit(id, this.#update(id));
    const isAhead = ({ state, position = 0 }: Stored) => state !== 'readable' && position < id;
    while (isAhead(this.#stored())) this.#step();
  }

  /** Runs the build until its next event. After a crash, it runs the statement again. */
  #step(): void {
    const { state } = this.#stored();
    if (state === 'readable') return;
    if (this.#build === undefined) {
      const connection = new SqlConnection(this.#store, new Committer(this.#store), {
        limits: { backfillRowsMax: BATCH_ROWS },
        onRequest: (request, response) => this.#observe(request, response),
      });
      this.#build = connection.start(CREATE_INDEX);
      this.#isResumed = state === 'write-only';
    }
    const before = this.#eventCount;
    while (this.#eventCount === before && !this.#build.next().done);
  }

  #observe(request: SqlRequest, response: unknown): void {
    // The only reverse scan finds the last row, at which the backfill will end.
    if (request.kind === 'scan' && !request.reverse)
      this.#batch = (response as Entry[]).map(([key]) => Number(showKey(key).values[0]));
    if (request.kind === 'write' && this.#batch.length > 0)
      this.#emit({ type: 'batch.read', ids: this.#batch });
    if (request.kind !== 'separately') return;
    const { ok } = response as Outcome;
    if (request.purpose === 'add index' && ok)
      this.#emit({ type: this.#isResumed ? 'build.resume' : 'build.add' });
    if (request.purpose === 'publish index' && ok) this.#emit({ type: 'build.publish' });
    if (this.#batch.length > 0) this.#emit({ type: ok ? 'batch.commit' : 'batch.abort' });
    this.#batch = [];
  }

  #crash(): void {
    this.#build = undefined;
    this.#slowWriter = undefined;
    this.#batch = [];
    this.#disk.powerCut();
    this.#disk = this.#disk.restart({ policy: 'lose-all' });
    this.#store = this.#open();
    this.#emit({ type: 'build.crash' });
  }

  #open(): Store {
    return Store.open({ files: this.#disk, sync: 'full' });
  }

  /** Changes an order in a new transaction, and returns its connection. */
  #update(id: number): SqlConnection {
    const connection = new SqlConnection(this.#store, new Committer(this.#store));
    connection.run('BEGIN');
    connection.run(`UPDATE orders SET total = total + ${INCREMENT} WHERE id = ?`, [BigInt(id)]);
    return connection;
  }

  #commit(id: number, connection: SqlConnection): void {
    try {
      connection.run('COMMIT');
      this.#emit({ type: 'writer.commit', id });
    } catch (error) {
      if (!(error instanceof SqlConflict)) throw error;
      this.#emit({ type: 'writer.abort', id });
    }
  }

  #startSlowWriter(id: number): void {
    if (this.#slowWriter !== undefined) return;
    this.#slowWriter = { id, connection: this.#update(id) };
    this.#emit({ type: 'writer.start', id });
  }

  #finishSlowWriter(): void {
    const writer = this.#slowWriter;
    this.#slowWriter = undefined;
    if (writer !== undefined) this.#commit(writer.id, writer.connection);
  }

  #emit(change: BuildChange): void {
    this.#eventCount++;
    this.#trace({ ...change, stored: this.#stored() });
  }

  #stored(): Stored {
    const store = this.#store;
    const table = storedTable(store, 'orders');
    const index = table && findIndex(table, INDEX);
    const entries = storedKeys(store, 'orders', INDEX).map(({ values }) => values.map(Number));
    const reader = new SqlConnection(store, new Committer(store));
    const orders = reader.run('SELECT * FROM orders ORDER BY id').rows.map((row) => ({
      id: Number(row[0]),
      total: Number(row.at(-1)),
      entries: entries.filter(([, id]) => id === Number(row[0])).map(([total]) => total as number),
    }));
    const saved = index && store.get(schemaKey(DEFAULT_PREFIX, 'build', table.id, index.id));
    const position =
      saved && storedKeys(store, 'orders').filter((key) => key.hex < saved.toHex()).length;
    return { state: index?.state ?? 'absent', orders, position };
  }
}
