import * as given from '../../../../src/chapters/memory/key-value-store/exercises/answers.ts';
import { harness as deleteHarness } from '../../../../src/chapters/memory/key-value-store/exercises/delete-harness.ts';
import { harness as expireHarness } from '../../../../src/chapters/memory/key-value-store/exercises/expire-harness.ts';
import { harness as foldHarness } from '../../../../src/chapters/memory/key-value-store/exercises/fold-case-harness.ts';
import { harness as prefixHarness } from '../../../../src/chapters/memory/key-value-store/exercises/prefix-scan-harness.ts';
import { answers, byCode } from './table.ts';

export const deletes = answers({
  id: 'key-value-store/delete',
  judge: byCode(deleteHarness),
  right: {
    'the solution': given.DELETE_SOLUTION,
    'TypeScript, exported': `
      interface Entry { readonly key: string; value: string; next: Entry | null }
      export default function remove(buckets: (Entry | null)[], bucket: number, key: string): boolean {
        for (let at = buckets[bucket]!, before: Entry | undefined; at; before = at, at = at.next!) {
          if (at.key !== key) continue;
          if (before) before.next = at.next;
          else buckets[bucket] = at.next;
          return true;
        }
        return false;
      }`,
    'an arrow without a name': `
      export default (buckets, bucket, key) => {
        const without = (entry) => entry && (entry.key === key ? entry.next : { ...entry, next: without(entry.next) });
        let found = false;
        for (let entry = buckets[bucket]; entry; entry = entry.next) found ||= entry.key === key;
        buckets[bucket] = without(buckets[bucket]);
        return found;
      };`,
    'a sentinel before the first': `
      const remove = (buckets, bucket, key) => {
        const head = { next: buckets[bucket] };
        let at = head;
        while (at.next && at.next.key !== key) at = at.next;
        const found = at.next !== null;
        if (found) at.next = at.next.next;
        buckets[bucket] = head.next;
        return found;
      };`,
  },
  wrong: {
    'what is there': [given.DELETE_START, /bucket 0 holds nothing\. It should hold bob, cy/],
    'it is async': [
      given.DELETE_SOLUTION.replace('function', 'async function'),
      'remove of "ann" returns a promise (leave out the async), not true.',
    ],
    'the rest of the chain is dropped': [
      given.DELETE_SOLUTION.replace('buckets[bucket] = entry.next', 'buckets[bucket] = null'),
      'After remove of "ann", bucket 0 holds nothing. It should hold bob, cy.',
    ],
    'a chain that leads back to itself': [
      given.DELETE_SOLUTION.replace('previous.next = entry.next', 'previous.next = previous'),
      'a chain with a cycle',
    ],
    'the key of the next moves up, without its value': [
      `function remove(buckets, bucket, key) {
        let before = null;
        for (let entry = buckets[bucket]; entry; before = entry, entry = entry.next) {
          if (entry.key !== key) continue;
          if (entry.next) { entry.key = entry.next.key; entry.next = entry.next.next; }
          else if (before) before.next = null;
          else buckets[bucket] = null;
          return true;
        }
        return false;
      }`,
      'bob has the value "ann!", which belongs to another key',
    ],
    'an empty bucket is not expected': [
      given.DELETE_SOLUTION.replace(
        'let previous = null;',
        'let previous = null; buckets[bucket].key;',
      ),
      'TypeError',
    ],
    'another name': ['function del() {}', 'Your code declares no function remove.'],
  },
});

const expire = (put: string, get: string) => `function createCache(table, now) {
  return { put(key, value, ttlMs) { ${put} }, get(key) { ${get} } };
}`;

/** Stores the value and its expiration time under the keys that two expressions return. */
const expireInTwo = (valueKey: string, endKey: string): string =>
  expire(
    `table.put(${valueKey}, value); table.put(${endKey}, String(now() + (ttlMs ?? Infinity)));`,
    `if (now() >= Number(table.get(${endKey}))) { table.delete(${valueKey}); table.delete(${endKey}); }
     return table.get(${valueKey});`,
  );

