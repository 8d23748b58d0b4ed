import { expect, test } from 'vitest';
import { errorIn, tablesOf } from '../../../../src/systems/sql/answer-schema.ts';

const SCHEMA = ['CREATE TABLE t (id INTEGER PRIMARY KEY, a TEXT)', 'CREATE INDEX i ON t (a)'];

test('an exercise’s editor completes the tables of its schema', () => {
  expect(tablesOf(SCHEMA)).toEqual({ t: ['id', 'a'] });
});

test.each([
  ['ANALYZE;\nCREATE INDEX ON t (a)', 'ON t (a)'],
  ['CREATE INDEX j ON t (a);\n  CREATE INDEX k ON t (b)', 'b)'],
  ['CREATE INDEX j ON t (a); SELECT nope FROM t WHERE id > :id', 'nope FROM t WHERE id > :id'],
  ['SELECT * FROM u', 'u'],
])('the error in %j is at %j', (answer, rest) => {
  expect(answer.slice(errorIn(answer, SCHEMA)?.offset)).toBe(rest);
});

test.each([
  'SELECT * FROM t WHERE id > :id LIMIT :count',
  'WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT count(*) FROM n',
  'CREATE TABLE u AS WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT i FROM n',
])('%j has no error, and is not run', (answer) => {
  expect(errorIn(answer, SCHEMA)).toBeUndefined();
});
