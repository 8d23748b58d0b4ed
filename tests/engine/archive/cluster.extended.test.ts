// Restores of a cluster's archive, compared with the live cluster.

import { expect, test } from 'vitest';
import {
  memoryFiles,
  open,
  restoreArchive,
  withVersionstamp,
  writeArchive,
} from '../../../package/node.ts';
import { startCluster } from '../../cli/servers.ts';
import { switchToLogServers } from '../../support/commit-path.ts';
import { Workspace } from './workspace.ts';

test.each(['direct', 'log-servers'])(
  'merges, expiry times and open ranges replay as they applied, on the %s path',
  async (path) => {
    const archive = new Workspace().path('archive');
    const { db } = await startCluster(3);
    if (path !== 'direct') await switchToLogServers(db);
    await db.put('z in the backup', '');
    await writeArchive(db, archive, { follow: false });
    const count = (key: string, ttlMs: number) =>
      db.batch([
        { type: 'put', key, value: '\x0a'.padEnd(8, '\0'), ttlMs },
        { type: 'merge', key, operator: 'add', operand: 1 },
      ]);
    await Promise.all([count('expired', 200), count('live', 3_600_000), db.put('y', '')]);
    await expect.poll(() => db.getNumber('expired'), { timeout: 60_000 }).toBe(1n);
    await Promise.all([db.add('expired', 2), db.add('live', 2), db.deleteRange({ gte: 'x' })]);
    await writeArchive(db, archive, { follow: false });

    const files = memoryFiles();
    await restoreArchive(archive, files);
    const copy = await open({ files, encoding: 'utf8' });
    expect(await copy.scan().all()).toEqual(await db.scan().all());
    expect([await copy.getNumber('expired'), await copy.getNumber('live')]).toEqual([3n, 13n]);
    await copy.close();
    await using tomorrow = await open({ files, clock: { nowMs: () => Date.now() + 86_400_000 } });
    expect(await tomorrow.getNumber('live')).toBe(3n);
  },
);

test('new versionstamps sort after the restored ones, in a directory and on a cluster', async () => {
  const space = new Workspace();
  const source = await startCluster(1);
  await writeArchive(source.db, space.path('archive'), { follow: false });
  for (let i = 0; i < 30; i++) await source.db.retainChanges(); // versions without entries
  await source.db.transact((tx) => void tx.put(withVersionstamp('event/'), 'old'));
  await writeArchive(source.db, space.path('archive'), { follow: false });

  const files = memoryFiles();
  await restoreArchive(space.path('archive'), files);
  await using copy = await open({ files, encoding: 'utf8' });
  const cluster = await startCluster(1);
  await space.ok(`${cluster.flag} restore archive --advance-version`);
  for (const db of [copy, cluster.db]) {
    await db.transact((tx) => void tx.put(withVersionstamp('event/'), 'new'));
    const entries = await db.scan({ keyEncoding: 'bytes' }).all();
    expect(entries.map(([, value]) => value)).toEqual(['old', 'new']);
  }
});
