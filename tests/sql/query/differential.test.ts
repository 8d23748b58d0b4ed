// Compares the results of queries with SQLite's.

import { DatabaseSync } from 'node:sqlite';
import { describe, expect, test } from 'vitest';
import { Random } from '../../../engine/base/random.ts';
import { formatLiteral } from '../../../engine/sql/values/format.ts';
import type { Row } from '../../../engine/sql/values/value.ts';
import { sampleSize } from '../../suite.ts';
import { connect } from './connect.ts';
import { generateIndexes, generateTables, QueryGenerator } from './generate.ts';

const SEEDS = sampleSize(8, 60, 'SQL_QUERY_SEEDS');
const QUERIES_PER_SEED = 150;

function openSqlite(script: string): DatabaseSync {
  const sqlite = new DatabaseSync(':memory:', { readBigInts: true, returnArrays: true });
  sqlite.exec(script);
  return sqlite;
}

function formatRows(rows: unknown[], isOrdered: boolean): string[] {
  const lines = (rows as Row[]).map((row) => row.map(formatLiteral).join(', '));
  return isOrdered ? lines : lines.sort();
}

test.for(Array.from({ length: SEEDS }, (_, index) => index + 1))(
  'random queries match SQLite, with and without indexes (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const tables = generateTables(random);
    const indexes = generateIndexes(random);
    using sqlite = openSqlite(tables);
    const plain = connect(tables);
    const indexed = connect(`${tables};\n${indexes}`);
    const generator = new QueryGenerator(random);
    for (let count = 0; count < QUERIES_PER_SEED; count++) {
      const { text, isOrdered } = generator.query();
      const expected = formatRows(sqlite.prepare(text).all(), isOrdered);
      expect(formatRows(plain.run(text).rows, isOrdered), text).toEqual(expected);
      expect(formatRows(indexed.run(text).rows, isOrdered), `${text}\n${indexes}`).toEqual(
        expected,
      );
      expect(indexed.run(`EXPLAIN ANALYZE ${text}`).plan?.actual?.rows, text).toBe(expected.length);
    }
  },
);

describe('names, positions and bare columns', () => {
  const script = `
    CREATE TABLE t (id INTEGER PRIMARY KEY, a INTEGER, s TEXT) STRICT;
    CREATE TABLE u (id INTEGER PRIMARY KEY, Big INTEGER) STRICT;
    INSERT INTO t VALUES (1, 2, 'x'), (2, NULL, 'y'), (3, 2, 'z'), (4, 1, 'w'), (5, NULL, NULL);
    INSERT INTO u VALUES (1, 30), (2, 10), (9, 20)`;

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
  ])('%s', (text) => {
    using sqlite = openSqlite(script);
    const statement = sqlite.prepare(text);
    const { columns, rows } = connect(script).run(text);
    expect(formatRows(rows, true)).toEqual(formatRows(statement.all(), true));
    expect(columns).toEqual(statement.columns().map(({ name }) => name));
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
  ])('%s is rejected', ([text, message]) => {
    using sqlite = openSqlite(script);
    expect(() => sqlite.prepare(text).all()).toThrow();
    expect(() => connect(script).run(text)).toThrow(
      expect.objectContaining({
        code: 'FERRIS_SQL_INVALID',
        message: expect.stringContaining(message),
      }),
    );
  });

  test.for([
    'SELECT rowid FROM t',
    'SELECT (SELECT count(t.a)) FROM t',
    'SELECT (SELECT 1) AS n FROM t WHERE EXISTS (SELECT 1 FROM u WHERE big = n)',
  ])('%s is reported as unsupported', (text) => {
    expect(() => connect(script).run(text)).toThrow(
      expect.objectContaining({ code: 'FERRIS_UNSUPPORTED' }),
    );
  });
});
