// Writes, imports and reads for the tests of an embedded change log.

import { text, utf8 } from '../../../../engine/base/bytes.ts';
import { Batch, readBatch } from '../../../../engine/lsm/batch.ts';
import type { LoggedCommit, Position } from '../../../../engine/lsm/change-log.ts';
import { Ingest } from '../../../../engine/lsm/ingest.ts';
import type { Store } from '../../../../engine/lsm/store.ts';

export const UNLIMITED = { bytesMax: 2 ** 40, ageMsMax: 2 ** 40 };

export function batchOf(keys: readonly string[], valueBytes = 8): Batch {
  const batch = new Batch();
  for (const key of keys) batch.put(utf8(key), new Uint8Array(valueBytes));
  return batch;
}

export function numbered(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `${prefix}${String(i).padStart(5, '0')}`);
}

/** @param sync completes the pending syncs of a disk that delays them */
export function importInto(store: Store, batch: Batch, sync = (): void => {}): void {
  const ingest = new Ingest(store);
  while (!ingest.ready) sync();
  ingest.add(batch.bytes);
  for (const _ of ingest.install()) sync();
}

export function keysOf({ writes }: LoggedCommit): string[] {
  const keys: string[] = [];
  readBatch(writes, (_, key) => keys.push(text(key)));
  return keys;
}

/** Returns every durable commit after a position, by default the oldest. */
export function commitsOf(store: Store, after = store.changeLog.status()?.oldest): LoggedCommit[] {
  const all: LoggedCommit[] = [];
  for (;;) {
    const { commits } = store.changeLog.read((all.at(-1)?.position ?? after) as Position);
    if (commits.length === 0) return all;
    all.push(...commits);
  }
}
