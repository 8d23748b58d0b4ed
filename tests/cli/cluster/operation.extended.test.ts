// Monitoring, addresses and shutdown of real servers.

import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { applyCommitPath } from '../../support/commit-path.ts';
import { Servers } from './servers.ts';

async function get(address: string | undefined, path: string) {
  const response = await fetch(`http://${address}${path}`);
  return { status: response.status, body: await response.text() };
}

test('the HTTP port reports health and metrics, and the log explains an outage', async () => {
  const servers = await Servers.create();
  const { httpAddress: a } = await servers.found('a', 0, { http: '0' });
  expect(await get(a, '/health')).toEqual({ status: 503, body: expect.stringContaining('verify') });
  expect(await get(a, '/')).toMatchObject({ status: 404 });
  const { httpAddress: b } = await servers.found('b', 1, { http: '0' });
  await servers.found('c', 2);
  await applyCommitPath(servers.ports[0]!);
  await (await servers.connect()).put('k', 'v');
  await expect.poll(() => get(a, '/health')).toEqual({ status: 200, body: '{"healthy":true}\n' });

  await servers.stop('c');
  const metrics = async () => (await get(a, '/metrics')).body + (await get(b, '/metrics')).body;
  await expect.poll(metrics).toContain('\nferrisdb_cluster_under_replicated_ranges 1\n');
  // The coordinator of the stopped server has its own timeout, which can expire later.
  await expect.poll(metrics).toContain('\nferrisdb_cluster_fault_tolerance 0\n');
  for (const line of (await metrics()).trimEnd().split('\n'))
    expect(line).toMatch(/^(# (HELP|TYPE) \w+ .+|[a-z_]+ [\d.e+-]+)$/);
  const log = () => servers.log.join('\n');
  await expect.poll(log).toContain(`node 13 (127.0.0.1:${servers.ports[2]}) is unreachable`);

  await servers.stop('b');
  await expect.poll(async () => (await get(a, '/metrics')).body).not.toContain('ferrisdb_cluster');
  expect((await get(a, '/metrics')).body).toMatch(/^ferrisdb_server_has_leader /m);
});

test('a leader that is stopped transfers leadership first', async () => {
  const servers = await Servers.create();
  const db = await servers.foundAll();
  const name = 'abc'[(await db.status()).leader - 1]!;
  await servers.stop(name);
  expect(servers.log.join('\n')).toMatch(new RegExp(`${name}: .* is transferring leadership`));
  await db.put('k', 'v');
});

test('clients dial the advertised address, which the directory remembers', async () => {
  const servers = await Servers.create();
  const [listen = ''] = servers.ports;
  let forwarded = 0;
  const proxy = createServer((socket) => {
    const upstream = connect(Number(listen), '127.0.0.1');
    forwarded++;
    for (const end of [socket, upstream]) end.on('error', () => {});
    socket.pipe(upstream).pipe(socket);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void proxy.close());
  await once(proxy, 'listening');
  const advertise = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;

  await expect(servers.start('a', { listen, advertise: '0.0.0.0:1' })).rejects.toThrow(
    'cannot advertise',
  );
  await servers.start('a', { listen, advertise });
  await servers.stop('a');
  expect((await servers.start('a')).address).toBe(advertise);
  await (await servers.connect([listen])).put('k', 'v');
  expect(forwarded).toBeGreaterThan(0);
});

test('a cluster with a secret is founded and serves clients', async () => {
  const servers = await Servers.create();
  const secret = 'a secret of sufficient length';
  await Promise.all(['a', 'b', 'c'].map((name, i) => servers.found(name, i, { secret })));
  const db = await servers.connect(servers.ports, secret);
  await applyCommitPath(db);
  await db.put('k', 'v');
  expect(await db.get('k')).toBe('v');
});
