// Test cases for step 12, transactions. ../judge/sessions.ts defines the allowed commit results.

import { cutEverywhere, holds, straight } from '../judge/cases.ts';
import { costsAtMost } from '../judge/costs.ts';
import {
  begin,
  type Call,
  commit,
  compact,
  get,
  on,
  put,
  type Run,
  remove,
} from '../judge/lives.ts';
import type { Check } from './check.ts';
import { flush, many, SORTED } from './tables.ts';

const scan = { do: 'scan' } as const;

/** Two transactions both read, then both write, then both commit. */
const together = (read: Call, one: Call, two: Call): Call[] => [
  ...[begin('t1'), begin('t2'), on('t1', read), on('t2', read), on('t1', one), on('t2', two)],
  ...[commit('t1'), commit('t2'), scan],
];

const UNRELATED_READS = [on('t1', get('A')), on('t1', { ...scan, from: 'A', to: 'B' })];

/** A transaction reads and writes, and another write happens before it commits. */
const race = (read: Call, write: Call): Call[] => [
  ...[begin('t1'), ...UNRELATED_READS, on('t1', read), ...UNRELATED_READS],
  ...[write, on('t1', put('Total', '0')), commit('t1')],
];

/** Each kind of read races with an insert or a delete before, inside and after its range. */
const RACES: readonly Run[] = [
  get('b'),
  { ...scan, from: 'b' },
  { ...scan, from: 'b', to: 'd' },
].flatMap((read) =>
  [...'abcde'].flatMap((key) => [
    straight(...race(read, put(key, '1'))),
    straight(put(key, '1'), ...race(read, remove(key))),
  ]),
);

export const transactions: readonly Check[] = [
  {
    since: 12,
    ...holds('a transaction applies its writes atomically when it commits', SORTED, () => [
      straight(
        ...[put('ada', '5'), begin('t'), on('t', put('ada', '6')), get('ada')],
        ...[on('t', get('ada')), on('t', put('bo', '1')), on('t', scan), commit('t'), scan],
      ),
      straight(put('ada', '5'), begin('t'), on('t', remove('ada')), on('t', scan), commit('t')),
      straight(begin('t'), on('t', put('ada', '6')), on('t', remove('ada')), commit('t'), scan),
      [
        { calls: [begin('t'), on('t', put('ada', '6')), flush], ending: { do: 'exit' } },
        { calls: [scan] },
      ],
    ]),
  },
  {
    since: 12,
    ...holds('a transaction reads from a snapshot taken at begin', SORTED, () => [
      straight(
        ...[put('ada', '5'), put('bo', '1'), begin('t'), put('ada', '6'), on('t', get('ada'))],
        ...[remove('bo'), flush, compact, on('t', get('bo')), on('t', scan), commit('t')],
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
      straight(
        ...[put('ada', 'on duty'), put('bo', 'on duty')],
        ...together(scan, remove('ada'), remove('bo')),
      ),
      straight(
        ...[put('ada', '1'), put('bo', '1'), begin('t1'), begin('t2'), on('t1', get('ada'))],
        ...[on('t2', get('bo')), on('t1', put('bo', '2')), on('t2', put('ada', '2'))],
        ...[commit('t1'), commit('t2')],
      ),
      // Phantom: a key is inserted into the scanned range.
      straight(
        ...[begin('t1'), on('t1', scan), put('new', '1'), on('t1', put('count', '0'))],
        commit('t1'),
      ),
      // The key is overwritten before the transaction reads it, so the read returns the old value.
      ...[get('ada'), scan].map((read) =>
        straight(
          ...[put('ada', '5'), begin('t1'), put('ada', '6'), on('t1', read)],
          ...[on('t1', put('ada', '7')), commit('t1')],
        ),
      ),
      // An unrelated transaction commits between the conflicting write and the commit.
      straight(
        ...[begin('t1'), on('t1', get('ada')), put('ada', '6'), begin('t2')],
        ...[on('t2', put('cy', '1')), commit('t2'), on('t1', put('bo', '1')), commit('t1')],
      ),
      // A flush and a compaction have since moved the conflicting write out of memory.
      straight(
        ...[put('ada', '5'), begin('t1'), on('t1', get('ada')), remove('ada'), flush, compact],
        ...[on('t1', put('bo', '1')), commit('t1')],
      ),
    ]),
  },
  {
    since: 12,
    ...holds('a transaction without conflicts commits', SORTED, () => [
      straight(
        ...[begin('t1'), on('t1', get('ada')), on('t1', put('bo', '1')), put('cy', '9')],
        commit('t1'),
      ),
      straight(
        ...[put('ada', '5'), begin('t1'), on('t1', get('ada')), flush, on('t1', put('ada', '6'))],
        ...[commit('t1'), begin('t2'), on('t2', get('ada')), on('t2', put('ada', '7'))],
        commit('t2'),
      ),
    ]),
  },
  {
    since: 12,
    ...holds('a write conflicts only with the reads whose range contains it', SORTED, () => RACES),
  },
  {
    since: 12,
    ...holds('a power cut during a commit keeps all of its writes or none', SORTED, (program) =>
      cutEverywhere(
        program,
        SORTED,
        [
          ...[put('ada', '100'), put('bo', '0'), begin('t'), on('t', get('ada'))],
          ...[on('t', put('ada', '60')), on('t', put('bo', '40')), commit('t')],
        ],
        [flush, put('cy', '1')],
      ),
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
          ...many(100).map((call) => remove((call as { key: string }).key)),
          ...[flush, compact, compact, put('bo', '1'), flush, compact, compact, compact],
        ],
        bytesMax: 3_000,
        hint: 'close the transaction’s snapshot in commit, even if it aborts or has no writes',
      })),
    ),
  },
];
