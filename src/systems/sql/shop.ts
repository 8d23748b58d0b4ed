// The sample shop that every SQL figure uses: customers and their orders, at any size.
//
//     customers (id, name, city)  <──  orders (id, customer_id, status, day, total)
//
// The rows depend only on the size. The statements are standard SQL with literal values, so they
// also load into the simulated cluster, SQLite and PostgreSQL.

import { Random } from '../../kit/engine.ts';
import { listText } from '../../kit/text/format.ts';

export interface ShopSize {
  readonly customers: number;
  readonly orders: number;
}

export type Customer = readonly [id: number, name: string, city: string];
export type Order = readonly [
  id: number,
  customerId: number,
  status: string,
  day: number,
  total: number,
];

export const CREATE_CUSTOMERS =
  'CREATE TABLE customers (id INTEGER PRIMARY KEY, name TEXT NOT NULL, city TEXT NOT NULL)';

/** Has no foreign key and no index, so that each chapter adds only what it is about. */
export const CREATE_ORDERS =
  'CREATE TABLE orders (id INTEGER PRIMARY KEY, customer_id INTEGER NOT NULL, ' +
  'status TEXT NOT NULL, day INTEGER NOT NULL, total INTEGER NOT NULL)';

const NAMES = ['Ann', 'Bob', 'Cy', 'Dee', 'Eve', 'Fay', 'Gus', 'Hal', 'Ivy', 'Jo', 'Kim', 'Lee'];
const CITIES = ['Austin', 'Berlin', 'Lagos', 'Lima', 'Osaka'];
/** Repeated values make half of the orders `sent`. */
const STATUSES = ['new', 'paid', 'paid', 'sent', 'sent', 'sent'];

/** Several orders share a day, so sorting by day has ties. */
const ORDERS_PER_DAY = 3;
const ROWS_PER_INSERT = 200;

/** Returns customers 1 to `count`. Names are unique: Ann, Bob, ..., Ann 2, Bob 2, ... */
export function customerRows(count: number): Customer[] {
  const random = new Random(1);
  return Array.from({ length: count }, (_, index) => {
    const name = NAMES[index % NAMES.length] as string;
    const round = Math.floor(index / NAMES.length);
    return [index + 1, round === 0 ? name : `${name} ${round + 1}`, random.pick(CITIES)];
  });
}

/**
 * Returns orders 1 to `size.orders`, oldest first. Each run of `size.customers` orders has one
 * order from every customer, in random order, so all customers have about as many orders.
 */
export function orderRows(size: ShopSize): Order[] {
  const random = new Random(2);
  const waiting: number[] = [];
  return Array.from({ length: size.orders }, (_, index) => {
    if (waiting.length === 0) for (let id = 1; id <= size.customers; id++) waiting.push(id);
    const [customerId] = waiting.splice(random.below(waiting.length), 1) as [number];
    const day = Math.floor(index / ORDERS_PER_DAY) + 1;
    return [index + 1, customerId, random.pick(STATUSES), day, 5 + random.below(95)];
  });
}

/** Returns INSERT statements for the rows, each small enough for one transaction. */
export function insertStatements(
  table: string,
  rows: readonly (readonly (string | number)[])[],
): string[] {
  const statements: string[] = [];
  for (let first = 0; first < rows.length; first += ROWS_PER_INSERT) {
    const tuples = rows
      .slice(first, first + ROWS_PER_INSERT)
      .map((row) => `(${row.map(literal).join(', ')})`);
    statements.push(`INSERT INTO ${table} VALUES ${tuples.join(', ')}`);
  }
  return statements;
}

/**
 * Returns the statements that create and fill both tables.
 * @param indexes CREATE INDEX statements, which run while the tables are still empty
 */
export function shopStatements(size: ShopSize, indexes: readonly string[] = []): string[] {
  return [
    CREATE_CUSTOMERS,
    CREATE_ORDERS,
    ...indexes,
    ...insertStatements('customers', customerRows(size.customers)),
    ...insertStatements('orders', orderRows(size)),
  ];
}

/** No sample text contains a quote, so none needs escaping. */
function literal(value: string | number): string {
  return typeof value === 'string' ? `'${value}'` : String(value);
}

/** Names orders by their IDs, as in "orders 2, 5 and 9". */
export function ordersText(ids: readonly (number | string)[]): string {
  return `${ids.length > 1 ? 'orders' : 'order'} ${listText(ids)}`;
}
