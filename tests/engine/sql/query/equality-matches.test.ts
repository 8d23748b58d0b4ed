// Joins and correlated subqueries that match rows by equality take linear work without an index.

import { describe, expect, test } from 'vitest';
import { parse } from '../../../../engine/sql/syntax/parse.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { oneIn } from '../../../support/tiers.ts';
import { CountingDatabase } from './best-plan.ts';
import { connect, fill } from './connect.ts';

const ROWS = 300;
const TABLES = `
  CREATE TABLE users (id INTEGER PRIMARY KEY, email TEXT COLLATE NOCASE, boss INT, total INT);
  CREATE TABLE orders (id INTEGER PRIMARY KEY, user_id INT, code TEXT, shop INT, amount INT);
  CREATE INDEX by_shop ON orders (shop);
  CREATE TABLE items (id INTEGER PRIMARY KEY, order_id INT, price INT);
  CREATE VIEW totals AS SELECT user_id, user_id + 0 AS computed, sum(amount) AS amount FROM orders GROUP BY 1;
  ${fill('users', ROWS, "i, iif(i % 2, 'a', 'A') || (i % 281), nullif(i - 1, 0), 0")}
  ${fill('orders', ROWS, "i, nullif(i * 7 % 250, 3), '0' || i, i % 2, i % 13")}
  ${fill('items', ROWS, 'i, i * 11 % 270, i % 17')}`;
const OWN = 'FROM orders o WHERE o.user_id = u.id';
const TEAM = 'FROM users v JOIN orders o ON o.user_id = v.boss WHERE v.id = u.id';
const perUser = (value: string): string => `SELECT id, ${value} FROM users u`;

const QUERIES = [
  ...[
    `EXISTS (SELECT 1 ${OWN})`,
    `NOT EXISTS (SELECT 1 ${OWN} AND amount > 3 AND amount < u.id)`,
    `5 IN (SELECT amount ${OWN})`,
    `(SELECT sum(amount) ${OWN})`,
    `(SELECT id ${OWN} ORDER BY id DESC LIMIT 1)`,
    `(SELECT max(id) ${OWN} AND shop = 1)`,
    `(SELECT count(*) ${OWN} AND shop = u.id % 2)`,
    `(SELECT count(*) ${OWN} AND EXISTS (SELECT 1 FROM items WHERE order_id = o.id AND price < u.id))`,
    `EXISTS (SELECT 1 ${TEAM})`,
    `(SELECT sum(amount) ${TEAM})`,
    `(SELECT max(o.id) ${TEAM})`,
    `(SELECT group_concat(id) FROM (SELECT o.id ${TEAM} ORDER BY o.id DESC))`,
    '(SELECT count(*) FROM orders WHERE user_id IS u.boss)',
    '(SELECT count(*) FROM orders WHERE likely(user_id = u.id))',
    '(SELECT count(*) FROM orders WHERE code = u.id)',
    '(SELECT count(*) FROM orders WHERE (user_id, amount) = (u.id, u.id % 13))',
    '(SELECT count(*) FROM users v WHERE v.email = u.email AND v.id < u.id)',
    '(SELECT count(*) FROM users v WHERE upper(v.email) = upper(u.email))',
    '(SELECT amount FROM totals WHERE user_id = u.id)',
    '(SELECT amount FROM totals WHERE computed = u.id)',
    '(SELECT count(*) FROM (SELECT user_id AS x FROM orders UNION ALL SELECT order_id FROM items) WHERE x = u.id)',
    '(SELECT sum(price) FROM items JOIN orders o ON o.id = order_id WHERE user_id = u.id)',
    '(SELECT count(price) FROM orders o LEFT JOIN items ON o.id = order_id AND price < u.id WHERE o.id = u.id)',
  ].map(perUser),
  `WITH paid AS (SELECT * FROM orders) ${perUser('EXISTS (SELECT 1 FROM paid WHERE user_id = u.id)')}`,
  `WITH RECURSIVE r(id) AS (SELECT 1 UNION ALL SELECT u.id FROM r JOIN users u ON boss = r.id) SELECT * FROM r`,
  'SELECT u.id, o.id FROM users u JOIN orders o ON o.user_id IS u.boss',
  'SELECT u.id, o.id FROM users u FULL JOIN orders o ON o.user_id IS NOT DISTINCT FROM u.boss',
  'SELECT u.id, v.id FROM users u LEFT JOIN users v ON v.email = u.email AND v.id < u.id',
  `UPDATE users AS u SET total = (SELECT sum(amount) ${OWN}) RETURNING id, total`,
  'UPDATE users SET total = 1 FROM users v WHERE v.email = users.email AND v.id < users.id RETURNING id',
  `DELETE FROM users AS u WHERE NOT EXISTS (SELECT 1 ${OWN}) RETURNING id`,
];

const sorted = (rows: unknown[]): string[] => rows.map(String).sort();

