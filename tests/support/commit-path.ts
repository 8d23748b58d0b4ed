// Runs existing cluster tests again on the commit path `log-servers`.
//
// A test passes each new cluster to `applyCommitPath` or `applySimulatedCommitPath`. These do nothing
// unless the test's file has been included with `describeOnLogServers`.

import { afterAll, beforeAll, describe, expect, vi } from 'vitest';
import type { CoordinatorView } from '../../engine/distributed/coordinator/coordinator.ts';
import { type ClusterDatabase, TICKS_PER_MS } from '../../engine/index.ts';
import { connect } from '../../engine/node.ts';
import { FIRST_CLIENT } from '../../engine/sim/cluster-world.ts';
import { programOf } from '../../engine/sim/database/database-world.ts';
import type { World } from '../../engine/sim/world.ts';

type Client = ClusterDatabase<'utf8'>;

const PATH = 'log-servers';
/** Deleting this key is a commit that leaves the data unchanged. */
const UNUSED_KEY = 'unused key';
/** A smaller cluster has commit proxies, but no log servers. */
const LOG_SERVERS_MIN = 3;
const POLL = { timeout: 60_000, interval: 100 };

let isEnabled = false;

/**
 * Declares the tests of other files. Import them with a query, such as `?log-servers`, because the
 * worker may already have loaded them.
 */
export function describeOnLogServers(files: Record<string, () => Promise<unknown>>): void {
  beforeAll(() => {
    isEnabled = true;
  });
  afterAll(() => {
    isEnabled = false;
  });
  for (const [name, load] of Object.entries(files)) describe(name, async () => void (await load()));
}

/** @param cluster a client, or the addresses of the servers */
export async function applyCommitPath(cluster: Client | string): Promise<void> {
  if (!isEnabled) return;
  if (typeof cluster !== 'string') return switchToLogServers(cluster);
  await using db = await connect(cluster, { encoding: 'utf8', timeoutMs: POLL.timeout });
  await switchToLogServers(db);
}

/** Sets the path, and waits until this client's commits take it. */
export async function switchToLogServers(db: Client): Promise<void> {
  await db.delete(UNUSED_KEY); // waits until the cluster has been founded
  await db.setCommitPath(PATH);
  if ((await db.status()).servers.length >= LOG_SERVERS_MIN) await expectStoredBatches(db);
}

/** Commits until the leader's log names a batch on log servers. */
export async function expectStoredBatches(db: Client): Promise<void> {
  await vi.waitFor(async () => {
    await db.delete(UNUSED_KEY);
    expect((await db.status()).servers.some(({ holdsBatches }) => holdsBatches)).toBe(true);
  }, POLL);
}

export function applySimulatedCommitPath(world: World): void {
  if (!isEnabled) return;
  const run = (command: object, ms: number): void => {
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    world.run(ms * TICKS_PER_MS);
  };
  world.run(1_000 * TICKS_PER_MS);
  const { state } = programOf<CoordinatorView>(world, 1)!.machine!;
  if (state.map.ranges.length === 0) return; // the test keeps the cluster from being founded
  run({ admin: 'path', path: PATH }, 1_000);
  expect(state.commitPath).toBe(PATH);
  if (state.servers.size < LOG_SERVERS_MIN) return;
  for (let attempt = 0; state.tail.stored.length === 0; attempt++) {
    expect(attempt).toBeLessThan(100);
    run({ run: 'delete', key: UNUSED_KEY }, 30);
  }
}
