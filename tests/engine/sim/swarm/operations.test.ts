// Scripted faults for the harness of the operations scenarios, which must not report false failures.

import { expect, test } from 'vitest';
import { onLogServers } from '../../../../engine/sim/database/batch-plan.ts';
import { Deployment, nodesOf } from '../../../../engine/sim/database/deployment.ts';
import { at, onDisks, onServer } from '../../../../engine/sim/database/operations-plan.ts';
import { operationsRun } from '../../../../engine/sim/database/operations-scenarios.ts';
import type { SwarmVerdict } from '../../../../engine/sim/run-swarm.ts';
import { swarmRun } from '../../../../engine/sim/swarms.ts';

/** A seed of `database-bootstrap` that expects server 1 to be wiped. The tests replace its actions. */
const WIPE_SEED = 56;

/** Server 2 stops. Later, server 1 is wiped, and both restart while server 3 is down. */
function wipeFounder(stopMs: number, wipeMs: number): SwarmVerdict {
  const swarm = swarmRun('database-bootstrap', WIPE_SEED);
  const actions = [
    ...at(stopMs, onServer(2, 'crash')),
    ...at(wipeMs, [...onServer(1, 'crash'), ...onServer(3, 'crash'), ...onDisks(1, 'empty')]),
    ...at(wipeMs, [...onServer(1, 'restart'), ...onServer(2, 'restart')]),
    ...at(wipeMs + 1_000, onServer(3, 'restart')),
  ];
  return swarm.run({ run: { ...swarm.whole, actions } }).verdict;
}

test.each([
  ['before', 150],
  ['after', 900],
])('a run has no verdict if two new founders bootstrap again %s the first election', (_, ms) => {
  expect(wipeFounder(0, ms)).toEqual({
    kind: 'unknown',
    message: expect.stringContaining('second cluster'),
  });
});

test('a run keeps its verdict if the founders met before the wipe', () => {
  expect(wipeFounder(800, 900)).toEqual({ kind: 'ok' });
});

test('a commit does not time out on a connection to the previous process of a log server', () => {
  const { setup } = onLogServers(operationsRun('database-transfers', 1).plan);
  const cluster = new Deployment({ ...setup, seed: 1 });
  const { world } = cluster;
  const write = (): number => cluster.request({ run: 'put', key: 'k', value: 'v' }).latencyMs;
  cluster.wait(1_500);
  for (let count = 0; count < 3; count++) write();
  const storage = [1, 2, 3].map((server) => nodesOf(server)[1]);
  for (const node of storage) {
    // The other storage servers miss the hellos of the new process.
    for (const to of storage) if (to !== node) world.act({ do: 'sever', from: node, to });
    world.act({ do: 'crash', node });
    world.act({ do: 'restart', node });
    cluster.wait(500);
    world.act({ do: 'heal' });
    cluster.wait(500);
    expect(write()).toBeLessThan(100);
  }
  expect(cluster.count('proxy.store')).toBeGreaterThan(0);
});
