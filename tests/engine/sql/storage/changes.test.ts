// Tests that SQLite cannot judge: concurrent connections, round trips, limits and rejections.

import { describe, expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { createContext } from '../../../../engine/sql/context.ts';
import { listTables } from '../../../../engine/sql/storage/catalog.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { errorCode, requestsOf, TestDatabase, values } from './harness.ts';
import { SUBQUERY_CHANGES, SUBQUERY_TABLES } from './subquery-changes.ts';

const SHOP = `CREATE TABLE users (id INTEGER PRIMARY KEY, email TEXT UNIQUE);
  CREATE TABLE orders (id INTEGER PRIMARY KEY, user INTEGER REFERENCES users);
  CREATE INDEX by_user ON orders (user);
  INSERT INTO users VALUES (1, 'a'), (2, 'b')`;

describe('concurrent transactions', () => {
  function secondCommit(first: string, second: string): string | undefined {
    const db = new TestDatabase(SHOP);
    const other = db.connect();
    db.sql.exec(`BEGIN; ${first}`);
    other.exec(`BEGIN; ${second}`);
    db.sql.run('COMMIT');
    return errorCode(() => other.run('COMMIT'));
  }

  test.each([
    ["INSERT INTO users VALUES (3, 'x')", "INSERT INTO users VALUES (4, 'x')"],
    ["INSERT INTO users VALUES (3, 'x')", "UPDATE users SET email = 'x' WHERE id = 1"],
    ['INSERT INTO orders VALUES (1, 1)', 'DELETE FROM users WHERE id = 1'],
    ['INSERT INTO orders VALUES (1, 1)', 'UPDATE users SET id = 9 WHERE id = 1'],
    ['CREATE TABLE a (x TEXT)', 'CREATE TABLE b (x TEXT)'],
  ])('%s conflicts with %s, in either order', (a, b) => {
    expect([secondCommit(a, b), secondCommit(b, a)]).toEqual([
      'FERRIS_CONFLICT',
      'FERRIS_CONFLICT',
    ]);
  });

  test.each([
    ["INSERT INTO users (email) VALUES ('x')", "INSERT INTO users (email) VALUES ('y')"],
    ['INSERT INTO orders (user) VALUES (1)', 'INSERT INTO orders (user) VALUES (1)'],
    ['INSERT INTO orders VALUES (1, 1)', 'DELETE FROM users WHERE id = 2'],
  ])('%s commits together with %s', (a, b) => {
    expect([secondCommit(a, b), secondCommit(b, a)]).toEqual([undefined, undefined]);
  });
});

describe('generated IDs', () => {
  const INSERT = 'INSERT INTO users DEFAULT VALUES';

  test('short-lived connections leave no gaps', () => {
    const db = new TestDatabase(SHOP);
    for (let i = 0; i < 3; i++) db.connect().exec(`${INSERT}; ${INSERT}; ${INSERT}; ${INSERT}`);
    expect(db.sql.run('SELECT count(*), max(id) FROM users').rows).toEqual([[14n, 14n]]);
  });

  test('an ID is not used again after a delete or a rollback', () => {
    const db = new TestDatabase(`${SHOP}; ${INSERT}; DELETE FROM users WHERE id = 3`);
    db.sql.exec(`BEGIN; ${INSERT}; ROLLBACK`);
    expect(db.sql.run(INSERT).lastInsertId).toBe(5n);
  });

  test.each(['ROLLBACK', 'ROLLBACK TO s'])('%s undoes the counter of a new table', (rollback) => {
    const create = 'CREATE TABLE users (id INTEGER PRIMARY KEY)';
    const db = new TestDatabase(`BEGIN; SAVEPOINT s; ${create}; ${INSERT}; ${rollback}; ${create}`);
    expect(db.sql.run(INSERT).lastInsertId).toBe(1n);
  });

  test.each(['ROLLBACK TO s; COMMIT', 'ROLLBACK'])('%s voids the block of a new table', (end) => {
    const create = 'CREATE TABLE IF NOT EXISTS users (id INTEGER PRIMARY KEY)';
    const db = new TestDatabase(`BEGIN; ${create}; SAVEPOINT s; ${`${INSERT};`.repeat(17)} ${end}`);
    const other = db.connect();
    other.run(create);
    db.sql.run(INSERT);
    const deleted = db.sql.run(INSERT).lastInsertId!;
    db.sql.run(`DELETE FROM users WHERE id = ${deleted}`);
    expect(other.run(INSERT).lastInsertId).toBeGreaterThan(deleted);
  });

  test('IDs that another connection has inserted explicitly are skipped', () => {
    const db = new TestDatabase(`${SHOP}; ${INSERT}`);
    db.connect().run('INSERT INTO users (id) VALUES (4), (5), (50)');
    expect(db.sql.run(INSERT).lastInsertId).toBe(51n);
  });

  test('interleaved statements of one connection get different IDs', () => {
    const db = new TestDatabase(SHOP);
    let running = Array.from({ length: 60 }, () => db.sql.start(INSERT));
    while (running.length > 0) running = running.filter((steps) => !steps.next().done);
    expect(db.column('SELECT count(*) FROM users')).toEqual([62n]);
  });

  test('most inserts need no reservation', () => {
    let reservations = 0;
    const sql = new TestDatabase(SHOP).connect({
      onRequest: ({ kind }) => (reservations += Number(kind === 'separately')),
    });
    for (let i = 0; i < 1000; i++) sql.run(INSERT);
    expect(reservations).toBeLessThan(30);
  });

  test('running out of IDs is an error', () => {
    const db = new TestDatabase(`${SHOP}, (9223372036854775806, 'c'); ${INSERT}`);
    expect(() => db.sql.run(INSERT)).toThrow('has used the largest integer');
  });
});

test('constraint checks take a constant number of round trips', () => {
  const db = new TestDatabase(SHOP);
  const users = values(200, (i) => `${i + 10}, 'u${i}'`);
  for (const text of [
    `INSERT INTO users VALUES ${users}`,
    `INSERT INTO users VALUES ${users} ON CONFLICT (email) DO UPDATE SET id = excluded.id`,
    `INSERT INTO orders (user) VALUES ${values(200, (i) => `${10 + 2 * (i % 100)}`)}`,
    "UPDATE users SET email = email || '!'",
    'DELETE FROM users WHERE id % 2 = 1',
  ])
    expect(requestsOf(db, text).length, text).toBeLessThan(14);
  expect(() => db.sql.run('DELETE FROM users WHERE id > 100')).toThrow('FOREIGN KEY');
});

test('a foreign key check finds a child behind many rows of other parents', () => {
  const db = new TestDatabase(`${SHOP}, ${values(40, (i) => `${i + 3}, NULL`)};
    INSERT INTO orders (user) VALUES ${values(600, () => '20')}, (42)`);
  expect(() => db.sql.run('DELETE FROM users WHERE id <> 20')).toThrow(
    'orders (user) still refers',
  );
  expect(db.sql.run('DELETE FROM users WHERE id NOT IN (20, 42)').changes).toBe(40);
});

test('a failed statement writes nothing, and its transaction continues', () => {
  const db = new TestDatabase(`${SHOP}; BEGIN; INSERT INTO users VALUES (3, 'c')`);
  expect(() => db.sql.run("INSERT INTO users VALUES (4, 'd'), (5, 'c')")).toThrow(
    "UNIQUE constraint failed: users.email (another row has 'c')",
  );
  db.sql.run('COMMIT');
  expect(db.column('SELECT id FROM users ORDER BY id')).toEqual([1n, 2n, 3n]);
});

test('an oversized statement fails whole, before it has read the table', {
  tags: 'extended',
}, () => {
  const db = new TestDatabase(
    `${SHOP}; INSERT INTO orders (user) VALUES ${values(5000, () => '1')}`,
  );
  let entries = 0;
  const sql = db.connect({
    limits: { writeBytesMax: 2000 },
    onRequest(request, response) {
      if (request.kind === 'scan') entries += (response as unknown[]).length;
    },
  });
  for (const text of [
    'UPDATE orders SET user = 2',
    'UPDATE orders SET user = (SELECT user FROM orders WHERE id = 1)',
    'DELETE FROM orders WHERE id > 0',
    'INSERT INTO orders (user) SELECT user FROM orders',
  ]) {
    entries = 0;
    expect(() => sql.run(text)).toThrow(/FERRIS_TOO_LARGE.*fewer rows/);
    expect(entries).toBeLessThan(1500);
  }
  sql.run('BEGIN');
  expect(() => sql.run('CREATE INDEX i ON orders (user)')).toThrow('outside a transaction');
  sql.exec('COMMIT; CREATE INDEX i ON orders (user)');
  expect(sql.run('DELETE FROM orders').changes).toBe(5000);
  expect(db.indexProblems()).toEqual([]);
});

test('a long VALUES list reaches the write limit before all of its rows are encoded', () => {
  let keys = 0;
  const sql = new TestDatabase(SHOP).connect({
    limits: { writeBytesMax: 2000 },
    onRequest: (request) => (keys += request.kind === 'get' ? request.keys.length : 0),
  });
  const text = `INSERT INTO orders (id) VALUES ${values(8000, String)}`;
  expect(errorCode(() => sql.run(text))).toBe('FERRIS_TOO_LARGE');
  expect(keys).toBeLessThan(8000);
});

test('the keys of skipped rows count toward the memory limit', () => {
  const sql = new TestDatabase(SHOP).connect({ limits: { memoryBytesMax: 100_000 } });
  const text = `INSERT OR IGNORE INTO users VALUES ${values(3000, (i) => `${i + 3}, 'a'`)}`;
  expect(() => sql.run(text)).toThrow(/FERRIS_TOO_LARGE.*keys that INSERT/);
});

test('a key has a size limit, and other columns do not', () => {
  const db = new TestDatabase(`${SHOP}; CREATE TABLE notes (body TEXT)`);
  const long = 'x'.repeat(500_000);
  for (const conflict of ['', 'ON CONFLICT DO NOTHING']) {
    const insert = `INSERT INTO users VALUES (3, ?) ${conflict}`;
    expect(errorCode(() => db.sql.run(insert, [long]))).toBe('FERRIS_TOO_LARGE');
  }
  db.sql.exec('CREATE TABLE mail (address TEXT REFERENCES users (email))');
  expect(() => db.sql.run('INSERT INTO mail VALUES (?)', [long])).toThrow('FOREIGN KEY');
  db.sql.run('INSERT INTO notes VALUES (?)', [long]);
  expect(errorCode(() => db.sql.run('CREATE INDEX i ON notes (body)'))).toBe('FERRIS_TOO_LARGE');
  db.sql.run('INSERT INTO notes VALUES (?)', [long]);
  expect(db.column('SELECT body FROM notes')).toEqual([long, long]);
});

const HEIGHTS = `CREATE TABLE t (id INTEGER PRIMARY KEY, h INTEGER);
  CREATE TABLE c (t INTEGER REFERENCES t ON DELETE CASCADE ON UPDATE CASCADE);
  CREATE VIEW v (k, x) AS SELECT * FROM t;
  INSERT INTO t VALUES (1, 10), (2, NULL); INSERT INTO c VALUES (1), (2)`;

test.each([
  ['INSERT INTO t (h) VALUES (0) RETURNING last_insert_rowid()', 'last_insert_rowid'],
  ['UPDATE t SET h = c.t FROM c', 'different values for one row'],
  ['UPDATE t SET h = max(c.t) FROM c', 'an aggregate'],
  ['INSERT OR FAIL INTO t VALUES (3, 3)', 'OR FAIL'],
  ['UPDATE OR ROLLBACK t SET h = 1', 'OR ROLLBACK'],
  ["INSERT INTO sqlite_sequence VALUES ('t', 1)", 'names no AUTOINCREMENT table'],
])('%s is rejected by name', (text, feature) => {
  const { sql } = new TestDatabase(HEIGHTS);
  expect(() => sql.run(text)).toThrow(new RegExp(`FERRIS_UNSUPPORTED.*${feature}.*line 1`));
});

test.each(SUBQUERY_CHANGES)('subqueries see the earlier rows in %s', (text, expected) => {
  const { sql } = new TestDatabase(SUBQUERY_TABLES);
  expect(sql.run(text).rows.sort().join(' ')).toBe(expected);
});

test.each([
  ['INSERT INTO t (h) SELECT last_insert_rowid() FROM c WHERE t = 1', [7n]],
  ['INSERT INTO t (h) SELECT last_insert_rowid() FROM c', [7n, 7n]],
  ['INSERT INTO t (h) SELECT (SELECT last_insert_rowid()) FROM c', [7n, 7n]],
  ['INSERT INTO t (h) VALUES (last_insert_rowid()), (last_insert_rowid())', [7n, 7n]],
  [
    'INSERT INTO t VALUES (9, 0), (1, 0) ON CONFLICT DO UPDATE SET h = last_insert_rowid()',
    [0n, 7n],
  ],
])('last_insert_rowid() keeps its value during %s', (text, expected) => {
  const db = new TestDatabase(`${HEIGHTS}; INSERT INTO t VALUES (7, 0)`);
  expect(db.column(`${text} RETURNING h`)).toEqual(expected);
});

test('last_insert_rowid() is rejected after a row without an ID', () => {
  const { sql } = new TestDatabase(
    "CREATE TABLE t (k TEXT PRIMARY KEY); INSERT INTO t VALUES ('a')",
  );
  expect(() => sql.run('SELECT last_insert_rowid()')).toThrow(/FERRIS_UNSUPPORTED.*RETURNING/);
});

// The pinned SQLite is built without these clauses.
test('ORDER BY and LIMIT select the rows to change', () => {
  const db = new TestDatabase('CREATE TABLE t (a INT); INSERT INTO t VALUES (2), (4), (1), (3)');
  const update = 'UPDATE t SET a = -a WHERE a > 1 RETURNING a ORDER BY a DESC LIMIT ? OFFSET 1';
  expect(db.sql.run(update, [2n]).rows).toEqual([[-2n], [-3n]]);
  db.sql.exec('DELETE FROM t ORDER BY a LIMIT 1; DELETE FROM t LIMIT 0');
  expect(db.column('SELECT a FROM t')).toEqual([-2n, 4n, 1n]);
});

const SAMPLES = [
  'INSERT OR IGNORE INTO t AS x ( rowid , h ) VALUES ( 1 , 2 ) ON CONFLICT ( x . id COLLATE BINARY DESC ) WHERE h DO UPDATE SET ( h , id ) = ( 1 , excluded . id ) ON CONFLICT DO NOTHING RETURNING *',
  'WITH w AS ( SELECT 3 , 4 ) REPLACE INTO t VALUES ( 1 , 1 ) UNION SELECT * FROM w',
  'UPDATE OR REPLACE t SET ( id , h ) = ( SELECT k , x ) FROM c RIGHT JOIN v ON k = c . t WHERE k = id',
  'UPDATE t SET h = coalesce ( h , ( SELECT max ( x ) FROM v ) ) ORDER BY h DESC LIMIT 2 OFFSET 0',
  'DELETE FROM t WHERE h IS NULL RETURNING id ORDER BY id LIMIT 1',
  "UPDATE sqlite_sequence SET seq = 1 WHERE name = 't'",
].map((sample) => sample.split(' '));

test('a mutated change either runs or fails with a SQL error', { tags: 'extended' }, () => {
  const random = new Random(1);
  const { sql } = new TestDatabase(HEIGHTS);
  const outcomeOf = (text: string): string => {
    sql.run('BEGIN');
    const code = errorCode(() => sql.run(text));
    sql.run('ROLLBACK');
    return code ?? 'ok';
  };
  for (const sample of SAMPLES) expect(outcomeOf(sample.join(' '))).toBe('ok');
  const words = SAMPLES.flat();
  for (let count = sampleSize(2000, 10_000); count > 0; count--) {
    const tokens = [...random.pick(SAMPLES)];
    const inserted = Array.from({ length: random.below(3) }, () => random.pick(words));
    tokens.splice(random.below(tokens.length), random.below(4), ...inserted);
    const text = tokens.join(' ');
    expect(outcomeOf(text), text).toMatch(/^(ok|FERRIS_SQL_|FERRIS_UNSUPPORTED)/);
  }
});

test('tables are listed after the tables that they reference', () => {
  const db = new TestDatabase(`${SHOP}; CREATE TABLE teams (id INTEGER PRIMARY KEY);
    ALTER TABLE users ADD team INTEGER REFERENCES teams`);
  const names = db.transact(listTables(createContext())).map(({ name }) => name);
  expect(names).toEqual(['teams', 'users', 'orders']);
});

test('DROP TABLE removes every key of the table', () => {
  const db = new TestDatabase(`${SHOP}; INSERT INTO orders (user) VALUES (1)`);
  db.sql.exec('DROP TABLE orders; DROP TABLE users');
  expect(db.entries()).toHaveLength(2); // the format version and the last table ID
});

test('EXPLAIN changes nothing, and EXPLAIN ANALYZE counts the constraint reads', () => {
  const db = new TestDatabase(SHOP);
  const update = "UPDATE users SET email = 'c' WHERE id = 1";
  expect(db.sql.run(`EXPLAIN ${update}`).plan?.operator).toBe('Update');
  expect(db.column('SELECT email FROM users WHERE id = 1')).toEqual(['a']);
  const { plan } = db.sql.run(`EXPLAIN ANALYZE ${update}`);
  // The new email, and the descriptor of orders, whose foreign key might reference the old one.
  expect(plan?.actual).toEqual({ rows: 1, keys: 2, roundTrips: 2, conflictRanges: 2 });
  expect(db.column('SELECT email FROM users WHERE id = 1')).toEqual(['c']);
});
