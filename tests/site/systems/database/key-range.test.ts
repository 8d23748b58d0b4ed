import { expect, test } from 'vitest';
import { type KeyRange, keysText, rangeAt } from '../../../../src/systems/database/key-range.ts';

const range = (start: string, end?: string): KeyRange => ({ start, end, copies: [] });

test('a range includes its start and excludes its end', () => {
  const ranges = [range('', 'd'), range('d')];
  expect(['', 'c', 'd', 'z'].map((key) => rangeAt(ranges, key)?.start)).toEqual(['', '', 'd', 'd']);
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
