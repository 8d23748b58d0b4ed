// The peers in Node, each loaded only in the process that measures it.

import { rmSync } from 'node:fs';
import { directoryFootprint } from '../node/directory.ts';
import type { Peer } from '../peer.ts';
import { skipsAllBut } from '../workloads.ts';
import type { FerrisOptions } from './ferris.ts';

async function ferris(
  directory: string,
  options: Pick<FerrisOptions, 'get' | 'skips'>,
): Promise<Peer> {
  const { nodeFiles } = await import('../../engine/node.ts');
  const { Ferris } = await import('./ferris.ts');
  const footprint = () => directoryFootprint(directory);
  return new Ferris({ ...options, files: nodeFiles(directory), footprint });
}

export const NODE_PEERS: Record<string, (directory: string) => Promise<Peer>> = {
  ferrisdb: (directory) => ferris(directory, { get: 'getSync' }),
  'classic-level': async (directory) => new (await import('./classic-level.ts')).Level(directory),
  lmdb: async (directory) => new (await import('./lmdb.ts')).Lmdb(directory),
  rocksdb: async (directory) => new (await import('./rocksdb.ts')).Rocks(directory),
  'better-sqlite3': async (directory) =>
    new (await import('./better-sqlite3.ts')).BetterSqlite(directory),
  'ferrisdb (async get)': (directory) =>
    ferris(directory, { get: 'get', skips: skipsAllBut(['readrandom'], 'reference row') }),
  'ferrisdb (Store)': async (directory) => {
    const { nodeFiles } = await import('../../engine/node.ts');
    const { FerrisStore } = await import('./ferris-store.ts');
    return new FerrisStore(nodeFiles(directory), () => directoryFootprint(directory));
  },
  'ferrisdb (level)': async (directory) => {
    const footprint = () => directoryFootprint(directory);
    const remove = async () => rmSync(directory, { recursive: true, force: true });
    return new (await import('./ferris-level.ts')).Level(directory, footprint, remove);
  },
  'memory-level': async () => new (await import('./memory-level.ts')).Memory(),
};
