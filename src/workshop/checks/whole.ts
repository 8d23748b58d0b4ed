// Test cases for steps 9 to 12: compaction, snapshots and transactions.
//
// The cases allow for any conventional design:
//
// 1. `compact` may merge all tables or only two adjacent ones. It is called often enough for either
//    strategy to finish.
// 2. A snapshot may pin files or copy their contents. After it is closed, or a transaction commits,
//    subsequent flushes and compactions must reclaim that space.
// 3. Snapshots and transactions do not survive a restart.
// 4. ../judge/sessions.ts defines the allowed commit results.

import { briefly, cutEverywhere, holds, restarted, straight } from '../judge/cases.ts';
import { costsAtMost } from '../judge/costs.ts';
import { type Call, compact, get, on, put, remove, times } from '../judge/lives.ts';
import type { Check } from './check.ts';
import { ANY_TEXT } from './one-file.ts';
import { flush, SORTED, scan } from './tables.ts';
import { transactions } from './transactions.ts';

export const snapshot = (as: string): Call => ({ do: 'snapshot', as });
export const close = (on: string): Call => ({ do: 'close', on });

/** Two tables, the second of which deletes a key in the first. */
const DELETED = [put('ada', '5'), put('bo', '2'), flush, remove('ada'), put('bo', '3'), flush];

const MERGES = times(4, () => [compact, scan()]).flat();

const ROUNDS = 20;
const NAMES = times(20, (n) => `snap${n}`);
const longKey = (round: number, n: number) => `gone ${round} ${n}`.padEnd(100, '.');
/** Writes one table per round, then deletes all of the long values. */
const GONE: readonly Call[] = [
  ...times(ROUNDS, (round) => [
    ...times(10, (n) => put(`key ${n}`, `${round}`)),
    ...times(10, (n) => put(longKey(round, n), 'x')),
    flush,
  ]).flat(),
  ...times(ROUNDS * 10, (n) => remove(longKey(Math.floor(n / 10), n % 10))),
  flush,
];
/** Enough compactions to merge all tables two at a time. */
const compactAll: readonly Call[] = times(ROUNDS + 5, () => compact);

export const whole: readonly Check[] = [
  {
    since: 9,
    ...holds('compact does not change the results of reads', SORTED, () => [
      straight(compact, put('ada', '5'), compact, get('ada')),
      restarted(...DELETED, compact, put('cy', '1'), compact, compact),
      straight(put('ada', '5'), flush, remove('ada'), compact, get('ada'), scan()),
      restarted(put('ada', '5'), flush, compact, put('ada', '6'), flush, remove('ada'), flush),
      straight(...ANY_TEXT, flush, put('ada', '5'), flush, compact),
      // Covers merging any adjacent pair of three or four tables.
      straight(put('ada', '5'), flush, remove('ada'), flush, put('bo', '1'), flush, ...MERGES),
      straight(
        ...[put('ada', '5'), put('bo', '1'), flush, put('cy', '1'), flush, remove('ada'), flush],
        ...[put('bo', '2'), flush, ...MERGES],
      ),
    ]),
  },
  {
    since: 9,
    ...costsAtMost('compact reclaims the space of overwritten and deleted values', {
      call: 'size',
      before: [...GONE, ...compactAll],
      bytesMax: 8_000,
      hint: 'keep only the newest value of each key, and drop a tombstone once no older table contains its key',
    }),
  },
  {
    since: 10,
    ...holds(
      'a power cut during compact loses no writes and undoes no deletes',
      SORTED,
      function* (program) {
        yield* cutEverywhere(program, SORTED, [...DELETED, compact], [put('cy', '1'), compact]);
        // The store may merge only two adjacent tables per compaction.
        const three = [...DELETED, remove('bo'), flush, compact, compact];
        yield* briefly(cutEverywhere(program, SORTED, three));
      },
    ),
  },
  {
    since: 11,
    ...holds('later writes do not affect a snapshot', SORTED, () => [
      straight(
        ...[put('ada', '5'), snapshot('snap'), put('ada', '7')],
        ...[on('snap', get('ada')), get('ada')],
      ),
      straight(
        ...[put('ada', '5'), put('bo', '2'), snapshot('snap'), remove('ada'), put('cy', '1')],
        ...[on('snap', scan()), scan(), on('snap', get('cy'))],
      ),
      straight(
        ...[put('ada', '5'), snapshot('snap1'), put('ada', '6'), snapshot('snap2')],
        ...[put('ada', '7'), on('snap1', get('ada')), on('snap2', get('ada')), on('snap1', scan())],
      ),
    ]),
  },
  {
    since: 11,
    ...holds('flushes and compactions do not affect a snapshot', SORTED, () => [
      straight(put('ada', '5'), snapshot('snap'), flush, on('snap', get('ada'))),
      straight(put('ada', '5'), snapshot('snap'), put('ada', '6'), flush, on('snap', scan())),
      straight(
        ...[...DELETED, snapshot('snap'), put('bo', '9'), remove('cy'), flush, compact],
        ...[on('snap', get('bo')), on('snap', scan()), put('di', '1'), compact, on('snap', scan())],
      ),
      straight(
        ...[...DELETED, snapshot('snap1'), put('bo', '4'), flush, snapshot('snap2'), remove('bo')],
        ...[flush, close('snap1'), compact, compact, compact, on('snap2', scan()), scan()],
      ),
    ]),
  },
  {
    since: 11,
    ...costsAtMost('closing a snapshot releases its disk space', {
      call: 'size',
      before: [
        ...[...GONE.slice(0, -1), ...NAMES.map(snapshot), flush, compact],
        ...[...NAMES.map(close), put('ada', '5'), flush, ...compactAll],
      ],
      bytesMax: 8_000,
      hint: 'delete the files that only closed snapshots were using',
    }),
  },
  ...transactions,
];
