// Runs the book's statements about SQLite's plans and schemas. These depend on SQLite's version, so
// they run on the pinned one. Each test is named after the page that makes the statement.

import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Sqlite } from '../support/sqlite.ts';

const FILL = `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000)
  INSERT INTO t SELECT 'original' || hex(zeroblob(100)) FROM n`;
const ORDERS = `CREATE TABLE customers (id INTEGER PRIMARY KEY);
  CREATE TABLE orders (id INTEGER PRIMARY KEY, customer_id REFERENCES customers, status, total)`;

let db: Sqlite;

/** Returns the values of all rows as one list. */
const values = (sql: string) => db.objects(sql).flatMap(Object.values);
const value = (sql: string) => values(sql)[0];
const planOf = (sql: string) =>
  db
    .objects(`EXPLAIN QUERY PLAN ${sql}`)
    .map((step) => step['detail'])
    .join('; ');

beforeEach(() => {
  db = new Sqlite('CREATE TABLE t (text)');
});
afterEach(() => db[Symbol.dispose]());

test('sql/indexes: after ANALYZE, a skip scan uses an index without its first column', () => {
  db.exec(`CREATE TABLE orders (status, day, total); ${FILL};
    INSERT INTO orders SELECT rowid % 3, rowid, 0 FROM t;
    CREATE INDEX by_status ON orders (status, day); ANALYZE`);
  expect(planOf('SELECT * FROM orders WHERE day = 4')).toContain(
    'by_status (ANY(status) AND day=?)',
  );
});

test('sql/indexes: a plan shows ranges, scans and sorts, and can use an expression', () => {
  db.exec(`${ORDERS}; CREATE INDEX by_lower ON orders (lower(status))`);
  expect(planOf("SELECT * FROM orders WHERE lower(status) = 'new'")).toMatch(/^SEARCH .* by_lower/);
  expect(planOf('SELECT * FROM orders ORDER BY total')).toBe(
    'SCAN orders; USE TEMP B-TREE FOR ORDER BY',
  );
});

test.each([
  ['(id INTEGER PRIMARY KEY, total)', 'USING INTEGER PRIMARY KEY (rowid=?)'],
  ['(id TEXT PRIMARY KEY, total)', 'USING INDEX sqlite_autoindex_orders_1'],
  ['(id TEXT PRIMARY KEY, total) WITHOUT ROWID', 'USING PRIMARY KEY (id=?)'],
])('sql/rows: a table %s is searched %s', (definition, access) => {
  db.exec(`CREATE TABLE orders ${definition}`);
  expect(planOf("SELECT * FROM orders WHERE id = '1'")).toContain(access);
});

test('sql/rows: generated IDs continue after an imported ID', () => {
  db.exec(`${ORDERS}; INSERT INTO customers VALUES (10)`);
  expect(value('INSERT INTO customers DEFAULT VALUES RETURNING id')).toBe(11);
});

test('sql/pagination: a row comparison starts the index scan', () => {
  db.exec(`${ORDERS}; CREATE INDEX by_total ON orders (total, id)`);
  expect(
    planOf('SELECT * FROM orders WHERE (total, id) < (80, 7) ORDER BY total DESC, id DESC'),
  ).toBe('SEARCH orders USING INDEX by_total (total<?)');
});

test.each([
  ['INTEGER', 901],
  ['INT', 1],
])(
  'sql/pagination: with an %s PRIMARY KEY, a page among ties visits %i entries',
  (type, visits) => {
    db.exec(`CREATE TABLE orders (id ${type} PRIMARY KEY, total); ${FILL};
    INSERT INTO orders SELECT rowid, 80 FROM t; CREATE INDEX by_total ON orders (total, id)`);
    let visited = 0;
    db.defineFunction('visit', () => ++visited);
    const page = `SELECT id FROM orders WHERE visit(id) AND (total, id) < (80, 101)
    ORDER BY total DESC, id DESC LIMIT 1`;
    expect(value(page)).toBe(100);
    expect(visited).toBeGreaterThanOrEqual(visits);
    expect(visited).toBeLessThanOrEqual(visits + 1);
  },
);

test('sql/queries: ORDER BY and GROUP BY sort, unless an index has their order', () => {
  db.exec(ORDERS);
  const group = 'SELECT status, count(*) FROM orders GROUP BY status';
  expect(planOf('SELECT * FROM orders ORDER BY status')).toContain('USE TEMP B-TREE FOR ORDER BY');
  expect(planOf(group)).toContain('USE TEMP B-TREE FOR GROUP BY');
  db.exec('CREATE INDEX by_status ON orders (status)');
  expect(planOf(group)).not.toContain('TEMP B-TREE');
});

