// Schema changes and pragmas whose cases random statements rarely reach.

import { expect, test } from 'vitest';
import { memoryFiles, open } from '../../../../engine/index.ts';
import { createContext } from '../../../../engine/sql/context.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { write } from '../../../../engine/sql/requests.ts';
import { addIndex } from '../../../../engine/sql/schema/index-build.ts';
import { putDescriptor, requireTable } from '../../../../engine/sql/storage/catalog.ts';
import type { CreateIndex } from '../../../../engine/sql/syntax/ast.ts';
import { parse } from '../../../../engine/sql/syntax/parse.ts';
import { TestDatabase } from '../storage/harness.ts';
import { Twins } from './twins.ts';

const FAMILY = `
  CREATE TABLE c (p INT REFERENCES p (id) ON DELETE CASCADE);
  CREATE TABLE p (id INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT, n NUMERIC);
  INSERT INTO p (n) VALUES (1), (2); INSERT INTO c VALUES (1), (2)`;
const REBUILD = `
  CREATE TABLE new_p (id INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT, n TEXT, CHECK ("new_p".n <> ''));
  INSERT INTO new_p SELECT * FROM p; DROP TABLE p; ALTER TABLE new_p RENAME TO p`;

// A statement that starts with ! must fail in both databases, and any other must succeed.
test.each(
  Object.entries({
    'a rebuild without foreign keys keeps the children': `${FAMILY}; PRAGMA foreign_keys = OFF;
    BEGIN IMMEDIATE; ${REBUILD}; PRAGMA foreign_key_check; COMMIT; PRAGMA foreign_keys = ON;
    !INSERT INTO c VALUES (9); DELETE FROM p WHERE id = 1; !INSERT INTO p (n) VALUES ('')`,
    'a rebuild with foreign keys cascades': `${FAMILY}; BEGIN; PRAGMA foreign_keys = OFF; ${REBUILD}; COMMIT`,
    'a rebuild through a temporary table': `CREATE TABLE p (id UNIQUE); CREATE TABLE c (p REFERENCES p (id));
    INSERT INTO p VALUES (1); INSERT INTO c VALUES (1); !DROP TABLE p; BEGIN; PRAGMA defer_foreign_keys = ON;
    CREATE TEMPORARY TABLE ap (id); CREATE INDEX ti ON ap (id); INSERT INTO ap SELECT * FROM p; DROP TABLE p;
    SELECT name FROM sqlite_temp_master; SELECT name FROM sqlite_master; PRAGMA table_list;
    CREATE TABLE p (id UNIQUE); INSERT INTO p SELECT * FROM ap; DROP TABLE ap; COMMIT`,
    'a referenced key can come and go': `CREATE TABLE c (p REFERENCES p (k));
    CREATE VIEW p AS SELECT 1 AS k; DROP VIEW p; CREATE TABLE p (k); INSERT INTO p VALUES (1);
    !INSERT INTO c VALUES (1); CREATE UNIQUE INDEX u ON p (k); INSERT INTO c VALUES (1);
    ALTER TABLE p RENAME k TO j; !DELETE FROM p; DROP INDEX u; !INSERT INTO c VALUES (1)`,
    'primary keys': `CREATE TABLE a (id INTEGER NOT NULL, PRIMARY KEY (id DESC)); INSERT INTO a DEFAULT VALUES;
    CREATE TABLE b (id SERIAL PRIMARY KEY); INSERT INTO b VALUES (NULL), (NULL), (1); !INSERT INTO b VALUES (1.0);
    CREATE TABLE c (id INTEGER PRIMARY KEY) WITHOUT ROWID; !INSERT INTO c DEFAULT VALUES;
    CREATE TABLE d (k TEXT COLLATE NOCASE PRIMARY KEY UNIQUE); INSERT INTO d VALUES ('A'); !INSERT INTO d VALUES ('a');
    !CREATE TABLE e (id INT PRIMARY KEY AUTOINCREMENT); !CREATE TABLE e (a) WITHOUT ROWID`,
    'types and defaults': `CREATE TABLE s (a ANY) STRICT; ALTER TABLE s ADD b ANY; !ALTER TABLE s ADD c DATE;
    INSERT INTO s VALUES ('1', 1.0); CREATE TABLE t (a "x), y (", b 'NOT NULL', c BOOLEAN DEFAULT false, d DEFAULT +1);
    INSERT INTO t DEFAULT VALUES; !ALTER TABLE t ADD e DEFAULT CURRENT_TIME; ALTER TABLE t ADD e DEFAULT TRUE;
    CREATE TABLE u (a DEFAULT none, b DEFAULT "it's"); INSERT INTO u DEFAULT VALUES RETURNING *; DROP TABLE u`,
    'the clock in a CHECK': `CREATE TABLE t (a, b DEFAULT (date('now') > ''));
    CREATE TABLE u (a, b, CHECK (date(a, b) <> CURRENT_TIME)); INSERT INTO t (a) VALUES ('2020-01-01');
    INSERT INTO u VALUES ('2020-01-01', '+1 day'); !INSERT INTO u VALUES ('now', '+1 day');
    !INSERT INTO u VALUES ('2020-01-01', 'localtime')`,
    'generated columns': `CREATE TABLE t (a, b AS (a + 1)); INSERT INTO t VALUES (1); ALTER TABLE t ADD c AS (b * 2);
    !ALTER TABLE t ADD d AS (a) STORED; !ALTER TABLE t ADD d AS (NULL) NOT NULL; !ALTER TABLE t DROP b;
    !CREATE TABLE u (a, b AS (random())); PRAGMA table_info(t)`,
    'CREATE TABLE AS': `${FAMILY}; BEGIN; CREATE TABLE t AS SELECT id, n, n, n + 1, CAST(n AS TEXT) AS s FROM p;
    INSERT INTO t (n) VALUES ('7'); COMMIT; SELECT rowid FROM t; CREATE TABLE IF NOT EXISTS t AS SELECT 1`,
    'views follow a renamed table': `CREATE TABLE t (a DATE); CREATE TABLE u (a); INSERT INTO t VALUES (1); INSERT INTO u VALUES (2);
    CREATE VIEW v AS SELECT t.*, t.a AS b, 't' AS t, (SELECT t.a FROM u AS t) AS c FROM t;
    CREATE VIEW w (x) AS WITH t AS (SELECT 5) SELECT * FROM t; ALTER TABLE t RENAME TO n;
    ALTER TABLE n RENAME TO m; !DROP TABLE v; !DROP VIEW m; !ALTER TABLE v RENAME TO x; !CREATE INDEX i ON v (a)`,
    'views follow a renamed column': `CREATE TABLE t (a, b, c); CREATE TABLE u (a, z); INSERT INTO t VALUES (1, 2, 3);
    INSERT INTO u VALUES (4, 5); CREATE VIEW v AS SELECT a, (SELECT max(a) FROM u) AS m FROM t WHERE a > 0 ORDER BY a;
    CREATE VIEW o AS SELECT a FROM t UNION SELECT z FROM u ORDER BY a;
    CREATE VIEW w AS SELECT x.a AS k, u.a, b FROM t x, u GROUP BY x.a; ALTER TABLE t RENAME a TO n;
    !ALTER TABLE t RENAME b TO z; !ALTER TABLE t DROP b; ALTER TABLE t DROP c;
    CREATE VIEW top AS SELECT n FROM v; !ALTER TABLE t RENAME n TO o`,
    settings: `PRAGMA user_version; PRAGMA user_version = -7; BEGIN; PRAGMA user_version = 8; ROLLBACK;
    SELECT * FROM pragma_user_version; PRAGMA application_id(0x10); PRAGMA application_id; PRAGMA encoding = "UTF-8";
    PRAGMA synchronous = NORMAL; PRAGMA foreign_keys = no; ${FAMILY}; INSERT INTO c VALUES (9);
    PRAGMA foreign_key_check; PRAGMA foreign_keys; PRAGMA table_list; PRAGMA table_info(nothing_here); VACUUM; REINDEX`,
  }),
)('%s', (_, script) => {
  const twins = new Twins();
  for (const text of script.split(';').map((each) => each.trim()))
    expect(twins.run(text.replace(/^!/, '')), text).toBe(!text.startsWith('!'));
  twins.compare();
  twins.checkSchemaText();
});

