// Automatic range splits and merges, and the distribution of reads across replicas.

import { expect, test } from 'vitest';
import type { CoordinatorView } from '../../../engine/distributed/coordinator/coordinator.ts';
import { TICKS_PER_MS } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { databaseNodes, databaseWorld } from '../../../engine/sim/database/database-world.ts';

function rangesAfterSplit(balances: boolean): number {
  const world = databaseWorld({ seed: 1, coordinators: 1, coordinator: { balances } });
  world.run(500 * TICKS_PER_MS);
  world.act({ do: 'command', node: FIRST_CLIENT, command: { admin: 'split', at: 'm' } });
  world.run(1_000 * TICKS_PER_MS);
  return (world.node(1).program as CoordinatorView).machine?.state.map.ranges.length ?? 0;
}

test('two small ranges are merged unless automatic merging is off', () => {
  expect([rangesAfterSplit(true), rangesAfterSplit(false)]).toEqual([1, 2]);
});

test('a new leader merges no ranges before it knows their sizes', { tags: 'extended' }, () => {
  const { coordinators } = databaseNodes({});
  const merged: number[] = [];
  const world = databaseWorld({
    seed: 1,
    server: { store: { memtableBytes: 4_096 } },
    coordinator: { rangeBytesMax: 40_000 },
    trace: (event) => {
      if (event.type === 'coordinator.apply' && event.record === 'merge')
        merged.push(event.version);
    },
  });
  const client = (command: object) => {
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    world.run(20 * TICKS_PER_MS);
  };
  const coordinatorAt = (node: number) => world.node(node).program as CoordinatorView;
  world.run(500 * TICKS_PER_MS);
  for (let i = 100; i < 300; i++) client({ run: 'put', key: `k${i}`, value: 'x'.repeat(700) });
  world.run(5_000 * TICKS_PER_MS);
  const leader = coordinators.find((node) => coordinatorAt(node).raft?.role === 'leader')!;
  expect(coordinatorAt(leader).machine!.state.map.ranges.length).toBeGreaterThan(3);
  merged.length = 0;
  world.act({ do: 'crash', node: leader });
  // Whoever leads next hears of clients first.
  for (let i = 0; i < 50; i++) client({ run: 'get', key: 'k100' });
  expect(merged).toEqual([]);
});

test('reads spread across replicas regardless of earlier placement', { tags: 'extended' }, () => {
  const reads = new Map<number, number>();
  let at = 0;
  const world = databaseWorld({
    seed: 1,
    storage: 5,
    coordinator: { balances: false },
    stamp: (node) => {
      at = node;
    },
    trace: ({ type }) => {
      if (type === 'storage.read') reads.set(at, (reads.get(at) ?? 0) + 1);
    },
  });
  const act = (command: object) => world.act({ do: 'command', node: FIRST_CLIENT, command });
  const { state } = (world.node(1).program as CoordinatorView).machine!;
  world.run(500 * TICKS_PER_MS);
  const nodes = state.map.ranges[0]!.replicas.map(({ server }) => state.servers.get(server)!.node);
  const free = [11, 12, 13, 14, 15].filter((node) => !nodes.includes(node));
  for (const [i, to] of free.entries()) {
    act({ admin: 'move', key: 'k', from: nodes[i], to });
    world.run(500 * TICKS_PER_MS);
  }
  reads.clear();
  for (let i = 0; i < 600; i++) {
    act({ run: 'get', key: 'k' });
    world.run(5 * TICKS_PER_MS);
  }
  expect([...reads.values()].reduce((sum, count) => sum + count, 0)).toBe(600);
  expect(reads.size).toBe(3);
  expect(Math.min(...reads.values())).toBeGreaterThan(150);
});
