// Measures, at build time, the numbers that the rows chapter quotes.

import { CREATE_ORDERS, insertStatements } from '../../../kit/worlds/sql/shop.ts';
import { Trial } from '../../../kit/worlds/sql/trial.ts';
import { INDEXED_COLUMNS, ORDERS } from './world.ts';

const STATEMENTS = [
  "INSERT INTO orders VALUES (7, 2, 'new', 3, 40)",
  'UPDATE orders SET total = 45 WHERE id = 7',
  "UPDATE orders SET status = 'paid' WHERE id = 7",
  'DELETE FROM orders WHERE id = 7',
];

/** Returns the number of keys that each statement writes, without indexes and with both. */
export function writeCounts(): { statement: string; plain: number; indexed: number }[] {
  const plain = countWrites([]);
  const indexed = countWrites(INDEXED_COLUMNS);
  return STATEMENTS.map((statement, position) => ({
    statement,
    plain: plain[position] as number,
    indexed: indexed[position] as number,
  }));
}

function countWrites(columns: readonly string[]): number[] {
  const indexes = columns.map((column) => `CREATE INDEX by_${column} ON orders (${column})`);
  const trial = new Trial([CREATE_ORDERS, ...indexes, ...insertStatements('orders', ORDERS)]);
  const counts = STATEMENTS.map((statement) => trial.run(statement).writes.length);
  trial.store.close();
  return counts;
}
