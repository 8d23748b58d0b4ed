// The peers in Node, each loaded only in the process that measures it.

import { rmSync } from 'node:fs';
import { directoryFootprint } from '../node/directory.ts';
import type { Peer } from '../peer.ts';

export const NODE_PEERS: Record<string, (directory: string) => Promise<Peer>> = {
  ferrisdb: async (directory) => {
    const { nodeFiles } = await import('../../engine/node.ts');
    const footprint = () => directoryFootprint(directory);
    return new (await import('./ferris.ts')).Ferris(nodeFiles(directory), footprint);
  },
  'classic-level': async (directory) => new (await import('./classic-level.ts')).Level(directory),
  lmdb: async (directory) => new (await import('./lmdb.ts')).Lmdb(directory),
  rocksdb: async (directory) => new (await import('./rocksdb.ts')).Rocks(directory),
  'better-sqlite3': async (directory) =>
    new (await import('./better-sqlite3.ts')).BetterSqlite(directory),
  'ferrisdb (promises)': async (directory) => {
    const { nodeFiles } = await import('../../engine/node.ts');
    const { FerrisPromises } = await import('./ferris-promises.ts');
    const footprint = () => directoryFootprint(directory);
    const remove = async () => rmSync(directory, { recursive: true, force: true });
    return new FerrisPromises(nodeFiles(directory), footprint, remove);
  },
  'ferrisdb (all cached)': async (directory) => {
    const { nodeFiles } = await import('../../engine/node.ts');
    const { AllCached } = await import('./all-cached.ts');
    return new AllCached(nodeFiles(directory), () => directoryFootprint(directory));
  },
  'ferrisdb (level)': async (directory) => {
    const footprint = () => directoryFootprint(directory);
    const remove = async () => rmSync(directory, { recursive: true, force: true });
    return new (await import('./ferris-level.ts')).Level(directory, footprint, remove);
  },
  'no store': async (directory) => {
    const { nodeFiles } = await import('../../engine/node.ts');
    return new (await import('./no-store.ts')).NoStore(nodeFiles(directory));
  },
  'memory-level': async () => new (await import('./memory-level.ts')).Memory(),
};
