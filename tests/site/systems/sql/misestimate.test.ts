// The operator that a plan's drawing marks as the start of a wrong estimate, on real plans.

import { afterAll, expect, test } from 'vitest';
import { firstMisestimate } from '../../../../src/systems/sql/misestimate.ts';
import { planOf } from '../../../../src/systems/sql/recorded-connection.ts';
import { Trial } from '../../../../src/systems/sql/trial.ts';

// After ANALYZE, 20 rows get a = -1, 200 get a = -2, and those with b = 0 move to b = 1.
const trial = new Trial([
  'CREATE TABLE t (id INTEGER PRIMARY KEY, a INTEGER, b INTEGER, c INTEGER)',
  'CREATE INDEX by_a ON t (a)',
  'CREATE INDEX by_c ON t (c)',
  `WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 600)
    INSERT INTO t SELECT i, i, i % 2, i % 60 FROM n`,
  'ANALYZE',
  'UPDATE t SET a = iif(id <= 20, -1, -2) WHERE id <= 220',
  'UPDATE t SET b = 1',
]);
afterAll(() => trial.store.close());

function marked(query: string): string | undefined {
  const wrong = firstMisestimate(trial.analyze(query));
  return wrong && `${wrong.node.operator}: ${wrong.actual}`;
}

test.each([
  ['too few rows', 'SELECT * FROM t WHERE a = -2 ORDER BY b', 'Index Scan: 200'],
  ['too many rows', 'SELECT * FROM t WHERE b = 0', 'Filter: 0'],
  ['too few rows below a limit', 'SELECT * FROM t WHERE a = -2 LIMIT 150', 'Index Scan: 150'],
  ['the input of a sort', 'SELECT * FROM t WHERE b = 0 ORDER BY a + c LIMIT 5', 'Filter: 0'],
  [
    'a small error that a join multiplies',
    'SELECT * FROM t x JOIN t y ON y.c = x.c WHERE x.a = -1',
    'Index Scan: 20',
  ],
  [
    'the cause of a join’s missing rows',
    'SELECT * FROM t x JOIN t y ON y.c = x.c WHERE x.b = 0',
    'Filter: 0',
  ],
])('marks %s', (_, query, expected) => {
  expect(marked(query)).toBe(expected);
});

test.each([
  ['a good estimate', 'SELECT * FROM t WHERE c = 7'],
  ['a small error', 'SELECT * FROM t WHERE a = -1'],
  ['a scan that a limit stops', 'SELECT * FROM t LIMIT 3'],
  ['a scan that never starts', 'SELECT * FROM t ORDER BY a + c LIMIT 0'],
  ['a subquery that stops at its first row', 'SELECT EXISTS (SELECT * FROM t)'],
  ['a scalar subquery', 'SELECT (SELECT id FROM t)'],
  ['a minimum that an index supplies', 'SELECT min(a) FROM t'],
])('does not mark %s', (_, query) => {
  expect(marked(query)).toBeUndefined();
});

test('does not mark a plan without measurements', () => {
  expect(firstMisestimate(planOf(trial.store, 'SELECT * FROM t WHERE a = -2'))).toBeUndefined();
});
