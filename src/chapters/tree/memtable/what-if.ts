// Puts a new key during a flush, when the flush has copied `copied` keys.

import {
  KIND_PUT,
  MemoryFiles,
  NO_NODE,
  SharedSkipList,
  Store,
  text,
  utf8,
} from '../../../kit/engine.ts';
import { recorded } from '../../../kit/recorded.ts';
import { readText, toBatch } from '../../../systems/store/world.ts';

export const KEYS = ['apple', 'grape', 'mango', 'plum'];
export const NEW_KEY = 'kiwi';
const VALUE_BYTES = 1024;

/** The naive design: the flush follows a skip list that still accepts writes. Returns its table. */
function flushLive(copied: number): string[] {
  const memtable = SharedSkipList.create(4096, { shared: false });
  const put = (key: string) => memtable.insert(utf8(key), memtable.count + 1, KIND_PUT, utf8(''));
  for (const key of KEYS) put(key);
  const table: string[] = [];
  for (let node = memtable.first(); node !== NO_NODE; node = memtable.after(node)) {
    table.push(text(memtable.entries.key(node)));
    if (table.length === copied) put(NEW_KEY);
  }
  return table;
}

/** Reports whether the engine still has the new key after its flush. */
function flushFrozen(copied: number): boolean {
  const memtableBytes = KEYS.length * VALUE_BYTES;
  const store = Store.open({ files: new MemoryFiles(), seed: 1, memtableBytes, driven: true });
  // The first write to a full memtable freezes it.
  for (const key of [...KEYS, 'yam']) store.write(toBatch([[key, ' '.repeat(VALUE_BYTES)]]));
  if (!store.flushDue) throw new Error('the memtable should be frozen');
  for (let done = 0; done < copied; done++) store.work(1);
  store.write(toBatch([[NEW_KEY, '']]));
  while (store.work());
  return readText(store, NEW_KEY) !== null;
}

export const RUNS = recorded('what-if/memtable', () =>
  [1, 2, 3, 4].map((copied) => ({
    copied,
    table: flushLive(copied),
    isKeptIfFrozen: flushFrozen(copied),
  })),
);
