// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';

const path = 'engine/teaching/hash/hash-table.ts';
const at = (method: string, line: string) => ({ path, symbol: `HashTable.${method}`, line });

const keyIn = (name: string) => plain(name, `${name}.length > 0 ? ${name} : '""'`);
const KEY = keyIn('key');
const HASH = plain('hash', "'…' + (hash & 255).toString(2).padStart(8, '0')");
/** The drawing labels the buckets in binary. */
const bucket = (name: string) =>
  plain(name, `${name}.toString(2).padStart(Math.log2(this.#buckets.length), '0')`);
const CHECKED = labeled(
  'entries checked',
  'lengthOf(this.#buckets[bucket]) - lengthOf(link?.next)',
);
const SIZE = [labeled('entries', 'this.#count'), labeled('buckets', 'this.#buckets.length')];

export default {
  'hash.pick': { ...at('#find', 'const bucket ='), values: [KEY, HASH, bucket('bucket')] },
  'hash.probe': { ...at('#find', 'const found ='), values: [KEY, keyIn('link.key'), 'found'] },
  'hash.get': { ...at('get', 'const value ='), values: [KEY, 'value', CHECKED] },
  'hash.put': [
    { for: { isNew: true }, ...at('#set', 'const added ='), values: [KEY, bucket('bucket')] },
    { ...at('#set', 'link.value = value'), values: [KEY, 'link.value', 'value'] },
  ],
  'hash.delete': {
    ...at('delete', 'if (link !== undefined)'),
    values: [KEY, bucket('bucket')],
    note: 'If the search found an entry, this block unlinks it from its chain.',
  },
  'hash.grow': { ...at('put', 'if (isNew &&'), values: [...SIZE, 'this.#loadMax'] },
  'hash.move': {
    ...at('#split', 'const to ='),
    values: [KEY, labeled('half (the new bit)', 'half'), bucket('to')],
  },
  'client.list': { ...at('entries', 'for (let bucket'), values: SIZE },
  'client.call': 'No code runs. The program restarts before the table receives the call.',
  'page.reload': 'No code runs. The program exits, and the operating system frees its memory.',
} satisfies Breakpoints;
