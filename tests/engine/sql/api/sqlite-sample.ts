// SQLite databases for the tests of loads and dumps.

import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { scratch } from '../../../cli/ferrisdb.ts';

/** A schema with the features that applications' databases have and strict tables lack. */
export const APPLICATION = `
  PRAGMA foreign_keys = OFF;
  PRAGMA user_version = 7;
  CREATE TABLE posts (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    author INT REFERENCES users ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED,
    price DECIMAL(8, 2) DEFAULT 0, doubled AS (price * 2),
    draft BOOLEAN DEFAULT false, created DATETIME DEFAULT CURRENT_TIMESTAMP);
  CREATE TABLE users (id INTEGER PRIMARY KEY, email NVARCHAR(40) COLLATE NOCASE UNIQUE,
    pinned INT REFERENCES posts (id), team INT REFERENCES absent);
  CREATE TABLE tags (name TEXT, post INT, PRIMARY KEY (name, post)) WITHOUT ROWID;
  CREATE TABLE migrations (id SERIAL PRIMARY KEY, hash TEXT);
  CREATE UNIQUE INDEX one_draft ON posts (author) WHERE draft;
  CREATE INDEX by_name ON tags (lower(name) DESC);
  CREATE VIEW totals (author, total) AS SELECT author, sum(price) FROM posts GROUP BY author;
  INSERT INTO users VALUES (1, 'Ada@example.org', 1, NULL);
  INSERT INTO posts VALUES (1, 1, 1.5, 1, '2024-01-01'), (2, 404, 2, 0, NULL), (9, 1, 0, 0, NULL);
  DELETE FROM posts WHERE id = 9;
  INSERT INTO tags VALUES ('B', 1), ('a', 2);
  INSERT INTO migrations (hash) VALUES ('a'), ('b');`;

export const APPLICATION_QUERIES = ['posts', 'users', 'tags', 'migrations'].map(
  (table) => `SELECT * FROM ${table} ORDER BY 1, 2`,
);

/** What `sqlite3 .dump` writes for a database with statistics, a trigger and a virtual table. */
export const DUMP = String.raw`/* WARNING: Script requires that SQLITE_DBCONFIG_DEFENSIVE be disabled */
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE IF NOT EXISTS "notes" (id INTEGER PRIMARY KEY AUTOINCREMENT, body TEXT);
INSERT INTO notes VALUES(1,replace('a;\nb','\n',char(10)));
INSERT INTO notes VALUES(2,unistr('c\u000ad'));
PRAGMA writable_schema=ON;
INSERT INTO sqlite_schema(type,name,tbl_name,rootpage,sql)VALUES('table','search','search',0,'CREATE VIRTUAL TABLE search USING fts4(body)');
CREATE TABLE IF NOT EXISTS 'search_stat'(id INTEGER PRIMARY KEY, value BLOB);
ANALYZE sqlite_schema;
INSERT INTO sqlite_stat1 VALUES('notes','index on body','2 1');
CREATE TABLE IF NOT EXISTS sqlite_sequence(name,seq);
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('notes',5);
CREATE TRIGGER touch AFTER INSERT ON notes BEGIN
  SELECT CASE WHEN 1 THEN 2 END; DELETE FROM notes; -- end;
END;
CREATE INDEX "index on body" on [notes](body);
PRAGMA writable_schema=OFF;
COMMIT;
`;

/** Runs a script in SQLite, and returns the path of the database file. */
export function sqliteFile(script: string): string {
  const path = join(scratch(), 'source.db');
  using sqlite = new DatabaseSync(path);
  sqlite.exec(`PRAGMA synchronous = OFF; ${script}`);
  return path;
}

/** Returns a script that creates the table `numbers (n, padding)`, which has no primary key. */
export function numbers(count: number): string {
  return `CREATE TABLE numbers (n INT, padding TEXT);
    WITH RECURSIVE s (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s WHERE n < ${count})
    INSERT INTO numbers SELECT n, printf('%040d', n) FROM s;`;
}

/** Returns a copy of a file in which Latin-1 text is replaced by text of the same length. */
export function replaced(file: Buffer, text: string, replacement: string): Buffer {
  return Buffer.from(file.toString('latin1').replaceAll(text, replacement), 'latin1');
}
