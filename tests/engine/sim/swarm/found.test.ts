// Regression tests for bugs that the swarm has found. Each test scripts its bug, because a seed stops
// reaching a bug when the engine or the scenario changes.

import { describe, expect, test } from 'vitest';
import {
  decodeNumbers,
  IDENTITY_KEY,
  PROGRESS_KEY,
} from '../../../../engine/distributed/storage/keys.ts';
import type { StorageView } from '../../../../engine/distributed/storage/view.ts';
import { MemoryFiles } from '../../../../engine/env/files-memory.ts';
import { TICKS_PER_MS as MS, type NodeId, type Program } from '../../../../engine/env/program.ts';
import { SimulatedCluster } from '../../../../engine/index.ts';
import { serverFileName } from '../../../../engine/replication/file-names.ts';
import { SnapshotFiles } from '../../../../engine/replication/snapshot-files.ts';
import {
  type ClusterSetup,
  clusterWorld,
  FIRST_CLIENT,
} from '../../../../engine/sim/cluster-world.ts';
import { programOf } from '../../../../engine/sim/database/database-world.ts';
import { World } from '../../../../engine/sim/world.ts';
import { client } from '../../../../engine/teaching/raft-kv/client.ts';
import { CLUSTER_CODEC } from '../../../../engine/teaching/raft-kv/codec.ts';
import type { ReplicaView } from '../../../../engine/teaching/raft-kv/replica.ts';
import { storeMachine } from '../../../../engine/teaching/raft-kv/store-machine.ts';
import { Outbox } from '../../../../engine/wire/outbox.ts';
import { TestCluster } from '../../distributed/test-cluster.ts';

describe('Raft servers', () => {
  const viewOf = (world: World, node: NodeId): ReplicaView => programOf<ReplicaView>(world, node)!;

  function put(world: World, count: number): void {
    const command = { call: 'put', key: 'k', value: 'v' };
    for (let i = 0; i < count; i++) world.act({ do: 'command', node: FIRST_CLIENT, command });
  }

  function stepUntil(world: World, condition: () => boolean): void {
    while (!condition() && world.nowMs < 30_000 && world.step());
    expect(condition(), `${condition}`).toBe(true);
  }

  /** Starts three servers that keep no entries from before their last snapshot. */
  function start(replica: NonNullable<ClusterSetup['replica']>): [World, follower: NodeId] {
    const world = clusterWorld({ seed: 1, servers: 3, raft: { keptEntriesMax: 0 }, replica });
    world.run(1_000 * MS);
    return [world, viewOf(world, 1).raft!.role === 'leader' ? 2 : 1];
  }

  test('a snapshot is still readable after an attempt to read a deleted one', () => {
    const files = new MemoryFiles();
    const file = files.create(serverFileName('snapshot', 2));
    file.append(new Uint8Array(16));
    file.close();
    const snapshots = new SnapshotFiles(files);
    snapshots.read(2, 8, 8);
    expect(() => snapshots.read(1, 8, 8)).toThrow('FERRIS_NOT_FOUND');
    expect(snapshots.read(2, 8, 8)).toHaveLength(8);
  });

  test('a client reaches the third server when the second redirects to the first', () => {
    const contacted: NodeId[] = [];
    const server: Program = ({ id }) => ({
      step(_, input) {
        const outbox = new Outbox(id, CLUSTER_CODEC);
        if (input.type === 'message') {
          contacted.push(id);
          // Server 1 knows no leader, so the client moves on to server 2, which names server 1.
          const leader = id === 1 ? 0 : 1;
          outbox.send(FIRST_CLIENT, {
            type: 'reply',
            request: 1,
            outcome: 'refused',
            leader,
            value: null,
          });
        }
        return outbox.take(undefined);
      },
    });
    const servers = [1, 2, 3];
    const nodes = servers.map((id) => ({ id, program: server }));
    nodes.push({ id: FIRST_CLIENT, program: client({ servers }) });
    const world = new World({ seed: 1, nodes });
    put(world, 1);
    world.run(1_000 * MS);
    expect(contacted.slice(1)).toContain(3);
  });

  test('a snapshot that is being written is abandoned when a received one replaces it', () => {
    const [world, node] = start({ snapshotEntries: 5 });
    const { storage } = viewOf(world, node);
    // The follower starts a snapshot, but cannot continue it while its clock stands still.
    world.act({ do: 'clock', node, jumpTicks: -60_000 * MS });
    put(world, 5);
    world.run(1_000 * MS);
    expect(world.node(node).disk.namesNow).toContain(serverFileName('snapshot', 5));
    world.act({ do: 'partition', groups: [[node], world.nodes.filter((id) => id !== node)] });
    put(world, 20);
    world.run(3_000 * MS);
    world.act({ do: 'heal' });
    stepUntil(world, () => (storage!.image.snapshot?.index ?? 0) > 5);
    world.act({ do: 'clock', node, jumpTicks: 60_000 * MS });
    world.run(MS);
    // The follower's own snapshot becomes durable together with the log record of the received one.
    world.node(node).disk.completeSync();
    world.run(1_000 * MS);
    expect(world.node(node).error).toBeUndefined();
    expect(viewOf(world, node).machine!.appliedIndex).toBeGreaterThan(25);
  });

  test('a restored store becomes the current generation only when its files are durable', () => {
    const [world, node] = start({ machine: storeMachine(), snapshotEntries: 5 });
    world.act({ do: 'crash', node });
    put(world, 20);
    world.run(2_000 * MS);
    world.act({ do: 'restart', node });
    stepUntil(world, () => (viewOf(world, node).machine?.appliedIndex ?? 0) > 5);
    const { storage } = viewOf(world, node);
    expect(storage!.image.generation).toBe(0);
    stepUntil(world, () => storage!.image.generation === 1);
  });
});

