// A lagging storage server prevents log truncation. New transactions are rejected before the log
// grows without bound, and transactions in flight continue when the server returns.

import { expect, test } from 'vitest';
import type { CoordinatorView } from '../../../engine/distributed/coordinator/coordinator.ts';
import { TICKS_PER_MS, type WorldEvent } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { databaseWorld, FIRST_STORAGE } from '../../../engine/sim/database/database-world.ts';
import type { ProgramCall } from '../../../engine/sim/workload/programs.ts';

const TAIL_BYTES_MAX = 20_000;

test('a paused server delays log truncation, but not indefinitely', { tags: 'extended' }, () => {
  const ends: string[] = [];
  const world = databaseWorld({
    seed: 5,
    storage: 3,
    clients: 1,
    coordinator: { tailBytesMax: TAIL_BYTES_MAX, silentTicks: 1e12 },
    trace: (event: WorldEvent) => {
      if (event.type === 'transaction.end') ends.push(event.outcome);
    },
  });
  const ask = (command: ProgramCall) => world.act({ do: 'command', node: FIRST_CLIENT, command });
  const tailBytes = () => {
    const { machine } = world.node(1).program as CoordinatorView;
    return machine?.state.tail.bytes ?? 0;
  };
  world.run(1000 * TICKS_PER_MS);
  world.act({ do: 'pause', node: FIRST_STORAGE });
  for (let i = 0; i < 400; i++) {
    ask({ run: 'put', key: `key ${i}`, value: 'x'.repeat(200) });
    world.run(5 * TICKS_PER_MS);
  }
  expect(tailBytes()).toBeGreaterThan(TAIL_BYTES_MAX);
  expect(tailBytes()).toBeLessThan(TAIL_BYTES_MAX + 1000);
  const before = ends.length;
  expect(before).toBeLessThan(200);
  world.act({ do: 'resume', node: FIRST_STORAGE });
  world.run(5000 * TICKS_PER_MS);
  expect(ends).toHaveLength(400);
  expect(ends.every((outcome) => outcome === 'committed')).toBe(true);
  expect(tailBytes()).toBe(0);
});
