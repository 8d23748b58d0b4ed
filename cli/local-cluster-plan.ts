// Chooses the directories and ports for `ferrisdb cluster DIR`.
//
//     DIR/a  port 4501      DIR/b  port 4502      DIR/c  port 4503
//
// These are ordinary server directories. Each records its own address, so DIR needs no other state.

import { statSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { FerrisError } from '../engine/base/errors.ts';
import { addressOf, formatAddress } from '../engine/drivers/tcp/address.ts';
import { readServerFile } from '../engine/drivers/tcp/server-file.ts';
import { Session } from './session.ts';
import { warn } from './terminal.ts';

const NAMES = ['a', 'b', 'c'];
/** The first ports to try for a new cluster: 4501, 4511, and so on. */
const DEFAULT_PORTS = Array.from({ length: 50 }, (_, i) => 4501 + 10 * i);

export interface PlannedServer {
  readonly name: string;
  readonly directory: string;
  readonly address: string;
  /** True if the directory does not contain a server yet. */
  readonly isNew: boolean;
  /** The address of its monitoring port, if it has one. */
  readonly http?: string;
}

/**
 * Plans a new cluster, or the restart of the cluster in `directory`. Creates no files.
 * @param firstPorts candidates for the first of a new cluster's three consecutive ports
 * @throws FERRIS_INVALID_ARGUMENT; FERRIS_IO if a port is unavailable
 */
export async function planCluster(
  directory: string,
  firstPorts: readonly number[] = DEFAULT_PORTS,
): Promise<PlannedServer[]> {
  checkDirectory(directory);
  const states = NAMES.map((name) => readServerFile(join(directory, name)));
  if (states.some((state) => state?.hasSecret))
    throw invalid(
      directory,
      'has a secret; start each server with "ferrisdb serve DIR --secret FILE"',
    );
  const saved = states.map((state) => state?.address);
  const planFrom = (firstPort: number): PlannedServer[] =>
    NAMES.map((name, i) => ({
      name,
      directory: join(directory, name),
      address: saved[i] ?? formatAddress(addressOf(`${firstPort + i}`)),
      isNew: saved[i] === undefined,
    }));

  const [savedPort] = saved.flatMap((address, i) => (address ? addressOf(address).port - i : []));
  if (savedPort !== undefined) {
    if (firstPorts !== DEFAULT_PORTS && !firstPorts.includes(savedPort))
      throw invalid(directory, `has a cluster that starts at port ${savedPort}; omit --port`);
    const problem = await portProblem(planFrom(savedPort).map(({ address }) => address));
    if (problem === undefined) return planFrom(savedPort);
    const message = `cannot restart the cluster in ${directory}: ${problem}; stop the process on that port, which may be one of this cluster's servers`;
    throw new FerrisError('FERRIS_IO', message);
  }

  let firstProblem: string | undefined;
  for (const port of firstPorts) {
    const problem = await portProblem(planFrom(port).map(({ address }) => address));
    firstProblem ??= problem;
    if (problem !== undefined) continue;
    if (firstProblem !== undefined) warn(`${firstProblem}; using ports ${port} to ${port + 2}`);
    return planFrom(port);
  }
  throw new FerrisError('FERRIS_IO', `${firstProblem}; choose other ports with --port`);
}

/** Gives the servers consecutive monitoring ports. @throws FERRIS_IO if a port is unavailable */
export async function withMonitoring(
  servers: readonly PlannedServer[],
  firstPort: number,
): Promise<PlannedServer[]> {
  const addresses = servers.map((_, i) => formatAddress(addressOf(`${firstPort + i}`)));
  const shared = servers.find(({ address }) => addresses.includes(address));
  const problem = shared
    ? `${shared.address} is the address of server ${shared.name}`
    : await portProblem(addresses);
  if (problem) throw new FerrisError('FERRIS_IO', `${problem}; choose other ports with --http`);
  return servers.map((server, i) => ({ ...server, http: addresses[i] as string }));
}

function invalid(directory: string, problem: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', `${directory} ${problem}`);
}

function checkDirectory(directory: string): void {
  if (statSync(directory, { throwIfNoEntry: false })?.isDirectory() === false)
    throw invalid(directory, 'is a file; pass a directory');
  if (readServerFile(directory) !== undefined)
    throw invalid(directory, 'belongs to a single server; start it with "ferrisdb serve"');
  if (new Session(directory).exists)
    throw invalid(directory, 'contains an embedded database; pass a new directory');
}

/** Describes the first address that cannot be bound, if there is one. */
async function portProblem(addresses: readonly string[]): Promise<string | undefined> {
  for (const address of addresses) {
    const error = await new Promise<NodeJS.ErrnoException | undefined>((resolve) => {
      const listener = createServer((socket) => socket.destroy()).once('error', resolve);
      listener.listen(addressOf(address), () => listener.close(resolve));
    });
    if (error) return error.code === 'EADDRINUSE' ? `${address} is already in use` : error.message;
  }
  return undefined;
}
