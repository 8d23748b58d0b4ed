// Runs that grow in one dimension each, such as keys, tables or commits. They are written for the
// finished store, and an earlier step omits the calls that it lacks.

import { cutInLast, type Size, straight } from '../judge/cases.ts';
import { type Call, compact, get, on, put, type Run, remove, times } from '../judge/lives.ts';
import { deletes, flush, many, numbered, scan } from './tables.ts';
import { TRANSACTION_SIZES } from './transactions.ts';
import { close, snapshot } from './whole.ts';

const CUT = { do: 'cut', atChange: 0, luck: 'worst' } as const;
const TEAR = { do: 'cut', atChange: 2, luck: 'end' } as const;
const torn = (n: number) => ({ calls: [put(`${n}`, 'x'), put('bo', `${n}`)], ending: TEAR });
const ADA = [put('ada', '5'), snapshot('snap')];
const writes = (count: number) => times(count, (n) => put('bo', `${n}`));
/** Each table adds a key. The newer tables delete every third key, back to the first table. */
const tables = (count: number) =>
  times(count, (n) => [remove(`${(count - 1 - n) * 3}`), put(`${n}`, 'x'), flush]).flat();

/** Each snapshot has a separate table and memtable. Half of them are closed early. */
const snapshots = (count: number) => [
  ...writes(count).flatMap((bo, n) => [bo, flush, compact, put('cy', `${n}`), snapshot(`s${n}`)]),
  ...times(count, (n) => (n % 2 ? close(`s${n}`) : on(`s${n}`, scan()))),
  ...[remove('bo'), flush, compact, ...times((count + 1) >> 1, (n) => on(`s${2 * n}`, scan()))],
];

const seen = (...calls: Call[]) => [...calls, get('ada'), scan(), on('snap', scan())];
/** Scans seven eighths of the keys, so that the range ends before the last block. */
const most = (count: number) => scan('b', numbered(count - (count >> 3)));
const CHANGES = [snapshot('snap'), ...['1', '2'].flatMap((n) => [put(numbered(0), n), flush])];
const alike = (count: number, length: number) =>
  times(count, (n) => put(n.toString(36).padStart(length, 'key三'), `${n}`));

export function sizesOf(step: number, methods: readonly string[]): Size[] {
  const isKnown = (call: Call) => methods.includes('on' in call ? 'snapshot' : call.do);
  const ending = step < 4 || step === 9 ? ({ do: 'exit' } as const) : CUT;
  /** Reopens the store after each list of calls. */
  const lives = (...lists: Call[][]): Run[] => {
    const known = lists.map((calls) => calls.filter(isKnown)).filter(({ length }) => length > 0);
    return [[...known.map((calls) => ({ calls, ending })), { calls: [] }]];
  };
  // Until step 5, and in step 6, every get reads all entries.
  const keysMax = step < 5 || step === 6 ? 130 : 300;
  const sizes: readonly (readonly [since: number, ...Size])[] = [
    [1, 'writes', 1_100, (n) => lives(seen(...ADA, ...writes(n - 1)))],
    [1, 'restarts', 110, (n) => lives(ADA, ...writes(n - 1).map((call) => [call]))],
    [1, 'keys', keysMax, (n) => lives(seen(...many(n), most(n), ...CHANGES), [compact])],
    [2, 'characters in a key', 70_000, (n) => lives(alike(2, n))],
    [4, 'power cuts', 20, (n) => [[...times(n, torn), { calls: [] }]]],
    [5, 'characters in a key', 300, (n) => lives([...alike(36, n).reverse(), flush])],
    [6, 'tables', 110, (n) => lives([...tables(n), scan()], seen(...ADA, compact))],
    [6, 'keys in a flush', 40, (n) => cutInLast([...many(n), flush])],
    [7, 'keys in a table', 1_700, (n) => [straight(...many(n), flush, most(n))]],
    [8, 'deletes', 300, (n) => lives([...many(n), flush, ...deletes(n), flush], [compact])],
    [9, step < 11 ? 'compactions' : 'snapshots', 110, (n) => lives(snapshots(n))],
    [10, 'tables in a compaction', 20, (n) => cutInLast([...tables(n), compact])],
  ];
  const asked = sizes.filter(([since]) => since <= step).map(([, ...size]) => size);
  return methods.includes('begin') ? [...asked, ...TRANSACTION_SIZES] : asked;
}
