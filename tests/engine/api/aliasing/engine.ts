// The rows for the classes of `ferrisdb/engine` that store a caller's keys and values.

import { HashTable, MemoryFiles, utf8 } from '../../../../engine/index.ts';
import { Batch } from '../../../../engine/lsm/batch.ts';
import type { Scan } from '../../../../engine/lsm/scan.ts';
import { Store } from '../../../../engine/lsm/store.ts';
import { BTree } from '../../../../engine/teaching/btree/tree.ts';
import { Committer } from '../../../../engine/txn/committer.ts';
import { StoreTransaction } from '../../../../engine/txn/store-transaction.ts';
import { KEYS, rangeRows, type Subject, settle } from './subject.ts';

function* entriesOf(scan: Scan): Generator<Uint8Array[]> {
  while (scan.next()) yield [scan.key, scan.value];
}

export const BATCH: Subject<Batch> = {
  provide: (_db, use) => use(new Batch()),
  rows: {
    put: (batch, b) => batch.put(b('a'), b('1')).bytes,
    putExpiring: (batch, b) => batch.putExpiring(b('a'), b('1'), 1).bytes,
    merge: (batch, b) => batch.merge(b('a'), 'add', b('1')).bytes,
    addStored: (batch, b) => batch.addStored(1, b('a'), b('1')).bytes,
    delete: (batch, b) => batch.delete(b('a')).bytes,
    deleteRange: (batch, b) => batch.deleteRange(b('a'), b('b')).bytes,
  },
  others: 'clear truncate',
};

export const STORE: Subject<Store> = {
  async provide(_db, use) {
    const store = Store.open({ files: new MemoryFiles() });
    for (const key of KEYS.map(utf8)) store.write(new Batch().put(key, key));
    const result = await use(store);
    while (store.workDue) store.work();
    return [result, store.stats().levels[0], await settle(entriesOf(store.scan()))];
  },
  rows: {
    get: (store, b) => store.get(b('a')),
    // The store writes the sequence number into a payload, so this one has it already.
    writeGroup: (store, b) => {
      const { bytes } = new Batch().put(utf8('x'), utf8('1'));
      return store.writeGroup([b(bytes.with(0, store.lastSequence + 1))]);
    },
    compactRange: (store, b) => store.compactRange(b('a'), b('b')),
    ...rangeRows('scan', (store, range) => entriesOf(store.scan(range))),
  },
  others: `assertWritable close compactTables flush keepAfter parts pinTables requestCompaction
    seal setOptions snapshot stats sync work write`,
};

export const STORE_TRANSACTION: Subject<StoreTransaction> = {
  provide: (db, use) =>
    STORE.provide(db, async (store) => {
      const tx = new StoreTransaction(store, new Committer(store));
      return [await use(tx), tx.state.commit.reads];
    }),
  rows: {
    get: (tx, b) => tx.get(b('a')),
    getMany: (tx, b) => tx.getMany([b('a')]),
    ...rangeRows('scan', (tx, range) => tx.scan(range)),
  },
  others: 'abandon commit',
};

export const B_TREE: Subject<BTree> = {
  async provide(_db, use) {
    const tree = BTree.open({ files: new MemoryFiles(), pageBytes: 256 });
    tree.write(KEYS.map((key) => [utf8(key), utf8(key)]));
    return [await use(tree), KEYS.map((key) => tree.get(utf8(key)))];
  },
  rows: {
    get: (tree, b) => tree.get(b('a')),
    write: (tree, b) => tree.write([[b('a'), b('1')]]),
    scan: (tree, b) => {
      const scan = tree.scan({ start: b('ab'), end: b('c') });
      return function* () {
        for (; scan.valid; scan.next()) yield scan.key;
      };
    },
  },
  others: 'close vacuum',
};

export const HASH_TABLE: Subject<HashTable> = {
  async provide(_db, use) {
    const events: unknown[] = [];
    const table = new HashTable({ trace: (event) => events.push(event) });
    table.put(utf8('a'), utf8('a'));
    return [await use(table), table.get(utf8('x')), events];
  },
  rows: {
    get: (table, b) => table.get(b('a')),
    put: (table, b) => table.put(b('x'), b('1')),
    delete: (table, b) => table.delete(b('a')),
    bucketOf: (table, b) => table.bucketOf(b('a')),
  },
  others: 'entries',
};
