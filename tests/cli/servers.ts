// Runs real servers in the test's own process, and unpacks the server directories of a release.

import { globSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { crc32 } from 'node:zlib';
import { unzipSync } from 'fflate';
import { onTestFinished } from 'vitest';
import { serve } from '../../engine/drivers/tcp/serve.ts';
import { type ClusterDatabase, connect } from '../../package/node.ts';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { scratch } from './ferrisdb.ts';

const RELEASE = join(import.meta.dirname, '../fixtures/released/11223b8');

interface RunningCluster {
  /** The argument that selects the cluster. */
  readonly flag: string;
  readonly db: ClusterDatabase<'utf8'>;
  readonly servers: readonly { readonly directory: string; stop(): Promise<void> }[];
  stop(): Promise<void>;
}

/** Starts a new cluster, which stops when the test finishes. */
export async function startCluster(size: number, ports?: number[]): Promise<RunningCluster> {
  const root = scratch();
  const cluster = (ports ?? (await freePorts(size))).map(String);
  const servers = await Promise.all(
    cluster.map(async (listen) => {
      const directory = join(root, listen);
      const server = await serve({ directory, listen, cluster, electionTimeoutMs: 200 });
      let stopped: Promise<void> | undefined;
      const stop = () => (stopped ??= server.stop());
      onTestFinished(stop);
      return { directory, stop };
    }),
  );
  const db = await connect(cluster, { encoding: 'utf8', timeoutMs: 50_000 });
  onTestFinished(() => db.close());
  await db.get('ready');
  const stop = async () => {
    await db.close();
    await Promise.all(servers.map((server) => server.stop()));
  };
  return { flag: `--cluster=${cluster.join()}`, db, servers, stop };
}

/** Unpacks three stopped 0.1.0 servers without cluster identity. Entries are in hexadecimal. */
export function releasedCluster(): { directories: string[]; entries: [string, string][] } {
  const root = scratch();
  const archive = unzipSync(readFileSync(join(RELEASE, 'cluster.zip')));
  for (const [name, bytes] of Object.entries(archive)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), bytes);
  }
  const { ports, entries } = JSON.parse(readFileSync(join(RELEASE, 'cluster.json'), 'utf8'));
  return { directories: ports.map((port: number) => join(root, `${port}`)), entries };
}

/** Describes everything below a directory, to show that a command has not modified it. */
export function fingerprintOf(directory: string): string[] {
  return globSync('**/*', { cwd: directory }).map((name) => {
    const path = join(directory, name);
    const stats = statSync(path);
    return `${name} ${stats.mtimeMs} ${stats.isFile() ? crc32(readFileSync(path)) : ''}`;
  });
}
