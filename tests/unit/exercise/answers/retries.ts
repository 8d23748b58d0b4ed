// Answers to the exercise about increments over a network that loses responses.

import { SOLUTION, START } from '../../../../src/figures/transactions/retries/exercises/answers.ts';
import { harness } from '../../../../src/figures/transactions/retries/exercises/harness.ts';
import { answers, byCode } from './table.ts';

export const exactlyOnce = answers({
  id: 'retries/exactly-once',
  judge: byCode(harness),
  right: {
    'the solution': SOLUTION,
    'a set of clicks in one key': `
      async function count(db, click) {
        let done = false;
        while (!done) {
          done = await db.transact(async (tx) => {
            const seen = JSON.parse((await tx.get('seen')) ?? '[]');
            if (!seen.includes(click)) {
              tx.put('seen', JSON.stringify([...seen, click]));
              tx.add('clicks', 1);
            }
            return true;
          }).catch(() => false);
        }
      }`,
    'a name of its own for each call, and recursion': `
      const count = async (db: any, click: string, id = crypto.randomUUID()): Promise<void> => {
        try {
          await db.transact(async (tx: any) => {
            if ((await tx.get(id)) === undefined) {
              tx.add('clicks', 1);
              tx.put(id, '');
            }
          });
        } catch (error) {
          await count(db, click, id);
        }
      };`,
    'looks for the sign outside, before it tries again': `
      async function count(db, click) {
        while ((await db.get(click)) === undefined) {
          try {
            await db.transact((tx) => { tx.put(click, '1'); tx.add('clicks', 1); });
          } catch {}
        }
      }`,
    'only the last click is remembered, since they come one by one': `
      async function count(db, click) {
        for (let tries = 0; tries < 50; tries++) {
          try {
            await db.transact(async (tx) => {
              if ((await tx.get('last')) === click) return;
              tx.put('last', click);
              tx.add('clicks', 1);
            });
            break;
          } catch (error) { await new Promise((resolve) => setTimeout(resolve, 1)); }
        }
      }`,
  },
  wrong: {
    'what is there': [START, 'no response: the connection was lost'],
    '“no answer” taken for “failed”': [
      `async function count(db, click) {
        for (;;) {
          try { return await db.transact((tx) => tx.add('clicks', 1)); } catch {}
        }
      }`,
      'the counter is 21. A click was counted twice.',
    ],
    '“no answer” taken for “done”': [
      `async function count(db, click) {
        try { await db.transact((tx) => tx.add('clicks', 1)); } catch {}
      }`,
      'the counter is 19. A click was never counted.',
    ],
    'the counter is asked whether it has grown': [
      `async function count(db, click) {
        const before = await db.getNumber('clicks') ?? 0n;
        while ((await db.getNumber('clicks') ?? 0n) === before) {
          try { await db.transact((tx) => tx.add('clicks', 1)); } catch {}
        }
      }`,
      'plus 6 from other clients, but the counter is 25. A click was never counted.',
    ],
    'the sign is written afterwards': [
      `async function count(db, click) {
        while ((await db.get(click)) === undefined) {
          try {
            await db.transact((tx) => tx.add('clicks', 1));
            await db.put(click, '1');
          } catch {}
        }
      }`,
      'A click was counted twice.',
    ],
    'the sign is written before': [
      `async function count(db, click) {
        while ((await db.get(click)) === undefined) {
          await db.put(click, '1');
          try { await db.transact((tx) => tx.add('clicks', 1)); } catch {}
        }
      }`,
      'A click was never counted.',
    ],
    'no await': [
      `function count(db, click) { db.transact((tx) => tx.add('clicks', 1)).catch(() => {}); }`,
      'A click was never counted.',
    ],
  },
});
