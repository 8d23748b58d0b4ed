// Freezes SQL tables with the features that format version 1 lacked; write.ts calls it.
//
//     sql-2.export    the keys and values of a database that holds the tables below
//     sql-2.json      for each feature, statements and the rows or error codes that they produce

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { importFrom } from './checkout.ts';
import { plainJson } from './plain-json.ts';

/** For each feature, the script that runs before the export, then the statements that run after it. */
const FEATURES: Record<string, [script: string, ...statements: string[]]> = {
  'flexible columns': [
    `CREATE TABLE mixed (k PRIMARY KEY, at DATETIME, price DECIMAL(9, 2));
     INSERT INTO mixed VALUES (1, '2026-01-01', '1.50'), (1.5, 7, 2.0), ('a', NULL, 'free'),
       (x'00ff', 0.5, x'01'), (-9223372036854775807, '', 0)`,
    "INSERT INTO mixed VALUES (1.25, '8', '3.0')",
    'INSERT INTO mixed (k) VALUES (1.0)',
    'SELECT *, typeof(at), typeof(price) FROM mixed ORDER BY k',
    "SELECT name, type FROM pragma_table_info('mixed')",
  ],
  collations: [
    `CREATE TABLE names (name TEXT COLLATE NOCASE PRIMARY KEY, code TEXT) WITHOUT ROWID;
     CREATE UNIQUE INDEX names_by_code ON names (code COLLATE RTRIM DESC);
     INSERT INTO names VALUES ('ann', 'a  '), ('Bob', 'b')`,
    "INSERT INTO names VALUES ('ANN', 'c')",
    "INSERT INTO names VALUES ('Cy', 'a')",
    'SELECT * FROM names ORDER BY name',
  ],
  AUTOINCREMENT: [
    `CREATE TABLE tickets (id INTEGER PRIMARY KEY AUTOINCREMENT);
     INSERT INTO tickets VALUES (NULL), (5000);
     DELETE FROM tickets WHERE id = 5000`,
    'INSERT INTO tickets DEFAULT VALUES RETURNING id > 5000',
  ],
  'expressions in defaults and checks': [
    `CREATE TABLE events (
       code TEXT CHECK (code GLOB 'x*'),
       n INTEGER CHECK ((n, n) > (1, 2)),
       at TEXT DEFAULT CURRENT_TIMESTAMP) STRICT`,
    "INSERT INTO events (code, n) VALUES ('x1', 2) RETURNING length(at)",
    "INSERT INTO events (code, n) VALUES ('y', 2)",
    "INSERT INTO events (code, n) VALUES ('x2', 1)",
  ],
  'generated columns': [
    `CREATE TABLE squares (side INT, area INT AS (side * side) STORED, edge INT AS (4 * side) UNIQUE);
     INSERT INTO squares VALUES (2), (3)`,
    'INSERT INTO squares VALUES (2)',
    'UPDATE squares SET side = 5 WHERE edge = 12',
    'SELECT * FROM squares ORDER BY side',
  ],
  'conflict clauses': [
    `CREATE TABLE settings (k TEXT UNIQUE ON CONFLICT REPLACE, v INT NOT NULL ON CONFLICT IGNORE);
     INSERT INTO settings VALUES ('a', 1), ('b', 2)`,
    "INSERT INTO settings VALUES ('a', 3), ('c', NULL)",
    'SELECT * FROM settings ORDER BY k',
  ],
  'partial and expression indexes': [
    `CREATE TABLE users (email TEXT, seat INT, active INT);
     INSERT INTO users VALUES ('Ann@example.com', 1, 1), ('bob@example.com', 2, 0);
     CREATE UNIQUE INDEX users_by_email ON users (lower(email));
     CREATE UNIQUE INDEX users_by_seat ON users (seat) WHERE active = 1`,
    "INSERT INTO users VALUES ('ANN@example.com', 3, 1)",
    "INSERT INTO users VALUES ('cy@example.com', 1, 1)",
    "INSERT INTO users VALUES ('di@example.com', 1, 0), ('ed@example.com', 2, 1)",
    "SELECT * FROM users WHERE lower(email) = 'ann@example.com'",
    'SELECT * FROM users WHERE active = 1 AND seat > 0 ORDER BY seat',
  ],
  'dropped and renamed columns': [
    `CREATE TABLE drafts (a INT, b TEXT, c TEXT);
     INSERT INTO drafts VALUES (1, 'dropped', 'before');
     ALTER TABLE drafts DROP b;
     ALTER TABLE drafts ADD b TEXT DEFAULT 'added';
     ALTER TABLE drafts RENAME c TO d;
     ALTER TABLE drafts RENAME TO posts;
     INSERT INTO posts VALUES (2, 'after', 'given')`,
    "INSERT INTO posts (a, d) VALUES (3, 'new')",
    'SELECT a, b, d FROM posts ORDER BY a',
  ],
  'foreign key actions': [
    `CREATE TABLE teams (id INTEGER PRIMARY KEY);
     CREATE TABLE players (
       team INT REFERENCES teams ON DELETE CASCADE ON UPDATE CASCADE,
       former INT DEFAULT 3 REFERENCES teams ON DELETE SET DEFAULT ON UPDATE SET NULL);
     INSERT INTO teams VALUES (1), (2), (3);
     INSERT INTO players VALUES (1, 2), (2, 1), (3, 2)`,
    'DELETE FROM teams WHERE id = 1',
    'UPDATE teams SET id = 4 WHERE id = 2',
    'SELECT * FROM players ORDER BY team',
  ],
  'deferred foreign keys': [
    `CREATE TABLE links (id INTEGER PRIMARY KEY, next INT REFERENCES links DEFERRABLE INITIALLY DEFERRED);
     INSERT INTO links VALUES (1, 1)`,
    'BEGIN',
    'INSERT INTO links VALUES (2, 3)',
    'INSERT INTO links VALUES (3, 1)',
    'COMMIT',
    'INSERT INTO links VALUES (4, 5)',
    'SELECT * FROM links ORDER BY id',
  ],
  'foreign keys to a missing table or another type': [
    `CREATE TABLE owners (id INTEGER PRIMARY KEY);
     CREATE TABLE pets (owner TEXT REFERENCES owners);
     CREATE TABLE books (shelf INT REFERENCES shelves);
     INSERT INTO owners VALUES (1);
     INSERT INTO pets VALUES ('1')`,
    'DELETE FROM owners',
    'CREATE TABLE shelves (id INTEGER PRIMARY KEY)',
    'INSERT INTO shelves VALUES (1)',
    'INSERT INTO books VALUES (1)',
    'DELETE FROM shelves',
  ],
  views: [
    `CREATE TABLE sales (amount INT);
     INSERT INTO sales VALUES (1), (2);
     CREATE VIEW totals (n, total) AS SELECT count(*), sum(amount) FROM sales`,
    'SELECT total, n FROM totals',
    'CREATE TABLE totals (a INT)',
  ],
  'stored pragmas': ['PRAGMA user_version = 7', 'PRAGMA user_version'],
};

export async function writeSqlVersion2(checkout: string, target: string): Promise<void> {
  const { open, memoryFiles }: typeof import('../../engine/index.ts') = await importFrom(
    checkout,
    'engine/index.ts',
  );
  const { sqlDatabase }: typeof import('../../engine/sql/index.ts') = await importFrom(
    checkout,
    'engine/sql/index.ts',
  );
  await using db = await open({ files: memoryFiles() });
  const sql = sqlDatabase(db).connect();
  for (const [script] of Object.values(FEATURES)) await sql.exec(script);
  writeFileSync(join(target, 'sql-2.export'), await new Response(db.export()).bytes());
  const features = [];
  for (const [feature, [, ...texts]] of Object.entries(FEATURES)) {
    const statements = [];
    for (const text of texts) statements.push({ text, outcome: await outcomeOf(sql.query(text)) });
    features.push({ feature, statements });
  }
  writeFileSync(join(target, 'sql-2.json'), `${JSON.stringify(features, null, 1)}\n`);
}

/** Resolves with a statement's rows as the fixture stores them, or with its error code. */
export function outcomeOf(result: Promise<{ rows: unknown }>): Promise<unknown> {
  return result.then(
    ({ rows }) => plainJson(rows),
    ({ code }) => code,
  );
}
