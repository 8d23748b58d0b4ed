// The conformance suite for drivers (engine/env/program.ts) and networks
// (engine/drivers/network.ts). The same cases run in the simulator, threads, processes and tabs.

import { expect } from 'vitest';
import type { Order, Told } from './scribe.ts';

/** Three nodes that run `scribe`. */
export interface Nodes {
  /** Everything that a node has told since the last start of them all. */
  told(id: number): readonly Told[];
  command(id: number, order: Order): void;
  /** Ends it in the middle of what it does. */
  kill(id: number): Promise<void>;
  /** On the files that it left. */
  restart(id: number): Promise<void>;
  /** Lets some time go by. */
  pass(): Promise<void>;
  close(): Promise<void>;
}

interface Case {
  readonly name: string;
  run(nodes: Nodes): Promise<void>;
}

const PASSES_MAX = 20_000;

async function until<T>(nodes: Nodes, what: string, look: () => T | undefined): Promise<T> {
  for (let i = 0; i < PASSES_MAX; i++) {
    const found = look();
    if (found !== undefined) return found;
    await nodes.pass();
  }
  throw new Error(
    `still not: ${what}; told: ${JSON.stringify([1, 2, 3].map((id) => nodes.told(id)))}`,
  );
}

const started = (nodes: Nodes, id: number, times = 1) =>
  until(nodes, `${id} has started ${times} times`, () => {
    const starts = nodes.told(id).filter((one) => 'started' in one);
    return starts.length >= times ? starts.at(-1) : undefined;
  });

const messages = (nodes: Nodes, id: number) => nodes.told(id).filter((one) => 'from' in one);

/** A network may lose a message, so it is sent until it has come. */
async function deliver(nodes: Nodes, from: number, to: number, length: number): Promise<void> {
  const fill = (length + from) % 256;
  const hasCome = () =>
    messages(nodes, to).some(
      (one) => one.from === from && one.length === length && one.fill === fill,
    );
  for (let i = 0; i < PASSES_MAX && !hasCome(); i++) {
    if (i % 100 === 0) nodes.command(from, { to, length, fill });
    await nodes.pass();
  }
  expect(hasCome(), `${length} bytes from ${from} to ${to}`).toBe(true);
}

export const driverConformance: readonly Case[] = [
  {
    name: 'each node starts once, with nothing on its disk',
    async run(nodes) {
      for (const id of [1, 2, 3]) expect(await started(nodes, id)).toEqual({ started: '' });
      for (const id of [1, 2, 3]) expect(nodes.told(id)[0]).toEqual({ started: '' });
    },
  },
  {
    name: 'messages arrive whole, of any length, between any two',
    async run(nodes) {
      for (const [from, to] of [
        [1, 2],
        [2, 1],
        [3, 2],
      ] as const)
        for (const length of [1, 1000, 70_000]) await deliver(nodes, from, to, length);
      await deliver(nodes, 1, 3, 3_000_000);
      expect(messages(nodes, 2).every(({ fill }) => fill !== undefined)).toBe(true);
    },
  },
  {
    name: 'what is sent to nobody is lost, and the sender goes on',
    async run(nodes) {
      nodes.command(1, { to: 77, length: 5 });
      await deliver(nodes, 1, 2, 6);
    },
  },
  {
    name: 'it is woken when it asked to be, not before',
    async run(nodes) {
      nodes.command(2, { wakeAfterTicks: 60_000_000 });
      nodes.command(2, { wakeAfterTicks: 30_000 }); // in place of the minute
      const woken = await until(nodes, '2 is woken', () =>
        nodes.told(2).find((one) => 'wokenLateTicks' in one),
      );
      expect(woken.wokenLateTicks).toBeGreaterThanOrEqual(0);
    },
  },
  {
    name: 'commands come in their order',
    async run(nodes) {
      await started(nodes, 3);
      const orders = Array.from({ length: 50 }, (_, fill) => ({ fill }));
      const before = nodes.told(3).length;
      const did = () =>
        nodes
          .told(3)
          .slice(before)
          .flatMap((one) => ('did' in one ? [one.did] : []));
      for (const order of orders) nodes.command(3, order);
      await until(nodes, 'all is done', () => (did().length >= orders.length ? true : undefined));
      expect(did()).toEqual(orders);
    },
  },
  {
    name: 'what was durable is there after a kill, and others hear the node again',
    async run(nodes) {
      nodes.command(1, { write: 'kept' });
      await until(nodes, 'it is durable', () =>
        nodes.told(1).find((one) => 'durableBytes' in one && one.durableBytes === 4),
      );
      await deliver(nodes, 2, 1, 9);
      await nodes.kill(1);
      nodes.command(2, { to: 1, length: 10 }); // lost
      await deliver(nodes, 2, 3, 11);
      await nodes.restart(1);
      expect(await started(nodes, 1, 2)).toEqual({ started: 'kept' });
      await deliver(nodes, 1, 2, 12);
      await deliver(nodes, 2, 1, 13);
    },
  },
  {
    name: 'a program that throws ends its node alone, and can be started again',
    async run(nodes) {
      nodes.command(3, { fail: 'on purpose' });
      await deliver(nodes, 1, 2, 14);
      await nodes.restart(3);
      await started(nodes, 3, 2);
      await deliver(nodes, 1, 3, 15);
    },
  },
];
