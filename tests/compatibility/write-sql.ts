// Freezes a release's SQL tables; write.ts calls it.
//
//     sql.export    the keys and values of a database that holds the tables below
//     sql.json      queries and their results, and statements that a constraint rejects

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { importFrom } from './checkout.ts';
import { plainJson } from './plain-json.ts';

const SCRIPT = `
  CREATE TABLE dropped (id INTEGER PRIMARY KEY);
  INSERT INTO dropped VALUES (1);
  DROP TABLE dropped;
  CREATE TABLE customers (
    id INTEGER PRIMARY KEY,
    email TEXT UNIQUE,
    name TEXT NOT NULL DEFAULT 'unknown',
    referrer INTEGER REFERENCES customers (id));
  CREATE TABLE orders (
    customer INTEGER REFERENCES customers (id),
    day TEXT,
    total REAL CHECK (total >= 0),
    receipt BLOB,
    serial INTEGER,
    PRIMARY KEY (customer, day));
  CREATE INDEX orders_by_total ON orders (total DESC, day);
  CREATE TABLE notes (text TEXT);
  INSERT INTO customers (email, name) VALUES ('ann@example.com', 'Ann'), (NULL, 'Zoë');
  INSERT INTO customers (referrer) VALUES (1);
  INSERT INTO orders VALUES
    (1, '2026-01-01', 9.5, x'00ff00', 9223372036854775807),
    (1, '2026-01-02', 0, x'', -9223372036854775807),
    (2, '2026-01-01', NULL, NULL, 0),
    (2, '2026-01-03', 20, NULL, NULL),
    (3, '2026-01-04', 1e100, NULL, 7);
  INSERT INTO notes VALUES ('twice'), ('twice'), ('');
  CREATE UNIQUE INDEX orders_by_serial ON orders (serial);
  ALTER TABLE orders ADD COLUMN status TEXT NOT NULL DEFAULT 'open';
  UPDATE orders SET total = 21, status = 'paid' WHERE total = 20;
  DELETE FROM orders WHERE customer = 3`;

/** Each query, and the index that it must use. */
const QUERIES: readonly (readonly [text: string, index?: string])[] = [
  ['SELECT * FROM customers ORDER BY id'],
  ['SELECT * FROM orders ORDER BY customer, day'],
  ['SELECT * FROM notes ORDER BY text'],
  ["SELECT id FROM customers WHERE email = 'ann@example.com'", 'email'],
  ['SELECT * FROM orders WHERE total > 1 ORDER BY total DESC', 'orders_by_total'],
  ['SELECT day FROM orders WHERE serial = 9223372036854775807', 'orders_by_serial'],
];

const VIOLATIONS = [
  'INSERT INTO customers (id) VALUES (1)',
  "INSERT INTO customers (email) VALUES ('ann@example.com')",
  'INSERT INTO customers (name) VALUES (NULL)',
  'INSERT INTO customers (referrer) VALUES (99)',
  'DELETE FROM customers WHERE id = 2',
  "INSERT INTO orders (customer, day) VALUES (1, '2026-01-01')",
  "INSERT INTO orders (customer, day) VALUES (99, '2026-02-01')",
  'UPDATE orders SET total = -1',
  'UPDATE orders SET serial = 0 WHERE serial IS NULL',
  'UPDATE orders SET status = NULL',
];

export async function writeSql(checkout: string, target: string): Promise<void> {
  const { open, memoryFiles }: typeof import('../../engine/index.ts') = await importFrom(
    checkout,
    'engine/index.ts',
  );
  const { sqlDatabase }: typeof import('../../engine/sql/index.ts') = await importFrom(
    checkout,
    'engine/sql/index.ts',
  );
  const db = await open({ files: memoryFiles() });
  const sql = sqlDatabase(db);
  await sql.exec(SCRIPT);
  writeFileSync(join(target, 'sql.export'), await new Response(db.export()).bytes());
  const queries = [];
  for (const [text, index] of QUERIES)
    queries.push({ text, index, rows: (await sql.query(text)).rows });
  const violations = [];
  for (const text of VIOLATIONS)
    violations.push({ text, code: await sql.query(text).catch(({ code }) => code) });
  await db.close();
  const json = JSON.stringify(plainJson({ queries, violations }), null, 1);
  writeFileSync(join(target, 'sql.json'), `${json}\n`);
}
