// Test cases for steps 5 to 8: a sorted memtable and immutable table files.

import { cutEverywhere, holds, restarted, straight } from '../judge/cases.ts';
import { costsAtMost } from '../judge/costs.ts';
import { type Call, get, put, remove } from '../judge/lives.ts';
import type { Rules } from '../judge/play.ts';
import { damaged } from '../judge/rot.ts';
import type { Check } from './check.ts';
import { CLOSE } from './one-file.ts';

export const SORTED: Rules = { promise: 'synced', scans: true };
export const flush: Call = { do: 'flush' };
const scan = (from?: string, to?: string): Call => ({
  do: 'scan',
  ...(from !== undefined && { from }),
  ...(to !== undefined && { to }),
});

/** Deliberately not in key order. */
const NAMES = [put('cy', '3'), put('ada', '5'), put('di', '1'), put('bo', '2'), put('ada', '7')];
const numbered = (number: number) => `user-${String(number).padStart(5, '0')}`;
/** Returns puts for `count` keys, each with a 40-character value. */
export const many = (count: number, salt = ''): Call[] =>
  Array.from({ length: count }, (_, n) =>
    put(numbered((n * 7919) % count), `${salt}${n}`.padEnd(40, '.')),
  );

export const tables: readonly Check[] = [
  {
    since: 5,
    ...holds('scan returns the entries in the order of their keys', SORTED, () => [
      straight(scan()),
      straight(...NAMES, scan()),
      straight(put('b', '1'), put('a', '2'), put('B', '3'), put('10', '4'), put('9', '5'), scan()),
      straight(put('ada bo', '1'), put('ada', '2'), scan()),
      restarted(...NAMES),
    ]),
  },
  {
    since: 5,
    ...holds('scan(from, to) begins with from and ends before to', SORTED, () => [
      straight(...NAMES, scan('bo'), scan('bo', 'di'), scan('b', 'd'), scan('x'), scan('d', 'b')),
    ]),
  },
  {
    since: 5,
    until: 5,
    ...costsAtMost('get reads no file', {
      call: get(numbered(7)),
      before: many(100),
      bytesMax: 0,
      hint: 'keep the newest values in memory',
    }),
  },
  {
    since: 6,
    ...holds('flush changes nothing that can be read', SORTED, () => [
      straight(flush, put('ada', '5'), flush, get('ada'), scan()),
      restarted(...NAMES, flush, put('bo', '4'), flush, flush, put('ada', '9')),
      restarted(...Array.from({ length: 12 }, (_, n) => [put('ada', String(n)), flush]).flat()),
    ]),
  },
  {
    since: 6,
    ...damaged('a damaged byte in a sorted file never becomes a wrong value', [...CLOSE, flush]),
  },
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
    ...costsAtMost('after a flush, the files take what is in the store', {
      call: 'size',
      before: [...Array.from({ length: 300 }, (_, n) => put('ada', String(n))), flush],
      bytesMax: 1_000,
      hint: 'the old log can go once the sorted file is durable',
    }),
  },
  {
    since: 6,
    until: 6,
    ...costsAtMost('after a flush, opening reads little', {
      call: 'open',
      before: [...many(500), flush],
      bytesMax: 1_000,
      hint: 'read a sorted file when a key is looked up, not before',
    }),
  },
  {
    since: 7,
    ...costsAtMost(
      'get reads a small part of a large table',
      ...[0, 7, 1_499, 1_500].map((n) => ({
        call: get(numbered(n)),
        warm: get(numbered(700)),
        before: [...many(1_500), flush],
        bytesMax: 10_000,
        hint: 'an index says which part of the table to read',
      })),
    ),
  },
  {
    since: 7,
    // A dense index is allowed, even if it is read on open.
    ...costsAtMost('opening reads an index at most', {
      call: 'open',
      before: [...many(500, 'x'.repeat(100)), flush],
      bytesMax: 30_000,
      hint: 'keep the index in a file, so that it does not have to be made again from the table',
    }),
  },
  {
    since: 7,
    ...holds('every key of a large table is found, and no other', SORTED, () => [
      straight(
        ...[...many(300), flush, get('a'), get(`${numbered(7)}!`), get('zoe')],
        ...[scan(numbered(40), numbered(60)), scan('a', 'b'), scan(`${numbered(298)}!`)],
      ),
    ]),
  },
  {
    since: 8,
    ...holds('what was deleted is gone, in whichever file it is', SORTED, () => [
      straight(remove('ada'), put('ada', '5'), remove('ada'), get('ada'), scan()),
      restarted(put('ada', '5'), put('bo', '2'), flush, remove('ada'), flush, remove('bo')),
      restarted(put('ada', '5'), flush, remove('ada'), flush, put('ada', '7'), flush, flush),
    ]),
  },
  {
    since: 8,
    ...holds('a power cut brings nothing back that was deleted', SORTED, (program) =>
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
    ...costsAtMost('a flush writes only what is new', {
      call: flush,
      writes: true,
      before: [...many(1_000), flush, put('ada', '5'), remove(numbered(3))],
      bytesMax: 5_000,
      hint: 'leave the older tables as they are, and write a new one beside them',
    }),
  },
  {
    since: 8,
    ...costsAtMost('a scan of a few keys reads little of many tables', {
      call: scan(numbered(500), numbered(510)),
      warm: scan(numbered(0), numbered(1)), // loads every table's index
      before: ['a', 'b', 'c'].flatMap((salt) => [...many(1_000, salt), flush]),
      bytesMax: 40_000,
      hint: 'of each table, read only the part between from and to',
    }),
  },
];
