// Test cases for the expiring cache exercise. The reader's cache stores its entries in the engine's
// hash table and reads a clock that the cases control.

import { Random } from '../../../../kit/engine.ts';
import type { Answer, Case, Harness } from '../../../../tools/runner/harness.ts';
import { shown } from '../../../../tools/runner/shown.ts';
import { helperKeyCollision } from './helper-keys.ts';
import { TextTable } from './text-table.ts';

interface Cache {
  put(key: string, value: string, ttlMs?: number): unknown;
  get(key: string): unknown;
}

/** The test fixture: the reader's cache, its underlying table and a fake clock. */
class Setup {
  readonly table = new TextTable();
  readonly cache: Cache;
  nowMs = 1_000_000;

  constructor(createCache: Answer) {
    this.cache = createCache(this.table, () => this.nowMs) as Cache;
  }

  /** Advances the clock by `ms` and reads `key`. Describes the failure if it is not `wanted`. */
  after(ms: number, key: string, wanted: string | undefined): string | undefined {
    this.nowMs += ms;
    const found = this.cache.get(key);
    if (found === wanted) return undefined;
    return `${ms} ms later, get of ${shown(key)} returns ${shown(found)}, not ${shown(wanted)}.`;
  }
}

const A_YEAR_MS = 31_557_600_000;
const KEYS = ['ann', 'Ann', '', '__proto__'];
const TEXTS = ['10', '', 'null', '1,2', '{"a":1}', 'a|b:c', '"', '1000500'];

function passes(title: string, run: (setup: Setup) => string | undefined): Case {
  return { title, run: (createCache) => run(new Setup(createCache)) };
}

/** Compares the cache with a model. The TTLs are short, so many gets land exactly on a deadline. */
function randomCalls(setup: Setup): string | undefined {
  const random = new Random(1);
  const model = new Map<string, { value: string; ttlMs: number | undefined; putMs: number }>();
  for (let call = 0; call < 500; call++) {
    setup.nowMs += random.below(2);
    const key = random.pick(KEYS);
    if (random.chance(1, 3)) {
      const value = TEXTS[random.below(TEXTS.length)] as string;
      const ttlMs = random.chance(1, 5) ? undefined : random.below(6);
      setup.cache.put(key, value, ttlMs);
      model.set(key, { value, ttlMs, putMs: setup.nowMs });
    }
    const put = model.get(key);
    const ageMs = setup.nowMs - (put?.putMs ?? 0);
    const wanted = ageMs < (put?.ttlMs ?? Number.POSITIVE_INFINITY) ? put?.value : undefined;
    const found = setup.cache.get(key);
    if (found === wanted) continue;
    const when = put ? `${ageMs} ms after a put with a TTL of ${put.ttlMs}` : 'Before any put';
    return `${when}, get of ${shown(key)} returns ${shown(found)}, not ${shown(wanted)}.`;
  }
  return undefined;
}

export const harness: Harness = {
  functionName: 'createCache',
  cases: [
    passes('a value without a TTL never expires', (setup) => {
      setup.cache.put('ann', '10');
      return setup.after(A_YEAR_MS, 'ann', '10');
    }),
    passes('a value is readable until it expires', (setup) => {
      setup.cache.put('ann', '10', 1000);
      return setup.after(0, 'ann', '10') ?? setup.after(999, 'ann', '10');
    }),
    passes('an expired value is not returned', (setup) => {
      setup.cache.put('ann', '10', 1000);
      setup.cache.put('bob', '20', 5000);
      return setup.after(1000, 'ann', undefined) ?? setup.after(0, 'bob', '20');
    }),
    passes('a TTL of 0 expires immediately', (setup) => {
      setup.cache.put('ann', '10', 0);
      return setup.after(0, 'ann', undefined);
    }),
    passes('putting a key again resets its TTL', (setup) => {
      setup.cache.put('ann', '10', 1000);
      setup.nowMs += 900;
      setup.cache.put('ann', '11', 1000);
      return setup.after(900, 'ann', '11') ?? setup.after(100, 'ann', undefined);
    }),
    passes('a put without a TTL clears the old TTL', (setup) => {
      setup.cache.put('ann', '10', 1000);
      setup.cache.put('ann', '11');
      return setup.after(A_YEAR_MS, 'ann', '11');
    }),
    passes('any string is returned unchanged', (setup) => {
      for (const [i, text] of TEXTS.entries()) setup.cache.put(`key-${i}`, text, 1000);
      return TEXTS.map((text, i) => setup.after(0, `key-${i}`, text)).find(Boolean);
    }),
    passes('a put does not affect any other key', ({ cache, table }) => {
      cache.put('ann', '10', 1000);
      return helperKeyCollision(cache, table, 'ann');
    }),
    passes('a key that was never put is not found', (setup) => setup.after(0, 'ann', undefined)),
    passes('five hundred random puts and gets', randomCalls),
  ],
};
