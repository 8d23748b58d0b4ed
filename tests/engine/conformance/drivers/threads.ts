// Runs each node in a Node worker thread. Messages travel over a channel between each pair of
// threads, or over a BroadcastChannel, in which case each thread stands in for a browser tab.

import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { connect } from '../../../../examples/three-workers/channels.ts';
import { compiled } from '../../../support/compiled.ts';
import type { Told } from './scribe.ts';
import type { Nodes } from './suite.ts';

const IDS = [1, 2, 3];

/**
 * A thread can't be called back when it is gone, so all get new channels when one returns. The other
 * threads take theirs between two inputs, and don't notice.
 */
export async function inThreads(directory: string, areTabs = false): Promise<Nodes> {
  const told = new Map<number, Told[]>(IDS.map((id) => [id, []]));
  const threads = new Map<number, Worker>();
  const start = async (id: number) => {
    const thread = new Worker(compiled('tests/engine/conformance/drivers/thread.ts'));
    thread.on('message', (one: Told) => told.get(id)?.push(one));
    thread.on('error', () => {}); // a program that was told to fail
    thread.postMessage({ id, directory: join(directory, `${id}`), isTab: areTabs });
    threads.set(id, thread);
  };
  const reconnect = () => {
    if (areTabs) return;
    for (const [id, ports] of connect(IDS)) {
      const own = new Map([...ports].map(([to, port]) => [to, port]));
      threads.get(id)?.postMessage({ ports: own }, [...own.values()] as never);
    }
  };
  for (const id of IDS) await start(id);
  reconnect();
  const kill = async (id: number) => {
    const thread = threads.get(id);
    threads.delete(id);
    await thread?.terminate();
  };
  return {
    told: (id) => told.get(id) as Told[],
    command: (id, order) => threads.get(id)?.postMessage({ order }),
    kill,
    async restart(id) {
      await kill(id);
      await start(id);
      reconnect();
    },
    pass: () => new Promise((resolve) => setTimeout(resolve, 1)),
    close: async () => void (await Promise.all(IDS.map(kill))),
  };
}
