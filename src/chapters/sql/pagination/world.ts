// The world of the pagination figure: two clients page through the same list of orders, newest
// first. One skips rows with OFFSET, and the other continues after the last ID that it received.

import type { Store } from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  type KeyRange,
  keysRead,
  type ReadEvent,
  rangesIn,
  readsIn,
  type ShownKey,
} from '../../../kit/worlds/sql/events.ts';
import {
  openDatabase,
  RecordedConnection,
  storedKeys,
} from '../../../kit/worlds/sql/recorded-connection.ts';
import { CREATE_ORDERS, insertStatements, orderRows } from '../../../kit/worlds/sql/shop.ts';

const PAGE_ROWS = 3;
export const PAGES_MAX = 5;
export const ORDERS = orderRows({ customers: 4, orders: 18 });
export const ORDERS_AT_START = PAGE_ROWS * PAGES_MAX;
export const LARGE_SIZES = [300, 3000];

export const METHODS = ['offset', 'cursor'] as const;
export type Method = (typeof METHODS)[number];

export type PaginationAction =
  /** `next` follows the last page with the first. `shift` inserts an order before the next page. */
  | { readonly do: 'next' | 'insert' | 'shift' }
  /** Fetches the last page of a larger table. */
  | { readonly do: 'last'; readonly orders: number };

export interface PageEvent {
  readonly type: 'shop.page';
  readonly method: Method;
  /** Starts at 1. */
  readonly number: number;
  readonly statement: string;
  /** The part of the statement that selects the page. */
  readonly clause: string;
  readonly ranges: readonly KeyRange[];
  readonly keyCount: number;
  readonly ids: readonly string[];
}

export type PaginationEvent =
  | { readonly type: 'shop.create' | 'shop.insert'; readonly keys: readonly ShownKey[] }
  | PageEvent;

export class PaginationWorld {
  readonly #trace: (event: PaginationEvent) => void;
  #store: Store;
  #pageNumber = 0;
  /** The last ID that the cursor's client received. */
  #lastId = '';

  constructor({ trace }: Context<PaginationEvent>) {
    this.#trace = trace;
    this.#store = this.#create(ORDERS_AT_START);
  }

  apply(action: PaginationAction): void {
    if (action.do === 'last') this.#last(action.orders);
    if (action.do === 'insert' || action.do === 'shift') this.#insert();
    if (action.do === 'next' || action.do === 'shift') this.#next();
  }

  #create(orders: number): Store {
    const inserts = insertStatements('orders', orderRows({ customers: 4, orders }));
    const store = openDatabase([CREATE_ORDERS, ...inserts]);
    this.#trace({ type: 'shop.create', keys: storedKeys(store, 'orders') });
    return store;
  }

  #insert(): void {
    const order = ORDERS[storedKeys(this.#store, 'orders').length];
    if (order === undefined) return;
    openDatabase(insertStatements('orders', [order]), this.#store);
    this.#trace({ type: 'shop.insert', keys: storedKeys(this.#store, 'orders') });
  }

  #next(): void {
    if (this.#pageNumber > PAGES_MAX) this.#store = this.#create(ORDERS_AT_START);
    this.#fetchPage(this.#pageNumber < PAGES_MAX ? this.#pageNumber + 1 : 1);
  }

  #last(orders: number): void {
    this.#store = this.#create(orders);
    // The previous page would have ended with this order.
    this.#lastId = String(PAGE_ROWS + 1);
    this.#fetchPage(orders / PAGE_ROWS);
  }

  #fetchPage(number: number): void {
    this.#pageNumber = number;
    const newest = `ORDER BY id DESC LIMIT ${PAGE_ROWS}`;
    const offset = `OFFSET ${(number - 1) * PAGE_ROWS}`;
    this.#fetch('offset', `SELECT * FROM orders\n${newest} ${offset}`, offset);
    const where = number === 1 ? '' : `WHERE id < ${this.#lastId}`;
    const ids = this.#fetch('cursor', `SELECT * FROM orders ${where}\n${newest}`, where);
    this.#lastId = ids.at(-1) ?? '';
  }

  /** Runs the query for one page, and returns its IDs. */
  #fetch(method: Method, statement: string, clause: string): string[] {
    const reads: ReadEvent[] = [];
    const connection = new RecordedConnection(this.#store, (event) => {
      if (event.type === 'sql.read') reads.push(event);
    });
    const outcome = connection.run(statement);
    if (outcome.type === 'sql.error') throw new Error(outcome.message);
    const ids = outcome.rows.map(([id]) => id as string);
    this.#trace({
      type: 'shop.page',
      method,
      number: this.#pageNumber,
      statement,
      clause,
      ranges: rangesIn(reads, 'orders'),
      keyCount: keysRead(readsIn(reads, 'orders')),
      ids,
    });
    return ids;
  }
}
