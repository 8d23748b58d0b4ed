// Released clients, servers and directories, with the commit path `log-servers`.

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hex } from '../../engine/base/bytes.ts';
import * as current from '../../package/node.ts';
import { Processes } from '../cli/cluster/processes.ts';
import { cli } from '../cli/in-process.ts';
import { startCluster } from '../cli/servers.ts';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { expectStoredBatches, switchToLogServers } from '../support/commit-path.ts';
import { checkOut, importFrom } from './checkout.ts';

type Library = typeof current;

const POLL = { timeout: 60_000, interval: 250 };
const VERSION_DIGITS = 16;

/** Appends ten entries concurrently, and returns the versionstamps that their commits reported. */
async function append(
  db: current.Database<'utf8'>,
  { withVersionstamp }: Library,
): Promise<string[]> {
  const stamps: string[] = [];
  const appends = Array.from({ length: 10 }, () =>
    db.transact((tx) => {
      tx.put(withVersionstamp('log/'), 'entry');
      tx.onCommit(({ versionstamp }) => stamps.push(hex(versionstamp!)));
    }),
  );
  await Promise.all(appends);
  return stamps.sort();
}

test.for([
  '076d6d44',
  'f130a809',
  '917b23dc',
  'e2ddbb87',
  '53801935',
  '752fe175',
  '9ec5d873',
  '11223b8',
])('a client of %s works beside batches', async (release, context) => {
  const released: Library = await importFrom(checkOut(release, context), 'package/node.ts');
  const { db, flag } = await startCluster(3);
  await switchToLogServers(db);
  const addresses = flag.replace('--cluster=', '').split(',');
  await using old = await released.connect(addresses, { encoding: 'utf8' });
  await using raw = await released.connect(addresses, { encoding: 'bytes' });

  const increments = [db, old, db, old].map(async (client) => {
    for (let i = 0; i < 10; i++)
      await client.transact(async (tx) => tx.put('n', `${Number((await tx.get('n')) ?? 0) + 1}`));
  });
  await Promise.all(increments);
  expect(await old.get('n')).toBe('40');

  const stamps: string[] = [];
  for (let round = 0; round < 5; round++)
    stamps.push(...(await append(db, current)), ...(await append(old, released)));
  const entries = await raw.scan({ prefix: 'log/' }).all();
  expect(entries.map(([key]) => hex(key.subarray('log/'.length)))).toEqual(stamps);
  const versions = new Set(stamps.map((stamp) => stamp.slice(0, VERSION_DIGITS)));
  expect(versions.size).toBeLessThan(stamps.length);
  expect((await old.status()).servers).toHaveLength(3);
});

test('a cluster of 9ec5d873 can be switched once its last server is upgraded', async (context) => {
  const checkout = checkOut('9ec5d873', context);
  const data = join(checkout, 'data');
  const [released, upgraded] = [new Processes(data, checkout), new Processes(data)];
  onTestFinished(() => released.close());
  onTestFinished(() => upgraded.close());
  const ports = await freePorts(4);
  const founders = ports.slice(0, 3);
  const cluster = ['--cluster', founders.join()];
  await Promise.all(founders.map((port) => released.start(port, cluster)));
  await using db = await current.connect(founders.join(), { encoding: 'utf8', timeoutMs: 50_000 });
  await db.put('before', 'kept');
  await released.start(ports[3]!, cluster);
  const healthy = async () =>
    (await db.status()).servers.filter(({ health }) => health === 'healthy');

  for (const port of ports) {
    await expect.poll(healthy, POLL).toHaveLength(4);
    expect(await cli([...cluster, 'commit-path', 'log-servers'])).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('older release'),
    });
    expect((await cli([...cluster, 'commit-path'])).stdout).toBe('direct\n');
    await released.kill(port);
    await upgraded.start(port);
  }
  await expect
    .poll(() => cli([...cluster, 'commit-path', 'log-servers']), POLL)
    .toMatchObject({ status: 0 });
  await expectStoredBatches(db);
  await db.put('after', 'stored');

  await upgraded.close();
  await Promise.all(ports.map((port) => upgraded.start(port)));
  expect([await db.get('before'), await db.get('after')]).toEqual(['kept', 'stored']);
  expect((await cli([...cluster, 'commit-path'])).stdout).toBe('log-servers\n');
  await db.setCommitPath('direct');
  await db.put('after', 'direct');
  await expect.poll(() => db.verify(), POLL).toMatchObject({ valid: true, entries: 2 });
});