export const expires = answers({
  id: 'key-value-store/expire',
  judge: byCode(expireHarness),
  right: {
    'the solution': given.EXPIRE_SOLUTION,
    'a class with types': `
      type Kept = { value: string; endMs?: number };
      class Cache {
        private readonly table: any;
        private readonly now: () => number;
        constructor(table: any, now: () => number) { this.table = table; this.now = now; }
        put(key: string, value: string, ttlMs = Infinity): void {
          const kept: Kept = { value, endMs: ttlMs === Infinity ? undefined : this.now() + ttlMs };
          this.table.put(key, JSON.stringify(kept));
        }
        get(key: string): string | undefined {
          const text = this.table.get(key);
          if (!text) return undefined;
          const { value, endMs } = JSON.parse(text) as Kept;
          if (endMs === undefined || this.now() < endMs) return value;
          this.table.delete(key);
        }
      }
      const createCache = (table: any, now: () => number) => new Cache(table, now);`,
    'the time in front, up to the first separator': expire(
      `table.put(key, (ttlMs === undefined ? '' : now() + ttlMs) + '|' + value);`,
      `const kept = table.get(key);
       if (kept === undefined) return undefined;
       const at = kept.indexOf('|');
       const end = kept.slice(0, at);
       if (end === '' || now() < +end) return kept.slice(at + 1);
       table.delete(key);`,
    ),
    'the times in a map beside the table': `const ends = new Map();
      ${expire(
        'table.put(key, value); ends.set(key, now() + (ttlMs ?? Infinity));',
        'if (now() >= ends.get(key)) { table.delete(key); ends.delete(key); } return table.get(key);',
      )}`,
    'expired values are hidden, but not deleted': given.EXPIRE_SOLUTION.replace(
      'table.delete(key);',
      '',
    ),
    'two entries with different prefixes': expireInTwo('"v:" + key', '"t:" + key'),
  },
  wrong: {
    'what is there': [
      given.EXPIRE_START,
      '1000 ms later, get of "ann" returns "10", not undefined.',
    ],
    'one millisecond too long': [
      given.EXPIRE_SOLUTION.replace('now() < endMs', 'now() <= endMs'),
      '1000 ms later, get of "ann" returns "10"',
    ],
    'a time of 0 taken for none': [
      given.EXPIRE_SOLUTION.replace('ttlMs === undefined ? null', '!ttlMs ? null'),
      '0 ms later, get of "ann" returns "10", not undefined.',
    ],
    'a separator that a value may hold': [
      expire(
        `table.put(key, value + '|' + (ttlMs === undefined ? '' : now() + ttlMs));`,
        `const kept = table.get(key);
         if (kept === undefined) return undefined;
         const [value, end] = kept.split('|');
         if (end === '' || now() < Number(end)) return value;
         table.delete(key);`,
      ),
      'get of "key-5" returns',
    ],
    'the real clock': [
      given.EXPIRE_SOLUTION.replaceAll('now()', 'Date.now()'),
      '1000 ms later, get of "ann" returns "10"',
    ],
    'a missing key is not expected': [
      given.EXPIRE_SOLUTION.replace('if (kept === undefined) return undefined;', ''),
      'SyntaxError',
    ],
    'get is async': [
      given.EXPIRE_SOLUTION.replace('get(key)', 'async get(key)'),
      'returns a promise (leave out the async), not "10".',
    ],
    'a helper key with a suffix': [expireInTwo('key', 'key + ":ttl"'), 'the table key "ann:ttl"'],
    'a helper key with an unusual prefix': [
      expireInTwo('key', '"~~" + key'),
      'the table key "~~ann"',
    ],
    'a suffix after a shared prefix': [
      expireInTwo('"c/" + key', '"c/" + key + ":ttl"'),
      'get of "ann:ttl"',
    ],
    'the times in a plain object': [
      `const ends = {}; ${expire('table.put(key, value); ends[key] = now() + (ttlMs ?? Infinity);', 'if (now() >= ends[key]) table.delete(key); return table.get(key);')}`,
      'get of "__proto__"',
    ],
  },
});

/** Stores the value and the spelling under the lowercase key, each with its own prefix. */
const foldInTwo = (valuePrefix: string, spellingPrefix: string): string => `
  const valueKey = (key) => '${valuePrefix}' + key.toLowerCase();
  const spellingKey = (key) => '${spellingPrefix}' + key.toLowerCase();
  const createStore = (table) => ({
    put(key, value) { table.put(valueKey(key), value); table.put(spellingKey(key), key); },
    get: (key) => table.get(valueKey(key)),
    delete: (key) => table.delete(valueKey(key)) && table.delete(spellingKey(key)),
    keys: () => table.entries().filter(([key]) => key.startsWith('${spellingPrefix}')).map(([, key]) => key),
  });`;

