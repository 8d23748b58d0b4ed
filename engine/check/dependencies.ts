// Adya's dependencies between transactions. Each one requires a to be ordered before b.
//
//     ww   b overwrote a version that a wrote
//     wr   b read a version that a wrote
//     rw   b overwrote a version that a read, so a did not see b's write
//     rt   a ended before b began (real-time order; only for strict serializability)
//
// If the dependencies form a cycle, no serial order explains what the transactions read (Adya,
// 1999; the names are from his thesis).

import type { TransactionRecord } from './transaction-history.ts';
import type { KeyVersion, Reading } from './versions.ts';

export type DependencyKind = 'ww' | 'wr' | 'rw' | 'rt';

/** An edge that orders `from` before `to`. */
export interface Dependency {
  readonly kind: DependencyKind;
  readonly from: TransactionRecord;
  readonly to: TransactionRecord;
  /** The version that was written or read. Absent for `rt`. */
  readonly version?: KeyVersion | undefined;
  /** The version that overwrote it, for `ww` and `rw`. */
  readonly next?: KeyVersion | undefined;
  /** True if the version was read by a range scan. */
  readonly isRange: boolean;
}

/** Returns all dependencies of one interpretation of the history, except for real-time order. */
export function dependenciesOf({ orders, reads }: Reading): Dependency[] {
  const next = new Map<KeyVersion, KeyVersion>();
  const found: Dependency[] = [];
  const add = (
    kind: DependencyKind,
    from: TransactionRecord | undefined,
    to: TransactionRecord | undefined,
    version: KeyVersion,
    isRange = false,
  ): void => {
    if (from !== undefined && to !== undefined && from !== to)
      found.push({ kind, from, to, version, next: next.get(version), isRange });
  };
  for (const order of orders)
    order.forEach((version, i) => {
      const after = order[i + 1];
      if (after === undefined) return;
      next.set(version, after);
      add('ww', version.writer, after.writer, version);
    });
  for (const { reader, version, isRange } of reads) {
    add('wr', version.writer, reader, version, isRange);
    add('rw', reader, next.get(version)?.writer, version, isRange);
  }
  return found;
}

/**
 * Returns the real-time edges, omitting those that follow by transitivity. A transaction gets an
 * edge only from the finished transactions that no other finished transaction follows.
 */
export function orderOfTime(records: Iterable<TransactionRecord>): Dependency[] {
  const all = [...records];
  const events = all.flatMap((record) => [
    { order: record.beganOrder, record, isEnd: false },
    ...(record.endedOrder === undefined ? [] : [{ order: record.endedOrder, record, isEnd: true }]),
  ]);
  events.sort((a, b) => a.order - b.order);
  const found: Dependency[] = [];
  const before = new Map<TransactionRecord, readonly TransactionRecord[]>();
  let newest: readonly TransactionRecord[] = [];
  for (const { record, isEnd } of events) {
    if (!isEnd) {
      before.set(record, newest);
      for (const from of newest) found.push({ kind: 'rt', from, to: record, isRange: false });
    } else {
      const implied = new Set(before.get(record));
      newest = [...newest.filter((other) => !implied.has(other)), record];
    }
  }
  return found;
}
