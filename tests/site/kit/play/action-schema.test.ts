// Tests the validation of actions from share links.

import { expect, test } from 'vitest';
import {
  actionParser,
  CUT,
  integer,
  listOf,
  oneOf,
} from '../../../../src/kit/play/action-schema.ts';
import type { Cut } from '../../../../src/kit/play/scenario.ts';

type Action = { do: 'put'; key: 'a' | 'b'; sizes: number[] } | Cut;
const parse = actionParser<Action>({
  put: { key: oneOf(['a', 'b']), sizes: listOf(integer(1, 9), 2) },
  cut: CUT,
});

test('an action keeps only its listed fields, in the order of the schema', () => {
  const parsed = parse({ sizes: [1], extra: 1, key: 'a', do: 'put' });
  expect(JSON.stringify(parsed)).toBe('{"do":"put","key":"a","sizes":[1]}');
  expect(parse({ do: 'cut' })).toStrictEqual({ do: 'cut' });
});

test.each([
  null,
  'put',
  { do: 'constructor' },
  { do: 'put', key: 'a' },
  { do: 'put', key: 'c', sizes: [] },
  { do: 'put', key: 'a', sizes: [1, 2, 3] },
  { do: 'put', key: 'a', sizes: [1.5] },
  { do: 'cut', after: 0 },
  { do: 'cut', after: null },
])('%j is rejected', (given) => {
  expect(parse(given)).toBeUndefined();
});