test.each([
  ['PRAGMA case_sensitive_like = ON', 'PRAGMA case_sensitive_like'],
  ['PRAGMA page_count', 'PRAGMA page_count'],
  ['PRAGMA foreign_key = OFF', 'PRAGMA foreign_key'],
  ['CREATE TEMP TABLE t (a)', 'temporary tables'],
  ['CREATE TABLE t (a UNIQUE ON CONFLICT FAIL)', 'ON CONFLICT FAIL'],
  ['CREATE TABLE t ("true" INT CHECK (true > 1))', 'TRUE or FALSE'],
  ['ALTER TABLE t DROP CONSTRAINT k', 'DROP CONSTRAINT'],
  ["VACUUM INTO 'copy.db'", 'VACUUM INTO'],
])('%s is rejected by name', (text, feature) => {
  expect(() => new TestDatabase(text)).toThrow(new RegExp(`UNSUPPORTED.*${feature}.*line 1`));
});

test('a rename succeeds despite a broken view, and reaches a table after IN', () => {
  const db =
    new TestDatabase(`CREATE TABLE t (a); INSERT INTO t VALUES (1); CREATE VIEW b AS SELECT x;
    CREATE VIEW v AS SELECT t.a FROM t WHERE 1 IN t; ALTER TABLE t RENAME TO u; ALTER TABLE u RENAME a TO c`);
  expect(db.column('SELECT c FROM v')).toEqual([1n]);
});

