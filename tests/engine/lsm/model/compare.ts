// Helpers for running a store beside its reference model (engine/sim/store-model.ts).

import { compareBytes } from '../../../../engine/base/bytes.ts';
import type { Batch } from '../../../../engine/lsm/batch.ts';
import type { ScanRange } from '../../../../engine/lsm/scan.ts';
import { type Entry, inOrder, nameOf, type Operation } from '../../../../engine/sim/store-model.ts';

/** Adds an operation to a batch. */
export function encode(batch: Batch, operation: Operation): void {
  if (operation.do === 'delete') batch.delete(operation.key);
  else if (operation.do === 'merge')
    batch.merge(operation.key, operation.operator, operation.operand);
  else if (operation.do === 'delete range') {
    const [from, to] = inOrder(operation);
    batch.deleteRange(from, to);
  } else if (operation.expiresMs === undefined) batch.put(operation.key, operation.value);
  else batch.putExpiring(operation.key, operation.value, operation.expiresMs);
}

/** Returns the result of a scan over `entries`, which must be in key order. */
export function select(
  entries: readonly Entry[],
  { gte, gt, lte, lt, prefix, reverse, limit }: ScanRange,
): Entry[] {
  const inside = entries.filter(
    ([key]) =>
      (gte === undefined || compareBytes(key, gte) >= 0) &&
      (gt === undefined || compareBytes(key, gt) > 0) &&
      (lte === undefined || compareBytes(key, lte) <= 0) &&
      (lt === undefined || compareBytes(key, lt) < 0) &&
      (prefix === undefined || compareBytes(key.subarray(0, prefix.length), prefix) === 0),
  );
  const ordered = reverse ? inside.reverse() : inside;
  return limit === undefined ? ordered : ordered.slice(0, limit);
}

/** Formats entries as one string, for fast comparison and for messages. */
export function textOf(entries: readonly Entry[]): string {
  return entries.map(([key, value]) => `${nameOf(key)}=${nameOf(value)}`).join('\n');
}
