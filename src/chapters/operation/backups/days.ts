// The statements of one morning in a shop, for the opening figure and for the exercise.

export interface Order {
  readonly id: number;
  readonly status: string;
}

/** A statement and the time of day at which it runs. */
export type Timed = readonly [time: string, text: string];

export interface Day {
  /** The orders in the backup. */
  readonly orders: readonly Order[];
  readonly before: readonly Timed[];
  readonly mistake: Timed;
  readonly after: readonly Timed[];
}

export const CREATE_ORDERS = 'CREATE TABLE orders (id INTEGER PRIMARY KEY, status TEXT NOT NULL)';
export const BACKUP_TIME = '02:00';
export const REPAIR_TIME = '11:00';

export const valuesOf = (orders: readonly Order[]): string =>
  orders.map(({ id, status }) => `(${id}, '${status}')`).join(', ');

const paid = (id: number): Order => ({ id, status: 'paid' });
export const insert = (...orders: Order[]): string =>
  `INSERT INTO orders VALUES ${valuesOf(orders)}`;

export const PLAIN_DAY: Day = {
  orders: [1, 2, 3].map(paid),
  before: [
    ['08:10', insert(paid(4))],
    ['09:25', insert(paid(5))],
    ['09:50', insert(paid(6))],
  ],
  mistake: ['10:00', 'DELETE FROM orders'],
  after: [
    ['10:05', insert(paid(7))],
    ['10:20', insert(paid(8))],
  ],
};

/** Valid updates and deletes surround the mistake, so no simple rule selects the rows to copy. */
export const BUSY_DAY: Day = {
  orders: [paid(1), ...[2, 3, 4].map((id) => ({ id, status: 'new' }))],
  before: [
    ['08:10', insert(paid(5))],
    ['09:25', "UPDATE orders SET status = 'paid' WHERE id = 3"],
  ],
  mistake: ['09:40', "DELETE FROM orders WHERE status = 'paid'"],
  after: [
    ['09:55', "UPDATE orders SET status = 'paid' WHERE id = 4"],
    ['10:10', 'DELETE FROM orders WHERE id = 2'],
    ['10:30', insert({ id: 6, status: 'new' })],
  ],
};
