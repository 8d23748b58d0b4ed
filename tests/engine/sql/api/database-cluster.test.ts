// The public SQL API on clusters: long reads, unknown outcomes, and real servers.

import { expect, test } from 'vitest';
import { SimulatedCluster, TICKS_PER_MS } from '../../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../../engine/sim/cluster-world.ts';
import { type SqlDatabase, sqlDatabase } from '../../../../engine/sql/index.ts';
import { startCluster } from '../../../cli/servers.ts';
import { outcomeOf } from '../../api/backends.ts';

const ROWS = 3_000;

async function fill(sql: SqlDatabase): Promise<void> {
  const rows = Array.from({ length: ROWS }, (_, i) => `(${i}, ${i % 10})`);
  await sql.exec(
    `CREATE TABLE items (id INTEGER PRIMARY KEY, shelf INTEGER); INSERT INTO items VALUES ${rows}`,
  );
}

test('a SELECT and a stream outlast the version window', { tags: 'extended' }, async () => {
  let reads = 0;
  const cluster = new SimulatedCluster({
    seed: 1,
    onAct(action) {
      // Twelve seconds pass before the third page of the SELECT is read.
      const isRead = action.do === 'command' && (action.command as { ask: string }).ask === 'read';
      if (isRead && --reads === 0) cluster.world.run(12_000 * TICKS_PER_MS);
    },
  });
  const sql = sqlDatabase(cluster.open('utf8'));
  await fill(sql);
  reads = 4;
  expect(await sql`SELECT id FROM items`).toHaveLength(ROWS);
  expect(reads).toBeLessThan(0);

  let count = 0;
  for await (const _ of sql.stream('SELECT id FROM items')) {
    if (count++ > 0) continue;
    await sql`DELETE FROM items WHERE id > 2000`;
    cluster.act({ do: 'run', ticks: 12_000 * TICKS_PER_MS });
  }
  expect([count, cluster.openSnapshots]).toEqual([ROWS, 0]);
});

test('a statement with an unknown outcome is not run again', async () => {
  let isArmed = false;
  const cluster = new SimulatedCluster({
    seed: 1,
    onAct(action) {
      const isCommit =
        action.do === 'command' && (action.command as { ask: string }).ask === 'commit';
      if (!isArmed || !isCommit) return;
      for (const from of [1, 2, 3]) cluster.world.act({ do: 'sever', from, to: FIRST_CLIENT });
    },
  });
  const sql = sqlDatabase(cluster.open('utf8'));
  await sql.exec('CREATE TABLE counter (n INTEGER); INSERT INTO counter VALUES (0)');
  isArmed = true;
  expect(await outcomeOf(() => sql`UPDATE counter SET n = n + 1`)).toBe('FERRIS_UNKNOWN_OUTCOME');
  cluster.act({ do: 'heal' });
  expect(await sql`SELECT n FROM counter`).toEqual([{ n: 1 }]);
});

test('an index builds on real servers while one of them stops', { tags: 'extended' }, async () => {
  const { db, servers } = await startCluster(3);
  const sql = sqlDatabase(db, { limits: { backfillRowsMax: 200 } });
  await fill(sql);
  const building = sql`CREATE INDEX by_shelf ON items (shelf)`;
  await db.transact(async (tx) => {
    await sql.in(tx)`UPDATE items SET shelf = 99 WHERE id < 12`;
    tx.put('moved', '12');
  });
  await Promise.all([servers[0]?.stop(), building]);
  const { plan } = await sql.query('EXPLAIN ANALYZE SELECT id FROM items WHERE shelf = 99');
  expect(plan).toMatchObject({ operator: 'Index Only Scan', actual: { rows: 12, keys: 12 } });
  expect(await db.get('moved')).toBe('12');
});

test('ANALYZE outlasts the version window', { tags: 'extended' }, async () => {
  let reads = 0;
  const cluster = new SimulatedCluster({
    seed: 1,
    onAct(action) {
      // Twelve seconds pass before every fifth read.
      const isRead = action.do === 'command' && (action.command as { ask: string }).ask === 'read';
      if (isRead && reads > 0 && ++reads % 5 === 0) cluster.world.run(12_000 * TICKS_PER_MS);
    },
  });
  const sql = sqlDatabase(cluster.open('utf8'));
  await fill(sql);
  reads = 1;
  await sql`ANALYZE`;
  expect(reads).toBeGreaterThan(10);
  reads = 0;
  const { rows } = await sql.query('SELECT row_count, distinct_count FROM pragma_statistics');
  expect(rows.flat()).toEqual([ROWS, ROWS, ROWS, 10]);
});
