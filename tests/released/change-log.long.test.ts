// Released clients and servers, with a cluster that retains its changes.

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as current from '../../package/node.ts';
import { startCluster } from '../cli/servers.ts';
import { Processes } from '../cluster/processes.ts';
import { switchToLogServers } from '../commit-path.ts';
import { freePorts } from '../conformance/drivers/free-ports.ts';
import { checkOut, importFrom } from './checkout.ts';

const POLL = { timeout: 60_000, interval: 250 };

test.for(['752fe175', '11223b8'])(
  'a client of %s is logged, and sees no log',
  async (release, context) => {
    const released: typeof current = await importFrom(
      checkOut(release, context),
      'package/node.ts',
    );
    const { db, flag } = await startCluster(3);
    await switchToLogServers(db);
    await db.retainChanges({});
    const { oldest } = (await db.changeLog())!;
    await using old = await released.connect(flag.replace('--cluster=', ''), { encoding: 'utf8' });

    await old.put('a', '1');
    await old.deleteRange({ gte: '' });
    await old.put('b', '2');
    expect(await old.scan().all()).toEqual([['b', '2']]);
    expect(await old.scan({ reverse: true, limit: 1 }).all()).toEqual([['b', '2']]);
    expect((await old.status()).servers).toHaveLength(3);

    const commits: unknown[] = [];
    for await (const { changes } of db.changes({ after: oldest, follow: false }))
      commits.push(changes);
    expect(commits).toMatchObject([
      [{ type: 'put', key: 'a' }],
      [{ type: 'deleteRange', gte: new Uint8Array(0) }],
      [{ type: 'put', key: 'b' }],
    ]);
  },
);

test('servers of 752fe175 prevent retention, and get no data once it is on', async (context) => {
  const checkout = checkOut('752fe175', context);
  const data = join(checkout, 'data');
  const [released, upgraded] = [new Processes(data, checkout), new Processes(data)];
  onTestFinished(() => released.close());
  onTestFinished(() => upgraded.close());
  const [latecomer, ...founders] = (await freePorts(4)) as [number, ...number[]];
  const cluster = ['--cluster', founders.join()];
  await Promise.all(founders.map((port) => released.start(port, cluster)));
  await using db = await current.connect(founders.join(), { encoding: 'utf8', timeoutMs: 50_000 });
  await db.put('before', 'kept');
  const healthy = async () =>
    (await db.status()).servers.filter(({ health }) => health === 'healthy');

  for (const port of founders) {
    await expect.poll(healthy, POLL).toHaveLength(3);
    expect(await db.changeLog()).toBeUndefined();
    await expect(db.retainChanges({})).rejects.toMatchObject({
      code: 'FERRIS_UNSUPPORTED',
      message: expect.stringContaining('older release'),
    });
    await released.kill(port);
    await upgraded.start(port);
  }
  await expect.poll(() => db.retainChanges({}).then(() => 'done'), POLL).toBe('done');

  await released.start(latecomer, cluster);
  const newest = async () => (await db.status()).servers[3];
  await expect.poll(newest, POLL).toMatchObject({ health: 'stalled', replicas: 0 });
  await db.put('after', 'logged');
  await released.kill(latecomer);
  await upgraded.start(latecomer);
  await expect.poll(healthy, POLL).toHaveLength(4);
});
