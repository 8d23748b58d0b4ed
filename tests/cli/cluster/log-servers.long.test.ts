// Six server processes on the commit path `log-servers`: three voters, and three servers that are
// commit proxies and log servers.

import { globSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { checkSerializable } from '../../../engine/check/serializable.ts';
import { type ClusterDatabase, isFerrisError } from '../../../engine/index.ts';
import { connect } from '../../../engine/node.ts';
import { freePorts } from '../../engine/conformance/drivers/free-ports.ts';
import { expectStoredBatches, switchToLogServers } from '../../support/commit-path.ts';
import { scratch } from '../ferrisdb.ts';
import { cli } from '../in-process.ts';
import { Processes } from './processes.ts';
import { SUM, Transfers } from './transfers.ts';

type Client = ClusterDatabase<'utf8'>;

const POLL = { timeout: 90_000, interval: 200 };
const ROUNDS = 3;
/** Longer than the leader takes to declare a server unreachable. */
const PARTITION_MS = 5_000;

async function sixServers(timeoutMs = 60_000) {
  const root = scratch();
  const ports = await freePorts(6);
  const [voters, others] = [ports.slice(0, 3), ports.slice(3)];
  const servers = new Processes(root);
  onTestFinished(() => servers.close());
  await Promise.all(voters.map((port) => servers.start(port, ['--cluster', voters.join()])));
  // Consecutive clients are offered different proxies.
  const clients: Client[] = [];
  for (const _ of others) {
    const client = await connect(voters.join(), { encoding: 'utf8', timeoutMs });
    onTestFinished(() => client.close());
    clients.push(client);
  }
  const db = clients[0]!;
  await db.put('founded', 'yes');
  for (const port of others) await servers.start(port, ['--cluster', voters.join()]);
  const portOf = (address: string | undefined) => Number(address?.split(':')[1]);
  const layout = async () => {
    const { servers, addresses = {}, commitProxies = [], copyingServers } = await db.status();
    const portsOf = (nodes: readonly number[]) =>
      new Set(nodes.map((node) => portOf(addresses[node])));
    return {
      healthy: servers.filter(({ health }) => health === 'healthy').length,
      proxies: portsOf(commitProxies),
      withReplicas: portsOf(servers.filter(({ replicas }) => replicas).map(({ node }) => node)),
      copyingServers,
    };
  };
  /** Waits until the three other servers have all the work, and commits go through them. */
  const settle = async () => {
    const expected = new Set(others);
    await expect
      .poll(layout, POLL)
      .toEqual({ healthy: 6, proxies: expected, withReplicas: expected, copyingServers: [] });
    await expectStoredBatches(db);
  };
  const leader = async () => {
    const status = await db.status();
    return portOf(status.addresses?.[status.leader]);
  };
  await expect.poll(layout, POLL).toMatchObject({ healthy: 6 });
  await switchToLogServers(db);
  await settle();
  return { root, ports, voters, others, servers, clients, db, settle, leader };
}

/** Writes new keys until `end` is called, and records those that were acknowledged. */
function startInserts(clients: readonly Client[]) {
  const acknowledged: string[] = [];
  let isOver = false;
  const writers = clients.map(async (db, writer) => {
    for (let i = 0; !isOver; i++) {
      const key = `insert/${writer}/${i}`;
      try {
        await db.put(key, `value of ${key}`);
        acknowledged.push(key);
      } catch (error) {
        if (!isFerrisError(error)) throw error;
      }
      await sleep(5);
    }
  });
  const end = async () => {
    isOver = true;
    await Promise.all(writers);
  };
  onTestFinished(end);
  const lostFrom = (entries: ReadonlyMap<string, string>) =>
    acknowledged.filter((key) => entries.get(key) !== `value of ${key}`);
  return { acknowledged, end, lostFrom };
}

test('the cluster stays strictly serializable and loses no write', async (context) => {
  context.skip(process.platform === 'win32', 'Windows has no SIGSTOP or SIGCONT');
  const { root, ports, others, servers, clients, db, settle, leader } = await sixServers();
  const inserts = startInserts(clients);
  const transfers = new Transfers(...clients);
  onTestFinished(() => transfers.end());
  await transfers.begin(6);
  const expectRecovery = async () => {
    await transfers.untilGoingOn();
    await settle();
    expect(await transfers.sum()).toBe(SUM);
  };
  const crash = async (victims: readonly number[], whileDown?: () => unknown) => {
    await Promise.all(victims.map((port) => servers.kill(port)));
    await whileDown?.();
    await Promise.all(victims.map((port) => servers.start(port)));
    await expectRecovery();
  };
  const expectProgress = () => transfers.untilGoingOn();

  await expectProgress();
  for (let round = 0; round < ROUNDS; round++) {
    await crash([others[round % 3]!], expectProgress);
    await crash([await leader()], expectProgress);
    await crash([await leader(), others[(round + 1) % 3]!], expectProgress);
  }
  for (const choose of [() => others[0]!, leader]) {
    const port = await choose();
    servers.pause(port);
    await sleep(PARTITION_MS);
    await expectProgress();
    servers.resume(port);
    await expectRecovery();
  }
  const wiped = others[1]!;
  await crash([wiped], () => rmSync(join(root, `${wiped}`, 'storage'), { recursive: true }));
  await crash(others);
  await crash(ports);

  await Promise.all([transfers.end(), inserts.end()]);
  const { verdict, anomaly } = checkSerializable(transfers.history);
  expect(anomaly).toBeUndefined();
  expect(verdict).toBe('strictly serializable');
  expect(inserts.acknowledged.length).toBeGreaterThan(100);
  expect(inserts.lostFrom(new Map(await db.scan({ prefix: 'insert/' }).all()))).toEqual([]);
  expect((await db.verify()).problems).toEqual([]);
  for (const port of others)
    expect(globSync(`${port}/storage/*.val`, { cwd: root })).not.toEqual([]);
});

test('the offline commands work on the directories of a cluster that was killed', async () => {
  const { root, voters, others, servers, clients } = await sixServers(15_000);
  const inserts = startInserts(clients);
  await expect.poll(() => inserts.acknowledged.length, POLL).toBeGreaterThan(300);
  await servers.close();
  await Promise.all([inserts.end(), ...clients.map((client) => client.close())]);
  const run = (...words: unknown[]) => cli(words.map(String), { cwd: root });

  const storage = join(`${others[0]}`, 'storage');
  expect((await run(storage, 'dump')).stdout).toMatch(/^000001\.val +.*log server/m);
  const dumped = await run(storage, 'dump', '000001.val');
  expect(dumped).toMatchObject({ status: 0, stdout: expect.stringContaining('FDB_BAT') });
  expect(dumped.stdout).not.toMatch(/checksum mismatch/);
  expect(await run(storage, 'verify')).toMatchObject({ status: 0 });
  expect(await run(storage, 'repair')).toMatchObject({ status: 2 });

  expect(await run('recover', ...voters, '--output', 'partial')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('their values were on log servers'),
  });
  const recovered = await run('recover', ...voters.slice(1), others[0], '--output', 'saved');
  expect(recovered).toMatchObject({ status: 0 });
  await run('restored', 'restore', 'saved');
  const lines = (await run('restored', 'scan')).stdout.split('\n');
  const entries = new Map(lines.map((line) => line.split('\t') as [string, string]));
  expect(inserts.lostFrom(entries)).toEqual([]);
});
