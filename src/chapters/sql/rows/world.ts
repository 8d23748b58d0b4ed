// The world of the rows figure: a small table on a simulated disk that can lose power.
//
//     INSERT ──> one key for the row, and one for each index ──> one log record ──> sync

import {
  type EngineEvent,
  FaultyFiles,
  FerrisError,
  fileKind,
  Random,
  Store,
  tracedFiles,
} from '../../../kit/engine.ts';
import type { Context, Cut } from '../../../kit/play/scenario.ts';
import type { ShownKey, SqlEvent } from '../../../systems/sql/events.ts';
import { openDatabase, RecordedConnection } from '../../../systems/sql/recorded-connection.ts';
import { literalsOf, showKey } from '../../../systems/sql/request-events.ts';
import { CREATE_ORDERS, insertStatements, orderRows } from '../../../systems/sql/shop.ts';
import { storedEntries } from '../../../systems/sql/stored.ts';

/** The columns that can be indexed. Each index is named `by_` and then its column. */
export const INDEXED_COLUMNS: readonly string[] = ['customer_id', 'status'];
export const ORDERS = orderRows({ customers: 3, orders: 6 });
export const ORDERS_AT_START = 3;
/** The part of an unsynced record that survives. With two indexes, it includes the row itself. */
const SURVIVING_SHARE = 0.7;

export type RowsAction =
  | { readonly do: 'create'; readonly indexCount: number }
  | { readonly do: 'insert' }
  /** An INSERT that loses power between the append of its log record and the sync. */
  | { readonly do: 'interrupt' }
  | { readonly do: 'restart' }
  | Cut;

/** A row or an index entry. */
export interface StoredKey extends ShownKey {
  /** The indexed column, or undefined for a row. */
  readonly column: string | undefined;
  /** A row's other columns. */
  readonly stored: readonly string[];
}

export type RowsEvent =
  | { readonly type: 'shop.create'; readonly indexCount: number; readonly keys: StoredKey[] }
  | { readonly type: 'shop.key'; readonly key: StoredKey }
  | { readonly type: 'shop.recover'; readonly keys: StoredKey[] }
  | Extract<SqlEvent, { type: 'sql.statement' | 'sql.result' }>
  | Extract<EngineEvent, { type: 'file.append' | 'file.durable' | 'power.cut' | 'power.file' }>;

export class RowsWorld {
  readonly #trace: (event: RowsEvent) => void;
  #disk: FaultyFiles;
  #store: Store | undefined;
  #columns: readonly string[] = [];
  /** The log's events are recorded only during an INSERT. */
  #isInserting = false;
  #cutsBeforeSync = false;
  /** While a record awaits its sync, the offset in the log at which a power cut tears it. */
  #tearOffset: number | undefined;

  constructor({ seed, trace }: Context<RowsEvent>) {
    this.#trace = trace;
    this.#disk = new FaultyFiles({ random: new Random(seed), trace: this.#onEngineEvent });
  }

  apply(action: RowsAction): void {
    if (action.do === 'create') this.#create(action.indexCount);
    else if (action.do === 'insert') this.#insert();
    else if (action.do === 'interrupt') this.#interrupt();
    else if (action.do === 'restart') this.#restart();
  }

  cutPower(): void {
    this.#store = undefined;
    this.#isInserting = false;
    this.#cutsBeforeSync = false;
    this.#disk.powerCut();
  }

  #create(indexCount: number): void {
    this.#columns = INDEXED_COLUMNS.slice(0, indexCount);
    const statements = [
      CREATE_ORDERS,
      // The newest index is written first, so this logs the entries from left to right.
      ...this.#columns.map((name) => `CREATE INDEX by_${name} ON orders (${name})`).reverse(),
      ...insertStatements('orders', ORDERS.slice(0, ORDERS_AT_START)),
    ];
    const store = openDatabase(statements, this.#open());
    this.#trace({ type: 'shop.create', indexCount, keys: this.#keysIn(store) });
  }

  #insert(): void {
    const store = this.#store;
    const order = store && ORDERS[storedEntries(store, 'orders').length];
    if (store === undefined || order === undefined) return;
    const [statement] = insertStatements('orders', [order]) as [string];
    this.#isInserting = true;
    const outcome = new RecordedConnection(store, this.#onSqlEvent).run(statement);
    this.#isInserting = false;
    if (outcome.type === 'sql.error') throw new Error(outcome.message);
  }

  #interrupt(): void {
    this.#cutsBeforeSync = true;
    try {
      this.#insert();
    } catch (error) {
      if (!(error instanceof FerrisError && error.code === 'FERRIS_POWER_CUT')) throw error;
    }
    this.#cutsBeforeSync = false;
  }

  #restart(): void {
    if (this.#store !== undefined) return;
    const tearOffset = this.#tearOffset ?? 0;
    this.#disk = this.#disk.restart({
      policy: {
        sector: () => 'torn',
        torn: (_file, offset, size) => [0, Math.min(Math.max(tearOffset - offset, 0), size)],
      },
    });
    this.#tearOffset = undefined;
    this.#trace({ type: 'shop.recover', keys: this.#keysIn(this.#open()) });
  }

  #open(): Store {
    this.#store = Store.open({ files: tracedFiles(this.#disk, this.#onEngineEvent) });
    return this.#store;
  }

  #keysIn(store: Store): StoredKey[] {
    return [undefined, ...this.#columns].flatMap((column) =>
      storedEntries(store, 'orders', column && `by_${column}`).map(([key, value]) => ({
        ...showKey(key),
        column,
        stored: literalsOf(value),
      })),
    );
  }

  readonly #onSqlEvent = (event: SqlEvent): void => {
    if (event.type === 'sql.statement' || event.type === 'sql.result') this.#trace(event);
    if (event.type !== 'sql.write') return;
    for (const { source, key, stored } of event.writes) {
      const column = source.index?.replace('by_', '');
      this.#trace({ type: 'shop.key', key: { ...key, column, stored } });
    }
  };

  readonly #onEngineEvent = (event: EngineEvent): void => {
    if (event.type === 'power.cut') this.#trace(event);
    if (!('file' in event) || fileKind(String(event.file), new Uint8Array()) !== 'wal') return;
    // The first write after a restart starts a new log, whose file header is not a record.
    if (event.type === 'file.append' && this.#isInserting && event.offset > 0) {
      this.#tearOffset = event.offset + Math.floor(SURVIVING_SHARE * event.bytes.length);
      this.#trace(event);
      if (this.#cutsBeforeSync) this.cutPower();
    }
    if (this.#tearOffset === undefined) return;
    if (event.type === 'file.durable') {
      this.#tearOffset = undefined;
      this.#trace(event);
    }
    if (event.type === 'power.file' && event.sectors.length > 0) this.#trace(event);
  };
}
