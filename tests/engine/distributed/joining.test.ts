// Log retention for a server that is building a replica.

import { expect, test } from 'vitest';
import type { CoordinatorView } from '../../../engine/distributed/coordinator/coordinator.ts';
import { TICKS_PER_MS } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { databaseWorld } from '../../../engine/sim/database/database-world.ts';

test('the log is not truncated until a server has the entries for its new replica', () => {
  const coordinator = { balances: false, silentTicks: 60_000 * TICKS_PER_MS };
  const world = databaseWorld({ seed: 1, storage: 4, coordinator });
  const act = (command: object) => world.act({ do: 'command', node: FIRST_CLIENT, command });
  const state = () => (world.node(1).program as CoordinatorView).machine!.state;
  const replicas = () => state().map.ranges[0]!.replicas;
  const write = (count: number) => {
    for (let i = 0; i < count; i++) {
      act({ run: 'put', key: `k${i}`, value: 'v' });
      world.run(20 * TICKS_PER_MS);
    }
  };
  world.run(500 * TICKS_PER_MS);
  write(20);
  const nodes = replicas().map(({ server }) => state().servers.get(server)!.node);
  const to = [11, 12, 13, 14].find((node) => !nodes.includes(node))!;
  act({ admin: 'move', key: 'k', from: nodes[0], to });
  while (replicas().every(({ serves }) => serves)) world.run(TICKS_PER_MS / 10);
  const { joined } = replicas().find(({ serves }) => !serves)!;
  world.act({ do: 'pause', node: to });
  write(100);
  expect(state().version).toBeGreaterThan(joined + 90);
  expect(state().tail.entries[0]!.version).toBeLessThanOrEqual(joined);
  world.act({ do: 'resume', node: to });
  world.run(2_000 * TICKS_PER_MS);
  expect(replicas().map(({ serves }) => serves)).toEqual([true, true, true]);
});
