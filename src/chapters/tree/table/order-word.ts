// Labels for the comparisons that a table lookup makes.

import type { Seen } from './projection.ts';

/** Returns a symbol and a phrase for how an examined part compares with the lookup key. */
export function orderOfSeen(
  id: string,
  order: Seen['order'] | undefined,
): { readonly sign: string; readonly word: string } | undefined {
  if (order === undefined || order === 'read') return undefined;
  if (id === 'filter') {
    const word = order === 'here' ? 'maybe' : 'no';
    return { sign: word, word };
  }
  const words = { before: 'before the key', here: 'the key', after: 'after the key' };
  const signs = { before: '<', here: '=', after: '>' };
  return { sign: signs[order], word: words[order] };
}
