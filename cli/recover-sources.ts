// Validates the directories given to `recover` and opens them read-only.

import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { FerrisError, isFerrisError } from '../engine/base/errors.ts';
import { areDifferentClusters, type Identity } from '../engine/distributed/identity/roster.ts';
import {
  diagnosisOf,
  differentClusters,
  type Survivor,
} from '../engine/distributed/recovery/recover.ts';
import { readServerFile } from '../engine/drivers/tcp/server-file.ts';
import { nodeFiles } from '../engine/env/node/files-node.ts';
import { SERVER_ROLES } from './server-directory.ts';
import { warn } from './terminal.ts';

interface Membership {
  readonly directory: string;
  /** The founders' addresses. Clusters that were created on the same ports share them. */
  readonly cluster: string;
  readonly identity?: Identity | undefined;
}

/**
 * Opens the subdirectories of every server, passes them to `use`, and closes them.
 * @throws FERRIS_NOT_FOUND, FERRIS_INVALID_ARGUMENT; FERRIS_LOCKED if a server is running
 */
export async function withSurvivors<T>(
  given: readonly string[],
  use: (survivors: readonly Survivor[]) => Promise<T>,
): Promise<T> {
  for (const directory of given) assertServerDirectory(directory);
  const directories = [...new Map(given.map((path) => [realpathSync(path), path])).values()];
  assertOneCluster(directories.flatMap(membershipOf));
  const survivors: Survivor[] = [];
  const volumes = [];
  try {
    for (const directory of directories)
      for (const role of rolesIn(directory)) {
        const volume = await mountStopped(directory, role);
        volumes.push(volume);
        survivors.push({ name: join(directory, role), role, files: volume.files });
      }
    return await use(survivors);
  } finally {
    for (const volume of volumes) await volume.close();
  }
}

/** Reports whether `file` would be written below `directory`. The parent of `file` must exist. */
export function isInside(file: string, directory: string): boolean {
  const parent = existsSync(file) ? dirname(realpathSync(file)) : realpathSync(dirname(file));
  return `${parent}${sep}`.startsWith(`${realpathSync(directory)}${sep}`);
}

function rolesIn(directory: string): Survivor['role'][] {
  return SERVER_ROLES.filter((role) => existsSync(join(directory, role)));
}

function assertServerDirectory(directory: string): void {
  if (statSync(directory, { throwIfNoEntry: false }) === undefined)
    throw new FerrisError('FERRIS_NOT_FOUND', `there is no directory ${directory}; check the path`);
  if (rolesIn(directory).length > 0) return;
  const message = `${directory} has no storage or coordinator subdirectory; pass each directory that was given to "ferrisdb serve", or DIR/a, DIR/b and DIR/c of "ferrisdb cluster DIR"`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** The data is usable without `server.json`, so a lost or damaged file only causes a warning. */
function membershipOf(directory: string): Membership[] {
  let problem = `${directory} has no server.json`;
  try {
    const facts = readServerFile(directory);
    if (facts) return [{ directory, cluster: facts.cluster, identity: facts.identity }];
  } catch (error) {
    if (!isFerrisError(error)) throw error;
    problem = diagnosisOf(error);
  }
  warn(`${problem}, so the directory's cluster cannot be verified`);
  return [];
}

function assertOneCluster(members: readonly Membership[]): void {
  for (const a of members)
    for (const b of members) {
      const isForeign = a.identity && b.identity && areDifferentClusters(a.identity, b.identity);
      if (isForeign || a.cluster !== b.cluster) throw differentClusters([a.directory, b.directory]);
    }
}

async function mountStopped(directory: string, role: string) {
  try {
    return await nodeFiles(join(directory, role), { readOnly: true }).mount();
  } catch (error) {
    if (!isFerrisError(error, 'FERRIS_LOCKED')) throw error;
    const message = `the server in ${directory} is running; stop it first, or use "ferrisdb --cluster ADDRESS backup FILE" if the cluster still has a majority`;
    throw new FerrisError('FERRIS_LOCKED', message, {}, error);
  }
}
