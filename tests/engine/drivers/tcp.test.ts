// How an endpoint treats servers, clients, slow peers and invalid input.

import { once } from 'node:events';
import { type AddressInfo, createServer, connect as dial, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { DATABASE_CODEC } from '../../../engine/distributed/codec.ts';
import { addressOf, formatAddress } from '../../../engine/drivers/tcp/address.ts';
import { requestNodeId } from '../../../engine/drivers/tcp/discovery.ts';
import { Endpoint, type EndpointOptions } from '../../../engine/drivers/tcp/endpoint.ts';
import { FrameReader, frameHeader } from '../../../engine/drivers/tcp/frames.ts';
import { NodeIds } from '../../../engine/drivers/tcp/node-ids.ts';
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

/** An endpoint that knows the address of node 1. */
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

test('addresses are parsed and formatted canonically', () => {
  const read = (text: string) => formatAddress(addressOf(text));
  expect(['4501', 'localhost:4501', ' 127.0.0.1:4501'].map(read)).toEqual(
    Array(3).fill('127.0.0.1:4501'),
  );
  expect(['db1.lan:80', '[::1]:4501'].map(read)).toEqual(['db1.lan:80', '[::1]:4501']);
  for (const wrong of ['', 'db1', ':4501', '70000', 'a b:1', '::1:4501', 'http://a:1', '4501/x'])
    expect(() => addressOf(wrong), wrong).toThrow('invalid address');
});

test('frames are reassembled from any split of the stream', () => {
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

test('a response reaches a client over the connection of its request', async () => {
  const server = await listening();
  const client = calling(server.port);
  const [atServer, atClient] = [heardBy(server.endpoint, 1), heardBy(client, 2)];
  client.network(2).send(1, Uint8Array.of(7));
  await expect.poll(() => atServer).toEqual(['2: 7']);
  server.endpoint.network(1).send(2, Uint8Array.of(8, 9));
  await expect.poll(() => atClient).toEqual(['1: 8,9']);
});

test('a peer of another cluster is refused and told why', async () => {
  const server = await listening();
  const log: string[] = [];
  const client = calling(server.port, {
    cluster: '127.0.0.1:2',
    log: (line) => log.push(line),
  });
  const heard = heardBy(server.endpoint, 1);
  client.network(2).send(1, Uint8Array.of(7));
  await expect.poll(() => log.join()).toContain('the clusters differ: 127.0.0.1:2');
  expect(heard).toEqual([]);
});

test('two clients with the same ID both get their own responses', async () => {
  const server = await listening();
  const network = server.endpoint.network(1);
  const senders = new Set<number>();
  network.listen((from, bytes) => {
    const message = DATABASE_CODEC.decode(bytes, from, 1)!;
    senders.add(from);
    network.send(from, DATABASE_CODEC.encode(1, from, message));
  });
  const id = 32_771;
  const responses = [1, 2, 3].map((request) => {
    const client = calling(server.port, { nodes: [id] }).network(id);
    client.send(1, DATABASE_CODEC.encode(id, 1, { type: 'begin', request }));
    return new Promise((resolve) =>
      client.listen((from, bytes) => resolve(DATABASE_CODEC.decode(bytes, from, id))),
    );
  });
  expect(await Promise.all(responses)).toMatchObject([1, 2, 3].map((request) => ({ request })));
  expect(senders.size).toBe(3);
});

test('a coordinator assigns distinct client IDs, and unused IDs to new coordinators', () => {
  const ids = new NodeIds(3);
  const isUsed = (id: number) => id === 24;
  const clients = Array.from({ length: 3_000 }, () => ids.next('client', isUsed));
  expect(new Set(clients).size).toBe(3_000);
  expect([1, 2].map(() => ids.next('coordinator', isUsed))).toEqual([25, 26]);
});

test('clients beyond the limit are refused with a remedy, but servers are not', async () => {
  const server = await listening({ ids: { next: () => 32_771 }, limits: { clients: 1, total: 9 } });
  const heard = heardBy(server.endpoint, 1);
  const [first, second] = [32_771, 32_772].map((id) => calling(server.port, { nodes: [id] }));
  first!.network(32_771).send(1, Uint8Array.of(1));
  await expect.poll(() => heard).toHaveLength(1);
  second!.network(32_772).send(1, Uint8Array.of(2));
  await expect.poll(() => second!.rejection).toContain('limit of 1 clients');
  const discover = () => requestNodeId([`127.0.0.1:${server.port}`], 'client', undefined);
  await expect(discover()).rejects.toThrow('ulimit -n');
  calling(server.port).network(2).send(1, Uint8Array.of(3));
  await expect.poll(() => heard).toEqual(['32771: 1', '2: 3']);
  await first!.close();
  await expect.poll(discover).toMatchObject({ id: 32_771 });
});

test('an address that does not respond is not waited for', { tags: 'extended' }, async () => {
  let isClosed = false;
  const silent = createServer((socket) => socket.resume().on('close', () => (isClosed = true)));
  await once(silent.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void silent.close());
  let wasOpenDuringRequest = false;
  const watched = await listening({
    ids: {
      next() {
        wasOpenDuringRequest = !isClosed;
        return 32_771;
      },
    },
  });
  const ports = [(silent.address() as AddressInfo).port, watched.port];
  const addresses = ports.map((port) => `127.0.0.1:${port}`);
  expect(await requestNodeId(addresses, 'client', undefined)).toMatchObject({ id: 32_771 });
  expect(wasOpenDuringRequest).toBe(true);
});

test('a closed or refused connection is reported as unreachable', async () => {
  const server = await listening();
  const heard = heardBy(server.endpoint, 1);
  const client = calling(server.port).network(2);
  const unreachable: number[] = [];
  client.listen(
    () => {},
    (node) => unreachable.push(node),
  );
  client.send(1, Uint8Array.of(7));
  await expect.poll(() => heard).toHaveLength(1);
  await server.endpoint.close();
  await expect.poll(() => unreachable).toEqual([1]);
  client.send(1, Uint8Array.of(8));
  await expect.poll(() => unreachable).toEqual([1, 1]);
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

test('invalid input is logged and disconnected without affecting other peers', async () => {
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

test.each([
  ['without a hello', undefined],
  ['whose hello lacks commitsRoster', { members: {}, promises: {}, isRunning: true }],
])('a peer of version 0.1.0 %s is refused in both directions', async (_, hello) => {
  const coordinators = { version: 0, nodes: [1] };
  const common = { ferrisdb: 1, cluster: '127.0.0.1:1', coordinators, book: {}, hello };
  const frameOf = (control: object) => {
    const body = Buffer.from(JSON.stringify({ ...common, ...control }));
    return Buffer.concat([frameHeader(0, 0, body.length), body]);
  };
  const refusal = 'FerrisDB 0.1.0 cannot be mixed with 0.8.0 or later';
  const server = await listening();
  const [response] = await once(await stranger(server.port, frameOf({ nodes: [2] })), 'data');
  expect(String(response)).toContain(refusal);
  await expect.poll(() => server.log.join()).toContain(refusal);

  const old = createServer((socket) => socket.resume().end(frameOf({ id: 32_771 })));
  await once(old.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void old.close());
  const address = `127.0.0.1:${(old.address() as AddressInfo).port}`;
  await expect(requestNodeId([address], 'client', undefined)).rejects.toThrow(refusal);
});

test('messages before the greeting are ignored', async () => {
  const server = await listening();
  const heard = heardBy(server.endpoint, 1);
  const socket = await stranger(server.port, Buffer.concat([frameHeader(2, 1, 1), Buffer.of(7)]));
  const client = calling(server.port, { nodes: [3] });
  client.network(3).send(1, Uint8Array.of(8));
  await expect.poll(() => heard).toEqual(['3: 8']);
  expect(socket.destroyed).toBe(false);
});

test('a wrong, missing or superfluous secret is named as the cause', async () => {
  const [key, other] = ['first', 'other'].map((one) =>
    keyOf(`${one} secret of a test, long enough`),
  );
  const ids = { next: () => 32_771 };
  const [secure, plain] = [await listening({ key, ids }), await listening({ ids })];
  const connect = ({ port }: Listening, key?: Buffer) =>
    requestNodeId([`127.0.0.1:${port}`], 'client', key);
  expect(await connect(secure, key)).toMatchObject({ id: 32_771 });
  await expect(connect(secure, other)).rejects.toThrow(/NO_QUORUM.*the secret does not match/);
  await expect(connect(secure)).rejects.toThrow(/NO_QUORUM.*may require a secret/);
  await expect(connect(plain, key)).rejects.toThrow(/NO_QUORUM.*does not use a secret/);
  await expect.poll(() => secure.log.join()).toContain('wrong or missing secret');
  expect(() => keyOf('short')).toThrow('20 characters or more');
});

test('a peer that stops reading is disconnected', async () => {
  const server = await listening();
  const client = calling(server.port);
  const heard = heardBy(server.endpoint, 1);
  client.network(2).send(1, Uint8Array.of(7));
  await expect.poll(() => heard).toHaveLength(1);
  // The client runs in this thread, so it cannot read during the loop.
  const large = new Uint8Array(32 << 20);
  for (let i = 0; i < 6; i++) server.endpoint.network(1).send(2, large);
  await expect.poll(() => server.log.join()).toContain('too slow');
});
