// Tests the parser's errors and limits, and fuzzes it with mutated statements.

import { expect, test } from 'vitest';
import { Random } from '../../../engine/base/random.ts';
import { SqlError } from '../../../engine/sql/errors.ts';
import { parse, parseScript } from '../../../engine/sql/syntax/parse.ts';
import { sampleSize } from '../../suite.ts';
import { connect } from '../query/connect.ts';

test.each([
  ['CREATE TRIGGER x AFTER INSERT ON t BEGIN SELECT 1; END', 'triggers', 8],
  ['WITH c AS (SELECT 1) SELECT * FROM c', 'common table expressions', 1],
  ['SELECT rank() OVER (ORDER BY 1)', 'window functions', 15],
  ['SELECT 1 UNION SELECT 2', 'set operations', 10],
  ['SELECT * FROM a RIGHT JOIN b', 'RIGHT JOIN', 17],
  ['SELECT (1, 2) < (3, 4)', 'row values', 8],
  ['SELECT now()', 'the function now()', 8],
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
])('%s run up to the limit and are rejected beyond it', (_, count, statement) => {
  const connection = connect('CREATE TABLE t (a INTEGER PRIMARY KEY); INSERT INTO t VALUES (1)');
  expect(connection.run(statement(count)).rows).toHaveLength(1);
  expect(() => parse(statement(50_000))).toThrow('FERRIS_TOO_LARGE');
});

const SAMPLES = [
  "SELECT DISTINCT t . * , count ( * ) AS n FROM t LEFT JOIN u ON a = b WHERE c NOT LIKE 'x' ESCAPE ? GROUP BY 1 HAVING n > 1.5 ORDER BY 2 DESC NULLS LAST LIMIT :n OFFSET 2",
  "SELECT CASE a WHEN 1 THEN CAST ( b AS TEXT ) ELSE - X'00' END FROM ( t , u ) WHERE a IN ( SELECT 1 ) OR EXISTS ( SELECT 1 ) AND b BETWEEN 1 AND 2 IS NOT NULL",
  'INSERT INTO t ( a , b ) VALUES ( 1 , ?2 ) ON CONFLICT ( a ) DO UPDATE SET b = 2 RETURNING *',
  'EXPLAIN ANALYZE UPDATE t SET a = a + 1 WHERE "b" ; DELETE FROM t ; BEGIN ; COMMIT',
  'CREATE TABLE IF NOT EXISTS t ( a INT PRIMARY KEY , b VARCHAR ( 9 ) NOT NULL DEFAULT 1 REFERENCES u ( a ) ON DELETE RESTRICT , CHECK ( a ) , UNIQUE ( a , b ) ) STRICT',
  'CREATE UNIQUE INDEX i ON t ( a DESC ) ; DROP INDEX IF EXISTS i ; ALTER TABLE t ADD c REAL',
].map((sample) => sample.split(' '));

test('a mutated statement either parses or throws a SqlError with a position', () => {
  const random = new Random(1);
  const words = [...SAMPLES.flat(), ...'\' " [ /* -- \0 \ud800 1e 0x ?0 constructor'.split(' ')];
  for (const sample of SAMPLES) parseScript(sample.join(' '));
  for (let count = sampleSize(10_000, 50_000); count > 0; count--) {
    const tokens = [...random.pick(SAMPLES)];
    for (let edits = random.between(1, 3); edits > 0; edits--) {
      const inserted = random.chance(2, 3) ? [random.pick(words)] : [];
      tokens.splice(random.below(tokens.length), random.below(3), ...inserted);
    }
    const sql = tokens.join(random.chance(1, 20) ? '' : ' ');
    try {
      parseScript(sql);
    } catch (error) {
      if (error instanceof SqlError && error.position!.offset <= sql.length) continue;
      throw new Error(`unexpected error for ${JSON.stringify(sql)}`, { cause: error });
    }
  }
});
