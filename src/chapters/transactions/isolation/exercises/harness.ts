// The test harness of the write skew exercise. Two doctors try to leave concurrently under snapshot
// isolation, and the reader's function must ensure that one stays on call. The doctors run separate
// instances of the program, so they share only the database.

import type { Case, Harness } from '../../../../tools/runner/harness.ts';
import { inEveryOrder } from '../../../../tools/runner/transactions/every-order.ts';
import {
  type Db,
  firstFailure,
  withDatabase,
} from '../../../../tools/runner/transactions/trial.ts';

const ANN = { name: 'Ann', argument: 'ann' };
const BOB = { name: 'Bob', argument: 'bob' };
const DOCTORS = [ANN, BOB];

async function bothOnCall(db: Db): Promise<void> {
  await db.batch(DOCTORS.map(({ argument }) => ({ type: 'put', key: argument, value: 'on call' })));
}

async function onCall(db: Db): Promise<string[]> {
  const states = await db.getMany(DOCTORS.map(({ argument }) => argument));
  return DOCTORS.filter((_, i) => states[i] === 'on call').map(({ name }) => name);
}

const listed = (names: readonly string[]) =>
  `On call at the end: ${names.join(' and ') || 'no one'}.`;

const sequential: Case = {
  title: 'one at a time: the first doctor leaves, and the second stays',
  run: (_, program) =>
    firstFailure([[ANN, BOB] as const, [BOB, ANN] as const], ([first, second]) =>
      withDatabase(async (db) => {
        await bothOnCall(db);
        for (const { argument } of [first, second])
          await db.transact((tx) => program.restart()(tx, argument), { isolation: 'snapshot' });
        const names = await onCall(db);
        if (names.join() === second.name) return undefined;
        return `${first.name} asks to leave, then ${second.name}. ${listed(names)}`;
      }),
    ),
};

const concurrent: Case = {
  title: 'concurrently, in any order: one doctor leaves, and one stays',
  run: (_, program) =>
    inEveryOrder({
      program,
      isolation: 'snapshot',
      clients: DOCTORS,
      prepare: bothOnCall,
      async judge(db, { story }) {
        const names = await onCall(db);
        return names.length === 1 ? undefined : `${listed(names)} The order was: ${story}.`;
      },
    }),
};

export const harness: Harness = { functionName: 'leave', cases: [sequential, concurrent] };
