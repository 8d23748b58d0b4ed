// Detects an answer whose own table entries, such as `ann:ttl`, collide with a caller's keys. The
// keys to try come from the table, so the check does not depend on a naming scheme.

import { shown } from '../../../../tools/runner/shown.ts';
import type { TextTable } from './text-table.ts';

/** Describes a collision, if there is one. `key`, in lowercase, must be the only key that was put. */
export function helperKeyCollision(
  store: { get(key: string): unknown },
  table: TextTable,
  key: string,
): string | undefined {
  // The answer may add a prefix or a suffix to every key.
  for (const [stored] of table.entries())
    for (const other of substringsOf(stored)) {
      if (other.toLowerCase() === key) continue;
      const found = store.get(other);
      if (found !== undefined)
        return `Only ${shown(key)} was put, but get of ${shown(other)} returns ${shown(found)}. Any string can be a key, so the table key ${shown(stored)} must not be reachable through another key.`;
    }
  return undefined;
}

function* substringsOf(text: string): Generator<string> {
  const characters = [...text];
  for (let start = 0; start < characters.length; start++)
    for (let end = characters.length; end > start; end--)
      yield characters.slice(start, end).join('');
}
