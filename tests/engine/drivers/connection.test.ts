// Timeouts of a TCP connection. The sockets are real; the interval timer is fake.

import { once } from 'node:events';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { addressOf, isLocal } from '../../../engine/drivers/tcp/address.ts';
import { Connection } from '../../../engine/drivers/tcp/connection.ts';
import { frameHeader } from '../../../engine/drivers/tcp/frames.ts';
import { keyOf, serverOf } from '../../../engine/drivers/tcp/sockets.ts';

const KEY = keyOf('a secret of sufficient length');
const FIRST_MESSAGE = Buffer.from('{"book":{}}');
const RECEIPT = frameHeader(0xffff, 0xffff, 4);

afterEach(() => void vi.useRealTimers());

async function socketPair(key?: Buffer) {
  const ignore = () => {};
  const server = serverOf(key, ignore, ignore).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1').on('error', ignore);
  const [accepted] = (await once(server, 'connection')) as [Socket];
  onTestFinished(() => {
    client.destroy();
    accepted.destroy();
    server.close();
  });
  return { server, client, accepted };
}

async function established() {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const { client: peer, accepted: socket } = await socketPair();
  const listener = {
    onControl: vi.fn(),
    onMessage: vi.fn(),
    onClose: vi.fn(),
  };
  new Connection(socket, listener);
  const receive = (...parts: Uint8Array[]) => {
    peer.write(Buffer.concat(parts));
    return once(socket, 'data');
  };
  await receive(frameHeader(0, 0, FIRST_MESSAGE.length), FIRST_MESSAGE);
  return { listener, peer, socket, receive };
}

test('a host name that begins with 127. is not a loopback address', () => {
  const hosts = ['127.0.0.1', '127.8.9.1', '127.1', '[::1]', '127.db.lan', '127.0.0.1.lan'];
  expect(hosts.filter((host) => isLocal(addressOf(`${host}:1`)))).toEqual(hosts.slice(0, 4));
});

test('a stalled TLS handshake does not block shutdown', async () => {
  const { server, accepted } = await socketPair(KEY);
  server.close();
  expect(accepted.destroyed).toBe(true);
  await once(server, 'close');
});

test('a stalled TLS handshake times out', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { accepted } = await socketPair(KEY);
  vi.advanceTimersByTime(5_000);
  expect(accepted.destroyed).toBe(true);
});

test('a silent connection is closed', async () => {
  const { listener, socket } = await established();
  vi.advanceTimersByTime(10_000);
  expect(socket.destroyed).toBe(true);
  await once(socket, 'close');
  expect(listener.onClose.mock.calls[0]?.[0].message).toContain('no data received for 10 s');
});

test('heartbeats keep a connection open until they stop', async () => {
  const { listener, peer, socket, receive } = await established();
  for (let i = 0; i < 3; i++) {
    await receive(RECEIPT, new Uint8Array(4));
    vi.advanceTimersByTime(9_000);
  }
  const [sent] = await once(peer, 'data');
  expect([...sent.subarray(0, RECEIPT.length)]).toEqual([...RECEIPT]);
  expect(listener.onMessage).not.toHaveBeenCalled();
  expect(socket.destroyed).toBe(false);
  vi.advanceTimersByTime(1_000);
  expect(socket.destroyed).toBe(true);
});
