// The `transfer leadership` command, which a server runs before it stops.

import { expect, test } from 'vitest';
import type { CoordinatorView } from '../../../engine/distributed/coordinator/coordinator.ts';
import { TICKS_PER_MS, type WorldEvent } from '../../../engine/index.ts';
import { TRANSFER_LEADERSHIP } from '../../../engine/replication/leadership-transfer.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { databaseWorld } from '../../../engine/sim/database/database-world.ts';

const ELECTION_TIMEOUT_MS = 150;
const HEARTBEAT_MS = 50;

function startCluster(seed: number, coordinators = 3) {
  const outcomes: string[] = [];
  const trace = (event: WorldEvent) => {
    if (event.type === 'transaction.end') outcomes.push(event.outcome);
  };
  const world = databaseWorld({ seed, coordinators, trace });
  const run = (ms: number) => world.run(ms * TICKS_PER_MS);
  const view = (node: number) => world.node(node).program as CoordinatorView;
  const put = () =>
    world.act({ do: 'command', node: FIRST_CLIENT, command: { run: 'put', key: 'k', value: 'v' } });
  /** Returns the simulated duration of the transfer in milliseconds. */
  const transfer = (node: number) => {
    world.act({ do: 'command', node, command: TRANSFER_LEADERSHIP });
    let ms = 1;
    for (run(1); view(node).isTransferringLeadership && ms < 1_000; ms++) run(1);
    return ms;
  };
  run(1_000);
  put();
  run(200);
  const { leader } = view(1).raft!;
  const followers = [1, 2, 3].filter((node) => node !== leader);
  return { world, run, view, put, transfer, outcomes, leader, followers };
}

test.each([1, 2, 3])('a commit in flight gets its response during a transfer (seed %i)', (seed) => {
  const { run, view, put, transfer, outcomes, leader, followers } = startCluster(seed);
  const { log } = view(leader).raft!.status();
  const { lastIndex } = log;
  put();
  while (log.lastIndex === lastIndex) run(0.1);
  expect(transfer(leader)).toBeLessThan(HEARTBEAT_MS);
  expect(followers).toContain(view(leader).raft!.leader);
  expect(outcomes).toEqual(['committed', 'committed']);
});

test.each([0, 1])('the other follower takes over when follower %i hangs', (hung) => {
  const { world, view, transfer, leader, followers } = startCluster(1);
  world.act({ do: 'pause', node: followers[hung]! });
  expect(transfer(leader)).toBeLessThan(ELECTION_TIMEOUT_MS);
  expect(view(leader).raft!.leader).toBe(followers[1 - hung]);
});

test('the transfer is abandoned after an election timeout when both followers hang', () => {
  const { world, transfer, leader, followers } = startCluster(1);
  for (const node of followers) world.act({ do: 'pause', node });
  const ms = transfer(leader);
  expect(ms).toBeGreaterThanOrEqual(ELECTION_TIMEOUT_MS);
  expect(ms).toBeLessThanOrEqual(ELECTION_TIMEOUT_MS + HEARTBEAT_MS);
});

test('a single coordinator does not wait, and keeps accepting writes', () => {
  const { run, put, transfer, outcomes } = startCluster(1, 1);
  expect(transfer(1)).toBe(1);
  put();
  run(20);
  expect(outcomes).toEqual(['committed', 'committed']);
});

test('a follower ignores the command', () => {
  const { run, view, transfer, leader, followers } = startCluster(1);
  expect(transfer(followers[0]!)).toBe(1);
  run(ELECTION_TIMEOUT_MS);
  expect(view(leader).raft!.role).toBe('leader');
});
