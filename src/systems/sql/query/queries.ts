// The tables and the queries of the query figures. They have their own small shop, because they need
// a customer without orders, a number to sum in each table, and a largest order that comes last.

import type { JoinMethod } from '../../../../engine/sql/query/observer.ts';
import { insertStatements } from '../shop.ts';

export const TABLES = {
  orders: {
    columns: ['id', 'customer_id', 'total'],
    rows: [
      [11, 2, 54],
      [12, 1, 34],
      [13, 3, 40],
      [14, 2, 57],
      [15, 1, 95],
      [16, 3, 28],
      [17, 2, 26],
      [18, 1, 98],
    ],
  },
  customers: {
    columns: ['id', 'name', 'credit'],
    rows: [
      [1, 'Ann', 100],
      [2, 'Bob', 200],
      [3, 'Cy', 300],
      [4, 'Dee', 400],
    ],
  },
} as const;

export type TableName = keyof typeof TABLES;

export const SETUP = [
  'CREATE TABLE orders (id INTEGER PRIMARY KEY, customer_id INTEGER, total INTEGER)',
  'CREATE TABLE customers (id INTEGER PRIMARY KEY, name TEXT, credit INTEGER)',
  ...insertStatements('orders', TABLES.orders.rows),
  ...insertStatements('customers', TABLES.customers.rows),
];

const ORDERS = 'SELECT id, total FROM orders';
const JOIN = 'FROM orders o\nJOIN customers c ON c.id = customer_id';

interface Query {
  readonly text: string;
  readonly joinMethod?: JoinMethod;
}

const queries = {
  filter: { text: `${ORDERS}\nWHERE total > 50` },
  limit: { text: `${ORDERS}\nWHERE total > 50 LIMIT 2` },
  sort: { text: `${ORDERS}\nORDER BY total DESC` },
  top: { text: `${ORDERS}\nORDER BY total DESC LIMIT 2` },
  group: { text: 'SELECT customer_id, sum(total) FROM orders\nGROUP BY customer_id' },
  loop: { text: `SELECT o.id, name ${JOIN}`, joinMethod: 'loop' },
  hash: { text: `SELECT o.id, name ${JOIN}`, joinMethod: 'hash' },
  lookup: { text: `SELECT o.id, name ${JOIN}`, joinMethod: 'lookup' },
  credits: { text: `SELECT name, sum(credit) ${JOIN} GROUP BY name`, joinMethod: 'lookup' },
  totals: { text: `SELECT name, sum(total) ${JOIN} GROUP BY name`, joinMethod: 'lookup' },
} as const;

export type QueryName = keyof typeof queries;
export const QUERIES: Readonly<Record<QueryName, Query>> = queries;

export const customerOf = (id: number) => TABLES.customers.rows.find((row) => row[0] === id)!;
