// The test harness of the write skew exercise. Two doctors try to leave concurrently under snapshot
// isolation, and the reader's function must ensure that one stays on call.

import { type Database, memoryFiles, open } from '../../../../engine/index.ts';
import type { Answer, Case, Harness } from '../../../runner/harness.ts';
import { type InterleavingResult, inEveryOrder } from './every-order.ts';

const DOCTORS = ['ann', 'bob'] as const;

const onCall = async (db: Database<'utf8'>) => {
  const states = await db.getMany(DOCTORS);
  return DOCTORS.filter((_, i) => states[i] === 'on call');
};

async function withDatabase(
  use: (db: Database<'utf8'>) => Promise<string | undefined>,
): Promise<string | undefined> {
  const db = await open({ files: memoryFiles(), encoding: 'utf8' });
  try {
    return await use(db);
  } finally {
    await db.close();
  }
}

async function bothOnCall(db: Database<'utf8'>): Promise<void> {
  for (const name of DOCTORS) await db.put(name, 'on call');
}

const oneAfterTheOther: Case = {
  title: 'one at a time: the first doctor leaves, and the second stays',
  run: (leave: Answer) =>
    withDatabase(async (db) => {
      for (const order of [DOCTORS, DOCTORS.toReversed()]) {
        await bothOnCall(db);
        for (const me of order)
          await db.transact((tx) => leave(tx, me) as Promise<void>, { isolation: 'snapshot' });
        const left = await onCall(db);
        if (left.join() !== order[1])
          return `${order.join(' asks first, then ')}. After that, on call: ${left.join(' and ') || 'nobody'}.`;
      }
      return undefined;
    }),
};

const atOnce: Case = {
  title: 'concurrently, in any order: one doctor leaves, and one stays',
  run: (leave: Answer) =>
    withDatabase((db) => {
      const judge = async ({ told }: InterleavingResult) => {
        const left = await onCall(db);
        return left.length === 1
          ? undefined
          : `On call at the end: ${left.join(' and ') || 'nobody'}. The order was: ${told}.`;
      };
      const callers = { db, isolation: 'snapshot', names: DOCTORS, run: leave } as const;
      return inEveryOrder(callers, () => bothOnCall(db), judge);
    }),
};

export const harness: Harness = { functionName: 'leave', cases: [oneAfterTheOther, atOnce] };
