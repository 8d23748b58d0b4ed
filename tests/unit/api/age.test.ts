// How old a transaction may become, on a cluster that takes its time.

import { expect, test } from 'vitest';
import { SYSTEM_CLOCK } from '../../../engine/api/clock.ts';
import { ClusterBackend } from '../../../engine/api/cluster/cluster-backend.ts';
import { jsonClient } from '../../../engine/api/cluster/cluster-client.ts';
import { transact } from '../../../engine/api/transact.ts';
import type { Transaction } from '../../../engine/api/transaction.ts';
import type { Moment } from '../../../engine/distributed/messages.ts';
import { Batch } from '../../../engine/index.ts';

const later = <T>(ms: number, value: T) =>
  new Promise<T>((resolve) => setTimeout(() => resolve(value), ms));

/** What becomes of a transaction that may take 40 ms, where the cluster needs so long to begin it. */
function outcomeOf(
  beginMs: number,
  moment: Moment | undefined,
  run: (tx: Transaction<'utf8'>) => Promise<unknown>,
): Promise<unknown> {
  const page = { outcome: 'ok', entries: new Batch().bytes, rest: undefined };
  const client = jsonClient(({ ask }) =>
    ask === 'begin' ? later(beginMs, moment) : Promise.resolve(page),
  );
  const backend = new ClusterBackend('a slow one', client).asBackend();
  const home = { backend, encoding: 'utf8', clock: SYSTEM_CLOCK, merge: undefined } as const;
  return transact(home, run, { ageMsMax: 40 }).catch(({ code }) => code);
}

const MOMENT = { version: 7, timeMs: 0 };

test('waiting for the cluster to begin it does not make it older', async () => {
  const read = async (tx: Transaction<'utf8'>) => (await tx.get('a')) ?? 'nothing';
  expect(await outcomeOf(120, MOMENT, read)).toBe('nothing');
});

test('a cluster that does not begin it is what went wrong, not its age', async () => {
  expect(await outcomeOf(120, undefined, (tx) => tx.get('a'))).toBe('FERRIS_NO_QUORUM');
});

test('what its function does before and after that counts', async () => {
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