export const folds = answers({
  id: 'key-value-store/fold-case',
  judge: byCode(foldHarness),
  right: {
    'the solution': given.FOLD_SOLUTION,
    'upper case, and keys as a generator': given.FOLD_SOLUTION.replace(
      'toLowerCase',
      'toUpperCase',
    ).replace(
      /keys\(\) \{[^}]*\}/,
      '*keys() { for (const [, kept] of table.entries()) yield JSON.parse(kept)[0]; }',
    ),
    'spellings in a map': `function createStore(table: any) {
      const spelled = new Map<string, string>();
      return {
        put(key: string, value: string) { spelled.set(key.toLowerCase(), key); table.put(key.toLowerCase(), value); },
        get: (key: string) => table.get(key.toLowerCase()),
        delete(key: string) { spelled.delete(key.toLowerCase()); return table.delete(key.toLowerCase()); },
        keys: () => spelled.values(),
      };
    }`,
    'two entries with different prefixes': foldInTwo('v:', 's:'),
    'an uppercase prefix, which no folded key has': foldInTwo('', 'S'),
  },
  wrong: {
    'what is there': [given.FOLD_START, 'get of "ANN" returns undefined, not "10".'],
    'the spelling is lost': [
      given.FOLD_SOLUTION.replace('[key, value]', '[fold(key), value]'),
      'keys() returns ["ann","bob"], not ["ANN","Bob"].',
    ],
    'A to Z alone': [
      given.FOLD_SOLUTION.replace(
        'key.toLowerCase()',
        'key.replace(/[A-Z]/g, (letter) => letter.toLowerCase())',
      ),
      'get of "émile" returns undefined',
    ],
    'the value is folded, too': [
      given.FOLD_SOLUTION.replace(
        'JSON.stringify([key, value])',
        'JSON.stringify([key, fold(value)])',
      ),
      'returns "crab", not "Crab".',
    ],
    'the first spelling wins': [
      given.FOLD_SOLUTION.replace(
        'JSON.stringify([key, value])',
        'JSON.stringify([table.get(fold(key)) ? JSON.parse(table.get(fold(key)))[0] : key, value])',
      ),
      'not ["ANN","Bob"].',
    ],
    'delete returns true for a missing key': [
      given.FOLD_SOLUTION.replace(
        'return table.delete(fold(key));',
        'table.delete(fold(key)); return true;',
      ),
      'returns true, not false.',
    ],
    'delete says nothing': [
      given.FOLD_SOLUTION.replace('return table.delete', 'table.delete'),
      'delete of "aNn" returns undefined, not true.',
    ],
    'a helper key that a caller can use': [foldInTwo('', 's:'), 'the table key "s:ann"'],
  },
});

const scan = (sort: string) => `const scanPrefix = (table, prefix) =>
  table.entries().filter(([key]) => key.startsWith(prefix))${sort};`;

export const scansPrefix = answers({
  id: 'key-value-store/prefix-scan',
  judge: byCode(prefixHarness),
  right: {
    'the solution': given.PREFIX_SOLUTION,
    'a loop, types and a comparison with three ends': `
      type Pair = [key: string, value: string];
      function scanPrefix(table: { entries(): Pair[] }, prefix: string): Pair[] {
        const found: Pair[] = [];
        for (const pair of table.entries()) if (pair[0].indexOf(prefix) === 0) found.push(pair);
        return found.sort((a, b) => (a[0] > b[0] ? 1 : a[0] < b[0] ? -1 : 0));
      }`,
    'keys sorted alone, as a map': `function scanPrefix(table, prefix) {
      const all = new Map(table.entries());
      const keys = [...all.keys()].filter((key) => key.slice(0, prefix.length) === prefix).sort();
      return new Map(keys.map((key) => [key, all.get(key)]));
    }`,
  },
  wrong: {
    'what is there': [given.PREFIX_START, 'returns 11 entries, not 3.'],
    'whole pairs sorted as text, comma included': [
      scan('.sort()'),
      'has ["order (old)","whelk"] at 0, where ["order","all of them"] should be.',
    ],
    unsorted: [scan(''), 'should be.'],
    'sorted by number': [
      scan('.sort(([a], [b]) => a.localeCompare(b, undefined, { numeric: true }))'),
      'has ["order/2","crab"] at 1, where ["order/10","prawn"] should be.',
    ],
    'sorted as a dictionary does': [scan('.sort(([a], [b]) => a.localeCompare(b))'), 'should be.'],
    'the prefix anywhere': [
      given.PREFIX_SOLUTION.replace('startsWith', 'includes'),
      'returns 4 entries, not 3.',
    ],
    'the prefix as a regular expression': [
      given.PREFIX_SOLUTION.replace('key.startsWith(prefix)', 'new RegExp("^" + prefix).test(key)'),
      'entries, not',
    ],
    'a range that ends at the last ASCII character': [
      given.PREFIX_SOLUTION.replace(
        'key.startsWith(prefix)',
        'key >= prefix && key < prefix + "~"',
      ),
      'entries, not',
    ],
    'keys alone': [
      given.PREFIX_SOLUTION.replace(';\n}', '.map(([key]) => key);\n}'),
      'where ["user/ann","10"] should be.',
    ],
  },
});
