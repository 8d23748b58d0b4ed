// Test cases for step 12, transactions. ../judge/sessions.ts defines the allowed commit results.

import { cutEverywhere, cutInLast, holds, type Size, straight } from '../judge/cases.ts';
import { costsAtMost } from '../judge/costs.ts';
import type { Call, Run } from '../judge/lives.ts';
import { begin, commit, compact, get, on, put, remove, times } from '../judge/lives.ts';
import type { Check } from './check.ts';
import { deletes, flush, many, numbered, SORTED, scan } from './tables.ts';

/** Two transactions both read, then both write, then both commit. */
const together = (read: Call, one: Call, two: Call): Call[] => [
  ...[begin('t1'), begin('t2'), on('t1', read), on('t2', read), on('t1', one), on('t2', two)],
  ...[commit('t1'), commit('t2'), scan()],
];

const UNRELATED_READS = [on('t1', get('A')), on('t1', scan('A', 'B'))];

/** A transaction reads and writes, and other writes happen before it commits. */
const race = (read: Call, ...writes: Call[]): Call[] => [
  ...[begin('t1'), ...UNRELATED_READS, on('t1', read), ...UNRELATED_READS],
  ...[...writes, on('t1', put('Total', '0')), commit('t1')],
];

/** Each kind of read races with an insert or a delete before, inside and after its range. */
const RACES: readonly Run[] = [get('b'), scan('b'), scan('b', 'd')].flatMap((read) =>
  [...'abcde'].flatMap((key) => [
    straight(...race(read, put(key, '1'))),
    straight(put(key, '1'), ...race(read, remove(key))),
  ]),
);

const inside = (name: string, ...calls: Call[]) => calls.map((call) => on(name, call));
const committed = (calls: Call[]) => [begin('t'), ...inside('t', ...calls), commit('t')];
const write = (key: string) => put(key, '1');
const padded = (length: number) => 'k'.repeat(length);
const range = (key: string) => scan(key, `${key}!`);
/** Another client makes these calls while a transaction that has read "b" is open. */
const raced = (calls: Call[]) => straight(put('b', '0'), ...race(get('b'), ...calls));
/** A transaction makes these reads, and another client writes "b". */
const overtaken = (reads: Call[]) =>
  straight(begin('t'), ...inside('t', ...reads, write('Total')), write('b'), commit('t'));

/** Returns calls on unrelated keys, alone and with one on "b" first, in the middle and last. */
function among(count: number, ...kinds: ((key: string) => Call)[]): Call[][] {
  return kinds.flatMap((kind) => {
    const others = times(count, (n) => kind(`${n % 2 ? 'a' : 'c'}${n}`));
    return [others, ...[0, count >> 1, count - 1].map((at) => others.with(at, kind('b')))];
  });
}

/** All transactions are open at once, and the nth oldest updates the same key as the nth newest. */
function rivals(count: number): Call[] {
  const all = times(count, (n) => [`t${n}`, `${Math.min(n, count - 1 - n)}`] as const);
  const begins = all.flatMap(([name, key]) => [begin(name), on(name, get(key))]);
  return [...begins, ...all.flatMap(([name, key]) => [on(name, put(key, name)), commit(name)])];
}

const ON_DUTY = [put('ada', 'on duty'), put('bo', 'on duty')];
const ACCOUNTS = [put('ada', '100'), put('bo', '0')];
const TRANSFER = committed([get('ada'), put('ada', '60'), put('bo', '40')]);

export const TRANSACTION_SIZES: readonly Size[] = [
  ['reads in a transaction', 300, (n) => among(n, get, range).map(overtaken)],
  ['writes by other clients', 300, (n) => among(n, write, remove).map(raced)],
  ['writes in another commit', 300, (n) => among(n, write, remove).map(committed).map(raced)],
  ['open transactions', 300, (n) => [straight(...rivals(n))]],
  ['commits', 300, (n) => [straight(...times(n, () => TRANSFER).flat())]],
  ['flushes', 20, (n) => [raced([write('b'), ...times(n, () => [write('c'), flush]).flat()])]],
  ['characters in a key', 300, (n) => [straight(...race(get(padded(n)), write(padded(n))))]],
  ['keys in a scan', 300, (n) => [straight(...many(n), ...race(scan(), write(numbered(n - 1))))]],
  ['writes in a commit', 300, (n) => cutInLast(committed([...many(n), scan()]))],
];

