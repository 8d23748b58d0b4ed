// Test cases for the exercise of scanning an unordered hash table by key prefix.

import type { Answer, Case, Harness } from '../../../../tools/runner/harness.ts';
import { listOf, shown } from '../../../../tools/runner/shown.ts';
import { TextTable } from './text-table.ts';

type Pair = readonly [key: string, value: string];

const ORDERS: readonly Pair[] = [
  ['order/2', 'crab'],
  ['user/ann', '10'],
  ['order/10', 'prawn'],
  ['user/bob', '20'],
  ['order (old)', 'whelk'],
  ['order', 'all of them'],
  ['user/cy', '30'],
  ['superuser/root', '40'],
  ['orders', 'another table'],
  ['Order/3', 'upper case'],
  ['order/1', 'squid'],
];
const MANY: readonly Pair[] = Array.from({ length: 500 }, (_, i) => [`k${i % 10}/${i}`, `${i}`]);
/** Every key of one or two characters, including punctuation and a non-ASCII letter. */
const SHORT_KEYS = [...'aZ.~é'].flatMap((first, _, all) => [
  first,
  ...all.map((second) => first + second),
]);

/** Returns the expected result: the matching pairs, sorted by key. */
function wantedOf(pairs: readonly Pair[], prefix: string): Pair[] {
  return pairs.filter(([key]) => key.startsWith(prefix)).toSorted(([a], [b]) => (a < b ? -1 : 1));
}

function scans(title: string, pairs: readonly Pair[], ...prefixes: readonly string[]): Case {
  const run = (scanPrefix: Answer) => {
    const table = new TextTable();
    for (const [key, value] of pairs) table.put(key, value);
    for (const prefix of prefixes) {
      const message = difference(scanPrefix(table, prefix), wantedOf(pairs, prefix), prefix);
      if (message !== undefined) return message;
      if (table.count !== pairs.length) return 'The scan modified the table.';
    }
    return undefined;
  };
  return { title, run };
}

function difference(result: unknown, wanted: readonly Pair[], prefix: string): string | undefined {
  const call = `scanPrefix(table, ${shown(prefix)})`;
  const given = listOf(result);
  if (given === undefined) return `${call} returns ${shown(result)}, which is not an array.`;
  if (shown(given) === shown(wanted)) return undefined;
  if (given.length !== wanted.length)
    return `${call} returns ${given.length} entries, not ${wanted.length}.`;
  const at = wanted.findIndex((pair, i) => shown(pair) !== shown(given[i]));
  return `${call} has ${shown(given[at])} at ${at}, where ${shown(wanted[at])} should be.`;
}

export const harness: Harness = {
  functionName: 'scanPrefix',
  cases: [
    scans('users, sorted', ORDERS, 'user/'),
    scans('orders: “order/10” is before “order/2”', ORDERS, 'order/'),
    scans('a prefix that is also a key', ORDERS, 'order'),
    scans('a prefix with no matches', ORDERS, 'users', 'zebra', 'user/annabel'),
    scans('the empty prefix: every key', ORDERS, ''),
    scans('five hundred keys', MANY, 'k3/', 'k7/1'),
    scans(
      'prefixes with punctuation and accents',
      SHORT_KEYS.map((key) => [key, '']),
      ...SHORT_KEYS,
    ),
    scans('an empty table', [], 'user/', ''),
  ],
};