describe('the distributed database', () => {
  const PUT = { run: 'put', key: 'k', value: 'v' };

  function storageOf({ world }: TestCluster, node: NodeId): StorageView {
    return programOf<StorageView>(world, node)!;
  }

  /** Starts four storage servers, of which the spare has no replica. No server is ever evicted. */
  function start(syncMs = 100): { cluster: TestCluster; holders: NodeId[]; spare: NodeId } {
    const coordinator = { silentTicks: 60_000 * MS };
    const cluster = new TestCluster({
      storage: 4,
      coordinator,
      server: { syncTicks: syncMs * MS },
    });
    const nodes = [11, 12, 13, 14];
    const spare = nodes.find((node) => storageOf(cluster, node).replicas.length === 0)!;
    return { cluster, holders: nodes.filter((node) => node !== spare), spare };
  }

  test('coordinators that boot with negative clocks elect a leader and commit', () => {
    const cluster = new TestCluster();
    for (const node of [1, 2, 3]) {
      cluster.world.act({ do: 'crash', node });
      cluster.world.act({ do: 'clock', node, jumpTicks: -60_000 * MS });
      cluster.world.act({ do: 'restart', node });
    }
    const { outcome } = cluster.call(PUT);
    expect(cluster.events('node.fail')).toEqual([]);
    expect(outcome).toBe('committed');
    expect(cluster.state.timeMs).toBeLessThanOrEqual(cluster.world.nowMs);
  });

  test('a storage server uses its ID only when the ID is durable', () => {
    const { cluster, spare: node } = start();
    cluster.world.act({ do: 'crash', node });
    cluster.world.act({ do: 'disk', node, fault: 'empty' });
    cluster.world.act({ do: 'restart', node });
    cluster.world.act({ do: 'disk', node, fault: 'stuck' });
    cluster.until(() => storageOf(cluster, node).store!.get(IDENTITY_KEY) !== undefined);
    cluster.run(100);
    expect(storageOf(cluster, node).id).toBeUndefined();
    cluster.world.act({ do: 'disk', node, fault: 'well' });
    cluster.until(() => storageOf(cluster, node).id !== undefined);
  });

  test('a version that is reported as durable survives a crash, even if it wrote nothing', () => {
    const { cluster, holders } = start();
    const node = holders[0]!;
    const { id, applied } = storageOf(cluster, node);
    cluster.call({ admin: 'drain', node, isWanted: false });
    cluster.run(2_000);
    const { durable } = cluster.messages('pull').findLast(({ server }) => server === id)!;
    expect(durable).toBeGreaterThan(applied);
    cluster.world.act({ do: 'crash', node, survive: 'nothing' });
    cluster.world.act({ do: 'restart', node });
    cluster.run(100);
    expect(cluster.events('storage.start').at(-1)!.version).toBeGreaterThanOrEqual(durable);
  });

  test('a copied page is stored together with the version that it reflects', () => {
    const { cluster, holders, spare } = start(20_000);
    const server = storageOf(cluster, spare);
    for (const to of holders) cluster.world.act({ do: 'sever', from: spare, to });
    cluster.call({ admin: 'move', key: 'k', from: holders[0], to: spare });
    cluster.call(PUT);
    const { version } = cluster.state;
    cluster.world.act({ do: 'heal' });
    cluster.until(() => server.replicas[0]!.copiedTo === undefined);
    expect(decodeNumbers(server.store!.get(PROGRESS_KEY))[0]).toBeGreaterThanOrEqual(version);
  });

  test.each([
    ['has been trimmed', true],
    ['still has the move', false],
  ])('a disk from before a move is detected when the tail %s', (_, isTrimmed) => {
    const { cluster, holders, spare: node } = start();
    const { world } = cluster;
    // A replica that persists nothing keeps the tail from being trimmed.
    if (!isTrimmed) world.act({ do: 'disk', node: holders[1]!, fault: 'stuck' });
    cluster.call(PUT);
    cluster.run(1_500);
    world.act({ do: 'disk', node, fault: 'copy' });
    const { applied } = storageOf(cluster, node);
    cluster.call({ admin: 'move', key: 'k', from: holders[0], to: node });
    cluster.run(3_000);
    world.act({ do: 'crash', node });
    world.act({ do: 'disk', node, fault: 'older' });
    expect(cluster.state.tail.trimmed > applied).toBe(isTrimmed);
    world.act({ do: 'restart', node });
    cluster.run(100);
    expect(cluster.events('storage.corrupt')).toHaveLength(1);
  });

  test('a value with an atomic addition expires on a new replica as on the others', async () => {
    const cluster = new SimulatedCluster({ seed: 1, storage: 4, coordinator: { balances: false } });
    const db = cluster.open('utf8');
    await db.put('k', 'previous', { ttlMs: 2_000 });
    await db.add('k', 1);
    const nodes = [11, 12, 13, 14];
    const to = nodes.find((id) => programOf<StorageView>(cluster.world, id)!.replicas.length === 0);
    const holders = nodes.filter((node) => node !== to);
    const command = { admin: 'move', key: 'k', from: holders[0], to };
    cluster.act({ do: 'command', node: FIRST_CLIENT, command });
    cluster.act({ do: 'run', ticks: 4_000 * MS });
    for (const node of holders) cluster.act({ do: 'crash', node });
    expect(await db.getNumber('k')).toBe(1n);
  });
});
