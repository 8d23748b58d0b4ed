// A temporarily full disk: its server acknowledges nothing, and resumes when space is available.

import { describe, expect, test } from 'vitest';
import { RaftInvariants } from '../../../../engine/check/raft-invariants.ts';
import { Deployment } from '../../../../engine/sim/database/deployment.ts';
import { World } from '../../../../engine/sim/world.ts';
import { client } from '../../../../engine/teaching/raft-kv/client.ts';
import { MAP_MACHINE } from '../../../../engine/teaching/raft-kv/map-machine.ts';
import { nameMessage } from '../../../../engine/teaching/raft-kv/name-message.ts';
import { type ReplicaView, replica } from '../../../../engine/teaching/raft-kv/replica.ts';
import { storeMachine } from '../../../../engine/teaching/raft-kv/store-machine.ts';
import type { WorldEvent } from '../../../../engine/trace/events.ts';
import { Recorder } from '../../../../engine/trace/recorder.ts';

const MS = 1000;
const SERVERS = [1, 2, 3];
const CLIENTS = [100, 101];
const MACHINES = {
  map: MAP_MACHINE,
  store: storeMachine({ memtableBytes: 512, logBytes: 1024, tableBytes: 512 }),
};

class Cluster {
  readonly recorder = new Recorder<WorldEvent>();
  readonly world: World;

  constructor(seed: number, machine: (typeof MACHINES)['map']) {
    const configuration = { voters: SERVERS, outgoing: [], learners: [], learnersNext: [] };
    const timeouts = { electionTicksMin: 150 * MS, electionTicksMax: 300 * MS };
    const program = replica({
      raft: {
        configuration: { ...configuration, autoLeave: false },
        ...timeouts,
        heartbeatTicks: 50 * MS,
      },
      machine,
      snapshotEntries: 20,
    });
    const workload = { calls: 100_000, mix: { get: 1, put: 4, add: 2 } };
    const asks = client({ servers: SERVERS, workload });
    this.world = new World({
      seed,
      nodes: [
        ...SERVERS.map((id) => ({ id, program })),
        ...CLIENTS.map((id) => ({ id, program: asks })),
      ],
      trace: this.recorder.trace,
      stamp: (node, timeTicks) => {
        this.recorder.node = node;
        this.recorder.timeTicks = timeTicks;
      },
      describe: nameMessage,
    });
  }

  /** Runs; returns how many calls were answered meanwhile. */
  run(ms: number): number {
    const from = this.recorder.entries.length;
    this.world.run(ms * MS);
    for (const id of SERVERS) {
      expect(this.world.node(id)?.error, `what server ${id} died of`).toBeUndefined();
      expect(this.world.node(id)?.state).toBe('up');
    }
    const entries = this.recorder.entries.slice(from);
    return entries.filter(({ event }) => event.type === 'client.return').length;
  }

  view(id: number): ReplicaView {
    return this.world.node(id)?.program as ReplicaView;
  }

  get leader(): number {
    return SERVERS.find((id) => this.view(id).raft?.status().role === 'leader') ?? 0;
  }

  fill(...nodes: number[]): void {
    for (const node of nodes) this.world.act({ do: 'disk', node, fault: 'full' });
  }

  empty(...nodes: number[]): void {
    for (const node of nodes) this.world.act({ do: 'disk', node, fault: 'well' });
  }

  get refusals(): number[] {
    return this.recorder.entries
      .filter(({ event }) => event.type === 'replica.full')
      .map(({ node }) => node);
  }

  /** Raft's invariants hold, and all servers come to the same state. */
  expectValid(): void {
    const invariants = new RaftInvariants();
    for (const entry of this.recorder.entries) expect(invariants.see(entry)).toBeUndefined();
    const applied = SERVERS.map((id) => this.view(id).machine?.appliedIndex ?? 0);
    expect(Math.max(...applied) - Math.min(...applied)).toBeLessThan(20);
  }
}

describe.each(Object.entries(MACHINES))('on a %s', (_name, machine) => {
  test.each([1, 2, 3, 4])(
    'a leader’s disk is full for three seconds, seed %i',
    { tags: 'extended' },
    (seed) => {
      const cluster = new Cluster(seed, machine);
      expect(cluster.run(1500)).toBeGreaterThan(10);
      const full = cluster.leader;
      cluster.fill(full);
      expect(cluster.run(3000)).toBeGreaterThan(20);
      expect(cluster.leader).not.toBe(full);
      expect(new Set(cluster.refusals)).toEqual(new Set([full]));
      const refusals = cluster.refusals.length;
      expect(refusals, 'it does not try all the time').toBeLessThan(8);
      cluster.empty(full);
      expect(cluster.run(3000)).toBeGreaterThan(20);
      expect(cluster.refusals.length).toBe(refusals);
      cluster.expectValid();
    },
  );

  test.each([5, 6])(
    'when all disks are full, no request completes until space is available, seed %i',
    { tags: 'extended' },
    (seed) => {
      const cluster = new Cluster(seed, machine);
      cluster.run(1500);
      cluster.fill(...SERVERS);
      cluster.run(500);
      expect(cluster.run(3000)).toBe(0);
      cluster.empty(...SERVERS);
      expect(cluster.run(4000)).toBeGreaterThan(20);
      cluster.expectValid();
    },
  );

  test('a disk fills up repeatedly', { tags: 'extended' }, () => {
    const cluster = new Cluster(7, machine);
    for (let round = 0; round < 8; round++) {
      const node = SERVERS[round % 3] as number;
      cluster.run(500);
      cluster.fill(node);
      cluster.run(700);
      cluster.empty(node);
    }
    expect(cluster.run(3000)).toBeGreaterThan(20);
    expect(new Set(cluster.refusals).size).toBe(3);
    cluster.expectValid();
  });
});

test('a deployed coordinator retries every second, whatever its election timeout', () => {
  const raft = { electionTicksMin: 1_000 * MS, electionTicksMax: 2_000 * MS };
  const cluster = new Deployment({ seed: 1, coordinator: { raft } });
  const put = () => cluster.request({ run: 'put', key: 'k', value: 'v' }).isCommitted;
  cluster.waitUntil(put);
  const node = SERVERS.find((server) => server !== cluster.leader) as number;
  cluster.world.act({ do: 'disk', node, fault: 'full' });
  expect(put()).toBe(true);
  cluster.wait(4_900);
  expect(cluster.count('replica.full')).toBe(5);
});
