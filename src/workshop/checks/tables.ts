// Test cases for steps 5 to 8: a sorted memtable and immutable table files.

import { cutEverywhere, holds, restarted, straight } from '../judge/cases.ts';
import { costsAtMost } from '../judge/costs.ts';
import type { Rules } from '../judge/execute-run.ts';
import { type Call, get, put, remove, times } from '../judge/lives.ts';
import { damaged } from '../judge/rot.ts';
import type { Check } from './check.ts';
import { ANY_TEXT, CLOSE, SPREAD } from './one-file.ts';

export const SORTED: Rules = { promise: 'synced', scans: true };
export const flush: Call = { do: 'flush' };
export const scan = (from?: string, to?: string): Call => ({
  do: 'scan',
  ...(from !== undefined && { from }),
  ...(to !== undefined && { to }),
});

/** Deliberately not in key order. */
const NAMES = [put('cy', '3'), put('ada', '5'), put('di', '1'), put('bo', '2'), put('ada', '7')];
export const numbered = (number: number) => `user-${String(number).padStart(5, '0')}`;
/** Returns puts for `count` keys, each with a 40-character value. */
export const many = (count: number, salt = ''): Call[] =>
  times(count, (n) => put(numbered((n * 7919) % count), `${salt}${n}`.padEnd(40, '.')));
export const deletes = (count: number): Call[] => times(count, (n) => remove(numbered(n)));

const LARGE = [...many(1_500), flush];
const LONG_VALUES = [...many(300, 'x'.repeat(200)), flush, put('ada', '5'), flush];
const OVERWRITES = times(150, (n) => put('ada', `${n}`.padEnd(200, '.')));
const LOOKUP = {
  // Loads the index of every large table, even if a filter rules the table out for most keys.
  warm: times(14, (n) => get(numbered(100 * n + 101))),
  bytesMax: 10_000,
  hint: 'use an index to find the part of the table to read',
};

export const tables: readonly Check[] = [
  {
    since: 5,
    ...holds('scan returns the entries in key order', SORTED, () => [
      straight(scan()),
      straight(...NAMES, scan()),
      straight(put('b', '1'), put('a', '2'), put('B', '3'), put('10', '4'), put('9', '5'), scan()),
      straight(put('ada bo', '1'), put('ada', '2'), scan()),
      restarted(...NAMES),
    ]),
  },
  {
    since: 5,
    ...holds('scan(from, to) includes from and excludes to', SORTED, () => [
      straight(...NAMES, scan('bo'), scan('bo', 'di'), scan('b', 'd'), scan('x')),
    ]),
  },
  {
    since: 5,
    until: 5,
    ...costsAtMost('get does not read from disk', {
      call: get('ada'),
      before: NAMES, // too few to fill the memtable of a store that flushes automatically
      bytesMax: 0,
      hint: 'keep the newest values in memory',
    }),
  },
  {
    since: 6,
    ...holds('flush does not change the results of reads', SORTED, () => [
      straight(flush, put('ada', '5'), flush, get('ada'), scan()),
      restarted(...NAMES, flush, put('bo', '4'), flush, flush, put('ada', '9')),
      straight(...ANY_TEXT, flush),
    ]),
  },
  {
    since: 6,
    ...damaged('a corrupt byte in a table never produces a wrong value', [...CLOSE, flush]),
  },
  { since: 6, ...damaged('large corrupt tables give no wrong values', [...SPREAD, flush], 3_001) },
  {
    since: 6,
    ...holds('a power cut during a flush loses nothing', SORTED, (program) =>
      cutEverywhere(
        program,
        SORTED,
        [put('ada', '5'), put('bo', '2'), flush, put('ada', '7'), flush],
        [put('ada', '8'), flush],
      ),
    ),
  },
  {
    since: 6,
    ...costsAtMost('a flush reclaims the space of overwritten values', {
      call: 'size',
      before: OVERWRITES,
      warm: [...OVERWRITES, flush],
      bytesMax: 20_000, // a store that flushes automatically keeps one value in each table
      hint: 'delete all old logs once the table is durable',
    }),
  },
  {
    since: 6,
    until: 6,
    ...costsAtMost('after a flush, open reads little data', {
      call: 'open',
      before: [...many(500), flush],
      bytesMax: 4_000,
      hint: 'do not read a table until a lookup needs it',
    }),
  },
  {
    since: 7,
    ...costsAtMost(
      'get reads a small part of a large table',
      ...[0, 7, 1_499, 1_500].map((n) => ({ ...LOOKUP, call: get(numbered(n)), before: LARGE })),
      // If the store flushes automatically, only long values make its tables large.
      { ...LOOKUP, call: get(numbered(7)), before: LONG_VALUES, fractionMax: 0.9 },
    ),
  },
  {
    since: 7,
    // A dense index is allowed, even if it is read on open.
    ...costsAtMost('open reads no more than the index', {
      call: 'open',
      before: [...many(500, 'x'.repeat(100)), flush],
      bytesMax: 30_000,
      hint: 'store the index in a file instead of rebuilding it from the table',
    }),
  },
  {
    since: 7,
    ...holds('reads of a large table find exactly the keys that it contains', SORTED, () => [
      straight(
        ...[...many(300), flush, get('a'), get(`${numbered(7)}!`), get('zoe')],
        ...[scan(numbered(40), numbered(60)), scan('a', 'b'), scan(`${numbered(298)}!`)],
      ),
      // For common block sizes, the last block is exactly full or has a single entry.
      ...[128, 129].map((count) => straight(...many(count), flush)),
    ]),
  },
  {
    since: 8,
    ...holds('a delete hides the key in every file', SORTED, () => [
      straight(remove('ada'), put('ada', '5'), remove('ada'), get('ada'), scan()),
      restarted(put('ada', '5'), put('bo', '2'), flush, remove('ada'), flush, remove('bo')),
      restarted(put('ada', '5'), flush, remove('ada'), flush, put('ada', '7'), flush, flush),
    ]),
  },
  {
    since: 8,
    ...holds('a deleted key does not reappear after a power cut', SORTED, (program) =>
      cutEverywhere(
        program,
        SORTED,
        [put('ada', '5'), put('bo', '2'), flush, remove('ada'), flush, remove('bo')],
        [flush, put('cy', '1')],
      ),
    ),
  },
  {
    since: 8,
    ...costsAtMost('a flush writes only the new entries', {
      call: flush,
      writes: true,
      before: [...many(1_000), flush],
      warm: [put('ada', '5'), remove(numbered(3))],
      bytesMax: 20_000,
      hint: 'leave the older tables as they are, and write an additional one',
    }),
  },
  {
    since: 8,
    ...costsAtMost('a short scan reads a small part of each table', {
      call: scan(numbered(500), numbered(510)),
      warm: scan(numbered(200), numbered(300)), // loads every table's index
      before: ['a', 'b', 'c'].flatMap((salt) => [...many(1_000, salt), flush]),
      bytesMax: 20_000,
      hint: 'read only the part of each table between from and to',
    }),
  },
];
