// Test cases for steps 1 to 4: a single log file that survives crashes and corruption.

import { cutEverywhere, holds, restarted, straight } from '../judge/cases.ts';
import type { Rules } from '../judge/execute-run.ts';
import { get, put, times } from '../judge/lives.ts';
import { damaged } from '../judge/rot.ts';
import type { Check } from './check.ts';

const SYNCED: Rules = { promise: 'synced', scans: false };
const NEWEST: Rules = { promise: 'newest', scans: false };

const FEW = [put('ada', '5'), put('bo', '2000'), put('ada', '7')];

/** Realistic keys and values, including separator characters. */
export const ANY_TEXT = [
  put('ada=', 'x=y'),
  put('two\nlines', 'one\r\ntwo\n'),
  put('', 'an empty key'),
  put('empty', ''),
  put('Zoë \u{1f980}', 'größer, 三'),
  put('"quoted"', '{"json": [1, 2]}'),
  put('\u0000', '\u0000\u0001'),
  put('__proto__', 'what every object has'),
  put('line', 'a line\u2028and one more'), // `.` in a regular expression does not match U+2028
  put('long', 'ab '.repeat(25_000)), // its length does not fit in two bytes
];

/** Keys that differ by one bit, and a value long enough to expose a checksum that skips bytes. */
export const CLOSE = [
  put('a', '5'),
  put('b', '2000 in a savings account'),
  put('c', ''),
  put('a', '7'),
];

/** Several blocks, with a long value in the first, a middle and the last one. */
export const SPREAD = times(41, (n) => put(`${10 + n}`, n % 20 ? 'x' : 'ab '.repeat(700)));

export const oneFile: readonly Check[] = [
  {
    since: 1,
    ...holds('get returns the value that was put', SYNCED, () => [
      straight(put('ada', '5'), get('ada')),
      straight(put('ada', '5'), put('bo', '2'), get('ada'), get('bo')),
    ]),
  },
  {
    since: 1,
    ...holds('get returns the newest value of a key', SYNCED, () => [
      straight(put('ada', '5'), put('ada', '7')),
      straight(...FEW, put('bo', '3'), put('ada', '5')),
    ]),
  },
  {
    since: 1,
    ...holds('get returns undefined for a missing key', SYNCED, () => [
      straight(get('ada')),
      straight(put('adam', '1'), get('ada'), get('adam1'), get('a')),
    ]),
  },
  {
    since: 1,
    ...holds('the data survives a restart', SYNCED, () => [
      restarted(put('ada', '5')),
      restarted(...FEW, put('cy', '1')),
    ]),
  },
  {
    since: 2,
    ...holds('any string can be a key or a value', SYNCED, () => [
      ...ANY_TEXT.map((call) => straight(call)),
      straight(put('ada=', 'x'), get('ada'), get('constructor')),
      restarted(...ANY_TEXT),
    ]),
  },
  {
    since: 3,
    ...holds(
      'after a power cut, the store recovers to an earlier state',
      NEWEST,
      function* (program) {
        const long = put('cy', 'ab '.repeat(300)); // spans two sectors, either of which may be lost
        yield* cutEverywhere(program, NEWEST, [long]);
        yield* cutEverywhere(program, NEWEST, [
          put('', 'an empty key'),
          ...FEW,
          long,
          put('bo', ''),
        ]);
      },
    ),
  },
  { since: 3, ...damaged('a corrupt byte never produces a wrong value', CLOSE) },
  { since: 3, ...damaged('long corrupt logs give no wrong values', SPREAD, 3_001) },
  {
    since: 4,
    ...holds('an acknowledged put survives a power cut', SYNCED, (program) =>
      cutEverywhere(program, SYNCED, FEW),
    ),
  },
  {
    since: 4,
    ...holds('writes made after recovery survive the next power cut', SYNCED, (program) =>
      cutEverywhere(program, SYNCED, FEW, [put('di', '1'), put('ada', '8')]),
    ),
  },
];