test('sql/joins: a foreign key has no index', () => {
  db.exec(ORDERS);
  expect(planOf('SELECT * FROM orders WHERE customer_id = 1')).toBe('SCAN orders');
});

test('sql/planner: statistics change only on request, and hold an average for each index', () => {
  db.exec(`${ORDERS}; CREATE INDEX by_status ON orders (status); ${FILL};
    INSERT INTO orders (status) SELECT iif(rowid = 1, 'new', 'sent') FROM t`);
  const planFor = (status: string) => planOf(`SELECT * FROM orders WHERE status = '${status}'`);
  const statistics = () => value("SELECT stat FROM sqlite_stat1 WHERE idx = 'by_status'");
  planFor('new');
  expect(statistics).toThrow('no such table');
  db.exec('PRAGMA optimize');
  expect(statistics()).toBe('1000 500');
  db.exec("INSERT INTO orders (status) SELECT 'sent' FROM t");
  expect(statistics()).toBe('1000 500');
  db.exec('ANALYZE');
  expect(statistics()).toBe('2000 1000');
  expect(planFor('new')).toBe(planFor('sent'));
});

test('sql/migrations: DROP COLUMN fails for an indexed column, and rewrites the rows', () => {
  db.exec(`${FILL}; ALTER TABLE t ADD COLUMN other; CREATE INDEX by_text ON t (text)`);
  const drop = 'ALTER TABLE t DROP COLUMN text';
  expect(() => db.exec(drop)).toThrow('error in index by_text');
  const payloadBytes = () => value("SELECT sum(payload) FROM dbstat WHERE name = 't'") as number;
  const before = payloadBytes();
  db.exec(`DROP INDEX by_text; ${drop}`);
  expect(payloadBytes()).toBeLessThan(before / 10);
});

test('sql/indexes: a prefix pattern needs an index with COLLATE NOCASE', () => {
  const query = "SELECT * FROM names WHERE name LIKE 'Ann%'";
  db.exec('CREATE TABLE names (name TEXT); CREATE INDEX by_bytes ON names (name)');
  expect(planOf(query)).toContain('SCAN');
  db.exec('CREATE INDEX by_name ON names (name COLLATE NOCASE)');
  expect(planOf(query)).toContain('SEARCH');
});

describe('symptoms on SQLite', () => {
  beforeEach(() => {
    db.exec(`CREATE TABLE customers (id INTEGER PRIMARY KEY);
      CREATE TABLE orders (id INTEGER PRIMARY KEY,
        customer_id INTEGER REFERENCES customers ON DELETE CASCADE, total INTEGER);
      WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 999)
        INSERT INTO customers SELECT i FROM n;
      INSERT INTO orders SELECT id, id % 100, id / 4 FROM customers`);
  });

  test.each(['total > 150', 'true ORDER BY total LIMIT 4'])(
    'one index replaces the scan for an equality and %s',
    (rest) => {
      const query = `SELECT id FROM orders WHERE customer_id = 7 AND ${rest}`;
      const ids = values(query);
      expect(ids).toHaveLength(4);
      expect(planOf(query)).toContain('SCAN');
      db.exec('CREATE INDEX by_customer ON orders (customer_id, total)');
      expect(planOf(query)).not.toMatch(/SCAN|TEMP B-TREE/);
      expect(values(query)).toEqual(ids);
    },
  );

  test('after an import, ANALYZE corrects the choice of an index', () => {
    const query = 'SELECT id FROM orders WHERE customer_id = 7 AND total = 5';
    db.exec(`CREATE INDEX by_customer ON orders (customer_id);
      CREATE INDEX by_total ON orders (total); ANALYZE;
      DELETE FROM orders; INSERT INTO orders SELECT id, id, 5 FROM customers`);
    expect(planOf(query)).toContain('by_total');
    db.exec('ANALYZE');
    expect(planOf(query)).toContain('by_customer');
    expect(values(query)).toEqual([7]);
  });

  test('an index on a foreign key serves an IN list and the deletion of a parent', () => {
    const select = 'SELECT id FROM orders WHERE customer_id';
    const statements = [`${select} IN (1, 2)`, 'DELETE FROM customers WHERE id = 1'];
    for (const sql of statements) expect(planOf(sql)).toContain('SCAN orders');
    db.exec('CREATE INDEX by_customer ON orders (customer_id)');
    for (const sql of statements) expect(planOf(sql)).not.toContain('SCAN');
    const [first, second] = [values(`${select} = 1`), values(`${select} = 2`)];
    expect(values(`${select} IN (1, 2)`)).toEqual([...first, ...second]);
    db.exec('DELETE FROM customers WHERE id = 1');
    expect(values(`${select} IN (1, 2)`)).toEqual(second);
  });
});
