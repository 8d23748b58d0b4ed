// The world of the pagination figure: two clients page through the same list of orders, newest
// first. One skips rows with OFFSET, and the other continues after the last ID that it received.

import type { Context } from '../../../kit/play/scenario.ts';
import {
  idOf,
  type KeyRange,
  keysRead,
  rangesIn,
  type ShownKey,
} from '../../../systems/sql/events.ts';
import { CREATE_ORDERS, insertStatements, orderRows } from '../../../systems/sql/shop.ts';
import { storedKeys } from '../../../systems/sql/stored.ts';
import { Trial } from '../../../systems/sql/trial.ts';

export const PAGE_ROWS = 3;
export const PAGES_MAX = 5;
export const ORDERS_MAX = 18;
const ORDERS = orderRows({ customers: 4, orders: ORDERS_MAX });
const ORDERS_AT_START = PAGE_ROWS * PAGES_MAX;
export const LARGE_SIZES = [300, 3000];
/** An order on the first page. */
export const DELETED_ID = 14;

export const METHODS = ['offset', 'cursor'] as const;
export type Method = (typeof METHODS)[number];

export type PaginationAction =
  /** `next` follows the last page with the first. `shift` inserts an order before the next page. */
  | { readonly do: 'next' | 'insert' | 'shift' }
  /** Deletes an order before the next page. */
  | { readonly do: 'delete' }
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
  | {
      readonly type: 'shop.create' | 'shop.insert' | 'shop.delete';
      readonly keys: readonly ShownKey[];
    }
  | PageEvent;

/** Returns the order that an insert adds, or undefined if the figure is full. */
export const nextOrder = (keys: readonly ShownKey[]) => ORDERS[Math.max(0, ...keys.map(idOf))];

export class PaginationWorld {
  readonly #trace: (event: PaginationEvent) => void;
  #database: Trial;
  #pageNumber = 0;
  /** The last ID that the cursor's client received. */
  #lastId = '';

  constructor({ trace }: Context<PaginationEvent>) {
    this.#trace = trace;
    this.#database = this.#create(ORDERS_AT_START);
  }

  apply(action: PaginationAction): void {
    if (action.do === 'last') this.#last(action.orders);
    if (action.do === 'insert' || action.do === 'shift') this.#insert();
    if (action.do === 'delete')
      this.#write('shop.delete', `DELETE FROM orders WHERE id = ${DELETED_ID}`);
    if (action.do !== 'last' && action.do !== 'insert') this.#next();
  }

  #create(orders: number): Trial {
    const inserts = insertStatements('orders', orderRows({ customers: 4, orders }));
    const database = new Trial([CREATE_ORDERS, ...inserts]);
    this.#trace({ type: 'shop.create', keys: storedKeys(database.store, 'orders') });
    return database;
  }

  #insert(): void {
    const order = nextOrder(storedKeys(this.#database.store, 'orders'));
    if (order) this.#write('shop.insert', insertStatements('orders', [order]).join());
  }

  #write(type: 'shop.insert' | 'shop.delete', statement: string): void {
    this.#database.query(statement);
    this.#trace({ type, keys: storedKeys(this.#database.store, 'orders') });
  }

  #next(): void {
    if (this.#pageNumber > PAGES_MAX) this.#database = this.#create(ORDERS_AT_START);
    this.#fetchPage(this.#pageNumber < PAGES_MAX ? this.#pageNumber + 1 : 1);
  }

  #last(orders: number): void {
    this.#database = this.#create(orders);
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
    const { result, reads } = this.#database.query(statement);
    const ids = result.rows.map(([id]) => id as string);
    this.#trace({
      type: 'shop.page',
      method,
      number: this.#pageNumber,
      statement,
      clause,
      ranges: rangesIn(reads, 'orders'),
      keyCount: keysRead(reads),
      ids,
    });
    return ids;
  }
}
