// Tests the sqllogictest runner on a small script.

import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { connect } from '../query/connect.ts';
import { runScript } from './runner.ts';

const SCRIPT = `# A comment.
hash-threshold 8

statement ok
CREATE TABLE t (a INTEGER, b TEXT)

statement ok
INSERT INTO t VALUES (9, ''), (10, NULL)

statement error
SELECT missing FROM t

query ITR rowsort
SELECT a, b, a / 4.0
  FROM t
----
10
NULL
2.500
9
(empty)
2.250

skipif mysql # A comment.
query I valuesort
SELECT a FROM t
----
2 values hashing to ${createHash('md5').update('10\n9\n').digest('hex')}

onlyif mysql
query I nosort
SELECT 1 DIV 1
----
1
`;

function run(script: string) {
  const connection = connect('');
  return runScript(script, (sql) => connection.run(sql).rows);
}

test('a correct script passes, and records for other engines are skipped', () => {
  expect(run(SCRIPT)).toEqual({ queries: 2, passed: 2, failures: [] });
});

test('ANALYZE runs once, after the statements that load the data', () => {
  const connection = connect('');
  const executed: string[] = [];
  const execute = (sql: string) => {
    executed.push(sql.split(' ')[0]!);
    return connection.run(sql).rows;
  };
  expect(runScript(SCRIPT, execute, true).failures).toEqual([]);
  expect(executed).toEqual(['CREATE', 'INSERT', 'SELECT', 'ANALYZE', 'SELECT', 'SELECT']);
});

test.each([
  ['a wrong value', '2.250', '2.251', 'wrong', 13],
  ['a wrong order', 'rowsort', 'nosort', 'wrong', 13],
  ['a wrong hash', 'SELECT a FROM', 'SELECT a + 1 FROM', 'wrong', 25],
  ['a missing error', 'missing', 'a', 'wrong', 10],
  ['an unexpected error', 'SELECT a FROM', 'SELECT c FROM', 'wrong', 25],
  ['an unsupported query', 'SELECT a FROM', 'SELECT 1 EXCEPT ALL SELECT a FROM', 'unsupported', 25],
])('%s is reported', (_, from, to, kind, line) => {
  expect(run(SCRIPT.replace(from, to)).failures).toMatchObject([{ kind, line }]);
});
