// Runs the queries of `npm run bench:sql -- --tpch`, and checks their rows and the keys they read.

import { beforeAll, describe, expect, test } from 'vitest';
import { QUERIES } from '../../../../bench/sql/tpch/queries.ts';
import { Databases, isSameResult } from '../../../../bench/sql/tpch/run.ts';

/** For each query, the thousands of keys that it may read, including the planner's. */
const THOUSANDS_MAX = [
  66, 4, 15, 18, 19, 66, 8, 5, 13, 21, 2, 66, 35, 68, 132, 4, 10, 66, 4, 4, 15, 4,
];

describe.each(['without', 'after'])('%s ANALYZE', (mode) => {
  let databases: Databases;
  beforeAll(() => {
    databases = new Databases();
    if (mode === 'after') databases.exec('ANALYZE');
    return () => databases.sqlite.close();
  }, 120_000);

  test.for(QUERIES.map((_, at) => at + 1))('query %i matches SQLite', (number) => {
    const text = QUERIES[number - 1]!;
    const keysMax = 1000 * THOUSANDS_MAX[number - 1]!;
    const rows = databases.query(text, () => databases.keys > keysMax);
    expect(databases.keys).toBeLessThanOrEqual(keysMax);
    const expected = databases.expected(text);
    expect(expected.flat().some((value) => value !== null)).toBe(true);
    if (!isSameResult(rows!, expected)) expect(rows).toEqual(expected);
  });
});
