// Statements whose subqueries read what the statement changes. tests/advice also runs them on
// PostgreSQL, whose results they must have.

export const SUBQUERY_TABLES = `CREATE TABLE t (id INTEGER PRIMARY KEY, up INTEGER, h INTEGER);
  CREATE TABLE c (t INTEGER REFERENCES t ON DELETE CASCADE ON UPDATE CASCADE);
  CREATE VIEW v (k, x) AS SELECT id, h FROM t;
  INSERT INTO t VALUES (1, NULL, 10), (2, 1, 20), (3, 2, 30); INSERT INTO c VALUES (1), (2)`;

/** Each statement, and the rows that it returns, sorted. */
export const SUBQUERY_CHANGES: [string, string][] = [
  [
    `UPDATE t SET h = CASE id WHEN 1 THEN (SELECT h FROM t WHERE id = 3)
     ELSE (SELECT h FROM t WHERE id = 1) END WHERE id <> 2 RETURNING id, h`,
    '1,30 3,10',
  ],
  [
    'UPDATE t SET h = (SELECT h FROM t p WHERE p.id = t.up) WHERE id > 1 RETURNING id, h',
    '2,10 3,20',
  ],
  ['UPDATE t SET h = (SELECT sum(x) FROM v WHERE k <= id) RETURNING id, h', '1,10 2,30 3,60'],
  [
    'UPDATE t SET (up, h) = (SELECT k, x FROM v WHERE k = 4 - id) RETURNING *',
    '1,3,30 2,2,20 3,1,10',
  ],
  ['UPDATE t SET h = 0 WHERE (SELECT x FROM v WHERE k = up) > 0 RETURNING id', '2 3'],
  [
    'UPDATE t SET id = id + 5, h = (SELECT count(*) FROM c WHERE c.t > id) RETURNING id, h',
    '6,1 7,0 8,0',
  ],
  ['UPDATE t SET h = 0 WHERE id = 2 RETURNING h, (SELECT h FROM t o WHERE o.id = t.id)', '0,20'],
  [
    `INSERT INTO t (id, h) VALUES (4, 40), (1, 0)
     ON CONFLICT (id) DO UPDATE SET h = (SELECT max(h) FROM t) RETURNING id, h`,
    '1,30 4,40',
  ],
  [
    `INSERT INTO t (id) VALUES (4), (1)
     ON CONFLICT (id) DO UPDATE SET h = 0 WHERE (SELECT count(*) FROM t) = 3 RETURNING id`,
    '1 4',
  ],
  ['INSERT INTO t (id) VALUES (4), (5) RETURNING id, (SELECT count(*) FROM t)', '4,3 5,3'],
  ['DELETE FROM t WHERE EXISTS (SELECT 1 FROM v WHERE k = up) RETURNING id', '2 3'],
  ['DELETE FROM t RETURNING id, (SELECT count(*) FROM c WHERE c.t = id)', '1,1 2,1 3,0'],
];
