// Editor completions for the cursor that the exercise passes to the reader's code.

import type { KnownName } from '../../../../tools/runner/known-names.ts';

export const CURSOR_NAMES: readonly KnownName[] = [
  {
    of: 'Cursor',
    name: 'seek',
    signature: 'seek(key: string): void',
    message: 'Moves to the first entry at or after this key.',
  },
  {
    of: 'Cursor',
    name: 'seekBefore',
    signature: 'seekBefore(key: string): void',
    message: 'Moves to the last entry before this key.',
  },
  { of: 'Cursor', name: 'next', signature: 'next(): void', message: 'Moves to the next entry.' },
  {
    of: 'Cursor',
    name: 'prev',
    signature: 'prev(): void',
    message: 'Moves to the previous entry.',
  },
  {
    of: 'Cursor',
    name: 'valid',
    signature: 'valid: boolean',
    message:
      'Whether the cursor is at an entry. It is false past either end, where only seeks are allowed.',
  },
  { of: 'Cursor', name: 'key', signature: 'key: string', message: 'The key of the current entry.' },
  {
    of: 'Cursor',
    name: 'value',
    signature: 'value: string',
    message: 'The value of the current entry.',
  },
];
