// Simulated CPU time: what a step costs, and how nodes share a processor.

import { expect, test } from 'vitest';
import type { Program } from '../../../engine/env/program.ts';
import { Processor, SERVER_PRICES } from '../../../engine/sim/processor.ts';
import { World } from '../../../engine/sim/world.ts';

/** Nodes 1 and 2 share a processor. On a command, they write 100 keys and send 10 kB to node 3. */
function setUp() {
  const arrivals: number[][] = [];
  const program: Program = ({ meter }) => ({
    step(nowTicks, input) {
      if (input.type === 'message') arrivals.push([input.from, nowTicks - 1_000]);
      if (input.type !== 'command') return { send: [], wakeAtTicks: undefined };
      meter?.('write', 100);
      return { send: [{ to: 3, bytes: new Uint8Array(10_000) }], wakeAtTicks: undefined };
    },
  });
  const nodes = [1, 2, 3].map((id) => ({ id, program }));
  const network = { latency: [[1, 0, 0]] } as const;
  const world = new World({ seed: 1, nodes, network, processors: [new Processor([1, 2])] });
  world.run(1_000);
  return { world, arrivals };
}

const { step, write, send, byte } = SERVER_PRICES;
const STEP_TICKS = step + 100 * write + send + 10_000 * byte;

test('nodes take turns, and a message leaves when its step has been paid for', () => {
  const { world, arrivals } = setUp();
  for (const node of [1, 1, 1, 2, 2]) world.act({ do: 'command', node, command: {} });
  world.run(100_000);
  expect(arrivals.map(([, ticks]) => ticks! / STEP_TICKS)).toEqual([1, 2, 3, 4, 5]);
  expect(arrivals.map(([node]) => node)).toEqual([1, 2, 1, 2, 1]);
});

test('a crash during a step discards its messages', () => {
  const { world, arrivals } = setUp();
  world.act({ do: 'command', node: 1, command: {} });
  world.run(STEP_TICKS - 1);
  world.act({ do: 'crash', node: 1 });
  world.act({ do: 'restart', node: 1 });
  world.run(100_000);
  expect(arrivals).toEqual([]);
});
