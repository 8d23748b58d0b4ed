// IndexedDB through Dexie, with one table of `{ key, value }` objects.
//
// Batches use `bulkPut`, each read loop shares one transaction, and scans fetch 1,000 rows per
// request with `toArray`. The cache for live queries is disabled, because it adds work to writes.

import { Dexie, type Table } from 'dexie';
import type { Mode } from '../../src/labs/benchmarks/results.ts';
import type { Data } from '../data.ts';
import type { Peer, Visit } from '../peer.ts';

const NAME = 'bench-dexie';
const PAGE_RECORDS = 1000;

interface Row {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

export class DexiePeer implements Peer {
  readonly settings = { unsynced: 'durability relaxed', synced: 'durability strict' };
  readonly overlaps = true;
  readonly hasPromises = true;
  #db!: Dexie;
  #table!: Table<Row, Uint8Array>;

  async open(mode: Mode): Promise<void> {
    const chromeTransactionDurability = mode === 'synced' ? 'strict' : 'relaxed';
    this.#db = new Dexie(NAME, { chromeTransactionDurability, cache: 'disabled' });
    this.#db.version(1).stores({ kv: 'key' });
    await this.#db.open();
    this.#table = this.#db.table('kv');
  }

  async put(key: Uint8Array, value: Uint8Array): Promise<void> {
    await this.#table.put({ key, value });
  }

  async batch(data: Data, order: Uint32Array, from: number, to: number): Promise<void> {
    const rows = Array.from(order.subarray(from, to), (index) => ({
      key: data.keys[index] as Uint8Array,
      value: data.value(index),
    }));
    await this.#table.bulkPut(rows);
  }

  transact(key: Uint8Array, change: (value: Uint8Array) => Uint8Array): Promise<void> {
    return this.#db.transaction('rw', this.#table, async () => {
      const { value } = (await this.#table.get(key)) as Row;
      await this.#table.put({ key, value: change(value) });
    });
  }

  inReadTransaction<T>(loop: () => Promise<T>): Promise<T> {
    // Dexie tracks the transaction across awaits only if the callback is an async function.
    return this.#db.transaction('r', this.#table, async () => await loop());
  }

  beginReads(): void {}

  get(key: Uint8Array): Promise<Uint8Array | undefined> {
    return this.#table.get(key, (row) => row?.value);
  }

  async scan(start: Uint8Array | undefined, limit: number, visit: Visit): Promise<void> {
    let range = start ? this.#table.where('key').aboveOrEqual(start) : this.#table.toCollection();
    for (let left = limit; left > 0; left -= PAGE_RECORDS) {
      const count = Math.min(left, PAGE_RECORDS);
      const rows = await range.limit(count).toArray();
      for (const { key, value } of rows) visit(key, value);
      if (rows.length < count) return;
      range = this.#table.where('key').above(rows.at(-1)?.key);
    }
  }

  endReads(): void {}

  settle(): void {}

  async close(): Promise<void> {
    this.#db.close();
  }

  destroy(): Promise<void> {
    return Dexie.delete(NAME);
  }

  async footprint(): Promise<undefined> {}
}
