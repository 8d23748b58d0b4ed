// The transaction age limit on a cluster that responds slowly.

import { expect, onTestFinished, test, vi } from 'vitest';
import { ClusterBackend } from '../../../engine/api/cluster/cluster-backend.ts';
import { jsonClient } from '../../../engine/api/cluster/cluster-client.ts';
import { EncodingPair } from '../../../engine/api/encoding.ts';
import { SYSTEM_CLOCK } from '../../../engine/api/scheduling.ts';
import { transact } from '../../../engine/api/transact.ts';
import type { Transaction } from '../../../engine/api/transaction.ts';
import type { ReadPoint } from '../../../engine/distributed/messages.ts';
import { memoryFiles, open } from '../../../engine/index.ts';
import { Batch } from '../../../engine/lsm/batch.ts';

const later = <T>(ms: number, value: T) =>
  new Promise<T>((resolve) => setTimeout(() => resolve(value), ms));

/** What becomes of a transaction that may take 40 ms, where the cluster needs so long to begin it. */
function outcomeOf(
  beginMs: number,
  moment: ReadPoint | undefined,
  run: (tx: Transaction<'utf8'>) => Promise<unknown>,
): Promise<unknown> {
  const page = { outcome: 'ok', entries: new Batch().bytes, rest: undefined };
  const client = jsonClient(({ ask }) =>
    ask === 'begin' ? later(beginMs, moment) : Promise.resolve(page),
  );
  const backend = new ClusterBackend('a cluster', client);
  const encodings = EncodingPair.of({ encoding: 'utf8' });
  const home = { backend, encodings, clock: SYSTEM_CLOCK, merge: undefined };
  return transact(home, run, { ageMsMax: 40 }).catch(({ code }) => code);
}

const MOMENT = { version: 7, timeMs: 0 };

test('time spent waiting for a read version does not count toward the age of a transaction', async () => {
  const read = async (tx: Transaction<'utf8'>) => (await tx.get('a')) ?? 'nothing';
  expect(await outcomeOf(120, MOMENT, read)).toBe('nothing');
});

test('a cluster that never starts the transaction is reported as the cause, not the age limit', async () => {
  expect(await outcomeOf(120, undefined, (tx) => tx.get('a'))).toBe('FERRIS_NO_QUORUM');
});

test('time spent in the transaction function before and after the wait counts toward its age', async () => {
  const before = async (tx: Transaction<'utf8'>) => {
    await later(80, undefined);
    return tx.get('a');
  };
  const after = async (tx: Transaction<'utf8'>) => {
    await tx.get('a');
    return later(80, undefined);
  };
  expect([await outcomeOf(0, MOMENT, before), await outcomeOf(60, MOMENT, after)]).toEqual([
    'FERRIS_TOO_OLD',
    'FERRIS_TOO_OLD',
  ]);
});

test('fake timers that advance right after the call reach the age limit', async () => {
  await using db = await open({ files: memoryFiles() });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const running = db.transact(() => new Promise(() => {}));
  vi.advanceTimersByTime(5000);
  await expect(running).rejects.toMatchObject({ code: 'FERRIS_TOO_OLD' });
});
