// npm run bench -- --cluster [--kills N] [--record]
//
// Compares the throughput and failover time of FerrisDB and etcd. The Benchmarks page describes the
// method and shows recorded.json, which --record writes. Needs Linux, and `etcd` on the PATH.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArguments, positiveInteger } from '../../scripts/arguments.mjs';
import { fail } from '../../scripts/processes.mjs';
import {
  type Client,
  type Cluster,
  newKey,
  startEtcd,
  startFerrisdb,
  waitForLeader,
} from './peers.ts';

const METHOD = { rounds: 3, seconds: 4, keys: 10_000, valueBytes: 100, probeIntervalMs: 20 };
const KILLS = 15;
/** Lets a restarted server catch up before the next failover. */
const SETTLE_MS = 1_500;
const FAILOVER_TIMEOUT_MS = 60_000;

type Operation = (client: Client, key: string) => Promise<unknown>;

const expectedValue = (key: string) => key.padEnd(METHOD.valueBytes, 'v');
const put: Operation = (client, key) => client.put(key, expectedValue(key));
const get: Operation = async (client, key) => {
  if ((await client.get(key)) !== expectedValue(key)) throw new Error(`wrong value for ${key}`);
};

const putNew: Operation = (client) => put(client, newKey());

const WORKLOADS = [
  { name: 'Writes', operation: put, inFlight: 1 },
  { name: 'Writes', operation: put, inFlight: 100 },
  { name: 'Linearizable reads', operation: get, inFlight: 1 },
  { name: 'Linearizable reads', operation: get, inFlight: 100 },
  { name: 'Writes of new keys', operation: putNew, inFlight: 100 },
];

export async function main(args: readonly string[]): Promise<void> {
  const flag = { type: 'boolean' } as const;
  const options = { cluster: flag, record: flag, kills: { type: 'string' } } as const;
  const { values } = parseArguments({ args, options });
  const kills = values.kills === undefined ? KILLS : positiveInteger('kills', values.kills);
  if (spawnSync('etcd', ['--version']).error) fail('Install etcd, and put it on the PATH.');
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-bench-'));
  const clusters: Cluster[] = [];
  try {
    clusters.push(await startFerrisdb(join(directory, 'ferrisdb')));
    clusters.push(await startEtcd(join(directory, 'etcd')));
    for (const cluster of clusters) await loadKeys(cluster);
    const throughput = await compareThroughput(clusters);
    const failover = await compareFailover(clusters, kills);
    console.table(throughput);
    console.table(failover, ['signal', 'system', 'medianMs', 'maxMs']);
    if (!values.record) return;
    const results = {
      date: new Date().toISOString().slice(0, 10),
      hardware: `${cpus()[0]?.model}, ${availableParallelism()} cores, Node ${process.versions.node}`,
      method: { ...METHOD, kills },
      throughput,
      failover,
    };
    writeFileSync(
      join(import.meta.dirname, 'recorded.json'),
      `${JSON.stringify(results, null, 2)}\n`,
    );
  } finally {
    for (const { servers } of clusters) await servers.close();
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Writes and reads every key, which also warms up the servers and the client. */
async function loadKeys(cluster: Cluster): Promise<void> {
  const client = await cluster.connect(await waitForLeader(cluster));
  for (const operation of [put, get])
    for (let first = 0; first < METHOD.keys; first += 100)
      await Promise.all(
        Array.from({ length: 100 }, (_, i) => operation(client, `key/${first + i}`)),
      );
  await client.close();
}

/** Measures the clusters in alternation, so that both see the same changes in machine speed. */
async function alternate<T>(
  clusters: readonly Cluster[],
  rounds: number,
  measure: (cluster: Cluster) => Promise<T>,
): Promise<{ system: string; samples: T[] }[]> {
  const results = clusters.map(({ name }) => ({ system: name, samples: [] as T[] }));
  for (let round = 0; round < rounds; round++)
    for (const [i, cluster] of clusters.entries()) results[i]?.samples.push(await measure(cluster));
  return results;
}

async function compareThroughput(clusters: readonly Cluster[]) {
  const rows = [];
  for (const { name, operation, inFlight } of WORKLOADS) {
    const measure = (cluster: Cluster) => measureThroughput(cluster, operation, inFlight);
    for (const { system, samples } of await alternate(clusters, METHOD.rounds, measure)) {
      const medianRound = middle(samples.toSorted((a, b) => a.perSecond - b.perSecond));
      rows.push({ workload: name, inFlight, system, ...medianRound });
    }
  }
  return rows;
}

async function measureThroughput(cluster: Cluster, operation: Operation, inFlight: number) {
  const client = await cluster.connect(await waitForLeader(cluster));
  await operation(client, 'key/0');
  const serverCpuBefore = cluster.servers.cpuMicros;
  const clientCpuBefore = process.cpuUsage();
  const startMs = performance.now();
  let operations = 0;
  const loop = async () => {
    while (performance.now() - startMs < METHOD.seconds * 1000)
      await operation(client, `key/${operations++ % METHOD.keys}`);
  };
  await Promise.all(Array.from({ length: inFlight }, loop));
  const { user, system } = process.cpuUsage(clientCpuBefore);
  const result = {
    perSecond: Math.round((operations * 1000) / (performance.now() - startMs)),
    clientCpuMicros: Math.round((user + system) / operations),
    serverCpuMicros: Math.round((cluster.servers.cpuMicros - serverCpuBefore) / operations),
  };
  await client.close();
  return result;
}

async function compareFailover(clusters: readonly Cluster[], kills: number) {
  const rows = [];
  for (const signal of ['SIGKILL', 'SIGTERM'] as const) {
    const measure = (cluster: Cluster) => measurePause(cluster, signal);
    for (const { system, samples } of await alternate(clusters, kills, measure)) {
      const pausesMs = samples.toSorted((a, b) => a - b);
      rows.push({ signal, system, medianMs: middle(pausesMs), maxMs: pausesMs.at(-1), pausesMs });
    }
  }
  return rows;
}

/**
 * Stops the leader and returns the longest gap between acknowledged writes. The client is given a
 * follower's address and starts a write at a fixed interval without waiting for earlier ones.
 */
async function measurePause(cluster: Cluster, signal: NodeJS.Signals): Promise<number> {
  const leader = await waitForLeader(cluster);
  const client = await cluster.connect((leader % 3) + 1);
  await put(client, 'probe');
  let acknowledgedMs = performance.now();
  let longestGapMs = 0;
  let hasExited = false;
  let hasRecovered = false;
  const probe = async () => {
    const startedAfterExit = hasExited;
    await put(client, 'probe');
    longestGapMs = Math.max(longestGapMs, performance.now() - acknowledgedMs);
    acknowledgedMs = performance.now();
    hasRecovered ||= startedAfterExit;
  };
  // A failed probe counts by lengthening the gap.
  const timer = setInterval(() => probe().catch(() => {}), METHOD.probeIntervalMs).unref();
  await sleep(200);
  await cluster.servers.stop(leader, signal);
  hasExited = true;
  while (!hasRecovered) {
    if (performance.now() - acknowledgedMs > FAILOVER_TIMEOUT_MS)
      throw new Error(`${cluster.name} did not recover after ${signal}`);
    await sleep(METHOD.probeIntervalMs);
  }
  clearInterval(timer);
  await client.close();
  cluster.servers.start(leader);
  await waitForLeader(cluster);
  await sleep(SETTLE_MS);
  return Math.round(longestGapMs);
}

function middle<T>(sorted: readonly T[]): T {
  return sorted[Math.floor(sorted.length / 2)] as T;
}
