// Applies a figure's text keys and values to the store's reference model, for trials.

import { StoreModel, text, utf8 } from '../../kit/engine.ts';
import type { ClientOperation } from './world.ts';

/** Returns the contents that a store must have after these operations, in key order. */
export function expectedAfter(operations: readonly ClientOperation[]): Map<string, string> {
  const model = new StoreModel();
  for (const [name, value] of operations) {
    const key = utf8(name);
    model.apply(value === null ? { do: 'delete', key } : { do: 'put', key, value: utf8(value) });
  }
  return new Map(model.at(0).map(([key, value]) => [text(key), text(value)]));
}

/** Returns the length of the longest prefix of `operations` that yields `found`, if any does. */
export function longestPrefix(
  operations: readonly ClientOperation[],
  found: ReadonlyMap<string, string | null>,
): number | undefined {
  for (let count = operations.length; count >= 0; count--) {
    const expected = [...expectedAfter(operations.slice(0, count))];
    if (
      expected.length === found.size &&
      expected.every(([key, value]) => found.get(key) === value)
    )
      return count;
  }
  return undefined;
}
