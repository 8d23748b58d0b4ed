// One customer's orders, found with and without an index. A request of the SQL layer covers many
// keys, so this world reports each key separately.

import type { Store } from '../../../../kit/engine.ts';
import type { Context } from '../../../../kit/play/scenario.ts';
import { idOf, isData, type SqlEvent } from '../../../../systems/sql/events.ts';
import { openDatabase, RecordedConnection } from '../../../../systems/sql/recorded-connection.ts';
import { shopStatements } from '../../../../systems/sql/shop.ts';
import { storedKeys } from '../../../../systems/sql/stored.ts';

export const SIZE = { customers: 30, orders: 120 };
export const FIRST_CUSTOMER = 14;
/** Has no factor in common with the number of customers, so every customer gets a turn. */
const CUSTOMER_STRIDE = 11;
const INDEX = 'by_customer';

export type ScatteredAction =
  | { readonly do: 'query' | 'index' | 'next' }
  | { readonly do: 'choose'; readonly customer: number };

/** An `id` is that of an order. */
export type ScatteredEvent =
  | { readonly type: 'orders.query'; readonly customer: number }
  /** `position` is the entry's place in the finished index. */
  | { readonly type: 'orders.entry'; readonly id: number; readonly position: number }
  | { readonly type: 'orders.read'; readonly id: number; readonly source: 'table' | 'index' }
  | { readonly type: 'orders.result'; readonly rowCount: number };

export const conditionOf = (customer: number): string => `customer_id = ${customer}`;
export const queryOf = (customer: number): string =>
  `SELECT * FROM orders WHERE ${conditionOf(customer)}`;

export class ScatteredWorld {
  readonly #store: Store = openDatabase(shopStatements(SIZE));
  readonly #trace: (event: ScatteredEvent) => void;
  #customer = FIRST_CUSTOMER;

  constructor({ trace }: Context<ScatteredEvent>) {
    this.#trace = trace;
  }

  /** Every action ends by running the query. */
  apply(action: ScatteredAction): void {
    if (action.do === 'next')
      this.#customer = ((this.#customer + CUSTOMER_STRIDE - 1) % SIZE.customers) + 1;
    if (action.do === 'choose') this.#customer = action.customer;
    if (action.do === 'index') this.#createIndex();
    this.#trace({ type: 'orders.query', customer: this.#customer });
    new RecordedConnection(this.#store, (event) => this.#report(event)).run(
      queryOf(this.#customer),
    );
  }

  #createIndex(): void {
    if (storedKeys(this.#store, 'orders', INDEX).length > 0) return;
    openDatabase([`CREATE INDEX ${INDEX} ON orders (customer_id)`], this.#store);
    const entries = storedKeys(this.#store, 'orders', INDEX).map(idOf);
    for (const id of storedKeys(this.#store, 'orders').map(idOf))
      this.#trace({ type: 'orders.entry', id, position: entries.indexOf(id) });
  }

  #report(event: SqlEvent): void {
    if (event.type === 'sql.error') throw new Error(event.message);
    if (event.type === 'sql.result')
      this.#trace({ type: 'orders.result', rowCount: event.rowCount });
    if (event.type !== 'sql.read' || !isData(event)) return;
    const source = event.source.kind === 'index' ? 'index' : 'table';
    for (const key of event.keys) this.#trace({ type: 'orders.read', id: idOf(key), source });
  }
}
