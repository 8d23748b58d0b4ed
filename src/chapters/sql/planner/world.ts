// One query that either of two indexes can serve, on a table whose contents change after ANALYZE.

import type { PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { keysRead, readsIn } from '../../../systems/sql/events.ts';
import { openDatabase, planOf } from '../../../systems/sql/recorded-connection.ts';
import {
  CREATE_ORDERS,
  insertStatements,
  type Order,
  orderRows,
} from '../../../systems/sql/shop.ts';
import { Trial } from '../../../systems/sql/trial.ts';

export const CUSTOMER = 14;
export const IMPORTED = 1000;
const SIZE = { customers: 30, orders: 150 };
const ORDERS_PER_BATCH = 50;

/** The condition of the query that each index serves. */
export const CONDITIONS = { by_customer: `customer_id = ${CUSTOMER}`, by_status: "status = 'new'" };
export type IndexName = keyof typeof CONDITIONS;
export const INDEXES = Object.keys(CONDITIONS) as IndexName[];
export const QUERY = `SELECT * FROM orders WHERE ${Object.values(CONDITIONS).join(' AND ')}`;

/** The number of entries of each index that match its condition. */
export type Counts = Readonly<Record<IndexName, number>>;

export type StaleAction = { readonly do: 'query' | 'import' | 'analyze' };

export type StaleEvent =
  | { readonly type: 'orders.insert'; readonly actual: Counts }
  | { readonly type: 'orders.analyze'; readonly estimated: Counts }
  | { readonly type: 'orders.plan'; readonly index: IndexName }
  /** The counts are those of one request. */
  | { readonly type: 'orders.read'; readonly entries: number; readonly keys: number };

/** Returns orders that have all been sent, except for the customer's latest one. */
function firstOrders(): Order[] {
  const orders = orderRows(SIZE);
  const latest = orders.findLast(([, customer]) => customer === CUSTOMER);
  return orders.map((order) => {
    const [id, customer, , day, total] = order;
    return [id, customer, order === latest ? 'new' : 'sent', day, total];
  });
}

/** Returns new orders of other customers, so the result of the query does not change. */
function importedOrders(): Order[] {
  return orderRows({ customers: 200, orders: IMPORTED }).map(([id, customer, , day, total]) => [
    SIZE.orders + id,
    SIZE.customers + customer,
    'new',
    day,
    total,
  ]);
}

export class StaleWorld {
  readonly #database = new Trial([
    CREATE_ORDERS,
    'CREATE INDEX by_customer ON orders (customer_id)',
    'CREATE INDEX by_status ON orders (status)',
  ]);
  readonly #trace: (event: StaleEvent) => void;
  readonly #actual = { by_customer: 0, by_status: 0 };
  #hasImported = false;

  constructor({ trace }: Pick<Context<StaleEvent>, 'trace'>) {
    this.#trace = trace;
    this.#insert(firstOrders());
    this.#analyze();
  }

  /** Every action ends by running the query. */
  *apply(action: StaleAction): Generator<void> {
    if (action.do === 'import' && !this.#hasImported) {
      this.#hasImported = true;
      const orders = importedOrders();
      while (orders.length > 0) yield this.#insert(orders.splice(0, ORDERS_PER_BATCH));
    }
    if (action.do === 'analyze') yield this.#analyze();
    this.#query();
  }

  /** Returns the output of EXPLAIN ANALYZE for the query. */
  explain(): PlanNode {
    return this.#database.analyze(QUERY);
  }

  #insert(orders: readonly Order[]): void {
    openDatabase(insertStatements('orders', orders), this.#database.store);
    this.#actual.by_customer += orders.filter(([, customer]) => customer === CUSTOMER).length;
    this.#actual.by_status += orders.filter(([, , status]) => status === 'new').length;
    this.#trace({ type: 'orders.insert', actual: { ...this.#actual } });
  }

  /** A plan shows only the index that won, so each condition is explained separately. */
  #analyze(): void {
    this.#database.query('ANALYZE orders');
    const estimate = (index: IndexName): number =>
      planOf(this.#database.store, `SELECT * FROM orders WHERE ${CONDITIONS[index]}`)
        .estimatedRows as number;
    const estimated = { by_customer: estimate('by_customer'), by_status: estimate('by_status') };
    this.#trace({ type: 'orders.analyze', estimated });
  }

  #query(): void {
    const { reads } = this.#database.query(QUERY);
    const index = INDEXES.find((name) => readsIn(reads, 'orders', name).length > 0);
    if (index === undefined) throw new Error('The query used neither index.');
    this.#trace({ type: 'orders.plan', index });
    for (const read of reads) {
      const entries = keysRead(readsIn([read], 'orders', index));
      this.#trace({ type: 'orders.read', entries, keys: read.keyCount });
    }
  }
}
