// Runs a lost update on a real store, for the prediction and the page text: two clients increment
// one counter, each reading from its own snapshot.

import {
  Batch,
  Committer,
  MemoryFiles,
  Store,
  StoreTransaction,
  text,
  utf8,
} from '../../../kit/engine.ts';

const KEY = utf8('sold');
export const BEFORE = 5;

function storeWithCounter(): Store {
  const store = Store.open({ files: new MemoryFiles(), seed: 1 });
  store.write(new Batch().put(KEY, utf8(String(BEFORE))));
  return store;
}

const one = (read: Uint8Array | undefined) => utf8(String(Number(text(read ?? KEY)) + 1));

/** Returns the counter after both clients write back the value that they read, plus one. */
export function withoutTransactions(): number {
  const store = storeWithCounter();
  const snapshots = [store.snapshot(), store.snapshot()];
  const sums = snapshots.map((snapshot) => one(store.get(KEY, snapshot)));
  for (const sum of sums) store.write(new Batch().put(KEY, sum));
  return Number(text(store.get(KEY) ?? KEY));
}

/** Returns how many of the two increments commit when each is a transaction. */
export function committedOfTwo(): number {
  const store = storeWithCounter();
  const committer = new Committer(store);
  const both = [new StoreTransaction(store, committer), new StoreTransaction(store, committer)];
  for (const tx of both) tx.writes.put(KEY, one(tx.get(KEY)));
  return both.filter((tx) => tx.commit() === undefined).length;
}
