// FerrisDB's synchronous core, `Store`. It is a reference row that shows what the public API costs.
//
// Background work (flushes, compactions and refilling the file pool) runs in slices between writes,
// as a driver would run it, and is included in the time. Scans and gets return views.

import type { FilesSource, Volume } from '../../engine/index.ts';
import { Batch } from '../../engine/lsm/batch.ts';
import { Store } from '../../engine/lsm/store.ts';
import { Committer } from '../../engine/txn/committer.ts';
import { StoreTransaction } from '../../engine/txn/store-transaction.ts';
import type { Mode, Stalls } from '../../src/labs/benchmarks/results.ts';
import { CACHE_BYTES } from '../cache.ts';
import type { Data } from '../data.ts';
import type { Footprint, Maybe, Peer, Visit } from '../peer.ts';
import { REFERENCE_SKIPS } from '../workloads.ts';

export class FerrisStore implements Peer {
  readonly settings = {
    unsynced: `sync: 'none', ${CACHE_BYTES >> 10} KiB cache`,
    synced: `sync: 'full', ${CACHE_BYTES >> 10} KiB cache`,
  };
  readonly skips = REFERENCE_SKIPS;
  readonly footprint: () => Promise<Footprint>;
  readonly #source: FilesSource;
  readonly #batch = new Batch(1 << 16);
  #volume!: Volume;
  #store!: Store;
  #committer!: Committer;
  #mode: Mode = 'unsynced';

  constructor(source: FilesSource, footprint: () => Promise<Footprint>) {
    this.#source = source;
    this.footprint = footprint;
  }

  async open(mode: Mode): Promise<void> {
    this.#volume = await this.#source.mount();
    this.#store = Store.open({
      files: this.#volume.files,
      sync: mode === 'synced' ? 'full' : 'none',
      blockCacheBytes: CACHE_BYTES,
    });
    this.#committer = new Committer(this.#store);
    this.#mode = mode;
  }

  put(key: Uint8Array, value: Uint8Array): Maybe<void> {
    this.#batch.clear();
    this.#batch.put(key, value);
    return this.#write();
  }

  batch(data: Data, order: Uint32Array, from: number, to: number): Maybe<void> {
    this.#batch.clear();
    for (let i = from; i < to; i++) {
      const index = order[i] as number;
      this.#batch.put(data.keys[index] as Uint8Array, data.value(index));
    }
    return this.#write();
  }

  transact(key: Uint8Array, change: (value: Uint8Array) => Uint8Array): Maybe<void> {
    const transaction = new StoreTransaction(this.#store, this.#committer);
    transaction.writes.put(key, change(transaction.get(key) as Uint8Array));
    const conflict = transaction.commit(this.#mode === 'synced' ? 'full' : 'none');
    if (conflict !== undefined) throw new Error('unexpected conflict');
    return this.#upkeep();
  }

  beginReads(): void {}

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#store.get(key);
  }

  scan(start: Uint8Array | undefined, limit: number, visit: Visit): void {
    const scan = this.#store.scan({ gte: start, limit });
    while (scan.next()) visit(scan.key, scan.value);
  }

  endReads(): void {}

  async settle(): Promise<void> {
    this.#store.compactRange();
    while (this.#store.workDue) {
      this.#store.work();
      if (this.#volume.upkeepDue) await this.#volume.upkeep();
    }
  }

  stalls(): Stalls {
    const { slowdowns, stops } = this.#store.stats();
    return { slowdowns, stops };
  }

  async close(): Promise<void> {
    this.#store.close();
    await this.#volume.close();
  }

  destroy(): Promise<void> {
    return this.#source.destroy();
  }

  #write(): Maybe<void> {
    this.#store.write(this.#batch);
    return this.#upkeep();
  }

  #upkeep(): Maybe<void> {
    if (this.#store.workDue) this.#store.work();
    if (this.#volume.upkeepDue) return this.#volume.upkeep();
  }
}
