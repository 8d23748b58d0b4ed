import { expect, test } from 'vitest';
import type { CoordinatorView } from '../../../engine/distributed/coordinator/coordinator.ts';
import type { StorageView } from '../../../engine/distributed/storage/view.ts';
import { TICKS_PER_MS } from '../../../engine/index.ts';
import { databaseNodes, databaseWorld } from '../../../engine/sim/database/database-world.ts';

const SETUP = { coordinators: 3, storage: 4 };
/** To notice, to elect another, and for a pull that was under way to be given up: about a second. */
const IN_TIME_TICKS = 1_500 * TICKS_PER_MS;

test('storage servers follow a new leader after one timeout of the old leader', () => {
  const { coordinators, storage } = databaseNodes(SETUP);
  for (let seed = 1; seed <= 12; seed++) {
    const world = databaseWorld({ ...SETUP, seed });
    world.run(600 * TICKS_PER_MS);
    const appliedOn = (nodes: readonly number[]) =>
      nodes.map((node) => (world.node(node).program as StorageView).applied);
    const isLeader = (node: number) =>
      (world.node(node).program as CoordinatorView).raft?.status().role === 'leader';
    const leader = coordinators.find(isLeader) as number;
    const before = appliedOn(storage);
    world.act({ do: 'crash', node: leader });
    world.run(IN_TIME_TICKS);
    // A new leader begins its term with a version that nothing happened at.
    const slowest = Math.min(...appliedOn(storage));
    expect(slowest, `seed ${seed}`).toBeGreaterThan(Math.max(...before));
  }
});
