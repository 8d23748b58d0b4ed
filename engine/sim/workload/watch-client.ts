// The watch workload: waits for a key to change, and traces the value seen and the notification.

import { copyOf, utf8 } from '../../base/bytes.ts';
import type { DatabaseClient } from '../../distributed/client/database-client.ts';
import type { PageResult } from '../../distributed/client/range-read.ts';
import { type Steps, waitFor } from '../../distributed/client/steps.ts';
import type { ReadPoint } from '../../distributed/messages.ts';
import { readBatch } from '../../lsm/batch.ts';
import { successor } from '../../lsm/key-span.ts';
import type { WorldTrace } from '../../trace/events.ts';

/** `{ watch: 'a' }` */
export interface WatchCall {
  readonly watch: string;
}

/** Reads the key, and waits until its value changes. */
export function* watchKey(
  client: DatabaseClient,
  id: number,
  { watch }: WatchCall,
  trace: WorldTrace | undefined,
): Steps<void> {
  const key = utf8(watch);
  const readPoint = yield* waitFor<ReadPoint | undefined>((resume) => client.begin(resume));
  if (readPoint === undefined) return;
  const range = { start: key, end: successor(key), reverse: false, limit: 1 };
  const page = yield* waitFor<PageResult>((resume) => client.read(range, readPoint, resume));
  if (page.outcome !== 'ok') return;
  let seen: Uint8Array | undefined;
  readBatch(page.entries, (_kind, _key, value) => {
    seen = copyOf(value);
  });
  trace?.({ type: 'watch.begin', id, key, seen, version: readPoint.version });
  yield* waitFor<void>((resume) => client.watch(key, seen, readPoint, resume));
  trace?.({ type: 'watch.end', id });
}
