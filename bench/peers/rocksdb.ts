// RocksDB through @nxtedition/rocksdb, a maintained binding with Linux and macOS binaries. (The
// `rocksdb` package dates from 2022 and crashes Node 26 with "free(): invalid pointer".)
//
// It uses RocksDB's defaults: background compaction threads, and 64 MiB memtables, which only the
// million-record suite fills. The cache has the shared size. Blocks are compressed only on request,
// and the log never is. Gets, batches and iterators use the binding's synchronous calls, because
// the thread pool costs more than the operations themselves.

import { rmSync } from 'node:fs';
import { RocksLevel } from '@nxtedition/rocksdb';
import type { Mode } from '../../src/labs/benchmarks/results.ts';
import { CACHE_BYTES } from '../cache.ts';
import type { Data } from '../data.ts';
import { directoryFootprint } from '../node/directory.ts';
import type { Footprint, Peer, Visit } from '../peer.ts';

const PAGE_RECORDS = 1000;

export class Rocks implements Peer {
  readonly settings = {
    unsynced: `sync: false, ${CACHE_BYTES >> 10} KiB cache, Zstandard only in space-half`,
    synced: `sync: true, ${CACHE_BYTES >> 10} KiB cache`,
  };
  readonly #directory: string;
  #db!: RocksLevel;
  #options = { sync: false };
  #compress = false;

  constructor(directory: string) {
    this.#directory = directory;
  }

  async open(mode: Mode, compress = false): Promise<void> {
    this.#options = { sync: mode === 'synced' };
    this.#compress = compress;
    this.#db = new RocksLevel(this.#directory, {
      keyEncoding: 'buffer',
      valueEncoding: 'buffer',
      compression: compress,
      walCompression: false,
      cacheSize: CACHE_BYTES,
    });
    await this.#db.open();
  }

  put(key: Uint8Array, value: Uint8Array): void {
    const batch = this.#db._chainedBatch();
    batch._put(key, value);
    batch._writeSync(this.#options);
    batch._closeSync();
  }

  batch(data: Data, order: Uint32Array, from: number, to: number): void {
    const batch = this.#db._chainedBatch();
    for (let i = from; i < to; i++) {
      const index = order[i] as number;
      batch._put(data.keys[index] as Uint8Array, data.value(index));
    }
    batch._writeSync(this.#options);
    batch._closeSync();
  }

  beginReads(): void {}

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#db._getManySync([key], {})[0];
  }

  scan(start: Uint8Array | undefined, limit: number, visit: Visit): void {
    const encoding = { keyEncoding: 'buffer', valueEncoding: 'buffer', keys: true, values: true };
    const range = start ? { ...encoding, gte: start, limit } : { ...encoding, limit };
    const iterator = this.#db._iterator(range);
    for (let left = limit; left > 0;) {
      const { rows, finished } = iterator._nextvSync(Math.min(left, PAGE_RECORDS), {});
      for (let i = 0; i < rows.length; i += 2) visit(rows[i] as Buffer, rows[i + 1] as Buffer);
      left -= rows.length / 2;
      if (finished || rows.length === 0) break;
    }
    iterator._closeSync();
  }

  endReads(): void {}

  /** The binding has no flush call, but reopening writes the log's entries to tables. */
  async settle(): Promise<void> {
    await this.#db.close();
    await this.open('unsynced', this.#compress);
  }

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
