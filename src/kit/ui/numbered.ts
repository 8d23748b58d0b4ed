// Names for numbered things, such as orders and writes, in captions.

import { listText } from '../text/format.ts';

/** Returns "order 3" or "orders 3 and 4". */
export function numbered(noun: string, names: readonly (string | number)[]): string {
  return `${noun}${names.length === 1 ? '' : 's'} ${listText(names)}`;
}
