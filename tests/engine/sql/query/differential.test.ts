// Compares the results of queries with SQLite's.

import { describe, expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { formatLiteral } from '../../../../engine/sql/values/format.ts';
import type { Row } from '../../../../engine/sql/values/value.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { connect } from './connect.ts';
import {
  ANALYZE_WITH_OTHER_ROWS,
  generateIndexes,
  generateTables,
  QueryGenerator,
} from './generate.ts';
import { CompoundGenerator } from './generate-compounds.ts';
import { statisticsMode } from './statistics-modes.ts';

const SEEDS = sampleSize(6, 60, 'SQL_QUERY_SEEDS');
const QUERIES_PER_SEED = 150;
const STATISTICS = { missing: '', fresh: 'ANALYZE', stale: ANALYZE_WITH_OTHER_ROWS };

function formatRows(rows: unknown[], isOrdered: boolean): string[] {
  const lines = (rows as Row[]).map((row) => row.map(formatLiteral).join(', '));
  return isOrdered ? lines : lines.sort();
}

test.for(Array.from({ length: SEEDS }, (_, index) => index + 1))(
  'random queries match SQLite, with and without indexes (seed %i)',
  { tags: 'extended' },
  (seed) => {
    const random = new Random(seed);
    const tables = generateTables(random);
    const indexes = generateIndexes(random);
    using sqlite = new Sqlite(tables);
    const plain = connect(tables);
    const indexed = connect(`${tables};\n${indexes}`);
    for (const ours of [plain, indexed]) ours.exec(STATISTICS[statisticsMode(seed)]);
    const generator = new QueryGenerator(random);
    for (let count = 0; count < QUERIES_PER_SEED; count++) {
      const { text, isOrdered } = generator.query();
      const expected = formatRows(sqlite.rows(text), isOrdered);
      expect(formatRows(plain.run(text).rows, isOrdered), text).toEqual(expected);
      expect(formatRows(indexed.run(text).rows, isOrdered), `${text}\n${indexes}`).toEqual(
        expected,
      );
      expect(indexed.run(`EXPLAIN ANALYZE ${text}`).plan?.actual?.rows, text).toBe(expected.length);
    }
  },
);

test.for(Array.from({ length: SEEDS }, (_, index) => index + 1))(
  'compounds of mixed collations match SQLite in every position (seed %i)',
  (seed) => {
    const generator = new CompoundGenerator(new Random(seed));
    const schema = generator.schema();
    using sqlite = new Sqlite(schema);
    const ours = connect(schema);
    if (statisticsMode(seed) !== 'missing') ours.run('ANALYZE');
    for (let count = 0; count < 50; count++) {
      const text = generator.query();
      const expected = formatRows(sqlite.rows(text), true);
      expect(formatRows(ours.run(text).rows, true), `${text}\n${schema}`).toEqual(expected);
    }
  },
);

describe('specific queries', () => {
  const script = `
    CREATE TABLE t (id INTEGER PRIMARY KEY, a INTEGER, s TEXT) STRICT;
    CREATE TABLE u (id INTEGER PRIMARY KEY, Big INTEGER) STRICT;
    INSERT INTO t VALUES (1, 2, 'x'), (2, NULL, 'y'), (3, 2, 'z'), (4, 1, 'w'), (5, NULL, NULL);
    INSERT INTO u VALUES (1, 30), (2, 10), (9, 20);
    CREATE TABLE odd (a INT, b INT, "a - b" INT, "1" INT, "true" INT, n TEXT COLLATE NOCASE PRIMARY KEY);
    INSERT INTO odd VALUES (10, 3, 100, NULL, 3, 'b'), (20, 4, 200, 5, 1, 'A'), (5, 1, 0, 5, 0, 'C');
    CREATE TABLE keyed (k TEXT PRIMARY KEY);
    CREATE VIEW totals (a, ids) AS SELECT a, sum(id) FROM t GROUP BY a;
    CREATE VIEW broken AS SELECT missing FROM t;
    CREATE VIEW circular AS SELECT * FROM circular`;

  test.for([
    'SELECT big, u.BIG, (big), big + 0, big AS "Other" FROM u',
    'SELECT -id AS id FROM t ORDER BY id',
    'SELECT -id AS id FROM t ORDER BY id + 0',
    'SELECT -id AS id FROM t WHERE id > 3',
    'SELECT a + 1 AS n FROM t WHERE n = 3',
    'SELECT id AS n FROM t WHERE n > 3',
    'SELECT (SELECT max(big) FROM u WHERE u.id <= t.id) AS n FROM t WHERE n > 0 ORDER BY -n',
    'SELECT id AS n FROM t WHERE EXISTS (SELECT 1 FROM u WHERE big = n * 10)',
    'SELECT t.id AS n, big FROM t LEFT JOIN u ON u.id = n',
    'SELECT a AS n, count(*) AS c FROM t GROUP BY n HAVING c > 1 ORDER BY c + n',
    'SELECT * FROM t GROUP BY 2',
    'SELECT a, s FROM t GROUP BY a',
    'SELECT a, s, max(id) FROM t GROUP BY a',
    'SELECT s, min(a) FROM t',
    'SELECT s, max(id), min(id) FROM t',
    'SELECT s, max(id), min(id), max(id) FROM t',
    'SELECT s FROM t GROUP BY a HAVING max(id) > 0',
    'SELECT s, count(*) FROM t',
    'SELECT s, count(*) FROM t WHERE id > 9',
    'SELECT count(*) FROM t WHERE id > 9 GROUP BY a',
    'SELECT a, (SELECT count(*) + t.a FROM u) FROM t GROUP BY a',
    'SELECT (SELECT sum(big + t.id) FROM u) FROM t',
    'SELECT count(*)',
    'SELECT 1 WHERE 0',
    'SELECT * FROM t, u ORDER BY id DESC, big',
    'SELECT u.*, t.* FROM t JOIN u ON t.id = u.id',
    'SELECT * FROM (SELECT t.id, u.id, big + 1 FROM t JOIN u ON t.id = u.id)',
    "SELECT * FROM (SELECT id, id + 0 AS n FROM t) WHERE id = '1' OR n = '2'",
    'SELECT DISTINCT a FROM t ORDER BY s',
    'SELECT id FROM t ORDER BY +1 DESC',
    'SELECT id FROM t ORDER BY 4294967296, 1.0, id DESC',
    "SELECT id FROM t LIMIT '2' OFFSET 1.0",
    'SELECT id FROM t LIMIT -1 OFFSET -1',
    'SELECT id FROM t LIMIT (SELECT count(*) FROM u)',
    'SELECT id FROM t ORDER BY s LIMIT 9223372036854775807 OFFSET 2',
    'SELECT id FROM t WHERE id IN ()',
    'SELECT sum("a - b"), sum(a - b), count(1), count("1") FROM odd',
    'SELECT id FROM t ORDER BY TRUE, id DESC',
    'SELECT count(*) FROM t GROUP BY TRUE, FALSE',
    'SELECT true, -true, b IS true, b IN (true), (SELECT true), false, sum(true), sum(1) FROM odd WHERE true = b',
    'SELECT *, true FROM (SELECT TRUE, s COLLATE BINARY FROM t)',
    "SELECT rowid, main.t.oid, 't'.'a' FROM main.t WHERE _rowid_ > 3",
    'SELECT min(n), max(n), min(n COLLATE BINARY), group_concat(n ORDER BY n DESC) FROM odd',
    'SELECT n FROM odd ORDER BY 1 COLLATE BINARY',
    "SELECT n FROM odd UNION SELECT 'a' UNION SELECT 'B'",
    "SELECT 'a' INTERSECT SELECT n FROM odd",
    "SELECT * FROM (SELECT 'Z' AS n UNION ALL SELECT n FROM odd) ORDER BY n",
    "SELECT 'x' UNION SELECT 'X' UNION ALL SELECT n FROM odd WHERE a = 5 ORDER BY 1",
    "SELECT 'Z', 0 UNION SELECT n, 0 FROM odd ORDER BY 2 COLLATE BINARY, 1",
    'SELECT 1 UNION SELECT 1.0 UNION ALL VALUES (2), (3)',
    'SELECT a FROM t UNION SELECT big + 1 FROM u ORDER BY big + 1 DESC',
    "SELECT * FROM (SELECT id FROM u UNION ALL SELECT 'all' LIMIT 9) WHERE id = '1'",
    'SELECT * FROM t NATURAL FULL JOIN u',
    'SELECT t.*, id, u.id FROM t RIGHT JOIN u USING (id)',
    'SELECT t.id, u.*, o.s FROM t LEFT JOIN (u JOIN t AS o ON o.a = u.id) ON t.id = u.id ORDER BY 1, 4',
    'SELECT * FROM totals WHERE a = 2',
    'WITH t AS (SELECT 7 AS a) SELECT * FROM t, totals',
    'WITH a AS (SELECT * FROM b), b (x) AS (VALUES (1), (3)), unused AS (SELECT * FROM missing) SELECT id FROM t WHERE id IN a',
    'WITH a AS (SELECT 1) SELECT * FROM a, (WITH a AS (SELECT 2) SELECT * FROM a)',
    'WITH r AS (SELECT random() AS x) SELECT count(DISTINCT x) FROM (SELECT x FROM r UNION ALL SELECT x FROM r)',
    'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n WHERE i % 2 LIMIT 3',
    'WITH n(i) AS (SELECT 1 UNION SELECT i * 2 FROM n UNION SELECT i * 3 FROM n LIMIT 12) SELECT i FROM n',
    'SELECT (WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < t.id) SELECT sum(i) FROM n) FROM t',
    'SELECT a, sum(count(*)) OVER w, rank() OVER (w ORDER BY max(id)) AS r FROM t GROUP BY a WINDOW w AS () ORDER BY -r',
    'SELECT sum(count(*)) OVER () FROM t',
    'SELECT id, rank() OVER (ORDER BY s), rank() OVER (ORDER BY a) FROM t',
    'SELECT count(*) OVER (ORDER BY id / 10.0 RANGE BETWEEN 0.1 PRECEDING AND 0.2 FOLLOWING) FROM t',
    "SELECT (id, a) = (SELECT 1, 2), (SELECT id, a) < (SELECT 3, 2), (a, id) BETWEEN (1, 5) AND (2, 1), CASE (a, s) WHEN (2, 'x') THEN 1 END FROM t",
    'SELECT t.id, value FROM t LEFT JOIN json_each(json_array(a, s)) ON value > 1',
    'SELECT json_group_array(value), json_group_object(key, value ORDER BY key DESC), json_group_array(DISTINCT type) FROM json_each(\'[[1], "[2]", []]\')',
    "SELECT json_array(json((SELECT coalesce(json_group_array(json_array(s)), '[]') FROM t WHERE a = u.id)), CASE id WHEN 1 THEN json('[]') ELSE '[]' END) FROM u",
    'SELECT json_array(j) FROM (SELECT json_array(id) AS j FROM u)',
    'SELECT json_group_array(j) FROM (SELECT json_array(id) AS j FROM u ORDER BY big)',
    'SELECT json_array((SELECT json_array(id) FROM u ORDER BY big LIMIT 1))',
    'SELECT json_array(json_group_array(id)) FROM t GROUP BY a',
  ])('%s', (text) => {
    using sqlite = new Sqlite(script);
    const expected = sqlite.query(text);
    const { columns, rows } = connect(script).run(text);
    expect(formatRows(rows, true)).toEqual(formatRows(expected.rows, true));
    expect(columns).toEqual(expected.columns);
  });

  // SQLite turns it into text.
  test('JSON from a scalar subquery stays JSON', () => {
    const inner = "SELECT coalesce(json_group_array(json_array(s)), '[]') FROM t WHERE a = u.id";
    const { rows } = connect(script).run(`SELECT json_array((${inner})) FROM u`);
    expect(rows.flat()).toEqual(['[[["w"]]]', '[[["x"],["z"]]]', '[[]]']);
  });

  test.for<[string, string]>([
    ['SELECT * FROM missing', 'no such table: missing (line 1, column 15)'],
    ['SELECT t.big FROM t, u', 'no such column: t.big (line 1, column 8)'],
    ['SELECT t.id FROM t AS other', 'no such column: t.id'],
    ['SELECT id FROM t, u', 'ambiguous column name: id'],
    ['SELECT * FROM t, t', 'ambiguous column name: t.id'],
    ['SELECT v.* FROM t', 'no such table: v'],
    ['SELECT *', 'requires a FROM clause'],
    ['SELECT a AS n, n + 1 FROM t', 'no such column: n'],
    ['SELECT * FROM t, (SELECT t.id)', 'no such column: t.id'],
    ['SELECT 1 FROM t LEFT JOIN u ON v.a = 1, t AS v', 'a table to its right'],
    ['SELECT id FROM t WHERE count(*) > 1', 'count() is not allowed in WHERE'],
    ['SELECT count(*) AS c FROM t WHERE c > 1', 'count() is not allowed in WHERE'],
    ['SELECT count(*) FROM t GROUP BY 1', 'count() is not allowed in GROUP BY'],
    ['SELECT max(count(*)) FROM t', 'not allowed in another aggregate'],
    ['SELECT id FROM t ORDER BY count(*)', 'without grouping'],
    ['SELECT id FROM t HAVING count(*) > 1', 'HAVING requires GROUP BY'],
    ['SELECT id FROM t ORDER BY 2', 'position 2 must be from 1 to 1'],
    ['SELECT id FROM t GROUP BY -1', 'position -1 must be from 1 to 1'],
    ['SELECT id FROM t LIMIT 1.5', 'LIMIT must be an integer, not 1.5'],
    ['SELECT id FROM t LIMIT 1 OFFSET NULL', 'OFFSET must be an integer, not NULL'],
    ['SELECT id FROM t LIMIT id', 'no such column: id'],
    ['SELECT id FROM t WHERE id IN (SELECT * FROM u)', 'must return one column'],
    ['SELECT 1 FROM t WHERE s = "x"', 'enclose it in single quotes'],
    ['SELECT * FROM broken', 'in view broken: no such column: missing (line 1, column 15)'],
    ['SELECT * FROM circular', 'circular reference: circular'],
    ['WITH n AS (SELECT 1 UNION SELECT 1 FROM n, n AS m) SELECT * FROM n', 'circular reference: n'],
    ['WITH n(i) AS (SELECT 1 UNION SELECT max(i) FROM n) SELECT * FROM n', 'cannot use grouping'],
    ['WITH n(i, j) AS (SELECT 1) SELECT * FROM n', 'names 2 columns'],
    ['SELECT 1 UNION SELECT 1, 2', 'the same number of columns'],
    ['SELECT a FROM t UNION SELECT 1 ORDER BY -a', 'must name a result column'],
    ['SELECT rank() OVER () AS r FROM t WHERE r = 1', 'compute it in a subquery'],
    ['SELECT rank() FROM t', 'requires OVER'],
    ['SELECT sum(a) OVER (ROWS -1 PRECEDING) FROM t', 'non-negative integer'],
    ['SELECT (1, 2) = (1, 2, 3)', 'expected a row of 2 values'],
    ['SELECT 1 FROM t JOIN u USING (a)', 'not in both tables'],
  ])('%s is rejected', ([text, message]) => {
    using sqlite = new Sqlite(script);
    expect(() => sqlite.rows(text)).toThrow();
    expect(() => connect(script).run(text)).toThrow(
      expect.objectContaining({
        code: 'FERRIS_SQL_INVALID',
        message: expect.stringContaining(message),
      }),
    );
  });

  test.for([
    'SELECT rowid FROM keyed',
    'SELECT (SELECT count(t.a)) FROM t',
    'SELECT (SELECT 1) AS n FROM t WHERE EXISTS (SELECT 1 FROM u WHERE big = n)',
  ])('%s is reported as unsupported', (text) => {
    expect(() => connect(script).run(text)).toThrow(
      expect.objectContaining({ code: 'FERRIS_UNSUPPORTED' }),
    );
  });
});
