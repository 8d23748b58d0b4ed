import { expect, test } from 'vitest';
import {
  columnAt,
  columnsOf,
  type KeyRange,
  keysText,
  partOf,
} from '../../../../src/kit/worlds/database/key-line.ts';

const range = (start: string, end?: string): KeyRange => ({ start, end, copies: [] });
const joining = (copiedTo?: string) => ({ node: 11, serves: false, copiedTo });

test('each key and each empty range has a column', () => {
  expect(columnsOf(['b', 'd'], [range('', 'd'), range('d')])).toEqual(['b', 'd']);
  expect(columnsOf(['b', 'd'], [range('', 'b'), range('b', 'c'), range('c', 'd')])).toEqual([
    '',
    'b',
    'c',
    'd',
  ]);
});

test('a range extends from its first key to the key after its last', () => {
  const columns = ['b', 'd', 'f'];
  expect([columnAt(columns, ''), columnAt(columns, 'c'), columnAt(columns, undefined)]).toEqual([
    0, 1, 3,
  ]);
});

test('a replica is filled in proportion to its progress', () => {
  const columns = ['a', 'b', 'c', 'd'];
  const whole = range('a');
  expect(partOf(columns, whole, joining('a'))).toBe(0);
  expect(partOf(columns, whole, joining('c'))).toBe(0.5);
  expect(partOf(columns, whole, { node: 11, serves: true })).toBe(1);
});

test('ranges in words', () => {
  const said = [range(''), range('', 'm'), range('m', 't'), range('t')].map(keysText);
  expect(said).toEqual([
    'keys from the first one on',
    'keys before m',
    'keys m up to t',
    'keys from t on',
  ]);
});
