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

export const PAGE_ROWS = 3;
export const PAGES_MAX = 5;
export const ORDERS = orderRows({ customers: 4, orders: 18 });
const ORDERS_AT_START = PAGE_ROWS * PAGES_MAX;

export const METHODS = ['offset', 'cursor'] as const;
export type Method = (typeof METHODS)[number];

/** `next` follows the last page with the first. */
export interface PaginationAction {
  readonly do: 'next' | 'insert';
}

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
  readonly #store: Store;
  #pageNumber = 0;
  /** The last ID that the cursor's client received. */
  #lastId = '';

  constructor({ trace }: Context<PaginationEvent>) {
    this.#trace = trace;
    const inserts = insertStatements('orders', ORDERS.slice(0, ORDERS_AT_START));
    this.#store = openDatabase([CREATE_ORDERS, ...inserts]);
    trace({ type: 'shop.create', keys: storedKeys(this.#store, 'orders') });
  }

  insert(): void {
    const order = ORDERS[storedKeys(this.#store, 'orders').length];
    if (order === undefined) return;
    openDatabase(insertStatements('orders', [order]), this.#store);
    this.#trace({ type: 'shop.insert', keys: storedKeys(this.#store, 'orders') });
  }

  next(): void {
    this.#pageNumber = (this.#pageNumber % PAGES_MAX) + 1;
    const newest = `ORDER BY id DESC LIMIT ${PAGE_ROWS}`;
    const offset = `OFFSET ${(this.#pageNumber - 1) * PAGE_ROWS}`;
    this.#fetch('offset', `SELECT * FROM orders\n${newest} ${offset}`, offset);
    const where = this.#pageNumber === 1 ? '' : `WHERE id < ${this.#lastId}`;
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
