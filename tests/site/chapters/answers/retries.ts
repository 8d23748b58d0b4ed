// Answers to the exercise about increments over a network that loses responses.

import {
  SOLUTION,
  START,
} from '../../../../src/chapters/transactions/retries/exercises/answers.ts';
import { harness } from '../../../../src/chapters/transactions/retries/exercises/harness.ts';
import { answers, byCode } from './table.ts';

/** An attempt that is safe to repeat. */
const ATTEMPT = `db.transact(async (tx) => {
  if (await tx.has(click)) return;
  tx.put(click, '');
  tx.add('clicks', 1);
})`;
const SLEEP = 'const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));';
const RETRY = 'const retry = (call) => call().catch(() => retry(call));';

/** Keeps the IDs of the last `length` clicks under the key that the expression `key` returns. */
const remembering = (length: number, key = "'recent'"): string => `${RETRY}
  const count = (db, click) => retry(() => db.transact(async (tx) => {
    const recent = JSON.parse((await tx.get(${key})) ?? '[]');
    if (recent.includes(click)) return;
    tx.put(${key}, JSON.stringify([...recent, click].slice(-${length})));
    tx.add('clicks', 1);
  }));`;

export const exactlyOnce = answers({
  id: 'retries/exactly-once',
  judge: byCode(harness),
  right: {
    'the solution': SOLUTION,
    'exponential backoff from 100 ms': `${SLEEP}
      async function count(db, click) {
        for (let ms = 100; ; ms *= 2) {
          try { return await ${ATTEMPT}; } catch { await sleep(ms); }
        }
      }`,
    'ten attempts, and then the error': `
      async function count(db, click) {
        for (let attempt = 1; ; attempt++) {
          try { return await ${ATTEMPT}; } catch (error) { if (attempt === 10) throw error; }
        }
      }`,
    'a timeout for each attempt, and a deadline': `${SLEEP}
      async function count(db, click) {
        const deadline = Date.now() + 60_000;
        while (Date.now() < deadline) {
          const timeout = sleep(1000).then(() => 'timeout');
          const result = await Promise.race([${ATTEMPT}.catch(() => 'lost'), timeout]);
          if (result === 'timeout') throw new Error('a timeout fired during a request');
          if (result !== 'lost') return;
          await sleep(2000);
        }
        throw new Error('unavailable');
      }`,
    'a batch with the marker and the increment': `
      async function count(db, click) {
        while (!(await db.has(click)))
          await db.batch([
            { type: 'put', key: click, value: '' },
            { type: 'merge', key: 'clicks', operator: 'add', operand: 1 },
          ]).catch(() => {});
      }`,
    'finished clicks are also remembered in a variable': `
      const finished = new Set();
      async function count(db, click) {
        while (!finished.has(click)) await ${ATTEMPT}.then(() => finished.add(click), () => {});
      }`,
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
    'the last click of each client': `const me = String(Math.random()); ${remembering(1, 'me')}`,
    'a pause before every attempt': `${SLEEP}
      async function count(db, click) {
        for (;;) try { await sleep(5000); return await ${ATTEMPT}; } catch {}
      }`,
    'a lock that other clients wait for': `${RETRY}
      async function count(db, click) {
        const lock = async (tx) => {
          if (!(await tx.has('lock'))) tx.put('lock', click);
          return (await tx.get('lock')) === click;
        };
        while (!(await retry(() => db.transact(lock))));
        await retry(() => ${ATTEMPT});
        await retry(() => db.transact(async (tx) => {
          if ((await tx.get('lock')) === click) tx.delete('lock');
        }));
      }`,
  },
  wrong: {
    'what is there': [START, 'no response: the connection was lost'],
    'an add outside a transaction': [
      "async function count(db) { await db.add('clicks', 1); }",
      'Your calls: add (committed, but the response was lost).',
    ],
    'a merge outside a transaction, retried': [
      `async function count(db) {
        for (;;) try { return await db.merge('clicks', 'add', 1); } catch {}
      }`,
      'Click 1 was counted more than once',
    ],
    'a flag that is set inside the transaction': [
      `async function count(db) {
        let done = false;
        while (!done) await db.transact((tx) => { tx.add('clicks', 1); done = true; }).catch(() => {});
      }`,
      'Your calls: transact (the function ran, but the commit request was lost).',
    ],
    'a flag that is set by onCommit': [
      `async function count(db) {
        let done = false;
        while (!done)
          await db.transact((tx) => {
            tx.add('clicks', 1);
            tx.onCommit(() => { done = true; });
          }).catch(() => {});
      }`,
      'Click 1 was counted more than once',
    ],
    'two attempts, and then silence': [
      `async function count(db, click) {
        for (let n = 0; n < 2; n++) try { return await ${ATTEMPT}; } catch {}
      }`,
      'Click 1 was not counted',
    ],
    'a hundred attempts, and then silence': [
      `async function count(db, click) {
        for (let n = 0; n < 100; n++) try { return await ${ATTEMPT}; } catch {}
      }`,
      /6 of 7 cases pass.*the commit request was lost\) 100 times/,
    ],
    'a typo that the retry loop swallows': [
      `async function count(db) {
        for (;;) try { return await db.transact((tx) => tx.increment('clicks')); } catch {}
      }`,
      'after 1,000 writes. The last error was TypeError: tx.increment is not a function',
    ],
    '“no answer” taken for “failed”': [
      `async function count(db, click) {
        for (;;) {
          try { return await db.transact((tx) => tx.add('clicks', 1)); } catch {}
        }
      }`,
      'Click 1 was counted more than once: the counter is 2 and should be 1. Your calls: transact (committed, but the response was lost), then transact (delivered).',
    ],
    '“no answer” taken for “done”': [
      `async function count(db, click) {
        try { await db.transact((tx) => tx.add('clicks', 1)); } catch {}
      }`,
      'Click 1 was not counted: the counter is 0 and should be 1.',
    ],
    'the counter is asked whether it has grown': [
      `async function count(db, click) {
        const before = await db.getNumber('clicks') ?? 0n;
        while ((await db.getNumber('clicks') ?? 0n) === before) {
          try { await db.transact((tx) => tx.add('clicks', 1)); } catch {}
        }
      }`,
      'the counter is 1 and should be 2, including 1 from other clients.',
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
      'was counted more than once',
    ],
    'the sign is written before': [
      `async function count(db, click) {
        while ((await db.get(click)) === undefined) {
          await db.put(click, '1').catch(() => {});
          try { await db.transact((tx) => tx.add('clicks', 1)); } catch {}
        }
      }`,
      'was not counted',
    ],
    'no await': [
      `function count(db, click) { db.transact((tx) => tx.add('clicks', 1)).catch(() => {}); }`,
      'was not counted',
    ],
    'only the last click is remembered': [
      remembering(1),
      'the counter is 3 and should be 2, including 1 from other clients.',
    ],
    'only the last ten clicks are remembered': [remembering(10), 'counted more than once'],
    'IDs are assumed to arrive in order': [
      remembering(1).replace('recent.includes(click)', 'recent[0] >= click'),
      'was not counted',
    ],
    'each client numbers its own clicks': [
      `${RETRY} let next = 0;
      function count(db) { const click = 'n' + next++; return retry(() => ${ATTEMPT}); }`,
      'was not counted',
    ],
    'a list of clicks that is updated outside a transaction': [
      `async function count(db, click) {
        for (;;) {
          const seen = JSON.parse((await db.get('seen')) ?? '[]');
          if (seen.includes(click)) return;
          await db.batch([
            { type: 'put', key: 'seen', value: JSON.stringify([...seen, click]) },
            { type: 'merge', key: 'clicks', operator: 'add', operand: 1 },
          ]).catch(() => {});
        }
      }`,
      'counted more than once',
    ],
  },
});
