// What a port does with those who call it: other servers, strangers, the slow, and garbage.

import { once } from 'node:events';
import { connect as dial, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { addressOf, spell } from '../../../engine/drivers/tcp/address.ts';
import { Endpoint, type EndpointOptions } from '../../../engine/drivers/tcp/endpoint.ts';
import { FrameReader, frameHeader } from '../../../engine/drivers/tcp/frames.ts';
import { introduce } from '../../../engine/drivers/tcp/introduction.ts';
import { keyOf } from '../../../engine/drivers/tcp/sockets.ts';

interface Listening {
  readonly endpoint: Endpoint;
  readonly port: number;
  readonly log: string[];
}

async function listening(options: Partial<EndpointOptions> = {}): Promise<Listening> {
  const log: string[] = [];
  const given = {
    cluster: '127.0.0.1:1',
    nodes: [1],
    log: (line: string) => log.push(line),
  };
  const endpoint = new Endpoint({ ...given, ...options });
  const { port } = await endpoint.listen({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => endpoint.close());
  return { endpoint, port, log };
}

/** Who calls, knows where node 1 is. */
function calling(port: number, options: Partial<EndpointOptions> = {}): Endpoint {
  const book = { 1: { address: `127.0.0.1:${port}`, sinceMs: 1 } };
  const endpoint = new Endpoint({ cluster: '127.0.0.1:1', nodes: [2], book, ...options });
  onTestFinished(() => endpoint.close());
  return endpoint;
}

const heardBy = (endpoint: Endpoint, id: number) => {
  const heard: string[] = [];
  endpoint.network(id).listen((from, bytes) => heard.push(`${from}: ${bytes.join()}`));
  return heard;
};

test('addresses are read as people write them, and have one spelling', () => {
  const read = (text: string) => spell(addressOf(text));
  expect(['4501', 'localhost:4501', ' 127.0.0.1:4501'].map(read)).toEqual(
    Array(3).fill('127.0.0.1:4501'),
  );
  expect(['db1.lan:80', '[::1]:4501'].map(read)).toEqual(['db1.lan:80', '[::1]:4501']);
  for (const wrong of ['', 'db1', ':4501', '70000', 'a b:1', '::1:4501', 'http://a:1', '4501/x'])
    expect(() => addressOf(wrong), wrong).toThrow('is no address');
});

test('a stream may be cut anywhere: the messages are the same', () => {
  const messages = [0, 1, 300, 5].map((length) => new Uint8Array(length).fill(length));
  const stream = Buffer.concat(messages.flatMap((one) => [frameHeader(3, 4, one.length), one]));
  for (const pieceBytes of [1, 2, 7, 8, 9, 100, stream.length]) {
    const heard: Uint8Array[] = [];
    const reader = new FrameReader(1000, (_from, _to, bytes) => heard.push(bytes.slice()));
    for (let at = 0; at < stream.length; at += pieceBytes)
      reader.push(stream.subarray(at, at + pieceBytes));
    expect(heard.map((one) => one.length)).toEqual(messages.map((one) => one.length));
    expect(Buffer.concat(heard)).toEqual(Buffer.concat(messages));
  }
});

test('both ways over one connection, and the answer finds who has no address', async () => {
  const server = await listening();
  const client = calling(server.port);
  const [atServer, atClient] = [heardBy(server.endpoint, 1), heardBy(client, 2)];
  client.network(2).send(1, Uint8Array.of(7));
  await expect.poll(() => atServer).toEqual(['2: 7']);
  server.endpoint.network(1).send(2, Uint8Array.of(8, 9));
  await expect.poll(() => atClient).toEqual(['1: 8,9']);
});

test('who is of another cluster is refused, and hears why', async () => {
  const server = await listening();
  const log: string[] = [];
  const client = calling(server.port, {
    cluster: '127.0.0.1:2',
    log: (line) => log.push(line),
  });
  const heard = heardBy(server.endpoint, 1);
  client.network(2).send(1, Uint8Array.of(7));
  await expect.poll(() => log.join()).toContain('it is of the cluster 127.0.0.1:2');
  expect(heard).toEqual([]);
});

test('of two processes that are the same node the later one stays', async () => {
  const server = await listening();
  const early = calling(server.port);
  const heard = heardBy(server.endpoint, 1);
  early.network(2).send(1, Uint8Array.of(1));
  await expect.poll(() => heard).toHaveLength(1);
  await new Promise((resolve) => setTimeout(resolve, 2));
  const late = calling(server.port);
  late.network(2).send(1, Uint8Array.of(2));
  expect(await early.replaced).toMatchObject({ code: 'FERRIS_LOCKED' });
  await expect.poll(() => heard).toEqual(['2: 1', '2: 2']);
});

async function stranger(port: number, bytes: Uint8Array | string): Promise<Socket> {
  const socket = dial(port, '127.0.0.1');
  socket.on('error', () => {});
  socket.resume();
  await once(socket, 'connect');
  socket.write(bytes);
  onTestFinished(() => void socket.destroy());
  return socket;
}

test('garbage is cut off with a line in the log, and others go on', async () => {
  const server = await listening();
  const garbage = [
    'GET / HTTP/1.1\r\nHost: here\r\n\r\n',
    Buffer.concat([frameHeader(0, 0, 4), Buffer.from('null')]),
    Buffer.concat([frameHeader(0, 0, 16), Buffer.from('{"ferrisdb":999}')]),
    Buffer.concat([frameHeader(0, 0, 2), Buffer.from('{}')]),
    new Uint8Array(100).fill(255),
  ];
  for (const bytes of garbage) await once(await stranger(server.port, bytes), 'close');
  await expect.poll(() => server.log).toHaveLength(garbage.length);
  expect(server.log.join('\n')).toContain('version 999 of the protocol');
  const client = calling(server.port);
  const heard = heardBy(server.endpoint, 1);
  client.network(2).send(1, Uint8Array.of(7));
  await expect.poll(() => heard).toEqual(['2: 7']);
});

test('who has not greeted is not heard as a node', async () => {
  const server = await listening();
  const heard = heardBy(server.endpoint, 1);
  const socket = await stranger(server.port, Buffer.concat([frameHeader(2, 1, 1), Buffer.of(7)]));
  const client = calling(server.port, { nodes: [3] });
  client.network(3).send(1, Uint8Array.of(8));
  await expect.poll(() => heard).toEqual(['3: 8']);
  expect(socket.destroyed).toBe(false);
});

test('a secret lets in who knows it, and nobody else', async () => {
  const [key, other] = ['first', 'other'].map((one) =>
    keyOf(`${one} secret of a test, long enough`),
  );
  const server = await listening({ key, number: () => 32_771 });
  const at = [`127.0.0.1:${server.port}`];
  expect(await introduce(at, 'client', key)).toMatchObject({ id: 32_771 });
  for (const wrong of [other, undefined])
    await expect(introduce(at, 'client', wrong)).rejects.toMatchObject({
      code: 'FERRIS_NO_QUORUM',
    });
  await expect.poll(() => server.log.join()).toContain('doesn’t know the secret');
  expect(() => keyOf('short')).toThrow('20 characters or more');
});

test('who takes nothing while much waits for it is cut off', async () => {
  const server = await listening();
  const client = calling(server.port);
  const heard = heardBy(server.endpoint, 1);
  client.network(2).send(1, Uint8Array.of(7));
  await expect.poll(() => heard).toHaveLength(1);
  // The client's thread is this one: while it is busy here, it takes nothing.
  const large = new Uint8Array(32 << 20);
  for (let i = 0; i < 6; i++) server.endpoint.network(1).send(2, large);
  await expect.poll(() => server.log.join()).toContain('it is too slow');
});
