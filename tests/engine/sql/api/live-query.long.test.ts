// Live queries on large tables and on real servers.

import { setTimeout } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { driverOf } from '../../../../engine/sql/database.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { startCluster } from '../../../cli/servers.ts';
import { BACKENDS, openEmpty } from '../../api/backends.ts';

test.each([...BACKENDS, 'servers'] as const)(
  'a query over a large table is idle (%s)',
  async (backend) => {
    const db = backend === 'servers' ? (await startCluster(3)).db : await openEmpty(backend);
    const sql = sqlDatabase(db);
    await sql`CREATE TABLE big (n INTEGER PRIMARY KEY)`;
    for (let i = 0; i < 25; i++)
      await sql.exec(`INSERT INTO big VALUES ${Array(1000).fill('(NULL)')}`);
    const read = vi.spyOn(driverOf(sql), 'read');
    const counts: unknown[] = [];
    onTestFinished(sql.subscribe('SELECT count(*) AS n FROM big', ([row]) => counts.push(row?.n)));
    // A cluster wakes the query while it splits the new table.
    const countRuns = async () => {
      read.mockClear();
      await setTimeout(2_500);
      return read.mock.calls.length;
    };
    await expect.poll(countRuns).toBe(0);
    await sql`DELETE FROM big WHERE n = 24000`;
    await expect.poll(() => counts).toEqual([25_000, 24_999]);
  },
);
