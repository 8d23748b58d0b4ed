// Test cases for the exercise of deleting from a hash chain. The chains are copied from the
// engine's hash table, and the reader's result is compared with that of the engine's own delete.

import { HashTable, Random, text, utf8 } from '../../../../kit/engine.ts';
import type { Answer, Case, Harness } from '../../../../tools/runner/harness.ts';
import { shown } from '../../../../tools/runner/shown.ts';

interface Entry {
  readonly key: string;
  readonly value: string;
  next: Entry | null;
}
type Chains = (Entry | null)[];

const valueFor = (key: string) => `${key}!`;

/** Builds a table of these keys. With one bucket, all keys share a chain. */
function tableOf(keys: readonly string[], buckets: number): HashTable {
  const table = new HashTable({ buckets, loadMax: keys.length });
  for (const key of keys) table.put(utf8(key), utf8(valueFor(key)));
  return table;
}

/** Copies the table's chains into plain objects. */
function chainsOf(table: HashTable): Chains {
  const chains: Chains = Array.from({ length: table.bucketCount }, () => null);
  for (const { key, value } of [...table.entries()].reverse()) {
    const bucket = table.bucketOf(key);
    chains[bucket] = { key: text(key), value: text(value), next: chains[bucket] ?? null };
  }
  return chains;
}

/** Describes a chain by listing its keys in order, or by noting that it is empty or cyclic. */
function keysOf(first: unknown, lengthMax: number): string {
  const keys: string[] = [];
  for (let entry = first as Entry | null | undefined; entry; entry = entry.next) {
    if (keys.length > lengthMax) return 'a chain with a cycle';
    keys.push(entry.key);
  }
  return keys.length === 0 ? 'nothing' : keys.join(', ');
}

/** Builds a case that deletes each of `wanted` with both the reader's function and the engine. */
function deletes(
  title: string,
  keys: readonly string[],
  buckets: number,
  wanted: readonly string[],
): Case {
  const run = (remove: Answer) => {
    const table = tableOf(keys, buckets);
    const chains = chainsOf(table);
    for (const key of wanted) {
      const bucket = table.bucketOf(utf8(key));
      const given = remove(chains, bucket, key);
      const right = table.delete(utf8(key));
      if (given !== right) return `remove of ${shown(key)} returns ${shown(given)}, not ${right}.`;
      const message = difference(chains, chainsOf(table), key, keys.length);
      if (message !== undefined) return message;
    }
    return undefined;
  };
  return { title, run };
}

function difference(
  chains: Chains,
  right: Chains,
  key: string,
  lengthMax: number,
): string | undefined {
  const after = `After remove of ${shown(key)}`;
  for (const [bucket, first] of right.entries()) {
    const found = keysOf(chains[bucket], lengthMax);
    const wanted = keysOf(first, lengthMax);
    if (found !== wanted)
      return `${after}, bucket ${bucket} holds ${found}. It should hold ${wanted}.`;
    for (let entry = chains[bucket]; entry; entry = entry.next)
      if (entry.value !== valueFor(entry.key))
        return `${after}, ${entry.key} has the value ${shown(entry.value)}, which belongs to another key.`;
  }
  return undefined;
}

const CHAIN = ['ann', 'bob', 'cy'];
const MANY = Array.from({ length: 200 }, (_, i) => `user-${i}`);

export const harness: Harness = {
  functionName: 'remove',
  cases: [
    deletes('a key that is alone in its bucket', ['ann'], 4, ['ann']),
    deletes('the first of three in a chain', CHAIN, 1, ['ann']),
    deletes('the middle of the chain', CHAIN, 1, ['bob']),
    deletes('the end of the chain', CHAIN, 1, ['cy']),
    deletes('a missing key', CHAIN, 1, ['dee', 'an', 'anna']),
    deletes('a missing key whose bucket is empty', ['ann'], 4, ['ann', 'ann']),
    deletes('the same key twice', CHAIN, 1, ['bob', 'bob']),
    deletes(
      'two hundred keys, each twice, in random order',
      MANY,
      64,
      shuffled([...MANY, ...MANY]),
    ),
  ],
};

function shuffled(keys: readonly string[]): string[] {
  const random = new Random(1);
  const left = [...keys];
  return keys.map(() => left.splice(random.below(left.length), 1)[0] as string);
}
