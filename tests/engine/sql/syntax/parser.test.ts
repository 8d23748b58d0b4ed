// Tests the parser's errors and limits, and fuzzes it with mutated statements.

import { expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { SqlError } from '../../../../engine/sql/errors.ts';
import { parse, parseScript } from '../../../../engine/sql/syntax/parse.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { connect } from '../query/connect.ts';

test.each([
  ['CREATE TRIGGER x AFTER INSERT ON t BEGIN SELECT 1; END', 'triggers', 8],
  ['SELECT now()', 'the function now()', 8],
  ['SELECT 1 EXCEPT ALL SELECT 2', 'EXCEPT ALL', 10],
  ['SELECT * FROM other.t', 'the schema other', 15],
  ['SELECT 1 COLLATE unicode', 'the collation unicode', 18],
  ['SELECT * FROM sqlite_stat1', 'the table sqlite_stat1', 15],
  ['SELECT * FROM generate_series(1, 3)', 'the table-valued function generate_series()', 15],
])('%s is rejected by name', (sql, feature, column) => {
  const run = () => connect('').run(sql);
  expect(run).toThrow(`FERRIS_UNSUPPORTED: FerrisDB does not support ${feature}`);
  expect(run).toThrow(`(line 1, column ${column})`);
});

test.each([
  ['SELECT 1,\n  FROM t', /expected an expression but found "FROM".*line 2, column 3/],
  ['SELECT * FROM order', /enclose it in double quotes/],
  ["SELECT 'abc", /no closing '.*column 8/],
  ['SELECT 12abc', /malformed number/],
  ['-- nothing', /no statement/],
  ['SELECT 1; SELECT 2', /expected one statement/],
])('%j has a helpful error', (sql, message) => {
  expect(() => parse(sql)).toThrow(message);
});

test('parameters are numbered as in SQLite', () => {
  const { parameters } = parse('SELECT ?, :a, ?4, :a, :b');
  expect(parameters).toEqual([undefined, 'a', undefined, undefined, 'b']);
});

test('a script is split only at semicolons outside strings and comments', () => {
  const statements = parseScript(`;SELECT ';' /* ; */;; -- ;\nSELECT "a;b"`);
  expect(statements.map(({ text }) => text)).toEqual(["SELECT ';'", 'SELECT "a;b"']);
});

test.each<[string, number, (count: number) => string]>([
  ['sums', 990, (n) => `SELECT a${' + a'.repeat(n)} FROM t`],
  ['conjunctions', 990, (n) => `SELECT a FROM t WHERE a = 1${' AND a = 1'.repeat(n)}`],
  ['disjunctions', 990, (n) => `SELECT a FROM t WHERE a = 1${' OR a = 2'.repeat(n)}`],
  ['parentheses', 240, (n) => `SELECT ${'('.repeat(n)}a${')'.repeat(n)} FROM t`],
  ['negations', 240, (n) => `SELECT ${'NOT '.repeat(n)}a FROM t`],
  ['subqueries', 120, (n) => `SELECT ${'(SELECT '.repeat(n)}a${')'.repeat(n)} FROM t`],
  ['derived tables', 240, (n) => `${'SELECT * FROM ('.repeat(n)}t${')'.repeat(n)}`],
  ['set operations', 249, (n) => `SELECT a FROM t${' UNION SELECT 1 EXCEPT SELECT 2'.repeat(n)}`],
  [
    'common tables',
    150,
    (n) =>
      `WITH c0 AS (SELECT a FROM t)${Array.from({ length: n }, (_, i) => `, c${i + 1} AS (SELECT a FROM c${i})`).join('')} SELECT a FROM c${n}`,
  ],
])('%s run up to the limit and are rejected beyond it', (_, count, statement) => {
  const connection = connect('CREATE TABLE t (a INTEGER PRIMARY KEY); INSERT INTO t VALUES (1)');
  expect(connection.run(statement(count)).rows).toHaveLength(1);
  expect(() => parse(statement(50_000))).toThrow('FERRIS_TOO_LARGE');
});

test.for<[string, string]>([
  ['tables in nested queries', `SELECT DISTINCT 1 FROM ${'t CROSS JOIN '.repeat(24)} (`],
  ['windows', `SELECT ${[...'0123456789'].map((i) => `rank() OVER (ORDER BY ${i})`)} FROM (`],
])('the limit on %s keeps a plan within the stack', ([limit, level]) => {
  const connection = connect('CREATE TABLE t (a INT); INSERT INTO t VALUES (1)');
  const run = (depth: number) => connection.run(`${level.repeat(depth)}t${')'.repeat(depth)}`);
  expect(run(10).rows).toHaveLength(1);
  expect(() => run(200)).toThrow(limit);
});

const SAMPLES = [
  "SELECT DISTINCT t . * , count ( * ) AS n FROM t LEFT JOIN u ON a = b WHERE c NOT LIKE 'x' ESCAPE ? GROUP BY 1 HAVING n > 1.5 ORDER BY 2 DESC NULLS LAST LIMIT :n OFFSET 2",
  "SELECT CASE a WHEN 1 THEN CAST ( b AS TEXT ) ELSE - X'00' END FROM ( t , u ) WHERE a IN ( SELECT 1 ) OR EXISTS ( SELECT 1 ) AND b BETWEEN 1 AND 2 IS NOT NULL",
  'INSERT INTO t ( a , b ) VALUES ( 1 , ?2 ) ON CONFLICT ( a ) DO UPDATE SET b = 2 RETURNING *',
  'EXPLAIN ANALYZE UPDATE t SET a = a + 1 WHERE "b" ; DELETE FROM t ; BEGIN ; COMMIT',
  'CREATE TABLE IF NOT EXISTS t ( a INT PRIMARY KEY , b VARCHAR ( 9 ) NOT NULL DEFAULT 1 REFERENCES u ( a ) ON DELETE RESTRICT , CHECK ( a ) , UNIQUE ( a , b ) ) STRICT',
  'CREATE UNIQUE INDEX i ON t ( a DESC ) ; DROP INDEX IF EXISTS i ; ALTER TABLE t ADD c REAL',
].map((sample) => sample.split(' '));

function mutate(sample: string[], words: string[], random: Random): string {
  const tokens = [...sample];
  for (let edits = random.between(1, 3); edits > 0; edits--) {
    const inserted = random.chance(2, 3) ? [random.pick(words)] : [];
    tokens.splice(random.below(tokens.length), random.below(3), ...inserted);
  }
  return tokens.join(random.chance(1, 20) ? '' : ' ');
}

test('a mutated statement either parses or throws a SqlError with a position', {
  tags: 'extended',
}, () => {
  const random = new Random(1);
  const words = [...SAMPLES.flat(), ...'\' " [ /* -- \0 \ud800 1e 0x ?0 constructor'.split(' ')];
  for (const sample of SAMPLES) parseScript(sample.join(' '));
  for (let count = sampleSize(10_000, 50_000); count > 0; count--) {
    const sql = mutate(random.pick(SAMPLES), words, random);
    try {
      parseScript(sql);
    } catch (error) {
      if (error instanceof SqlError && error.position!.offset <= sql.length) continue;
      throw new Error(`unexpected error for ${JSON.stringify(sql)}`, { cause: error });
    }
  }
});

const QUERIES = [
  'WITH RECURSIVE c ( x ) AS MATERIALIZED ( VALUES ( 1 ) UNION ALL SELECT x + 1 FROM c ORDER BY 1 LIMIT 3 ) SELECT * FROM c WHERE x IN c',
  'SELECT a FROM t UNION SELECT b FROM v INTERSECT SELECT TRUE EXCEPT SELECT rowid FROM main . t ORDER BY a COLLATE NOCASE',
  'SELECT sum ( a ) FILTER ( WHERE b ) OVER ( w ORDER BY a RANGE BETWEEN 1 PRECEDING AND CURRENT ROW EXCLUDE TIES ) , lag ( a , 1 ) OVER w FROM t WINDOW w AS ( PARTITION BY b )',
  'SELECT x . * FROM t NATURAL FULL JOIN v RIGHT JOIN t x USING ( a ) LEFT JOIN ( t y JOIN v z ) ON y . a = x . a',
  'SELECT a FROM t WHERE ( a , b ) > ( SELECT 1 , 2 ) AND ( a , b ) IN ( ( 1 , 2 ) ) OR b NOT GLOB a AND a + 1 = 2',
  'SELECT json_group_array ( DISTINCT value ->> 0 ORDER BY a ) FROM t , json_each ( b ) GROUP BY a',
].map((sample) => sample.split(' '));

test('a mutated query either runs or throws a SqlError', { tags: 'extended' }, () => {
  const connection = connect(
    `CREATE TABLE t (a INTEGER PRIMARY KEY, b); CREATE INDEX i ON t (a + 1) WHERE b;
    CREATE VIEW v AS SELECT * FROM t; INSERT INTO t VALUES (1, '[2]'), (2, NULL)`,
    { limits: { memoryBytesMax: 20_000 } },
  );
  const random = new Random(1);
  const words = QUERIES.flat();
  for (const query of QUERIES) connection.run(query.join(' '));
  for (let count = sampleSize(5000, 200_000, 'FUZZ_RUNS'); count > 0; count--) {
    const sql = `EXPLAIN ANALYZE ${mutate(random.pick(QUERIES), words, random)}`;
    try {
      connection.run(sql);
    } catch (error) {
      if (!(error instanceof SqlError))
        throw new Error(`unexpected error for ${sql}`, { cause: error });
    }
  }
});
