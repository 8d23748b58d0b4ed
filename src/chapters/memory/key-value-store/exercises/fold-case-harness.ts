// Test cases for the case-insensitive keys exercise. The reader's store is built on the engine's
// hash table, which compares keys as raw bytes.

import { Random } from '../../../../kit/engine.ts';
import type { Answer, Case, Harness } from '../../../../tools/runner/harness.ts';
import { listOf, shown } from '../../../../tools/runner/shown.ts';
import { helperKeyCollision } from './helper-keys.ts';
import { TextTable } from './text-table.ts';

interface Store {
  put(key: string, value: string): unknown;
  get(key: string): unknown;
  delete(key: string): unknown;
  keys(): unknown;
}

function passes(title: string, run: (store: Store, table: TextTable) => string | undefined): Case {
  const given = (createStore: Answer) => {
    const table = new TextTable();
    return run(createStore(table) as Store, table);
  };
  return { title, run: given };
}

function getGives(store: Store, key: string, wanted: string | undefined): string | undefined {
  const found = store.get(key);
  return found === wanted
    ? undefined
    : `get of ${shown(key)} returns ${shown(found)}, not ${shown(wanted)}.`;
}

function keysAre(store: Store, wanted: readonly string[]): string | undefined {
  const keys = store.keys();
  const found = shown(listOf(keys)?.toSorted() ?? keys);
  const right = shown(wanted.toSorted());
  return found === right ? undefined : `keys() returns ${found}, not ${right}.`;
}

const SPELLINGS = [
  'ann',
  'Ann',
  'ANN',
  'anna',
  'Émile',
  'éMILE',
  'a|b',
  'A|B',
  'a:"b"',
  '',
  '__proto__',
];

/** Compares the store with a model, including deletes and gets of missing keys. */
function randomCalls(store: Store): string | undefined {
  const random = new Random(1);
  const model = new Map<string, { key: string; value: string }>();
  for (let call = 0; call < 300; call++) {
    const key = SPELLINGS[random.below(SPELLINGS.length)] as string;
    const folded = key.toLowerCase();
    if (random.chance(1, 2)) {
      store.put(key, `V${call}`);
      model.set(folded, { key, value: `V${call}` });
    } else {
      const found = store.delete(key);
      const wanted = model.delete(folded);
      if (found !== wanted)
        return `delete of ${shown(key)} returns ${shown(found)}, not ${wanted}.`;
    }
    const keys = [...model.values()].map((entry) => entry.key);
    const message = getGives(store, key, model.get(folded)?.value) ?? keysAre(store, keys);
    if (message !== undefined) return message;
  }
  return undefined;
}

export const harness: Harness = {
  functionName: 'createStore',
  cases: [
    passes('a key put as “Ann” is found as “ANN” and “ann”', (store) => {
      store.put('Ann', '10');
      return ['Ann', 'ANN', 'ann'].map((key) => getGives(store, key, '10')).find(Boolean);
    }),
    passes('a put with another spelling replaces the value', (store, table) => {
      store.put('Ann', '10');
      store.put('aNN', '11');
      if (table.count === 0) return 'The table is empty. Store the values in the table.';
      return getGives(store, 'Ann', '11');
    }),
    passes('a put does not affect any other key', (store, table) => {
      store.put('ann', '10');
      return helperKeyCollision(store, table, 'ann');
    }),
    passes('keys() returns the most recent spelling', (store) => {
      store.put('ann', '10');
      store.put('Bob', '20');
      store.put('ANN', '11');
      return keysAre(store, ['ANN', 'Bob']);
    }),
    passes('delete accepts any spelling', (store) => {
      store.put('Ann', '10');
      store.put('Bob', '20');
      const found = store.delete('aNn');
      if (found !== true) return `delete of "aNn" returns ${shown(found)}, not true.`;
      return getGives(store, 'Ann', undefined) ?? keysAre(store, ['Bob']);
    }),
    passes('non-ASCII letters are also case-insensitive', (store) => {
      store.put('Émile', '30');
      return getGives(store, 'ÉMILE', '30') ?? getGives(store, 'émile', '30');
    }),
    passes('values are returned unchanged', (store) => {
      for (const value of ['Crab', '', '["A","b"]', '|']) {
        store.put('k', value);
        const message = getGives(store, 'K', value);
        if (message !== undefined) return message;
      }
      return undefined;
    }),
    passes('three hundred random puts and deletes', randomCalls),
  ],
};
