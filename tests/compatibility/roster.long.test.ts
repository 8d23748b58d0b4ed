// The roster across versions: servers of 9ec5d873 ignore its records, but keep working with them.

import { randomBytes } from 'node:crypto';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readServerFile } from '../../engine/drivers/tcp/server-file.ts';
import { connect } from '../../engine/node.ts';
import { Processes } from '../cli/cluster/processes.ts';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { checkOut } from './checkout.ts';

const SLOW = { timeout: 60_000, interval: 250 };

test('servers join across versions, and a cluster is rolled back and upgraded again', async (context) => {
  const checkout = checkOut('9ec5d873', context);
  const data = join(checkout, 'data');
  const [released, current] = [new Processes(data, checkout), new Processes(data)];
  onTestFinished(() => released.close());
  onTestFinished(() => current.close());
  const ports = await freePorts(5);
  const [a, b, c, d, e] = ports as [number, number, number, number, number];
  await Promise.all([a, b, c].map((port) => released.start(port, ['--cluster', `${[a, b, c]}`])));
  const db = await connect(`${[a, b, c]}`, { encoding: 'utf8', timeoutMs: 50_000 });
  onTestFinished(() => db.close());
  await db.put('first', 'kept');

  const expectHealthy = (count: number) =>
    expect
      .poll(async () => {
        const { servers, coordinators, underReplicatedRanges } = await db.status();
        const isWhole = coordinators?.every(({ health }) => health === 'healthy');
        const healthy = servers.filter(({ health }) => health === 'healthy').length;
        return { isWhole, healthy, underReplicatedRanges };
      }, SLOW)
      .toEqual({ isWhole: true, healthy: count, underReplicatedRanges: 0 });
  const restart = async (some: number[], version: Processes, count: number) => {
    for (const port of some) {
      await Promise.all([released.kill(port), current.kill(port)]);
      await version.start(port);
      await db.put(`${port}`, 'restarted');
      await expectHealthy(count);
    }
  };
  const expectRoster = () =>
    expect
      .poll(() => {
        const identities = ports.map((port) => readServerFile(join(data, `${port}`))!.identity!);
        const listed = identities[0]!.roster?.members ?? {};
        return identities.filter(
          ({ node, members }) => listed[node!]?.nonce !== members[node!]?.nonce,
        );
      }, SLOW)
      .toEqual([]);

  await current.start(d, ['--cluster', `${a}`]);
  await expectHealthy(4);
  await restart([a, b, c], current, 4);
  await released.start(e, ['--cluster', `${a}`, '--coordinator']);
  await expectHealthy(5);
  await expectRoster();

  while (globSync('*/coordinator/*.snp', { cwd: data }).length < 3)
    await db.put('bulk', randomBytes(500_000).toString('hex'));
  await restart([a, b, c, d], released, 5);
  await restart(ports, current, 5);
  await expectRoster();
  expect(await db.get('first')).toBe('kept');
  expect([...released.log, ...current.log].join('')).not.toMatch(/cannot run|damaged|log loss/);
});
