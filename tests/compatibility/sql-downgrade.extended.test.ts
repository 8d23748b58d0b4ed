// Runs the SQL layer of release 9ec5d873, which knows only format version 1, on tables that the
// current code created. It must use a table correctly or refuse it. Releases that know no
// statistics must also use an analyzed database.

import { expect, test } from 'vitest';
import { DEFAULT_PREFIX } from '../../engine/sql/context.ts';
import { statisticsKey } from '../../engine/sql/storage/keys.ts';
import { TestDatabase } from '../engine/sql/storage/harness.ts';
import { checkOut, importFrom } from './checkout.ts';

const VERSION_1 = `
  CREATE TABLE p (id INTEGER PRIMARY KEY, k TEXT NOT NULL DEFAULT 'x' CHECK (length(k) > 0), n REAL);
  CREATE UNIQUE INDEX by_k ON p (k DESC);
  CREATE TABLE c (p INTEGER REFERENCES P ON DELETE RESTRICT, k TEXT UNIQUE REFERENCES p (k));
  INSERT INTO p (k) VALUES ('a'), ('b'); INSERT INTO c VALUES (1, 'a');
  ALTER TABLE p ADD b BLOB DEFAULT x'01'`;

/** Each change, and a statement that the release must refuse afterward. */
const REFUSED: [change: string, statement: string][] = [
  ...[
    'a DATETIME',
    'a TEXT COLLATE NOCASE',
    'a INTEGER PRIMARY KEY AUTOINCREMENT',
    'a TEXT DEFAULT CURRENT_TIMESTAMP',
    "a TEXT CHECK (a GLOB 'x*')",
    'a INT CHECK ((a, a) > (1, 2))',
    'a INT, b INT AS (a)',
    'a INT UNIQUE ON CONFLICT IGNORE',
    'a INT NOT NULL ON CONFLICT IGNORE',
    'a INT REFERENCES p DEFERRABLE INITIALLY DEFERRED',
    'a TEXT REFERENCES p',
    'a REAL REFERENCES p (n)',
  ].map((columns): [string, string] => [`CREATE TABLE t (${columns})`, 'SELECT * FROM t']),
  ['CREATE INDEX i ON p (n) WHERE n > 0', 'SELECT * FROM p'],
  ['CREATE INDEX i ON p (lower(k))', 'SELECT * FROM p'],
  ['CREATE INDEX i ON p (k COLLATE NOCASE)', 'SELECT * FROM p'],
  ['ALTER TABLE p DROP n', 'SELECT * FROM p'],
  ['CREATE VIEW v AS SELECT 1', 'CREATE TABLE v (a INT)'],
  ['CREATE TABLE t (a INT REFERENCES later)', 'CREATE TABLE later (a INT)'],
  ['CREATE TABLE t (a INT REFERENCES p ON DELETE CASCADE)', 'DELETE FROM p WHERE id = 2'],
  ['CREATE TABLE t (a INT REFERENCES p ON UPDATE SET NULL)', 'UPDATE p SET id = 3 WHERE id = 2'],
  ['DROP INDEX by_k', "INSERT INTO c VALUES (2, 'b')"],
  ['DELETE FROM c; DROP TABLE p', "INSERT INTO c VALUES (2, 'b')"],
];

test('release 9ec5d873 uses version 1 tables and refuses newer ones', async (context) => {
  const checkout = checkOut('9ec5d873', context);
  const { SqlConnection } = await importFrom(checkout, 'engine/sql/drivers/store.ts');
  const released = ({ store, committer }: TestDatabase) => new SqlConnection(store, committer);

  const db = new TestDatabase();
  released(db).exec(VERSION_1);
  expect(new TestDatabase(VERSION_1).entries()).toEqual(db.entries());

  db.sql.exec(`ALTER TABLE p RENAME TO q; ALTER TABLE q RENAME k TO j; ALTER TABLE q ADD v VARCHAR(9);
    CREATE INDEX i ON q (lower(j)); DROP INDEX i; CREATE TABLE unrelated (a); PRAGMA user_version = 1`);
  const old = released(db);
  old.exec(
    "INSERT INTO q (j) VALUES ('c'); INSERT INTO c VALUES (3, 'c'); CREATE INDEX i ON q (v)",
  );
  expect(() => old.run('DELETE FROM q')).toThrow('FOREIGN KEY');
  expect(() => old.run("INSERT INTO q (j) VALUES ('')")).toThrow('CHECK');
  expect(db.column("SELECT type FROM pragma_table_info('q') WHERE name = 'v'")).toEqual([
    'VARCHAR(9)',
  ]);
  expect(db.indexProblems()).toEqual([]);

  for (const [change, statement] of REFUSED) {
    const connection = released(new TestDatabase(`${VERSION_1}; ${change}`));
    expect(() => connection.run(statement), change).toThrow(/UNSUPPORTED.*format version 2/);
  }
});

test.for(['9ec5d873', '752fe175'])(
  'release %s uses an analyzed database',
  async (commit, context) => {
    const checkout = checkOut(commit, context);
    const { SqlConnection } = await importFrom(checkout, 'engine/sql/drivers/store.ts');
    const { checkIndexes } = await importFrom(checkout, 'engine/sql/storage/check-indexes.ts');
    const { sqlDatabase, dumpSql } = await importFrom(checkout, 'engine/sql/index.ts');
    const { open, memoryFiles } = await importFrom(checkout, 'engine/index.ts');
    async function dump(from: TestDatabase): Promise<string[]> {
      const copy = await open({ files: memoryFiles() });
      for (const [key, value] of from.entries()) await copy.put(key, value);
      const chunks: string[] = [];
      for await (const chunk of dumpSql(sqlDatabase(copy))) chunks.push(chunk);
      await copy.close();
      return chunks;
    }
    const db = new TestDatabase(`${VERSION_1}; ANALYZE`);
    expect(await dump(db)).toEqual(await dump(new TestDatabase(VERSION_1)));

    const old = new SqlConnection(db.store, db.committer);
    old.exec(`INSERT INTO p (k) VALUES ('c'); UPDATE p SET n = 1; ALTER TABLE p ADD z INTEGER;
    CREATE INDEX by_z ON p (z, n); DROP TABLE c; DROP INDEX by_k`);
    expect(old.run('SELECT k FROM p').rows.flat()).toEqual(['a', 'b', 'c']);
    expect(db.transact(checkIndexes(old.context))).toEqual([]);
    expect(db.store.get(statisticsKey(DEFAULT_PREFIX, 2))).toBeUndefined();
    const described = 'SELECT column_name FROM pragma_statistics';
    expect(db.column(described)).toEqual(['id', 'k', 'n', 'b']);
    if (commit === '9ec5d873') return; // it cannot drop or rename a column

    old.exec('DROP INDEX by_z; ALTER TABLE p DROP n; ALTER TABLE p RENAME b TO n; ANALYZE');
    expect(old.run('PRAGMA integrity_check').rows).toEqual([['ok']]);
    expect(db.column(described)).toEqual(['id', 'k', 'n']);
    expect(db.column(`${described} WHERE common_values = 'X''01'''`)).toEqual(['n']);
  },
);
