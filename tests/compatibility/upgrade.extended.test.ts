// Follows the manual's rolling upgrade with the servers and clients of the last release.

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as current from '../../package/node.ts';
import { Processes } from '../cli/cluster/processes.ts';
import { Subscriber } from '../engine/api/subscriber.ts';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { expectStoredBatches, switchToLogServers } from '../support/commit-path.ts';
import { checkOut, importFrom } from './checkout.ts';
import { commitsOf } from './write-changes.ts';

const OPTIONS = { encoding: 'utf8', timeoutMs: 50_000 } as const;
/** Travels in fragments. */
const LARGE = 'x'.repeat(200_000);

test('a rolling upgrade from 0165111b serves old and new clients at every step', async (context) => {
  const checkout = checkOut('0165111b', context);
  const released: typeof current = await importFrom(checkout, 'package/node.ts');
  const [data, archive] = [join(checkout, 'data'), join(checkout, 'archive')];
  const [oldServers, newServers] = [new Processes(data, checkout), new Processes(data)];
  onTestFinished(() => oldServers.close());
  onTestFinished(() => newServers.close());
  const ports = await freePorts(3);
  const cluster = ['--cluster', ports.join()];
  await Promise.all(ports.map((port) => oldServers.start(port, cluster)));
  await using old = await released.connect(ports.join(), OPTIONS);
  await using db = await current.connect(ports.join(), OPTIONS);
  const list = new Subscriber(db, { prefix: 'old/' });
  await list.sees('');
  await db.retainChanges();
  const after = (await db.changeLog())!.newest;

  for (const [step, port] of ports.entries()) {
    // The first step takes the direct path, and the others go through log servers.
    if (step === 1) await switchToLogServers(db);
    await oldServers.kill(port);
    await db.add('visits', -1);
    await expect(db.max('visits', 0)).rejects.toThrow('FERRIS_UNSUPPORTED');
    await newServers.start(port);
    await old.put(`old/${port}`, LARGE);
    await expect.poll(() => list.texts.at(-1)).toContain(`old/${port}=`);
    await db.put(`new/${port}`, LARGE);
    expect([await db.get(`old/${port}`), await old.get(`new/${port}`)]).toEqual([LARGE, LARGE]);
    await released.writeArchive(old, archive, { follow: false });
    await old.add('steps', 1);
    await current.writeArchive(db, archive, { follow: false });
    await expect
      .poll(() => db.status(), { timeout: 60_000 })
      .toMatchObject({ underReplicatedRanges: 0, faultTolerance: { servers: 1 } });
  }

  const positions = async (client: typeof db) =>
    (await commitsOf(client.changes({ after, follow: false }))).map(({ position }) => position);
  expect(await positions(old)).toEqual(await positions(db));
  const files = current.memoryFiles();
  await current.restoreArchive(archive, files);
  await using restored = await current.open({ files });
  expect(await restored.scan().all()).toHaveLength(8);
  expect(await restored.getNumber('steps')).toBe(3n);
  await expectStoredBatches(db);
  await expect.poll(() => db.max('visits', -2).catch(String)).toBeUndefined();
  expect(await db.getNumber('visits')).toBe(-2n);

  // The cluster knows that this server has run before, so an empty directory cannot take its place.
  await newServers.remove(ports[1]!);
  await expect(newServers.start(ports[1]!, cluster)).rejects.toThrow('the directory is new');
});
