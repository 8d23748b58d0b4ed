// Two clients add one to the same counter, each reading from a snapshot of its own: run on a store,
// for the prediction and for what the page says of it.

import {
  Batch,
  Committer,
  MemoryFiles,
  Store,
  StoreTransaction,
  text,
  utf8,
} from '../../../../engine/index.ts';

const KEY = utf8('sold');
export const BEFORE = 5;

function storeWithCounter(): Store {
  const store = Store.open({ files: new MemoryFiles(), seed: 1 });
  store.write(new Batch().put(KEY, utf8(String(BEFORE))));
  return store;
}

const one = (read: Uint8Array | undefined) => utf8(String(Number(text(read ?? KEY)) + 1));

/** What the counter is when both have written what they had read, and one. */
export function withoutTransactions(): number {
  const store = storeWithCounter();
  const snapshots = [store.snapshot(), store.snapshot()];
  const sums = snapshots.map((snapshot) => one(store.get(KEY, snapshot)));
  for (const sum of sums) store.write(new Batch().put(KEY, sum));
  return Number(text(store.get(KEY) ?? KEY));
}

/** How many of both commit, when each is a transaction. */
export function committedOfTwo(): number {
  const store = storeWithCounter();
  const committer = new Committer(store);
  const both = [new StoreTransaction(store, committer), new StoreTransaction(store, committer)];
  for (const tx of both) tx.writes.put(KEY, one(tx.get(KEY)));
  return both.filter((tx) => tx.commit() === undefined).length;
}
