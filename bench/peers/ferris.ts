// FerrisDB through its public API, `open()`. Every ratio in the results uses one of these peers:
// the default calls, which return promises, or the synchronous calls with borrowed bytes.

import { type Database, type FilesSource, open } from '../../engine/index.ts';
import type { Mode } from '../../src/labs/benchmarks/results.ts';
import { CACHE_BYTES } from '../cache.ts';
import type { Data } from '../data.ts';
import type { Footprint, Maybe, Peer, Visit } from '../peer.ts';
import { skipsAllBut } from '../workloads.ts';

export interface FerrisOptions {
  readonly files: FilesSource;
  readonly footprint: () => Promise<Footprint>;
}

export class Ferris implements Peer {
  readonly settings: Peer['settings'];
  readonly overlaps = true;
  readonly hasPromises = true;
  readonly footprint: () => Promise<Footprint>;
  readonly #files: FilesSource;
  protected db!: Database;

  constructor({ files, footprint }: FerrisOptions) {
    this.#files = files;
    this.footprint = footprint;
    const cache = `${CACHE_BYTES >> 10} KiB cache`;
    this.settings = {
      unsynced: `sync: 'none', ${cache}, DEFLATE only in space-half`,
      synced: `sync: 'full', ${cache}`,
    };
  }

  async open(mode: Mode, compress = false): Promise<void> {
    this.db = await open({
      files: this.#files,
      sync: mode === 'synced' ? 'full' : 'none',
      codec: compress ? 'deflate' : 'none',
      blockCacheBytes: CACHE_BYTES,
      fallback: false,
    });
  }

  put(key: Uint8Array, value: Uint8Array): Promise<void> {
    return this.db.put(key, value);
  }

  batch(data: Data, order: Uint32Array, from: number, to: number): Promise<void> {
    const operations = Array.from(order.subarray(from, to), (index) => {
      const key = data.keys[index] as Uint8Array;
      return { type: 'put' as const, key, value: data.value(index) };
    });
    return this.db.batch(operations);
  }

  transact(key: Uint8Array, change: (value: Uint8Array) => Uint8Array): Maybe<void> {
    return this.db.transact(async (tx) => {
      tx.put(key, change((await tx.get(key)) as Uint8Array));
    });
  }

  beginReads(): void {}

  get(key: Uint8Array): Maybe<Uint8Array | undefined> {
    return this.db.get(key);
  }

  scan(start: Uint8Array | undefined, limit: number, visit: Visit): Maybe<void> {
    return this.#scan(start, limit, visit);
  }

  async #scan(start: Uint8Array | undefined, limit: number, visit: Visit): Promise<void> {
    for await (const [key, value] of this.db.scan({ gte: start, limit })) visit(key, value);
  }

  endReads(): void {}

  async iterate(visit: Visit): Promise<void> {
    for await (const [key, value] of this.db.scan()) visit(key, value);
  }

  settle(): Promise<void> {
    return this.db.compact();
  }

  async close(): Promise<void> {
    await this.db.close();
  }

  destroy(): Promise<void> {
    return this.#files.destroy();
  }
}

/** Needs the store in the calling thread, as in Node and in a worker. */
export class FerrisSync extends Ferris {
  readonly skips = skipsAllBut(
    ['readcold', 'readrandom', 'readmissing', 'readseq', 'seek', 'rmw', 'rmwsync'],
    'measured only for sequential reads and transactions',
  );

  override transact(key: Uint8Array, change: (value: Uint8Array) => Uint8Array): void {
    this.db.transactSync((tx) => {
      tx.put(key, change(tx.getSync(key, { borrow: true }) as Uint8Array));
    });
  }

  override get(key: Uint8Array): Uint8Array | undefined {
    return this.db.getSync(key, { borrow: true });
  }

  override scan(start: Uint8Array | undefined, limit: number, visit: Visit): void {
    for (const [key, value] of this.db.scanSync({ gte: start, limit, borrow: true }))
      visit(key, value);
  }
}
