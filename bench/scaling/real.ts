// The CPU time per commit of six real server processes on loopback, with their default settings. One
// machine cannot show throughput growing, but it can show how much work has left the leader.

import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CommitPath } from '../../engine/distributed/records.ts';
import { connect } from '../../engine/node.ts';
import { type Client, newKey, startFerrisdb, waitForLeader } from '../cluster/peers.ts';

const METHOD = { servers: 6, clients: 8, inFlight: 512, valueBytes: 100, rounds: 3, seconds: 8 };
const VALUE = 'v'.repeat(METHOD.valueBytes);
const LONE_SECONDS = 2;
/** Lets the replicas leave the voters' processes. */
const SETTLE_MS = 3_000;

interface Setup {
  readonly name: string;
  readonly path: CommitPath;
  readonly checkout?: string;
}

type Sample = Awaited<ReturnType<typeof measure>>;

/** The setups alternate, so that all see the same changes in the machine's speed. */
export async function measureRealServers(baseline: string | undefined) {
  const setups: Setup[] = (['direct', 'log-servers'] as const).map((path) => ({
    name: path,
    path,
  }));
  if (baseline !== undefined)
    setups.unshift({ name: 'baseline', path: 'direct', checkout: baseline });
  const samples = setups.map((): Sample[] => []);
  for (let round = 0; round < METHOD.rounds; round++)
    for (const [i, setup] of setups.entries()) samples[i]?.push(await measure(setup));
  const medianRound = (rounds: Sample[] = []): Sample | undefined =>
    rounds.sort((a, b) => a.leaderCpuMicros - b.leaderCpuMicros)[rounds.length >> 1];
  return {
    date: new Date().toISOString().slice(0, 10),
    hardware: `${cpus()[0]?.model}, ${availableParallelism()} cores, Node ${process.versions.node}`,
    method: METHOD,
    rows: setups.map(({ name }, i) => ({ path: name, ...medianRound(samples[i]) })),
  };
}

async function measure({ path, checkout }: Setup) {
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-bench-'));
  const cluster = await startFerrisdb(directory, METHOD.servers, checkout);
  const { servers, addresses } = cluster;
  const clients: Client[] = [];
  try {
    const leader = await waitForLeader(cluster);
    for (let id = 4; id <= METHOD.servers; id++) servers.start(id);
    const admin = await connect(addresses.slice(0, 3));
    while ((await admin.status()).servers.length < METHOD.servers) await sleep(200);
    await admin.setCommitPath(path).finally(() => admin.close());
    await sleep(SETTLE_MS);
    while (clients.length < METHOD.clients) clients.push(await cluster.connect(leader));
    await write(clients, METHOD.inFlight, METHOD.seconds);
    const before = { leader: servers.cpuMicrosOf(leader), all: servers.cpuMicros };
    const commits = await write(clients, METHOD.inFlight, METHOD.seconds);
    const result = {
      perSecond: Math.round(commits / METHOD.seconds),
      leaderCpuMicros: Math.round((servers.cpuMicrosOf(leader) - before.leader) / commits),
      serverCpuMicros: Math.round((servers.cpuMicros - before.all) / commits),
      lonePutMs: Math.round((LONE_SECONDS * 10_000) / (await write(clients, 1, LONE_SECONDS))) / 10,
    };
    if ((await cluster.leader()) !== leader)
      throw new Error('the leader changed; use an idle machine');
    return result;
  } finally {
    for (const client of clients) await client.close();
    await servers.close();
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Writes new keys, and returns the number of commits. */
async function write(
  clients: readonly Client[],
  inFlight: number,
  seconds: number,
): Promise<number> {
  const endMs = performance.now() + seconds * 1000;
  let commits = 0;
  const loop = async (client: Client): Promise<void> => {
    for (; performance.now() < endMs; commits++) await client.put(newKey(), VALUE);
  };
  await Promise.all(
    Array.from({ length: inFlight }, (_, i) => loop(clients[i % clients.length] as Client)),
  );
  return commits;
}
