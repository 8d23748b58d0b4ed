// A wiped, copied or foreign directory never takes part in a real cluster.

import { once } from 'node:events';
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles, repair } from '../../../engine/node.ts';
import { refusalOf, Servers } from './servers.ts';

afterEach(() => void vi.useRealTimers());

const error = (code: string, text: RegExp) => ({ code, message: expect.stringMatching(text) });

test('a wiped coordinator is refused, and the write that it had acknowledged survives', async () => {
  const servers = await Servers.create();
  const db = await servers.foundAll();
  await servers.stop('c');
  await db.put('k', 'new');
  await servers.stop('a', 'b');
  rmSync(servers.path('b'), { recursive: true });

  const refusal = refusalOf(servers.found('b', 1));
  await servers.start('c');
  expect(await refusal).toMatchObject(error('FERRIS_INVALID_ARGUMENT', /is new.*--coordinator/));
  await servers.start('a');
  expect(await db.get('k')).toBe('new');

  // The remedy in the message works, even on the old port.
  const [a, b] = servers.ports;
  await servers.start('d', { listen: b, cluster: [a!], coordinates: true });
  await expect.poll(() => servers.log.join('\n')).toContain('coordinator 24 is not a voter');
  await db.coordinate([1, 3, 24]);
  await servers.stop('a');
  await db.put('k', 'newer');
  expect(await db.get('k')).toBe('newer');
});

test('a directory of an earlier cluster on the same ports is refused', async () => {
  const servers = await Servers.create();
  await (await servers.foundAll(['x', 'y', 'z'])).close();
  await servers.stop('x', 'y', 'z');
  const db = await servers.foundAll();
  await servers.stop('b');
  expect(await refusalOf(servers.start('y'))).toMatchObject(
    error('FERRIS_INVALID_ARGUMENT', /belongs to another cluster/),
  );
  await db.put('k', 'v');
});

test('a copy of a directory neither displaces the original nor runs after it', async () => {
  const servers = await Servers.create();
  const db = await servers.foundAll();
  const { coordinator: node } = servers.state('a');
  const incarnation = () => servers.state('c').identity?.roster?.members[node!]?.incarnation;
  await expect.poll(incarnation, { timeout: 20_000 }).toBe(1);
  await servers.stop('a');
  cpSync(servers.path('a'), servers.path('copy'), { recursive: true });
  const original = await servers.start('a');
  const onEnded = vi.fn();
  void original.ended.then(onEnded);
  await servers.stop('b');
  await expect.poll(incarnation, { timeout: 20_000 }).toBe(2);

  const listen = servers.ports[3];
  expect(await refusalOf(servers.start('copy', { listen }))).toMatchObject({
    message: expect.stringContaining('copy'),
  });
  await db.put('k', 'still served');
  expect(onEnded).not.toHaveBeenCalled();
  expect((await db.status()).addresses?.[1]).toBe(original.address);

  await servers.stop('a');
  expect(await refusalOf(servers.start('copy', { listen }))).toMatchObject(
    error('FERRIS_INVALID_ARGUMENT', /outdated copy/),
  );
});

test('a missing log or a swapped store is refused, but a missing store is copied again', async () => {
  const servers = await Servers.create();
  const db = await servers.foundAll();
  await servers.stop('b', 'c');
  cpSync(servers.path('b/storage'), servers.path('c/storage'), { recursive: true });
  await expect(servers.start('c')).rejects.toThrow('belongs to another server');
  rmSync(servers.path('c/storage'), { recursive: true });
  rmSync(servers.path('b/coordinator'), { recursive: true });
  await expect(servers.start('b')).rejects.toThrow('cannot vote without its own log');
  await servers.start('c');
  expect(await db.get('founded')).toBe('yes');
});

test('a server that moves after its clock was set back is reachable', async () => {
  const servers = await Servers.create();
  const [first, second] = servers.ports;
  await servers.start('a', { listen: first });
  await servers.stop('a');
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() - 3_600_000 });
  await servers.start('a', { listen: second });
  const db = await servers.connect([second!]);
  await db.put('k', 'v');
  expect(await db.get('k')).toBe('v');
});

