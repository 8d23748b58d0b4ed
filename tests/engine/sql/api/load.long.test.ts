// Checks that a script cannot make a load run or grow forever.

import { expect, test } from 'vitest';
import { loadSqlite } from '../../../../engine/sql/transfer/load/index.ts';
import { emptySql } from './transfer-sample.ts';

const FOREVER = 'WITH RECURSIVE s (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s)';

test.each([
  [`${FOREVER} SELECT count(*) FROM s`, 'runs for too long'],
  [`CREATE TABLE t AS ${FOREVER} SELECT zeroblob(1000000) FROM s`, 'far more data'],
])('%s is stopped', async (script, message) => {
  await expect(loadSqlite(await emptySql(), script)).rejects.toThrow(message);
});
