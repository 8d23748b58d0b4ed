// FerrisDB through its public API, `open()`. Every ratio in the results uses this peer.
//
// Where the store runs in the calling thread (Node and workers), sequential gets use `getSync`, as
// they do for the synchronous peers. From a page, the store runs in a worker and every call is a
// message.

import { type Database, type FilesSource, open } from '../../engine/index.ts';
import { CACHE_BYTES } from '../cache.ts';
import type { Data } from '../data.ts';
import type { Footprint, Maybe, Mode, Peer, Visit } from '../peer.ts';

export interface FerrisOptions {
  readonly files: FilesSource;
  /** The method that sequential gets call. */
  readonly get: 'get' | 'getSync';
  readonly footprint: () => Promise<Footprint>;
  readonly skips?: Record<string, string>;
}

export class Ferris implements Peer {
  readonly settings: Peer['settings'];
  readonly skips: Record<string, string>;
  readonly overlaps = true;
  readonly hasPromises = true;
  readonly footprint: () => Promise<Footprint>;
  readonly #files: FilesSource;
  readonly #usesGetSync: boolean;
  #db!: Database;

  constructor({ files, get, footprint, skips = {} }: FerrisOptions) {
    this.#files = files;
    this.#usesGetSync = get === 'getSync';
    this.footprint = footprint;
    this.skips = skips;
    const cache = `${CACHE_BYTES >> 10} KiB cache`;
    this.settings = {
      unsynced: `sync: 'none', ${cache}, ${get}, DEFLATE only in space-half`,
      synced: `sync: 'full', ${cache}`,
    };
  }

  async open(mode: Mode, compress = false): Promise<void> {
    this.#db = await open({
      files: this.#files,
      sync: mode === 'synced' ? 'full' : 'none',
      codec: compress ? 'deflate' : 'none',
      blockCacheBytes: CACHE_BYTES,
      fallback: false,
    });
  }

  put(key: Uint8Array, value: Uint8Array): Promise<void> {
    return this.#db.put(key, value);
  }

  batch(data: Data, order: Uint32Array, from: number, to: number): Promise<void> {
    const operations = Array.from(order.subarray(from, to), (index) => {
      const key = data.keys[index] as Uint8Array;
      return { type: 'put' as const, key, value: data.value(index) };
    });
    return this.#db.batch(operations);
  }

  transact(key: Uint8Array, change: (value: Uint8Array) => Uint8Array): Promise<void> {
    return this.#db.transact(async (tx) => {
      tx.put(key, change((await tx.get(key)) as Uint8Array));
    });
  }

  beginReads(): void {}

  get(key: Uint8Array): Maybe<Uint8Array | undefined> {
    return this.#usesGetSync ? this.#db.getSync(key) : this.#db.get(key);
  }

  getAsync(key: Uint8Array): Promise<Uint8Array | undefined> {
    return this.#db.get(key);
  }

  async scan(start: Uint8Array | undefined, limit: number, visit: Visit): Promise<void> {
    for await (const [key, value] of this.#db.scan({ gte: start, limit })) visit(key, value);
  }

  endReads(): void {}

  async iterate(visit: Visit): Promise<void> {
    for await (const [key, value] of this.#db.scan()) visit(key, value);
  }

  settle(): Promise<void> {
    return this.#db.compact();
  }

  close(): Promise<void> {
    return this.#db.close();
  }

  destroy(): Promise<void> {
    return this.#files.destroy();
  }
}
