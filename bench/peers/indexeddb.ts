// IndexedDB without a library. It makes the same requests as idb.ts, which explains them, but
// creates one promise per transaction instead of one per request.

import type { Mode } from '../../src/labs/benchmarks/results.ts';
import type { Data } from '../data.ts';
import type { Peer, Visit } from '../peer.ts';

const NAME = 'bench-indexeddb';
const STORE = 'kv';
const PAGE_RECORDS = 1000;

type Key = Uint8Array<ArrayBuffer>;

/** An object store with `getAllRecords`, which TypeScript does not declare yet. */
interface ObjectStore extends IDBObjectStore {
  getAllRecords(options: object): IDBRequest<{ key: ArrayBuffer; value: Uint8Array }[]>;
}

export class IndexedDb implements Peer {
  readonly settings = { unsynced: 'durability relaxed', synced: 'durability strict' };
  readonly overlaps = true;
  readonly hasPromises = true;
  #db!: IDBDatabase;
  #durability: IDBTransactionDurability = 'relaxed';
  #reading!: ObjectStore;

  async open(mode: Mode): Promise<void> {
    this.#durability = mode === 'synced' ? 'strict' : 'relaxed';
    const request = indexedDB.open(NAME, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(STORE);
    this.#db = await resultOf(request);
  }

  put(key: Key, value: Uint8Array): Promise<void> {
    const store = this.#beginWrite();
    store.put(value, key);
    return commit(store);
  }

  batch(data: Data, order: Uint32Array, from: number, to: number): Promise<void> {
    const store = this.#beginWrite();
    for (const index of order.subarray(from, to)) store.put(data.value(index), data.keys[index]);
    return commit(store);
  }

  async transact(key: Key, change: (value: Uint8Array) => Uint8Array): Promise<void> {
    const store = this.#beginWrite();
    store.put(change(await resultOf(store.get(key))), key);
    return commit(store);
  }

  beginReads(): void {
    this.#reading = this.#db.transaction(STORE).objectStore(STORE) as ObjectStore;
  }

  get(key: Key): Promise<Uint8Array | undefined> {
    return resultOf(this.#reading.get(key));
  }

  getAlone(key: Key): Promise<Uint8Array | undefined> {
    return resultOf(this.#db.transaction(STORE).objectStore(STORE).get(key));
  }

  async scan(start: Key | undefined, limit: number, visit: Visit): Promise<void> {
    let query = start && IDBKeyRange.lowerBound(start);
    for (let left = limit; left > 0; left -= PAGE_RECORDS) {
      const count = Math.min(left, PAGE_RECORDS);
      const rows = await resultOf(this.#reading.getAllRecords({ query, count }));
      for (const { key, value } of rows) visit(new Uint8Array(key), value);
      if (rows.length < count) return;
      query = IDBKeyRange.lowerBound(rows.at(-1)?.key, true);
    }
  }

  endReads(): Promise<void> {
    return commit(this.#reading);
  }

  settle(): void {}

  async close(): Promise<void> {
    this.#db.close();
  }

  async destroy(): Promise<void> {
    await resultOf(indexedDB.deleteDatabase(NAME));
  }

  async footprint(): Promise<undefined> {}

  #beginWrite(): IDBObjectStore {
    const options = { durability: this.#durability };
    return this.#db.transaction(STORE, 'readwrite', options).objectStore(STORE);
  }
}

function resultOf<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

function commit({ transaction }: IDBObjectStore): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve();
    transaction.onabort = () => reject(transaction.error);
    transaction.commit();
  });
}
