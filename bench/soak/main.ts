// npm run bench:soak -- [--megabytes N] [--rate MB_PER_SECOND] [--record]
//
// Runs three server processes with default settings through an outage and a recovery:
//
// 1. Write half of the data at a fixed rate while timing random reads.
// 2. Kill a follower with SIGKILL, and immediately write the other half under the same load.
// 3. Restart the follower and wait until every range has three replicas.
// 4. Leave the cluster idle for a fixed time, then measure disk use.
// 5. Stop the leader with SIGTERM and restart it several times, while one client writes continuously.
// 6. Scan the database and verify every acknowledged value.
//
// Peak memory covers all six steps. The exit code is 1 if a target is missed or any request fails.
// --record writes recorded.json, which the Benchmarks page shows. Needs Linux.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ClusterDatabase, connect } from '../../package/node.ts';
import { parseArguments, usageError } from '../../scripts/arguments.mjs';
import { type Measurements, resultRows, round, summarize } from './report.ts';
import { createServers, type ServerProcess } from './servers.ts';
import { LOAD, Workload } from './workload.ts';

const { values: flags } = parseArguments({
  options: {
    megabytes: { type: 'string', default: '1000' },
    rate: { type: 'string', default: '4' },
    record: { type: 'boolean', default: false },
  },
});

const METHOD = {
  megabytes: positive('megabytes'),
  megabytesPerSecond: positive('rate'),
  ...LOAD,
  settleSeconds: 15,
  leaderStops: 7,
};
const REPLICATION_TIMEOUT_MS = 600_000;

function positive(flag: 'megabytes' | 'rate'): number {
  const value = Number(flags[flag]);
  if (Number.isFinite(value) && value > 0) return value;
  return usageError(`--${flag} must be a positive number, not "${flags[flag]}"`);
}

async function soak(db: ClusterDatabase, servers: readonly ServerProcess[]): Promise<Measurements> {
  const workload = new Workload(db);
  const writeHalf = async () =>
    summarize(await workload.runPhase(METHOD.megabytes / 2, METHOD.megabytesPerSecond));
  const findLeader = async () => servers[(await db.status()).leader - 1] as ServerProcess;

  await waitForReplication(db);
  const healthy = await writeHalf();
  logProgress('wrote the first half', servers);

  const leader = await findLeader();
  const follower = servers.find((server) => server !== leader) as ServerProcess;
  const [degraded] = await Promise.all([writeHalf(), follower.stop('SIGKILL')]);
  logProgress('wrote the second half with one server down', servers);

  const restartMs = performance.now();
  await follower.start();
  await waitForReplication(db);
  const replicationSeconds = round((performance.now() - restartMs) / 1000);
  logProgress('restored three replicas', servers);

  await sleep(METHOD.settleSeconds * 1000);
  const { liveBytes } = workload;
  const settledDiskBytes = servers.map((server) => server.measureDiskBytes());

  const writePausesMs: number[] = [];
  for (let i = 0; i < METHOD.leaderStops; i++) {
    writePausesMs.push(await restartGracefully(await findLeader(), workload));
    await waitForReplication(db);
  }
  logProgress('finished the leader stops', servers);

  return {
    healthy,
    degraded,
    replicationSeconds,
    liveBytes,
    settledDiskBytes,
    writePausesMs,
    acknowledgedRecords: workload.acknowledgedRecords,
    intactRecords: await workload.countIntactRecords(),
    peakRssBytes: servers.map((server) => server.measurePeakRssBytes()),
  };
}

/** Returns the longest write pause from just before the signal until just after the exit. */
async function restartGracefully(leader: ServerProcess, workload: Workload): Promise<number> {
  const pauseMs = await workload.longestWritePauseMs(async () => {
    await sleep(200);
    await leader.stop('SIGTERM');
    await sleep(500);
  });
  await leader.start();
  return round(pauseMs);
}

/** Waits until three coordinators and three replicas of every range have reached the current version. */
async function waitForReplication(db: ClusterDatabase): Promise<void> {
  const deadlineMs = performance.now() + REPLICATION_TIMEOUT_MS;
  const { version: target } = await db.status();
  while (performance.now() < deadlineMs) {
    const { version, ranges, servers, metrics } = await db.status();
    const current = servers
      .filter(({ state, lag }) => state === 'serves' && version - lag >= target)
      .map(({ server }) => server);
    const isReplicated = ranges.every(
      ({ copies }) =>
        copies.filter((copy) => copy.serves && current.includes(copy.server)).length === 3,
    );
    const coordinators = Object.values(metrics.coordinator).filter(
      (node) => node.version >= target,
    );
    if (ranges.length > 0 && isReplicated && coordinators.length === 3) return;
    await sleep(250);
  }
  throw new Error('timed out waiting for three replicas of every range');
}

function logProgress(step: string, servers: readonly ServerProcess[]): void {
  const list = (measure: (server: ServerProcess) => number) =>
    servers.map((server) => Math.round(measure(server) / 1e6)).join(', ');
  const rss = list((server) => server.measurePeakRssBytes());
  const disk = list((server) => server.measureDiskBytes());
  console.log(`${Math.round(process.uptime())} s: ${step}; peak RSS ${rss} MB; disk ${disk} MB`);
}

function report(raw: Measurements): void {
  const results = resultRows(raw);
  console.table({ healthy: raw.healthy, degraded: raw.degraded });
  console.table(results);
  if (results.some(({ met }) => !met)) process.exitCode = 1;
  if (!flags.record) return;
  const date = new Date().toISOString().slice(0, 10);
  const hardware = `${cpus()[0]?.model}, ${availableParallelism()} cores, Node ${process.versions.node}`;
  const json = JSON.stringify({ date, hardware, method: METHOD, results, raw }, null, 2);
  writeFileSync(join(import.meta.dirname, 'recorded.json'), `${json}\n`);
}

async function main(): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-soak-'));
  const servers = await createServers(directory);
  process.once('exit', () => {
    for (const server of servers) void server.stop('SIGKILL');
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  });
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
  try {
    await Promise.all(servers.map((server) => server.start()));
    const db = await connect(servers.map(({ address }) => address));
    report(await soak(db, servers).finally(() => db.close()));
  } catch (error) {
    for (const { address, log } of servers) console.error(`Log of ${address}:\n${log}`);
    throw error;
  }
  await Promise.all(servers.map((server) => server.stop('SIGKILL')));
}

await main();