test('a temporary table is never committed', async () => {
  const create = 'CREATE TEMP TABLE t (a)';
  const refusal = 'drop t before COMMIT';
  expect(() => new TestDatabase(`BEGIN; ${create}; COMMIT`)).toThrow(refusal);
  const db = await open({ files: memoryFiles() });
  const sql = sqlDatabase(db);
  await expect(sql.exec(`BEGIN; ${create}; COMMIT`)).rejects.toThrow(refusal);
  await expect(db.transact((tx) => sql.in(tx).exec(create))).rejects.toThrow(refusal);
  await expect(sql`SELECT * FROM t`).rejects.toThrow('no such table');
  await db.close();
});

test('an unfinished build is listed with the statement that resumes it', () => {
  const db = new TestDatabase('CREATE TABLE t (a, b); INSERT INTO t VALUES (1, 1), (2, 2), (3, 3)');
  const create = parse('CREATE UNIQUE INDEX i ON t (b + 1 DESC, (-b) COLLATE NOCASE) WHERE b > 2');
  db.transact(addIndex(createContext(), create as CreateIndex));
  db.sql.exec('ALTER TABLE t DROP a; ALTER TABLE t RENAME b TO c; ALTER TABLE t RENAME TO u');
  expect(db.column('PRAGMA index_list(u)')).toEqual([]);
  const [resume] = db.column('SELECT sql FROM pragma_index_builds');
  db.connect({ limits: { backfillRowsMax: 1 } }).run(`${resume}`);
  expect(db.column('PRAGMA index_builds')).toEqual([]);
  expect(() => db.sql.run('INSERT INTO u VALUES (3)')).toThrow('UNIQUE');
});

test('integrity_check finds a row that was changed without SQL', () => {
  const db = new TestDatabase('CREATE TABLE t (a INT NOT NULL UNIQUE); INSERT INTO t VALUES (1)');
  db.put(db.entries().at(-2)![0], Uint8Array.of(0));
  expect(db.column('PRAGMA integrity_check')).toEqual([
    'NULL value in t.a',
    'stale index entry t_a_key/1',
    'missing index entry t_a_key/NULL/1',
  ]);
});

test.each([
  ['CREATE TABLE x (a REFERENCES y)', 'CREATE TABLE y (a)'],
  ['ALTER TABLE p RENAME TO q', 'CREATE TABLE x (a REFERENCES p)'],
  ['ALTER TABLE p DROP n', 'INSERT INTO p VALUES (7, 7)'],
  ['CREATE VIEW v AS SELECT n FROM p', 'ALTER TABLE p RENAME n TO m'],
])('%s aborts a concurrent %s', (first, second) => {
  const db = new TestDatabase(FAMILY);
  const other = db.connect();
  other.exec(`BEGIN; ${second}`);
  db.sql.run(first);
  expect(() => other.run('COMMIT')).toThrow('FERRIS_CONFLICT');
});

test('a stored CHECK with TRUE and a column of that name does not prevent other changes', () => {
  const db = new TestDatabase('CREATE TABLE t ("true" INT, a INT)');
  const context = createContext();
  const table = db.transact(requireTable(context, 't'));
  db.transact(write([putDescriptor(context, { ...table, checks: [{ sql: 'a = TRUE' }] })]));
  db.sql.exec('CREATE INDEX i ON t (a); ALTER TABLE t ADD b INT; INSERT INTO t VALUES (5, 1, 0)');
  expect(() => db.sql.run('INSERT INTO t VALUES (5, 5, 0)')).toThrow('CHECK');
  expect(() => db.sql.run('CREATE INDEX j ON t (a) WHERE a = TRUE')).toThrow('TRUE or FALSE');
});

const CLAUSES = ['', 'ON CONFLICT IGNORE', 'ON CONFLICT REPLACE'];

test.each(CLAUSES)('an ID with "%s" can also be UNIQUE with another clause', (first) => {
  for (const second of CLAUSES) {
    const twins = new Twins();
    twins.run(`CREATE TABLE t (id INTEGER PRIMARY KEY ${first}, n, UNIQUE (id) ${second})`);
    for (const text of [
      'INSERT INTO t VALUES (1, 1), (2, 2)',
      'INSERT INTO t VALUES (1, 3)',
      'INSERT INTO t VALUES (1, 4) ON CONFLICT (id) DO UPDATE SET n = 5',
      'INSERT OR REPLACE INTO t VALUES (1, 6)',
      'UPDATE t SET id = 1 WHERE id = 2',
    ]) {
      twins.run(text);
      twins.run('SELECT * FROM t');
    }
    twins.compare();
  }
});
