// A joining server whose cluster is not ready yet.

import { spawn } from 'node:child_process';
import dns from 'node:dns';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { NodeIds } from '../../../engine/drivers/tcp/node-ids.ts';
import type { ServeOptions } from '../../../engine/node.ts';
import { compiled } from '../../support/compiled.ts';
import { Servers } from './servers.ts';

const POLL = { timeout: 30_000 };
const WAITING = 'waiting for a member of the cluster to respond';
const SECRET = 'the secret of this test cluster';

/** `join` starts the server d, which waits for the first founder. */
async function setUp() {
  const servers = await Servers.create();
  const [seed = '', , , listen = '', spare = ''] = servers.ports;
  const waiting = new AbortController();
  onTestFinished(() => waiting.abort());
  const defaults = {
    listen,
    cluster: [seed],
    joinTimeoutMs: Number.POSITIVE_INFINITY,
    signal: waiting.signal,
  };
  const join = (options: Partial<ServeOptions> = {}, name = 'd') =>
    servers.start(name, { ...defaults, ...options });
  const logged = (text: string) => expect.poll(() => servers.log.join('\n'), POLL).toContain(text);
  return { servers, seed, listen, spare, waiting, join, logged };
}

/** Listens in place of a founder. */
async function listenOn(port: string, onRequest: (socket: Socket) => void) {
  const server = createServer((socket) =>
    socket.on('error', () => {}).once('data', () => onRequest(socket)),
  );
  onTestFinished(() => void server.close());
  await once(server.listen(Number(port), '127.0.0.1'), 'listening');
}

test.each([false, true])(
  'waits for a founder, and then for a quorum (coordinator: %s)',
  async (coordinates) => {
    const { servers, spare, join, logged } = await setUp();
    const get = (path: string) =>
      fetch(`http://127.0.0.1:${spare}${path}`, { headers: { connection: 'close' } });
    const joining = join({ coordinates, http: spare });
    await logged(WAITING);
    const health = await get('/health');
    expect([health.status, await health.json()]).toEqual([
      503,
      { healthy: false, reason: `starting; ${WAITING}` },
    ]);
    expect(await (await get('/metrics')).text()).toContain('ferrisdb_server_healthy 0');

    await servers.found('a', 0);
    await joining;
    expect((await get('/health')).status).toBe(503);
    // The founder stops halfway through the join, and the joining server restarts without it.
    await servers.stop('a', 'd');
    await join({ coordinates, http: spare });
    await servers.foundAll();
    await expect.poll(async () => (await get('/health')).status, POLL).toBe(200);
  },
);

test('waits for a name to resolve, and for any of its addresses to respond', async () => {
  const { servers, seed, join, logged } = await setUp();
  let isKnown = false;
  const lookUp = (host: string, _: unknown, done: (...result: unknown[]) => void) => {
    const addresses = [
      { address: '127.0.0.1', family: 4 },
      { address: '::ffff:127.0.0.1', family: 6 },
    ];
    if (isKnown || host !== 'db.invalid') setImmediate(done, null, addresses);
    else
      setImmediate(done, Object.assign(new Error('getaddrinfo ENOTFOUND'), { code: 'ENOTFOUND' }));
  };
  const spy = vi.spyOn(dns, 'lookup').mockImplementation(lookUp as never);
  onTestFinished(() => spy.mockRestore());
  const joining = join({ cluster: [`db.invalid:${seed}`] });
  await logged(`db.invalid:${seed}: getaddrinfo ENOTFOUND`);
  isKnown = true;
  await logged(`db.invalid:${seed}: connect ECONNREFUSED`);
  await Promise.all([servers.start('a', { listen: seed }), joining]);
  await logged('d: admitted');
});

