// A baseline with no searching, sorting or merging. It is excluded from ratios.
//
// Benchmark keys are numbers, so a record's position in an array can be computed directly. The
// remaining work is unavoidable for any JavaScript store: a batch is copied, checksummed and
// appended to a file, and a get returns a view, or reads the file if the record does not fit in the
// cache.

import { crc32 } from '../../engine/base/crc32.ts';
import type { File } from '../../engine/env/files.ts';
import { Batch, type FilesSource, type Volume } from '../../engine/index.ts';
import { CACHE_BYTES } from '../cache.ts';
import { type Data, indexOfKey, KEY_BYTES, VALUE_BYTES } from '../data.ts';
import type { Mode, Peer, Visit } from '../peer.ts';
import { skipsAllBut } from '../workloads.ts';

const CACHED_RECORDS = CACHE_BYTES / (KEY_BYTES + VALUE_BYTES);
const LOG = 'log';
const VALUES = 'values';

export class NoStore implements Peer {
  readonly settings = {
    unsynced: 'a log, and an array by the number in the key',
    synced: 'the log is synced',
  };
  readonly skips = skipsAllBut(
    ['fillrandom-100', 'fillsync-1000', 'readrandom', 'seek'],
    'it is no store',
  );
  readonly #source: FilesSource;
  readonly #batch = new Batch(1 << 16);
  readonly #read = new Uint8Array(VALUE_BYTES);
  #volume!: Volume;
  #log: File | undefined;
  #settled: File | undefined;
  #isSynced = false;
  #keys: readonly Uint8Array[] = [];
  #isWritten = new Uint8Array(0);
  #memory = new ArrayBuffer(0);
  #values = new Uint8Array(0);

  constructor(source: FilesSource) {
    this.#source = source;
  }

  async open(mode: Mode): Promise<void> {
    this.#volume = await this.#source.mount();
    const { files } = this.#volume;
    this.#settled = files.exists(VALUES) ? files.open(VALUES) : undefined;
    this.#isSynced = mode === 'synced';
  }

  put(): void {
    throw new Error('it runs no workload of single puts');
  }

  batch(data: Data, order: Uint32Array, from: number, to: number): void {
    const log = this.#log ?? this.#begin(data);
    this.#batch.clear();
    for (let i = from; i < to; i++) {
      const index = order[i] as number;
      const value = data.value(index);
      this.#batch.put(data.keys[index] as Uint8Array, value);
      this.#values.set(value, index * VALUE_BYTES);
      this.#isWritten[index] = 1;
    }
    crc32(this.#batch.bytes);
    log.append(this.#batch.bytes, !this.#isSynced);
    if (this.#isSynced) log.sync(true);
  }

  beginReads(): void {}

  get(key: Uint8Array): Uint8Array {
    const index = indexOfKey(key);
    if (index < CACHED_RECORDS) return this.#value(index);
    (this.#settled as File).read(index * VALUE_BYTES, this.#read);
    return this.#read;
  }

  scan(start: Uint8Array | undefined, limit: number, visit: Visit): void {
    let left = limit;
    for (
      let index = start ? indexOfKey(start) : 0;
      left > 0 && index < this.#keys.length;
      index++
    ) {
      if (this.#isWritten[index] === 0) continue;
      visit(this.#keys[index] as Uint8Array, this.#value(index));
      left--;
    }
  }

  endReads(): void {}

  settle(): void {
    this.#volume.files.create(VALUES).append(this.#values);
  }

  close(): Promise<void> {
    this.#log = undefined;
    return this.#volume.close();
  }

  destroy(): Promise<void> {
    return this.#source.destroy();
  }

  async footprint(): Promise<undefined> {}

  #begin({ keys, records }: Data): File {
    this.#keys = keys;
    this.#isWritten = new Uint8Array(records);
    this.#memory = new ArrayBuffer(records * VALUE_BYTES);
    this.#values = new Uint8Array(this.#memory);
    this.#log = this.#volume.files.create(LOG);
    return this.#log;
  }

  #value(index: number): Uint8Array {
    return new Uint8Array(this.#memory, index * VALUE_BYTES, VALUE_BYTES);
  }
}
