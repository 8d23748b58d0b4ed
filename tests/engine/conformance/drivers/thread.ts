// Runs one node in a thread. Its channels may be replaced while it runs.

import { parentPort } from 'node:worker_threads';
import type { Channel } from '../../../../engine/drivers/channel-network.ts';
import { channelNetwork } from '../../../../engine/drivers/channel-network.ts';
import type { Hear } from '../../../../engine/drivers/network.ts';
import { tabNetworks } from '../../../../engine/drivers/tab-network.ts';
import { type Driven, drive, type Network } from '../../../../engine/index.ts';
import { nodeFiles } from '../../../../engine/node.ts';
import { scribe } from './scribe.ts';

type Word =
  | { readonly id: number; readonly directory: string; readonly isTab: boolean }
  | { readonly ports: ReadonlyMap<number, Channel> }
  | { readonly order: object };

let network = channelNetwork(new Map());
let hear: Hear = () => {};
const changing: Network = {
  send: (to, bytes) => network.send(to, bytes),
  listen(listener) {
    hear = listener;
    network.listen(hear);
  },
  close: () => network.close(),
};

let driven: Promise<Driven> | undefined;
parentPort?.on('message', async (word: Word) => {
  if ('ports' in word) {
    network.close();
    network = channelNetwork(word.ports);
    network.listen((from, bytes) => hear(from, bytes));
  } else if ('order' in word) (await driven)?.command(word.order);
  else driven = begin(word);
});

async function begin({ id, directory, isTab }: Extract<Word, { id: number }>): Promise<Driven> {
  const volume = await nodeFiles(directory).mount();
  const one = drive(scribe, {
    id,
    volume,
    network: isTab ? tabNetworks('conformance')(id) : changing,
    trace: (event) => event.type === 'database.answer' && parentPort?.postMessage(event.answer),
  });
  one.ended.then(() => parentPort?.close());
  return one;
}
