// Numbers and link targets for the key-value store page, computed by running the hash table.

import { HashTable, utf8 } from '../../../kit/engine.ts';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { grouped } from '../../../kit/ui/format.ts';
import { hashTable } from './scenario.ts';
import type { HashFigureEvent } from './world.ts';

const { entries } = run(hashTable, scriptOf(hashTable));

/** Returns the cursor just after the first matching event. */
function after(is: (event: HashFigureEvent) => boolean): number {
  return entries.findIndex(({ event }) => is(event)) + 1;
}

/** Cursor positions in the script that the page links to. */
export const MOMENTS = {
  collision: after((event) => event.type === 'hash.probe' && !event.found),
  growth: after(({ type }) => type === 'hash.grow'),
  replaced: after((event) => event.type === 'hash.put' && !event.isNew),
  deleted: after(({ type }) => type === 'hash.delete'),
  reloaded: after(({ type }) => type === 'page.reload'),
  nothingThere: entries.length,
} as const;

/** A hash table with operation counters. */
class CountingTable {
  probes = 0;
  moves = 0;
  movesMax = 0;
  longest = 0;
  readonly table: HashTable;
  #movesOfGrowth = 0;

  constructor() {
    this.table = new HashTable({
      trace: (event) => {
        if (event.type === 'hash.probe') this.probes++;
        if (event.type === 'hash.grow') this.#movesOfGrowth = 0;
        if (event.type === 'hash.move') {
          this.moves++;
          this.movesMax = Math.max(this.movesMax, ++this.#movesOfGrowth);
        }
        if (event.type === 'hash.visit') this.longest = Math.max(this.longest, event.entries);
      },
    });
  }

  fill(keys: readonly Uint8Array[]): void {
    for (const key of keys) this.table.put(key, key);
  }

  /** Looks up all `keys` and returns the mean number of probes per lookup. */
  probesOfGets(keys: readonly Uint8Array[]): number {
    this.probes = 0;
    for (const key of keys) this.table.get(key);
    return this.probes / keys.length;
  }
}

const users = (count: number) => Array.from({ length: count }, (_, i) => utf8(`user-${i}`));

function costsOf(count: number) {
  const keys = users(count);
  const counted = new CountingTable();
  counted.fill(keys);
  const probes = counted.probesOfGets(keys);
  for (const _ of counted.table.entries());
  return {
    entries: grouped(count),
    buckets: grouped(counted.table.bucketCount),
    probes: probes.toFixed(2),
    longest: counted.longest,
    movesPerPut: (counted.moves / count).toFixed(2),
    movesMax: grouped(counted.movesMax),
  };
}

/** The cost of lookups and resizing, with one row per table size. */
export const COSTS = recorded('key-value-store/costs', () => [10, 1_000, 100_000].map(costsOf));

/** The cost of a hash-flooding attack: 1,000 keys chosen to collide in one bucket. */
export const FLOOD = recorded('key-value-store/flood', () => {
  const probe = new HashTable({ buckets: 1024 });
  const keys: Uint8Array[] = [];
  for (let i = 0; keys.length < 1000; i++) {
    const key = utf8(`user-${i}`);
    if (probe.bucketOf(key) === 0) keys.push(key);
  }
  const chosen = new CountingTable();
  chosen.fill(keys);
  const any = new CountingTable();
  any.fill(users(1000));
  return {
    keys: grouped(keys.length),
    probes: grouped(chosen.probesOfGets(keys)),
    probesOfAny: any.probesOfGets(users(1000)).toFixed(1),
  };
});
