// Real servers that join, move and leave.

import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { connect } from '../../../engine/node.ts';
import { freePorts } from '../../engine/conformance/drivers/free-ports.ts';
import { applyCommitPath } from '../../support/commit-path.ts';
import { refusalOf, Servers } from './servers.ts';

const SLOW = { timeout: 30_000 };

test('a cluster that has grown from one server outlives its founder, which cannot start over', async () => {
  const servers = await Servers.create();
  const [a, b, c] = servers.ports as [string, string, string];
  await servers.start('a', { listen: a });
  const db = await servers.connect([a]);
  await applyCommitPath(db);
  await servers.start('b', { listen: b, cluster: [a], coordinates: true });
  await servers.start('c', { listen: c, cluster: [a], coordinates: true });
  await expect.poll(() => db.coordinate([1, 22, 23]).then(() => true), SLOW).toBe(true);
  await db.put('balance', '100');
  await expect.poll(async () => (await db.status()).underReplicatedRanges, SLOW).toBe(0);
  await servers.stop('a');
  rmSync(servers.path('a'), { recursive: true });

  expect(await refusalOf(servers.start('a', { listen: a }))).toMatchObject({
    message: expect.stringContaining('is new'),
  });
  // The client connected when the founder was the only voter.
  expect(await db.get('balance')).toBe('100');
});

test('neither a client nor a founder accepts servers of two clusters', async () => {
  const servers = await Servers.create();
  const [a, b] = servers.ports as [string, string];
  await Promise.all([servers.start('a', { listen: a }), servers.start('b', { listen: b })]);
  for (const port of [a, b]) await (await servers.connect([port])).put('k', port);
  await expect(connect([a, b])).rejects.toThrow(/INVALID_ARGUMENT.*different clusters/);
  const listen = servers.ports[2]!;
  await expect(servers.start('c', { listen, cluster: [a, listen] })).rejects.toThrow('own address');
});

test('coordinators that are offered the same node ID end up with different ones', async () => {
  const servers = await Servers.create();
  const db = await servers.foundAll();
  const [a, b, , d, e] = servers.ports as [string, string, string, string, string];
  // Without a leader, neither claim can be committed before the other one is made.
  await servers.stop('b', 'c');
  await servers.start('d', { listen: d, cluster: [a], coordinates: true });
  await servers.stop('a');
  await servers.start('b');
  await servers.start('e', { listen: e, cluster: [b], coordinates: true });
  const ids = () => ['d', 'e'].map((name) => servers.state(name).coordinator!).sort();
  expect(ids()).toEqual([24, 24]);

  await Promise.all([servers.start('a'), servers.start('c')]);
  await expect.poll(() => new Set(ids()).size, SLOW).toBe(2);
  await expect.poll(() => db.coordinate([1, 2, 3, ...ids()]).then(() => true), SLOW).toBe(true);
});

test('all servers can move at once, but not into another cluster', async () => {
  const servers = await Servers.create();
  await (await servers.foundAll()).close();
  await servers.stop('a', 'b', 'c');
  const cluster = (await freePorts(4)).map(String);
  const other = cluster.pop()!;
  await Promise.all(
    [...'abc'].map((name, i) => servers.start(name, { listen: cluster[i], cluster })),
  );
  await expect.poll(async () => (await servers.connect(cluster)).get('founded'), SLOW).toBe('yes');

  await servers.start('other', { listen: other });
  await servers.stop('c');
  await expect(servers.start('c', { cluster: [other] })).rejects.toThrow('belongs to the cluster');
});
