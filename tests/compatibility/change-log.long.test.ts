// Released clients and servers, with a cluster that retains its changes.

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as current from '../../package/node.ts';
import { Processes } from '../cli/cluster/processes.ts';
import { startCluster } from '../cli/servers.ts';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { switchToLogServers } from '../support/commit-path.ts';
import { checkOut, importFrom } from './checkout.ts';
import { commitsOf } from './write-changes.ts';

const POLL = { timeout: 60_000, interval: 250 };

test.for(['076d6d44', 'f130a809', '917b23dc', 'e2ddbb87', '53801935', '752fe175', '11223b8'])(
  'a client of %s is logged, and its scans omit the log',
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

test.for(['0165111b', 'f130a809', '917b23dc', 'e2ddbb87', '53801935'])(
  'followers of %s and this version continue one archive through an upgrade',
  async (release, context) => {
    const checkout = checkOut(release, context);
    const library: typeof current = await importFrom(checkout, 'package/node.ts');
    const [data, archive] = [join(checkout, 'data'), join(checkout, 'archive')];
    const [released, upgraded] = [new Processes(data, checkout), new Processes(data)];
    onTestFinished(() => released.close());
    onTestFinished(() => upgraded.close());
    const ports = await freePorts(3);
    await Promise.all(ports.map((port) => released.start(port, ['--cluster', ports.join()])));
    await using db = await library.connect(ports.join(), { timeoutMs: 50_000 });
    await expect.poll(() => db.retainChanges().then(() => 'done'), POLL).toBe('done');
    let after = (await db.changeLog())!.newest;

    for (const port of ports) {
      await released.kill(port);
      await upgraded.start(port);
      for (const { connect, writeArchive } of [library, current]) {
        await using client = await connect(ports.join(), { timeoutMs: 50_000 });
        await db.add('counter', 1);
        await writeArchive(client, archive, { follow: false });
        const commits = await commitsOf(client.changes({ after, follow: false }));
        expect(commits).toHaveLength(1);
        after = commits[0]!.position;
      }
    }

    for (const { memoryFiles, open, restoreArchive } of [library, current]) {
      const files = memoryFiles();
      await restoreArchive(archive, files);
      await using restored = await open({ files });
      expect(await restored.getNumber('counter')).toBe(6n);
    }
  },
);
