// A delayed read returns the correct result or fails.

import { expect, test } from 'vitest';
import { SimulatedCluster, TICKS_PER_MS } from '../../../engine/index.ts';
import { databaseNodes } from '../../../engine/sim/database/database-world.ts';

test('a value that was live at the read version is returned even if it has since expired', async () => {
  const setup = { seed: 4, storage: 3, server: { store: { memtableBytes: 1 << 11 } } };
  const cluster = new SimulatedCluster(setup);
  const db = cluster.open('utf8');
  const run = (ms: number) => cluster.act({ do: 'run', ticks: ms * TICKS_PER_MS });
  await db.put('other', '1');
  run(6_000);
  // The servers get this version and two seconds of time after it in one go.
  const { storage } = databaseNodes(setup);
  for (const node of storage) cluster.act({ do: 'crash', node });
  await db.put('short', 'alive', { ttlMs: 1_500 });
  const read = db.transact(
    async (tx) => {
      const other = tx.get('other');
      run(2_500);
      for (const node of storage) cluster.act({ do: 'restart', node });
      expect(await other).toBe('1');
      run(5_500);
      for (let i = 0; i < 20; i++) await db.put(`key ${i}`, 'x'.repeat(500)); // it is flushed
      return tx.get('short');
    },
    { ageMsMax: 60_000 },
  );
  await expect(read).rejects.toMatchObject({ code: 'FERRIS_TOO_OLD' });
});
