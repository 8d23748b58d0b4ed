// Maintenance on the browser's storage backends.

import { expect, onTestFinished, test } from 'vitest';
import { idbFiles, open, opfsFiles } from '../../../engine/index.ts';

test.each([
  ['OPFS', opfsFiles],
  ['IndexedDB', idbFiles],
])('short visits retire their logs, and idling frees expired data, on %s', async (_, filesOf) => {
  const files = filesOf(`maintenance-${crypto.randomUUID()}`);
  onTestFinished(() => files.destroy());
  for (let visit = 0; visit < 11; visit++) {
    const db = await open({ files, fallback: false });
    await db.put(`visit ${visit}`, 'x');
    await db.close();
  }
  const db = await open({ files, fallback: false });
  onTestFinished(() => db.close());
  expect(db.report.logs.length).toBeLessThanOrEqual(8);
  await db.put('large', new Uint8Array(1 << 20), { ttlMs: 1000 });
  await db.flush();
  const bytes = async () => (await db.stats()).levels.reduce((sum, level) => sum + level.bytes, 0);
  await expect.poll(bytes).toBeLessThan(10_000);
  expect(await db.scan().all()).toHaveLength(11);
});
