// The coordinator's Raft log is bounded in bytes, with limits scaled down to a few commits.

import { expect, test } from 'vitest';
import type {
  CoordinatorOptions,
  CoordinatorView,
} from '../../../engine/distributed/coordinator/coordinator.ts';
import { TICKS_PER_MS, type WorldEvent } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { databaseWorld, FIRST_STORAGE } from '../../../engine/sim/database/database-world.ts';

const VALUE_BYTES = 2_000;
const LOG_BYTES_MAX = 20_000;

function startCluster(
  raft: Partial<CoordinatorOptions['raft']> = {},
  options: Partial<CoordinatorOptions> = {},
) {
  const events: WorldEvent[] = [];
  const world = databaseWorld({
    seed: 3,
    coordinator: {
      logBytesMax: LOG_BYTES_MAX,
      silentTicks: 1e12,
      ...options,
      raft: raft as CoordinatorOptions['raft'],
    },
    trace: (event: WorldEvent) => {
      if (event.type.includes('snapshot')) events.push(event);
    },
  });
  const run = (ms: number) => world.run(ms * TICKS_PER_MS);
  const status = (node: number) => (world.node(node).program as CoordinatorView).raft!.status();
  const write = (count: number, sizeBytes = VALUE_BYTES) => {
    const command = { run: 'put', key: 'k', value: 'x'.repeat(sizeBytes) };
    for (let i = 0; i < count; i++) {
      world.act({ do: 'command', node: FIRST_CLIENT, command });
      run(40);
    }
  };
  const diskBytes = (node: number) => {
    const { disk } = world.node(node);
    return disk.list().reduce((sum, name) => sum + disk.open(name).size, 0);
  };
  const count = (type: WorldEvent['type']) => events.filter((event) => event.type === type).length;
  run(1_000);
  write(1);
  const { leader } = status(1);
  return { world, run, status, write, diskBytes, count, leader, follower: (leader % 3) + 1 };
}

test('a few large commits trigger a snapshot', { tags: 'extended' }, () => {
  const { write, diskBytes } = startCluster();
  for (let round = 0; round < 10; round++) {
    write(10);
    for (const node of [1, 2, 3]) expect(diskBytes(node)).toBeLessThan(4 * LOG_BYTES_MAX);
  }
});

test('an idle cluster frees the space of a trimmed tail, then takes no more snapshots', () => {
  const { world, run, write, diskBytes, count, leader } = startCluster();
  world.act({ do: 'pause', node: FIRST_STORAGE });
  write(10, LOG_BYTES_MAX);
  expect(diskBytes(leader)).toBeGreaterThan(10 * LOG_BYTES_MAX);
  world.act({ do: 'resume', node: FIRST_STORAGE });
  run(2_000);
  for (const node of [1, 2, 3]) expect(diskBytes(node)).toBeLessThan(LOG_BYTES_MAX);
  const snapshots = count('replica.snapshot');
  run(2_000);
  expect(count('replica.snapshot')).toBe(snapshots);
});

test('the entries retained for a dead follower are limited in bytes', () => {
  const { world, write, status, leader, follower } = startCluster({ keptBytesMax: 80_000 });
  world.act({ do: 'crash', node: follower });
  write(80);
  const { log, snapshot } = status(leader);
  let keptBytes = 0;
  for (let index = log.startIndex + 1; index <= snapshot.index; index++)
    keptBytes += log.entryAt(index)!.data.length;
  expect(keptBytes).toBeGreaterThan(0);
  expect(keptBytes).toBeLessThanOrEqual(10_000);
});

test('a snapshot transfer that outlasts the snapshot interval finishes under load', {
  tags: 'extended',
}, () => {
  const cluster = startCluster({ keptBytesMax: 100_000, chunkBytes: 16 });
  const { world, write, status, count, leader, follower } = cluster;
  world.act({ do: 'crash', node: follower });
  write(40);
  world.act({ do: 'restart', node: follower });
  write(80);
  expect(count('raft.snapshot.install')).toBe(1);
  expect(status(leader).commitIndex - status(follower).commitIndex).toBeLessThan(5);
});

test('interrupted snapshot transfers do not accumulate files', { tags: 'extended' }, () => {
  const { world, write, count, follower } = startCluster({ keptBytesMax: 1, chunkBytes: 1 });
  world.act({ do: 'crash', node: follower });
  write(20);
  world.act({ do: 'restart', node: follower });
  write(30, 10_000);
  expect(count('raft.snapshot.install')).toBe(0);
  const files = world.node(follower).disk.list();
  expect(files.filter((name) => name.endsWith('.snp'))).toHaveLength(1);
});

test('a large chunk is not resent to a dead follower until the follower responds', () => {
  const cluster = startCluster({ keptEntriesMax: 0 }, { snapshotEntries: 5, snapshotBytesMin: 0 });
  const { world, run, write, status, count, leader, follower } = cluster;
  world.act({ do: 'crash', node: follower });
  world.act({ do: 'pause', node: FIRST_STORAGE }); // keeps the snapshot large
  write(1, 150_000);
  write(20);
  run(1_000);
  expect(count('raft.snapshot.send')).toBe(1);
  world.act({ do: 'restart', node: follower });
  run(1_000);
  expect(status(follower).log.lastIndex).toBe(status(leader).log.lastIndex);
});
