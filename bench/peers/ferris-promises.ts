// FerrisDB through its promise API, as applications use it. From a page, the store runs in a worker
// and every call is a message, an overhead that the other stores do not have here.

import { type Database, type FilesSource, open } from '../../engine/index.ts';
import type { Data } from '../data.ts';
import type { Footprint, Mode, Peer, Visit } from '../peer.ts';

export class FerrisPromises implements Peer {
  readonly settings = {
    unsynced: "sync: 'none', by promises",
    synced: "sync: 'full', by promises",
  };
  readonly overlaps = true;
  readonly hasPromises = true;
  readonly footprint: () => Promise<Footprint>;
  readonly destroy: () => Promise<void>;
  readonly #files: FilesSource;
  #db!: Database;

  constructor(
    files: FilesSource,
    footprint: () => Promise<Footprint>,
    destroy: () => Promise<void>,
  ) {
    this.#files = files;
    this.footprint = footprint;
    this.destroy = destroy;
  }

  async open(mode: Mode): Promise<void> {
    const sync = mode === 'synced' ? 'full' : 'none';
    this.#db = await open({ files: this.#files, sync, fallback: false });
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

  get(key: Uint8Array): Promise<Uint8Array | undefined> {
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
    return this.#db.flush();
  }

  close(): Promise<void> {
    return this.#db.close();
  }
}
