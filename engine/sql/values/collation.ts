// Collations, which define how text is compared. Each maps text to a key whose bytes have the
// wanted order, so comparisons, hash tables and indexes all use the one order of compare.ts.
//
//     BINARY   'Ada '        NOCASE   'ada '        RTRIM   'Ada'

import { lowerAscii } from './text.ts';
import type { SqlValue } from './value.ts';

export type Collation = 'BINARY' | 'NOCASE' | 'RTRIM';

/** Returns the value to compare in place of `value`. The default collation is BINARY. */
export function collationKey(value: SqlValue, collation: Collation | undefined): SqlValue {
  if (typeof value !== 'string' || collation === undefined || collation === 'BINARY') return value;
  if (collation === 'NOCASE') return lowerAscii(value);
  let end = value.length;
  while (value[end - 1] === ' ') end--;
  return value.slice(0, end);
}
