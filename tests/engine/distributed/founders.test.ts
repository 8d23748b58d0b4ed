import { expect, test } from 'vitest';
import type { CoordinatorView } from '../../../engine/distributed/coordinator/coordinator.ts';
import { TICKS_PER_MS } from '../../../engine/index.ts';
import { databaseWorld, FIRST_STORAGE } from '../../../engine/sim/database/database-world.ts';

test('two servers found the cluster when two suffice, and a third joins later', () => {
  const world = databaseWorld({ seed: 1, coordinator: { founders: 2 } });
  const late = FIRST_STORAGE + 2;
  const serving = () => {
    const { map, servers } = (world.node(1).program as CoordinatorView).machine!.state;
    const replicas = map.ranges[0]?.replicas.filter(({ serves }) => serves) ?? [];
    return replicas.map(({ server }) => servers.get(server)?.node).sort();
  };
  world.act({ do: 'crash', node: late });
  world.run(1_500 * TICKS_PER_MS);
  expect(serving()).toEqual([FIRST_STORAGE, FIRST_STORAGE + 1]);
  world.act({ do: 'restart', node: late });
  world.run(1_500 * TICKS_PER_MS);
  expect(serving()).toEqual([FIRST_STORAGE, FIRST_STORAGE + 1, late]);
});
