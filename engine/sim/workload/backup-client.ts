// The backup workload: reads every key at one held version, slowly enough to outlast the version
// window. It stores nothing, and reports the total of the account balances that it read.

import { EMPTY_BYTES, text } from '../../base/bytes.ts';
import type { DatabaseClient } from '../../distributed/client/database-client.ts';
import { HeldVersion } from '../../distributed/client/held-version.ts';
import type { PageRange, PageResult } from '../../distributed/client/range-read.ts';
import { type Steps, waitFor } from '../../distributed/client/steps.ts';
import type { ReadPoint } from '../../distributed/messages.ts';
import { TICKS_PER_MS } from '../../env/program.ts';
import { readBatch } from '../../lsm/batch.ts';
import { successor } from '../../lsm/key-span.ts';
import type { WorldTrace } from '../../trace/events.ts';
import { accountKey } from './programs.ts';

/** `{ backup: 'slow', pageEntries: 3, pauseMs: 200 }` */
export interface BackupCall {
  readonly backup: 'slow';
  readonly pageEntries: number;
  /** The pause between pages. */
  readonly pauseMs: number;
}

const EVERYTHING = { start: EMPTY_BYTES, end: undefined };
const ACCOUNTS = accountKey(0).replace(/\d+$/, '');

export function* backUp(
  client: DatabaseClient,
  id: number,
  { pageEntries: limit, pauseMs }: BackupCall,
  trace: WorldTrace | undefined,
): Steps<void> {
  const readPoint = yield* waitFor<ReadPoint | undefined>((resume) => client.begin(resume));
  if (readPoint === undefined) return;
  const held = new HeldVersion(client, readPoint, EVERYTHING);
  const { version } = readPoint;
  let outcome = yield* held.take();
  let sum = 0;
  let start: Uint8Array | undefined = EMPTY_BYTES;
  while (outcome === 'held' && start !== undefined) {
    const range: PageRange = { start, end: undefined, reverse: false, limit, form: 'expiring' };
    const page = yield* waitFor<PageResult>((resume) =>
      client.read(range, readPoint, resume, held),
    );
    if (page.outcome !== 'ok') outcome = page.outcome;
    else {
      const { count, last, amount } = summarize(page.entries);
      sum += amount;
      start = count === limit ? successor(last) : page.rest?.start;
    }
    yield* waitFor<void>((resume) =>
      client.calls.later(client.nowTicks, resume, pauseMs * TICKS_PER_MS),
    );
  }
  held.release();
  trace?.({ type: 'backup.end', id, version, outcome: outcome === 'held' ? 'ok' : outcome, sum });
}

function summarize(entries: Uint8Array) {
  let last: Uint8Array = EMPTY_BYTES;
  let amount = 0;
  const { count } = readBatch(entries, (_kind, key, value) => {
    last = key;
    if (text(key).startsWith(ACCOUNTS)) amount += Number(text(value).split(' ')[0]);
  });
  return { count, last, amount };
}
