// The network between tabs, tested with Node's BroadcastChannel. Each `tabNetworks` call stands for
// one tab.

import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, expect, test } from 'vitest';
import { tabNetworks } from '../../../engine/drivers/tab-network.ts';
import type { NodeId } from '../../../engine/env/program.ts';
import type { Network } from '../../../engine/index.ts';

const MIB = 1 << 20;
const opened: { close(): void }[] = [];

afterEach(() => {
  for (const one of opened.splice(0)) one.close();
});

/** A node, and what it has heard: who sent it, and the first byte. */
function nodeIn(tab: (id: NodeId) => Network, id: NodeId) {
  const network = tab(id);
  const heard: string[] = [];
  network.listen((from, bytes) => heard.push(`${from}: ${bytes[0]}`));
  opened.push(network);
  return { network, heard, send: (to: NodeId, first: number) => network.send(to, of(first)) };
}

const of = (first: number, length = 1) => new Uint8Array(length).fill(first);
/** What was sent before this has arrived when it returns: between two timers, messages are heard. */
async function arrived(): Promise<void> {
  for (let turns = 0; turns < 5; turns++) await sleep(2);
}

test('a message reaches its node and no other, in the same tab and in another one', async () => {
  const [one, two] = [tabNetworks('bank'), tabNetworks('bank')];
  const [a, b, c] = [nodeIn(one, 1), nodeIn(one, 11), nodeIn(two, 2)];
  const stranger = nodeIn(tabNetworks('shop'), 2);
  a.send(2, 5);
  a.send(2, 6);
  a.send(11, 7);
  c.send(1, 8);
  c.send(3, 9); // nobody
  await arrived();
  expect(c.heard).toEqual(['1: 5', '1: 6']);
  expect(b.heard).toEqual(['1: 7']);
  expect(a.heard).toEqual(['2: 8']);
  expect(stranger.heard).toEqual([]);
});

test('a delivered message contains only its own bytes and does not change afterward', async () => {
  const received: Uint8Array[] = [];
  const [one, two] = [tabNetworks('bank'), tabNetworks('bank')];
  const { network } = nodeIn(one, 1);
  for (const [tab, id] of [
    [one, 11],
    [two, 2],
  ] as const) {
    const other = tab(id);
    other.listen((_from, bytes) => received.push(bytes));
    opened.push(other);
  }
  const view = of(4, 1000).subarray(10, 13);
  network.send(11, view);
  network.send(2, view);
  view.fill(9);
  await arrived();
  expect(received.map((bytes) => [...bytes])).toEqual([
    [4, 4, 4],
    [4, 4, 4],
  ]);
  expect(received.map(({ buffer }) => buffer.byteLength)).toEqual([3, 3]);
});

test('a closed tab receives nothing, and its replacement receives messages', async () => {
  const a = nodeIn(tabNetworks('bank'), 1);
  const gone = nodeIn(tabNetworks('bank'), 2);
  gone.network.close();
  a.send(2, 1);
  gone.send(1, 2);
  await arrived();
  const back = nodeIn(tabNetworks('bank'), 2);
  a.send(2, 3);
  await arrived();
  expect([gone.heard, back.heard, a.heard]).toEqual([[], ['1: 3'], []]);
});

test('sends to a tab that stops reading are limited until it resumes', {
  tags: 'extended',
}, async () => {
  const a = nodeIn(tabNetworks('bank'), 1);
  const frozen = new BroadcastChannel('ferrisdb:bank:2');
  opened.push(frozen);
  let gotBytes = 0;
  let asked = 0;
  frozen.onmessage = ({ data }: MessageEvent) => {
    gotBytes += data.bytes?.length ?? 0;
    asked = Math.max(asked, data.asks ?? 0);
  };
  for (let i = 0; i < 20; i++) a.network.send(2, of(i, MIB));
  await arrived();
  expect(gotBytes / MIB).toBe(8);

  const own = new BroadcastChannel('ferrisdb:bank:1');
  opened.push(own);
  own.postMessage({ from: 2, took: asked });
  await arrived();
  for (let i = 0; i < 20; i++) a.network.send(2, of(i, MIB));
  await arrived();
  expect(gotBytes / MIB).toBe(16);
});

test('a tab that keeps reading receives all messages, whatever their volume', {
  tags: 'extended',
}, async () => {
  const a = nodeIn(tabNetworks('bank'), 1);
  const b = nodeIn(tabNetworks('bank'), 2);
  for (let i = 0; i < 20; i++) {
    a.network.send(2, of(i, MIB));
    await arrived();
  }
  expect(b.heard.length).toBe(20);
});

test('unrelated messages on the channel are ignored', async () => {
  const a = nodeIn(tabNetworks('bank'), 1);
  const other = new BroadcastChannel('ferrisdb:bank:1');
  opened.push(other);
  for (const message of ['words', null, 5, { from: 2 }, { bytes: of(1) }, { from: 2, bytes: 'no' }])
    other.postMessage(message);
  await arrived();
  expect(a.heard).toEqual([]);
});
