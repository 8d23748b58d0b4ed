// Opens an empty database on each backend, for tests that must hold on all three.

import { onTestFinished } from 'vitest';
import {
  type Database,
  type Encoding,
  isFerrisError,
  type KeyEncoding,
  SimulatedCluster,
  type ValueEncoding,
} from '../../../engine/index.ts';
import { Disk } from '../env/opfs-disk.ts';
import { openOnOpfs } from './simulated-opfs.ts';

export { openOnOpfs };

export const BACKENDS = ['local', 'worker', 'cluster'] as const;
export type BackendName = (typeof BACKENDS)[number];

/** Returns a function that opens or reopens one database. Handles are closed after the test. */
export function opener<D extends Encoding>(
  backend: BackendName,
  encoding: D,
  seed = 1,
): () => Promise<Database<D>> {
  const disk = new Disk();
  let cluster: SimulatedCluster | undefined;
  return async () => {
    let db: Database<D>;
    if (backend === 'cluster') {
      cluster ??= new SimulatedCluster({ seed });
      db = cluster.open(encoding);
    } else db = await openOnOpfs(backend, disk, { encoding });
    onTestFinished(() => db.close());
    return db;
  };
}

/** Opens an empty database that returns strings. */
export function openEmpty(backend: BackendName): Promise<Database<'utf8'>> {
  return opener(backend, 'utf8')();
}

/** Opens an empty database with these encodings. */
export async function openWith<K extends KeyEncoding, V extends ValueEncoding>(
  backend: BackendName,
  keyEncoding: K,
  valueEncoding: V,
): Promise<Database<K, V>> {
  // The helpers are typed for one encoding.
  const choice = { keyEncoding, valueEncoding } as never;
  const db = await (backend === 'cluster'
    ? opener(backend, choice)()
    : openOnOpfs(backend, new Disk(), choice));
  onTestFinished(() => db.close());
  return db as unknown as Database<K, V>;
}

/** Returns the keys of a scan. */
export async function keysOf(scan: { all(): Promise<[unknown, unknown][]> }): Promise<unknown[]> {
  return (await scan.all()).map(([key]) => key);
}

/** Returns the result of a call, or its error code. An error without a code fails the test. */
export async function outcomeOf(call: () => unknown): Promise<unknown> {
  try {
    return await call();
  } catch (error) {
    if (isFerrisError(error)) return error.code;
    throw error;
  }
}

/** Resolves in a later event-loop tick. */
export function nextTick(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