test('a copy of a one-server cluster runs independently', async () => {
  const servers = await Servers.create();
  const [first, second] = servers.ports;
  await servers.start('a', { listen: first });
  await servers.stop('a');
  cpSync(servers.path('a'), servers.path('copy'), { recursive: true });
  await servers.start('a');
  await servers.start('copy', { listen: second });
  await (await servers.connect([second!])).put('k', 'copy');
  expect(await (await servers.connect([first!])).get('k')).toBeUndefined();
});

test('a second start of a running server does not change its directory', async () => {
  const servers = await Servers.create();
  const [first, second] = servers.ports;
  await servers.start('a', { listen: first });
  await expect(servers.start('a', { listen: second })).rejects.toThrow('FERRIS_LOCKED');
  expect(readFileSync(servers.path('a/server.json'), 'utf8')).not.toContain(`:${second}`);
  await servers.stop('a');
});

test('either identity file is enough, but data without both is not a new directory', async () => {
  const servers = await Servers.create();
  const options = { listen: servers.ports[0] };
  await servers.start('a', options);
  const db = await servers.connect();
  await db.put('k', 'v');
  const damageCopy = () => writeFileSync(servers.path('a/server.json'), '{"version":1}');
  const deleteIdentity = () => rmSync(servers.path('a/identity'), { recursive: true });
  for (const damage of [damageCopy, deleteIdentity]) {
    await servers.stop('a');
    damage();
    await servers.start('a', options);
    expect(await db.get('k')).toBe('v');
  }
  await servers.stop('a');
  damageCopy();
  deleteIdentity();
  await expect(servers.start('a', options)).rejects.toThrow('FERRIS_CORRUPTION');
  rmSync(servers.path('a/server.json'));
  await expect(servers.start('a', options)).rejects.toThrow("holds a server's data");
});

test('a one-server cluster still serves a store that an earlier release has repaired', async () => {
  const servers = await Servers.create();
  await servers.start('a', { listen: servers.ports[0] });
  const db = await servers.connect();
  await db.put('k', 'v');
  await db.get('k'); // waits until the storage server has applied the write
  await servers.stop('a');
  await repair(nodeFiles(servers.path('a/storage')));
  await servers.start('a');
  expect(await db.get('k')).toBe('v');
});

test('the only intact founder is not advised to give up its directory', async () => {
  const servers = await Servers.create();
  await (await servers.foundAll()).close();
  await servers.stop('a', 'b', 'c');
  await Promise.all([servers.found('unmounted a', 0), servers.found('unmounted b', 1)]);
  await expect
    .poll(() => servers.log.filter((line) => /^unmounted.*admitted/.test(line)))
    .toHaveLength(2);
  expect(await refusalOf(servers.start('c'))).toMatchObject(
    error('FERRIS_INVALID_ARGUMENT', /keep this directory/),
  );
  await servers.stop('unmounted a', 'unmounted b');
  await Promise.all([...'abc'].map((name) => servers.start(name)));
  expect(await (await servers.connect()).get('founded')).toBe('yes');
});

test.skipIf(process.platform === 'win32').each([[], ['coordinator'], ['storage']])(
  'an idle server stops when it loses its directory: %s',
  async (...role) => {
    const servers = await Servers.create();
    const db = await servers.foundAll();
    await servers.stop('c');
    const { ended } = await servers.start('c');
    await db.put('k', 'v');
    rmSync(servers.path('c', ...role), { recursive: true });
    expect(await ended).toMatchObject(error('FERRIS_IO', /has been deleted/));
    expect(existsSync(servers.path('c', ...role))).toBe(false);
    expect(await db.get('k')).toBe('v');
  },
);

test('a server stops cleanly although a client is slow to disconnect', async () => {
  const servers = await Servers.create();
  const [listen] = servers.ports;
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const server = await servers.start('a', { listen });
  const client = connect({ host: '127.0.0.1', port: Number(listen), allowHalfOpen: true }).resume();
  onTestFinished(() => void client.destroy());
  await once(client, 'connect');
  await (await servers.connect([listen!])).put('k', 'v');

  const stopped = server.stop();
  await once(client, 'end');
  vi.advanceTimersByTime(1_000);
  client.end();
  await stopped;
  expect(await server.ended).toBeUndefined();
});
