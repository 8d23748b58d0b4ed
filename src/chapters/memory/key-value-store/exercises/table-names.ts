// Editor completions for the table that the exercises pass to the reader's code (text-table.ts).

import type { KnownName } from '../../../../tools/runner/known-names.ts';

export const TABLE_NAMES: readonly KnownName[] = [
  {
    of: 'Table',
    name: 'put',
    signature: 'put(key: string, value: string): void',
    message: 'Stores a value under a key, replacing any previous value.',
  },
  {
    of: 'Table',
    name: 'get',
    signature: 'get(key: string): string | undefined',
    message: 'The value of a key, or undefined if there is none.',
  },
  {
    of: 'Table',
    name: 'delete',
    signature: 'delete(key: string): boolean',
    message: 'Removes a key and returns whether it existed.',
  },
  {
    of: 'Table',
    name: 'entries',
    signature: 'entries(): [key: string, value: string][]',
    message: 'All keys with their values, in arbitrary order.',
  },
  { of: 'Table', name: 'count', signature: 'count: number', message: 'The number of keys.' },
];