describe.for(['', 'ANALYZE'])('after "%s"', (script) => {
  const db = new CountingDatabase(TABLES + script);
  const sqlite = new Sqlite(TABLES);
  const rolledBack = <T>(on: { exec(text: string): void }, run: () => T): T => {
    on.exec('BEGIN');
    const result = run();
    on.exec('ROLLBACK');
    return result;
  };

  test.for(oneIn(4, QUERIES))('%s', (text) => {
    const { rows, keys } = rolledBack(db.connection, () => db.run(text, [], 12 * ROWS));
    expect(keys).toBeLessThan(12 * ROWS);
    expect(sorted(rows!)).toEqual(sorted(rolledBack(sqlite, () => sqlite.rows(text))));
    // A loop over rows in memory reads no keys.
    const plan = rolledBack(db.connection, () => db.connection.run(`EXPLAIN ANALYZE ${text}`));
    expect(plan.rows.join()).not.toContain('Nested Loop');
    for (const [, count] of plan.rows) expect(count).toBeLessThan(12 * ROWS);
  });

  test('a subquery that stops early does not read the whole table', () => {
    const text = perUser('EXISTS (SELECT 1 FROM orders WHERE amount = u.id)');
    expect(db.run(`${text} WHERE id < 6`, []).keys).toBeLessThan(40);
  });

  describe('a join in a subquery hashes its small side', () => {
    const join = 'FROM users v JOIN orders o ON o.amount = v.id % 13 WHERE v.id = u.id';

    test.for([
      `EXISTS (SELECT 1 ${join})`,
      `EXISTS (SELECT 1 ${join.replace('u.id', '3')})`,
      `EXISTS (SELECT 1 FROM (SELECT o.id ${join}))`,
      `(SELECT amount ${join})`,
    ])('and stops early in %s', (value) => {
      const text = `${perUser(value)} WHERE id < 5`;
      const { rows, keys } = db.run(text, []);
      expect(rows).toEqual(sqlite.rows(text));
      expect(keys).toBeLessThan(40);
    });

    test('and works if the other side has outgrown the memory limit', { tags: 'extended' }, () => {
      const small = connect(TABLES + script, { limits: { memoryBytesMax: 500_000 } });
      for (let amount = 0; amount < 13; amount++)
        small.run(`UPDATE orders SET code = printf('%.3000c', 'x') WHERE amount = ${amount}`);
      const { rows } = small.run(`${perUser(`(SELECT avg(length(code)) ${join})`)} WHERE id < 9`);
      expect(rows.map(([, length]) => length)).toEqual(new Array(8).fill(3000));
    });
  });

  test('a write keeps to an index', () => {
    const text = `EXPLAIN ANALYZE DELETE FROM users AS u
      WHERE id < 20 AND EXISTS (SELECT 1 ${OWN} AND shop = u.id % 2)`;
    const { rows } = rolledBack(db.connection, () => db.connection.run(text));
    expect(rows.join()).not.toMatch(/Hash|Seq Scan/);
  });
});

test.for([
  '(SELECT o.code FROM users v JOIN orders o ON o.shop = v.id % 2 WHERE v.id = u.id ORDER BY o.id DESC LIMIT 1)',
  'EXISTS (SELECT 1 FROM users v JOIN (SELECT * FROM orders) ON amount = v.id WHERE v.id = u.id)',
])('with statistics, a join stops early in %s', (value) => {
  const text = `${perUser(value)} WHERE id < 5`;
  const { rows, keys } = new CountingDatabase(`${TABLES} ANALYZE`).run(text, []);
  expect(rows).toEqual(new Sqlite(TABLES).rows(text));
  expect(keys).toBeLessThan(40);
});

test('a cached plan does not keep its hash table', { tags: 'extended' }, () => {
  const [db, sqlite] = [connect(TABLES), new Sqlite(TABLES)];
  const statement = parse(perUser(`(SELECT sum(amount) ${OWN} AND amount > ?)`));
  for (const least of [1n, 2n, 2n]) {
    expect(db.run(statement, [least]).rows).toEqual(sqlite.rows(statement.text, [least]));
    for (const each of [db, sqlite]) each.exec('UPDATE orders SET user_id = user_id + 1');
  }
});

test.for([
  { name: 'does not fit', memoryBytesMax: 30_000, padding: 1 },
  { name: 'must make room for a sort', memoryBytesMax: 100_000, padding: 2000 },
])('the subquery still works if its hash table $name', ({ memoryBytesMax, padding }) => {
  const db = connect(TABLES, { limits: { memoryBytesMax } });
  const value = `(SELECT sum(amount) ${OWN}), printf('%.${padding}c', 'x')`;
  const text = `${perUser(value)} WHERE id < 40 ORDER BY 2, 1`;
  expect(db.run(text).rows).toEqual(new Sqlite(TABLES).rows(text));
});

test('a join on IS needs no more memory than a nested loop', () => {
  const db = connect(TABLES, { limits: { memoryBytesMax: 36_000 } });
  const join = 'SELECT count(*) FROM users u JOIN users v ON';
  expect(db.run(`${join} NOT u.boss IS NOT v.boss`).rows).toEqual([[300n]]);
  expect(db.run(`${join} u.boss IS v.boss`).rows).toEqual([[300n]]);
});