export const transactions: readonly Check[] = [
  {
    since: 12,
    ...holds('a transaction applies its writes atomically when it commits', SORTED, () => [
      straight(
        ...[put('ada', '5'), begin('t'), on('t', put('ada', '6')), get('ada')],
        ...[on('t', get('ada')), on('t', put('bo', '1')), on('t', scan()), commit('t'), scan()],
      ),
      straight(put('ada', '5'), begin('t'), on('t', remove('ada')), on('t', scan()), commit('t')),
      straight(begin('t'), on('t', put('ada', '6')), on('t', remove('ada')), commit('t'), scan()),
      [
        { calls: [begin('t'), on('t', put('ada', '6')), flush], ending: { do: 'exit' } },
        { calls: [scan()] },
      ],
    ]),
  },
  {
    since: 12,
    ...holds('a transaction reads from a snapshot taken at begin', SORTED, () => [
      straight(
        ...[put('ada', '5'), put('bo', '1'), begin('t'), put('ada', '6'), on('t', get('ada'))],
        ...[remove('bo'), flush, compact, on('t', get('bo')), on('t', scan()), commit('t')],
      ),
    ]),
  },
  {
    since: 12,
    ...holds('a transaction aborts if data that it read has changed', SORTED, () => [
      // Lost update: both increment the same number.
      straight(put('ada', '5'), ...together(get('ada'), put('ada', '6'), put('ada', '7'))),
      // Both read a missing key, then both insert it.
      straight(...together(get('ada'), put('ada', '6'), put('ada', '7'))),
      // Write skew: each sees two people on duty, and takes a different one off.
      straight(...ON_DUTY, ...together(scan(), remove('ada'), remove('bo'))),
      straight(
        ...[put('ada', '1'), put('bo', '1'), begin('t1'), begin('t2'), on('t1', get('ada'))],
        ...[on('t2', get('bo')), on('t1', put('bo', '2')), on('t2', put('ada', '2'))],
        ...[commit('t1'), commit('t2')],
      ),
      // Phantom: a key is inserted into the scanned range.
      straight(...race(scan(), put('new', '1'))),
      // The key is overwritten before the transaction reads it, so the read returns the old value.
      ...[get('ada'), scan()].map((read) =>
        straight(
          ...[put('ada', '5'), begin('t1'), put('ada', '6'), on('t1', read)],
          ...[on('t1', put('ada', '7')), commit('t1')],
        ),
      ),
      // An unrelated transaction commits between the conflicting write and the commit.
      raced([write('b'), ...committed([write('cy')])]),
      // A flush and a compaction have since moved the conflicting write out of memory.
      raced([remove('b'), flush, compact]),
    ]),
  },
  {
    since: 12,
    ...holds('a transaction without conflicts commits', SORTED, () => [
      raced([write('cy')]),
      raced([flush, compact]),
    ]),
  },
  {
    since: 12,
    ...holds('a write conflicts only with the reads whose range contains it', SORTED, () => RACES),
  },
  {
    since: 12,
    ...holds('a power cut during a commit keeps all of its writes or none', SORTED, (program) =>
      cutEverywhere(program, SORTED, [...ACCOUNTS, ...TRANSFER], [flush, put('cy', '1')]),
    ),
  },
  {
    since: 12,
    ...costsAtMost(
      'a finished transaction holds no disk space',
      ...[
        [on('t', put('ada', '5'))],
        [], // a read-only transaction
        [put('ada', '6'), on('t', put('ada', '5'))], // an aborted transaction
      ].map((calls) => ({
        call: 'size' as const,
        before: [
          ...[...many(100), flush, begin('t'), on('t', get('ada')), ...calls, commit('t')],
          ...deletes(100),
          ...[flush, compact, compact, put('bo', '1'), flush, compact, compact, compact],
        ],
        bytesMax: 3_000,
        hint: 'close the transaction’s snapshot in commit, even if it aborts or has no writes',
      })),
    ),
  },
];
