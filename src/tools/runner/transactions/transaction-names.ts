// The transaction API as the exercise editor's completions list it.

import type { KnownName } from '../known-names.ts';

export const TRANSACTION_NAMES: readonly KnownName[] = [
  {
    of: 'Tx',
    name: 'get',
    signature: 'get(key: string): Promise<string | undefined>',
    message: 'Reads a key as this transaction sees it. Await the result.',
  },
  {
    of: 'Tx',
    name: 'getMany',
    signature: 'getMany(keys: string[]): Promise<(string | undefined)[]>',
    message: 'Reads several keys and returns their values in the same order.',
  },
  {
    of: 'Tx',
    name: 'has',
    signature: 'has(key: string): Promise<boolean>',
    message: 'Reports whether the key exists.',
  },
  {
    of: 'Tx',
    name: 'scan',
    signature: 'scan(range: KeyRange): Scan',
    message:
      'Reads a range, given as { gte, gt, lt, lte } or { prefix }. Use await tx.scan(range).all() to get an array.',
  },
  {
    of: 'Tx',
    name: 'put',
    signature: 'put(key: string, value: string): void',
    message: 'Writes a value when the transaction commits.',
  },
  {
    of: 'Tx',
    name: 'delete',
    signature: 'delete(key: string): void',
    message: 'Deletes a key when the transaction commits.',
  },
  {
    of: 'Tx',
    name: 'add',
    signature: 'add(key: string, by: number): void',
    message: 'Atomically adds to a number. Additions don’t conflict with one another.',
  },
  {
    of: 'Tx',
    name: 'addReadConflict',
    signature: 'addReadConflict(range: KeyRange): void',
    message:
      'Aborts this transaction, at any isolation level, if another one writes to the range after the snapshot.',
  },
  {
    of: 'Tx',
    name: 'getNumber',
    signature: 'getNumber(key: string): Promise<bigint | undefined>',
    message: 'Reads a number that was written with add.',
  },
];
