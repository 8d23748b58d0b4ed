// LMDB, through lmdb-js: a memory-mapped copy-on-write B-tree, in C.
//
// Unsynced mode uses noSync. Synced mode flushes before the commit returns, whereas overlappingSync
// would return first. Keys and values are binary, and gets use the fastest method, which returns a
// view of a reused buffer.

import { rmSync } from 'node:fs';
import { open, type RootDatabase } from 'lmdb';
import type { Mode } from '../../src/labs/benchmarks/results.ts';
import type { Data } from '../data.ts';
import { directoryFootprint } from '../node/directory.ts';
import type { Footprint, Maybe, Peer, Visit } from '../peer.ts';

export class Lmdb implements Peer {
  readonly settings = {
    unsynced: 'noSync, the whole file mapped',
    synced: 'flush in each commit (overlappingSync: false)',
  };
  readonly #directory: string;
  readonly overlaps = true;
  readonly hasPromises = true;
  readonly skips = { 'get-100': 'gets are always synchronous' };
  #db!: RootDatabase<Uint8Array, Uint8Array>;
  #isSynced = false;

  constructor(directory: string) {
    this.#directory = directory;
  }

  async open(mode: Mode): Promise<void> {
    this.#isSynced = mode === 'synced';
    const durability = mode === 'synced' ? { overlappingSync: false } : { noSync: true };
    const encoding = { keyEncoding: 'binary', encoding: 'binary' } as const;
    this.#db = open({ path: this.#directory, ...encoding, ...durability });
  }

  put(key: Uint8Array, value: Uint8Array): void {
    this.#db.putSync(key, value as Buffer);
  }

  /** Concurrent puts share a commit, which runs on another thread. */
  async putAsync(key: Uint8Array, value: Uint8Array): Promise<void> {
    await this.#db.put(key, value as Buffer);
  }

  batch(data: Data, order: Uint32Array, from: number, to: number): void {
    this.#db.transactionSync(() => {
      for (let i = from; i < to; i++) {
        const index = order[i] as number;
        this.#db.putSync(data.keys[index] as Uint8Array, data.value(index));
      }
    });
  }

  /** Concurrent transactions share a commit and its flush when they use the asynchronous API. */
  transact(key: Uint8Array, change: (value: Uint8Array) => Uint8Array): Maybe<void> {
    const run = (): void => {
      this.#db.put(key, change(this.#db.getBinaryFast(key) as Uint8Array) as Buffer);
    };
    if (this.#isSynced) return this.#db.transaction(run);
    this.#db.transactionSync(run);
  }

  beginReads(): void {}

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#db.getBinaryFast(key);
  }

  scan(start: Uint8Array | undefined, limit: number, visit: Visit): void {
    const range = start ? { start, limit } : { limit };
    for (const { key, value } of this.#db.getRange(range)) visit(key, value);
  }

  endReads(): void {}

  settle(): void {}

  close(): Promise<void> {
    return this.#db.close();
  }

  footprint(): Promise<Footprint> {
    return directoryFootprint(this.#directory);
  }

  async destroy(): Promise<void> {
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
