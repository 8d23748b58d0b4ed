// The transaction API as the exercise editor's completions list it.

import type { KnownName } from '../../../runner/known-names.ts';

export const TRANSACTION_NAMES: readonly KnownName[] = [
  {
    of: 'Tx',
    name: 'get',
    signature: 'get(key: string): Promise<string | undefined>',
    say: 'The value of a key as this transaction sees it. Put await before it.',
  },
  {
    of: 'Tx',
    name: 'getMany',
    signature: 'getMany(keys: string[]): Promise<(string | undefined)[]>',
    say: 'The values of several keys, in their order.',
  },
  {
    of: 'Tx',
    name: 'has',
    signature: 'has(key: string): Promise<boolean>',
    say: 'Whether there is such a key.',
  },
  {
    of: 'Tx',
    name: 'scan',
    signature: 'scan(range: KeyRange): Scan',
    say: 'The entries of a range, { gte, gt, lt, lte } or { prefix }. Get them with await tx.scan(range).all().',
  },
  {
    of: 'Tx',
    name: 'put',
    signature: 'put(key: string, value: string): void',
    say: 'Writes a value when the transaction commits.',
  },
  {
    of: 'Tx',
    name: 'delete',
    signature: 'delete(key: string): void',
    say: 'Deletes a key when the transaction commits.',
  },
  {
    of: 'Tx',
    name: 'add',
    signature: 'add(key: string, by: number): void',
    say: 'Adds to a number. Additions don’t conflict with one another.',
  },
  {
    of: 'Tx',
    name: 'getNumber',
    signature: 'getNumber(key: string): Promise<bigint | undefined>',
    say: 'The value of a key that was added to.',
  },
];
