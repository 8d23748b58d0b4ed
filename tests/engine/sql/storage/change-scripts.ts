// Scripts for the differential test of changes. Each statement must have SQLite's outcome, which
// for many of them is an error.

export const CHANGE_SCRIPTS: Record<string, string> = {
  'conflict targets': `
    CREATE TABLE t (id INTEGER PRIMARY KEY, e TEXT, k TEXT COLLATE NOCASE UNIQUE, live INT, n INT);
    CREATE UNIQUE INDEX i ON t (lower(e)) WHERE live = 1; INSERT INTO t VALUES (1, 'A', 'k', 1, 0);
    INSERT INTO t (k) VALUES ('K') ON CONFLICT ("t"."k") DO UPDATE SET n = n + 1 RETURNING *;
    INSERT INTO t AS x (k) VALUES ('K') ON CONFLICT (x.k COLLATE NOCASE DESC) WHERE n DO NOTHING;
    INSERT INTO t (k) VALUES ('K') ON CONFLICT (k COLLATE BINARY) DO NOTHING;
    INSERT INTO t (k) VALUES ('K') ON CONFLICT (u.k) DO NOTHING;
    INSERT INTO t (k) VALUES ('K') ON CONFLICT (k) WHERE z DO NOTHING;
    INSERT INTO t (e, live) VALUES ('a', 1) ON CONFLICT (lower(e)) DO NOTHING;
    INSERT INTO t (e, live) VALUES ('a', 1), ('a', 0) ON CONFLICT (LOWER(t.e)) WHERE t.live = 1
      DO UPDATE SET (n, e) = (SELECT 7, excluded.e);
    INSERT INTO t (id) VALUES (1) ON CONFLICT (rowid) DO UPDATE SET n = (SELECT max(n) + 1 FROM t);
    INSERT INTO t (k) VALUES ('K') ON CONFLICT DO UPDATE SET e = (excluded.k = 'k') || (k = 'K');
    INSERT INTO t (k, n) VALUES ('K', 1) ON CONFLICT DO UPDATE SET live = excluded.n = '1';
    SELECT * FROM t`,
  'row IDs and sources': `
    CREATE TABLE t (a, b TEXT COLLATE NOCASE CHECK (b <> 'no')); INSERT INTO t VALUES (1, 'NO');
    INSERT INTO t (a) VALUES (1) UNION SELECT 2; INSERT INTO t (oid, a) VALUES ('7', 1.0);
    REPLACE INTO t (rowid, a) VALUES (1, x'00'); UPDATE t SET _rowid_ = 20 WHERE a = 2;
    WITH w AS (SELECT 5) REPLACE INTO t (a) SELECT * FROM w RETURNING oid; SELECT changes();
    INSERT INTO t (a) VALUES (last_insert_rowid()), (0); UPDATE OR IGNORE t SET rowid = NULL;
    UPDATE t SET (a, b) = (1, 2, 3); UPDATE t SET (a, b) = (SELECT 1); UPDATE t SET (b) = (a + 1);
    SELECT rowid, *, last_insert_rowid() FROM t; UPDATE t SET b = 'no'; SELECT changes();
    UPDATE t SET (a, b) = (SELECT x, x FROM (SELECT hex(t.a || random()) AS x LIMIT 1));
    SELECT a = b FROM t`,
  AUTOINCREMENT: `
    CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, u INT UNIQUE); INSERT INTO t VALUES (-4, 0);
    SELECT * FROM sqlite_sequence; INSERT OR IGNORE INTO t (u) VALUES (1), (1), (2) RETURNING id;
    INSERT INTO t VALUES (50, 3); DELETE FROM t; INSERT INTO t (u) VALUES (1) RETURNING id;
    UPDATE t SET id = 90; BEGIN; INSERT INTO t (u) VALUES (2) RETURNING id; ROLLBACK;
    SELECT * FROM sqlite_sequence; UPDATE SQLITE_SEQUENCE SET seq = 0 WHERE name IN ('t', 'other');
    INSERT INTO t (u) VALUES (2) RETURNING id; DELETE FROM t; DELETE FROM sqlite_sequence;
    INSERT INTO t (u) VALUES (2) RETURNING id; DELETE FROM sqlite_sequence WHERE name = 't';
    INSERT INTO sqlite_sequence (seq, name) VALUES (30, 't');
    UPDATE sqlite_sequence SET seq = seq + (SELECT max(seq) FROM sqlite_sequence);
    INSERT INTO t (u) VALUES (3) RETURNING id; INSERT INTO t VALUES (9223372036854775807, 4);
    DELETE FROM t; INSERT INTO t (u) VALUES (5); DROP TABLE t; SELECT * FROM sqlite_sequence`,
  'missing parents and foreign_key_check': `
    CREATE TABLE c (a INT REFERENCES p, b TEXT REFERENCES p (name)); INSERT INTO c (a) VALUES (1);
    PRAGMA foreign_keys = OFF; INSERT INTO c VALUES (1, 'x'), (2, NULL); PRAGMA foreign_keys = ON;
    PRAGMA foreign_key_check; CREATE TABLE p (id INTEGER PRIMARY KEY, name TEXT COLLATE RTRIM);
    INSERT INTO p VALUES (1, 'x '); INSERT INTO c VALUES (1, 'x'); PRAGMA foreign_key_check;
    CREATE UNIQUE INDEX i ON p (name); INSERT INTO c VALUES (1, 'x'); PRAGMA foreign_key_check;
    UPDATE p SET name = 'x'; UPDATE p SET name = 'y'; DELETE FROM c WHERE a = 2; SELECT * FROM c`,
  'deferred keys': `
    CREATE TABLE p (id INTEGER PRIMARY KEY);
    CREATE TABLE c (x, p INT REFERENCES p DEFERRABLE INITIALLY DEFERRED); INSERT INTO c VALUES (0, 1);
    BEGIN; INSERT INTO c VALUES (0, 1); COMMIT; SAVEPOINT s; INSERT INTO p VALUES (1); ROLLBACK TO s;
    COMMIT; ALTER TABLE c RENAME TO d; ALTER TABLE d DROP x; COMMIT; INSERT INTO p VALUES (1); COMMIT;
    BEGIN; SAVEPOINT s; DELETE FROM p; ROLLBACK TO s; COMMIT; BEGIN; DROP TABLE p; COMMIT; ROLLBACK;
    BEGIN; INSERT INTO d VALUES (9); DROP TABLE d; COMMIT; CREATE TABLE e (p INT REFERENCES p);
    PRAGMA defer_foreign_keys = ON; BEGIN; INSERT INTO e VALUES (2); COMMIT; ROLLBACK;
    BEGIN; INSERT INTO e VALUES (2); COMMIT`,
  'composite keys and DROP TABLE': `
    CREATE TABLE p (a TEXT, b INT, PRIMARY KEY (a, b DESC)); INSERT INTO p VALUES ('x', 1), ('y', 1);
    CREATE TABLE c (b INT, a TEXT, PRIMARY KEY (b, a),
      FOREIGN KEY (a, b) REFERENCES p ON UPDATE CASCADE ON DELETE CASCADE);
    CREATE TABLE g (b, a, FOREIGN KEY (b, a) REFERENCES c ON UPDATE CASCADE ON DELETE SET NULL);
    CREATE TABLE held (a, b, FOREIGN KEY (a, b) REFERENCES p); INSERT INTO c SELECT b, a FROM p;
    INSERT INTO g SELECT * FROM c; UPDATE p SET b = 2 WHERE a = 'x'; INSERT INTO held VALUES ('y', 1);
    DROP TABLE p; SELECT * FROM g; DELETE FROM held; DROP TABLE p; SELECT * FROM c; SELECT * FROM g`,
  'SET NULL on a self-reference': `
    CREATE TABLE t (id INTEGER PRIMARY KEY, up INT REFERENCES t ON DELETE SET NULL ON UPDATE CASCADE);
    INSERT INTO t VALUES (1, 1), (2, 1), (3, 2), (4, 3); UPDATE t SET id = id + 10 RETURNING *;
    DELETE FROM t WHERE id < 13 RETURNING *; SELECT * FROM t`,
  'UPDATE ... FROM': `
    CREATE TABLE t (k INT, v); INSERT INTO t VALUES (1, 0), (2, 0), (3, '[8]');
    CREATE TABLE u (k INT, w); INSERT INTO u VALUES (1, 5), (1, 6), (2, 7);
    UPDATE t SET v = s FROM (SELECT k, sum(w) AS s FROM u GROUP BY k) g WHERE g.k = t.k RETURNING *;
    UPDATE t AS x SET v = v + 1 FROM u WHERE u.k = x.k; UPDATE t SET v = 1 FROM t;
    UPDATE t SET v = k FROM u; UPDATE t SET v = value FROM json_each(t.v) WHERE k = 3;
    UPDATE t SET (k, v) = (w, o.v) FROM u RIGHT JOIN t AS o ON o.k = u.k WHERE o.k = t.k + 1;
    SELECT * FROM t`,
  'subqueries that give the same result after earlier changes': `
    CREATE TABLE t (id INTEGER PRIMARY KEY, h INT); INSERT INTO t VALUES (1, 10), (2, NULL), (3, 50);
    UPDATE t SET h = coalesce(h * 2, (SELECT max(h) FROM t)) RETURNING *;
    UPDATE t SET h = h - (SELECT min(h) FROM t) RETURNING *;
    UPDATE t SET h = (SELECT sum(h) FROM t AS o WHERE o.id <= t.id) WHERE id = 3 RETURNING *;
    UPDATE t SET h = EXISTS (SELECT * FROM t AS o WHERE o.id > t.h) RETURNING *;
    UPDATE t SET h = (SELECT max(h) FROM t) RETURNING *`,
  'an index expression that fails on a skipped row': `
    CREATE TABLE t (j TEXT CHECK (json_valid(j))); CREATE UNIQUE INDEX i ON t (j ->> 0);
    INSERT OR IGNORE INTO t VALUES ('['), ('[1]'), ('[1.0]'); SELECT * FROM t`,
};
