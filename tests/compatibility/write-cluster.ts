// Freezes a release's cluster formats; write.ts calls it.
//
//     cluster.zip      the directories of three real servers that were stopped with SIGKILL,
//                      including their identity files
//     cluster.json     their ports, and every entry that the cluster held
//     log-servers.*    the same on the commit path `log-servers`. A fourth server joined after the
//                      snapshots, so both the snapshots and the logs contain a roster.
//     wire.json        samples of every message and log record

import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { zipSync } from 'fflate';
import type { Database } from '../../engine/index.ts';
import { Processes } from '../cli/cluster/processes.ts';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { MESSAGES, RECORDS } from '../engine/distributed/arbitraries.ts';
import { importFrom } from './checkout.ts';
import { plainJson } from './plain-json.ts';

export const CENTURY_MS = 100 * 365 * 86_400_000;

export async function writeCluster(checkout: string, scratch: string, target: string) {
  const save = (name: string, value: unknown) =>
    writeFileSync(join(target, name), `${JSON.stringify(plainJson(value), null, 1)}\n`);
  for (const name of ['cluster', 'log-servers']) {
    const directory = join(scratch, name);
    save(`${name}.json`, await runCluster(checkout, directory, name === 'log-servers'));
    writeFileSync(join(target, `${name}.zip`), zipDirectory(directory));
  }
  save('wire.json', await wireSamples(checkout, join(scratch, 'cluster')));
}

async function runCluster(checkout: string, directory: string, hasLogServers: boolean) {
  const { connect }: typeof import('../../engine/node.ts') = await importFrom(
    checkout,
    'engine/node.ts',
  );
  const ports = await freePorts(3);
  const servers = new Processes(directory, checkout);
  await Promise.all(ports.map((port) => servers.start(port, ['--cluster', ports.join()])));
  const db = await connect(ports.map(String));
  await writeEveryKind(db, 'before the snapshot');
  if (hasLogServers) await db.setCommitPath('log-servers');
  // The key is long, because the coordinators do not log values that are on log servers.
  const filler = 'x'.repeat(4000);
  const snapshots = () => globSync('*/coordinator/*.snp', { cwd: directory });
  while (snapshots().length < ports.length) await db.put(filler, '');
  await db.delete(filler);
  if (hasLogServers) {
    const [port] = (await freePorts(1)) as [number];
    await servers.start(port, ['--cluster', ports.join()]);
    ports.push(port);
    while ((await db.status()).servers.length < ports.length) await sleep(100);
  }
  await sleep(1000);
  await writeEveryKind(db, 'after the snapshot');
  await db.put(Uint8Array.of(0, 200, 255), Uint8Array.of(255, 0));
  await sleep(500);
  const entries = await db.scan().all();
  const nodes = (await db.status()).servers.map(({ node }) => node);
  await servers.close();
  await db.close();
  return { ports, nodes, entries };
}

/** Commits every kind of write. */
export async function writeEveryKind(db: Database, prefix: string): Promise<void> {
  for (let i = 0; i < 10; i++) await db.put(`${prefix}/${i}`, `value ${i}`);
  await db.delete(`${prefix}/1`);
  await db.deleteRange({ gte: `${prefix}/4`, lt: `${prefix}/7` });
  await db.put(`${prefix}/expires`, 'in a century', { ttlMs: CENTURY_MS });
  await db.put(`${prefix}/expired`, 'at once', { ttlMs: 1 });
  await db.add('counter', 100);
  await db.transact(async (tx) => tx.put(`${prefix}/copy`, (await tx.get('counter'))!));
}

export function zipDirectory(directory: string): Uint8Array {
  const files = globSync('**/*', { cwd: directory })
    .filter((name) => statSync(join(directory, name)).isFile() && !name.includes('=lock'))
    .map((name) => [name, readFileSync(join(directory, name))]);
  return zipSync(Object.fromEntries(files), { level: 9 });
}

async function wireSamples(checkout: string, directory: string) {
  const load = (path: string) => importFrom(checkout, 'engine', path);
  const { DATABASE_CODEC } = await load('distributed/codec.ts');
  const { encodeRecord, stampRecord } = await load('distributed/records.ts');
  const sample = (kind: unknown) =>
    fc.sample(kind as fc.Arbitrary<unknown>, { numRuns: 6, seed: 1 });
  const samples = async (kinds: readonly unknown[]) =>
    (await Promise.all(kinds.map(sample))).flat();
  const [serverFile] = globSync(join(directory, '*/server.json'));
  const { clusterId, members } = JSON.parse(readFileSync(serverFile!, 'utf8')).identity.roster;
  const roster = { type: 'roster', membership: { clusterId, members } };
  return {
    messages: (await samples(MESSAGES)).map((value) => ({
      value,
      bytes: DATABASE_CODEC.encode(1, 2, value).toHex(),
    })),
    records: [...(await samples(RECORDS)), roster].map((record, timeMs) => ({
      value: { record, timeMs },
      bytes: stampRecord(encodeRecord(record), timeMs).toHex(),
    })),
  };
}