test.each([undefined, SECRET])(
  'retries after dropped connections, and logs once (secret: %s)',
  async (secret) => {
    const { servers, seed, waiting, join } = await setUp();
    let requests = 0;
    await listenOn(seed, (socket) =>
      requests++ % 3 === 0 ? socket.resetAndDestroy() : socket.end(),
    );
    const joining = join({ secret });
    await expect.poll(() => requests, POLL).toBeGreaterThan(secret ? 2 : 4);
    waiting.abort();
    await expect(joining).rejects.toMatchObject({ code: 'FERRIS_CLOSED' });
    expect(servers.log.filter((line) => line.includes(WAITING))).toHaveLength(1);
  },
);

test('a server that is started without its seeds says that it founds a cluster', async () => {
  const { join, logged } = await setUp();
  await join({ cluster: [] });
  await logged('founding a new cluster of one server');
});

test('fails without waiting if a retry cannot help', async () => {
  const { servers, seed, spare, join } = await setUp();
  const [, secure = '', plain = ''] = servers.ports;
  await Promise.all([
    servers.start('secure', { listen: secure, secret: SECRET }),
    servers.start('plain', { listen: plain }),
    listenOn(spare, (socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n')),
  ]);
  writeFileSync(servers.path('file'), '');
  const mistakes: [Partial<ServeOptions>, RegExp][] = [
    [{ cluster: [seed, secure], secret: `not ${SECRET}` }, /NO_QUORUM.*secret does not match/],
    [{ cluster: [secure] }, /NO_QUORUM.*may require a secret/],
    [{ cluster: [plain], secret: SECRET }, /NO_QUORUM.*does not use a secret/],
    [{ cluster: [spare] }, /NO_QUORUM.*is the peer a FerrisDB server/],
    [{ listen: spare }, /IO.*another program listens there/],
    [{ http: spare }, /IO.*the port is in use/],
    [{ directory: servers.path('file') }, /FERRIS_.*file/],
    [{ joinTimeoutMs: Number.NaN }, /INVALID_ARGUMENT.*joinTimeoutMs/],
    [{ signal: {} as AbortSignal }, /INVALID_ARGUMENT.*AbortSignal/],
  ];
  for (const [options, message] of mistakes) await expect(join(options)).rejects.toThrow(message);
  expect(servers.log.join()).not.toContain(WAITING);
});

test('serve() waits only for as long as it is asked to, with its directory locked', async () => {
  const { servers, spare, waiting, join, logged } = await setUp();
  await expect(join({ joinTimeoutMs: undefined })).rejects.toThrow(/NO_QUORUM.*is it running/);
  expect(servers.log).toEqual([]);
  const joining = join();
  await logged(WAITING);
  await expect(join({ listen: spare })).rejects.toMatchObject({ code: 'FERRIS_LOCKED' });
  waiting.abort();
  await expect(joining).rejects.toMatchObject({ code: 'FERRIS_CLOSED' });
  await expect(join({ joinTimeoutMs: 100, signal: undefined })).rejects.toThrow(/NO_QUORUM/);
});

test('a server that has lost its node ID waits for another, and can be stopped', async () => {
  const { servers, join, logged } = await setUp();
  await servers.foundAll();
  const next = vi.spyOn(NodeIds.prototype, 'next').mockReturnValue(undefined);
  onTestFinished(() => next.mockRestore());
  next.mockReturnValueOnce(servers.state('a').storage);
  const server = await join();
  await logged(WAITING);
  await server.stop();
  expect(await server.ended).toBeUndefined();
});

test.skipIf(process.platform === 'win32')(
  'the command waits by default, until a signal',
  async () => {
    const { servers, seed, listen, logged } = await setUp();
    const words = ['serve', servers.path('d'), '--listen', listen, '--cluster', seed];
    const child = spawn(process.execPath, [compiled('cli/main.ts'), ...words]);
    onTestFinished(() => void child.kill('SIGKILL'));
    child.stderr.on('data', (line) => servers.log.push(`${line}`));
    await logged(WAITING);
    child.kill('SIGTERM');
    expect(await once(child, 'exit')).toEqual([null, 'SIGTERM']);
  },
);
