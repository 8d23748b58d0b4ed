// Three ways for an application to list the latest orders with their customers' names.

import type { QueryResult } from './shop-cluster.ts';

type Query = (text: string) => QueryResult['rows'];

interface Method {
  readonly label: string;
  /** An abbreviation of the statements, for the figure. */
  readonly outline: string;
  /** Returns the ID of each order and the name of its customer. */
  fetchOrders(query: Query, count: number): QueryResult['rows'];
}

export const METHOD_NAMES = ['loop', 'batch', 'join'] as const;
export type MethodName = (typeof METHOD_NAMES)[number];

const latest = (count: number) =>
  `SELECT id, customer_id FROM orders ORDER BY id DESC LIMIT ${count}`;

export const METHODS: Readonly<Record<MethodName, Method>> = {
  loop: {
    label: 'Loop',
    outline: 'SELECT … orders; for each: SELECT … customers WHERE id = ?',
    fetchOrders: (query, count) =>
      query(latest(count)).map(([id = null, customerId]) => {
        const [customer] = query(`SELECT name FROM customers WHERE id = ${customerId}`);
        return [id, customer?.[0] ?? null];
      }),
  },
  batch: {
    label: 'Batch',
    outline: 'SELECT … orders; once: SELECT … customers WHERE id IN (…)',
    fetchOrders(query, count) {
      const orders = query(latest(count));
      const ids = orders.map(([, customerId]) => customerId).join(', ');
      const customers = query(`SELECT id, name FROM customers WHERE id IN (${ids})`);
      const names = new Map(customers.map(([id, name]) => [id, name]));
      return orders.map(([id = null, customerId]) => [id, names.get(customerId) ?? null]);
    },
  },
  join: {
    label: 'Join',
    outline: 'SELECT … orders JOIN customers',
    fetchOrders: (query, count) =>
      query(
        'SELECT o.id, c.name FROM orders o JOIN customers c ON c.id = o.customer_id ' +
          `ORDER BY o.id DESC LIMIT ${count}`,
      ),
  },
};
