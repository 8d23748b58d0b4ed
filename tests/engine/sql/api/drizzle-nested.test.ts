// A nested transaction's rollback undoes its own writes, and no others.

import { afterEach, expect, test, vi } from 'vitest';
import { drizzle } from '../../../../engine/sql/adapters/drizzle.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { nextTick, openEmpty } from '../../api/backends.ts';

afterEach(() => void vi.useRealTimers());

const log = (text: string): string => `INSERT INTO log VALUES ('${text}')`;

async function setUp() {
  const sql = sqlDatabase(await openEmpty('local'));
  await sql`CREATE TABLE log (line TEXT)`;
  const logged = async () => (await sql.query('SELECT line FROM log')).rows.join('');
  return { orm: drizzle(sql), logged };
}

test('overlapping nested transactions and outer statements take turns', async () => {
  const { orm, logged } = await setUp();
  const outcomes = await orm.transaction((tx) => {
    const nested = (text: string) =>
      tx.transaction(async (inner) => {
        await inner.transaction((last) => last.run(log(text)));
        await nextTick();
        if (text === 'x') inner.rollback();
      });
    return Promise.allSettled([nested('a'), nested('x'), tx.run(log('b')).execute(), nested('c')]);
  });
  expect(outcomes.map(({ status }) => status === 'fulfilled')).toEqual([true, false, true, true]);
  expect(await logged()).toBe('abc');
});

test('a nested callback can use the outer tx', async () => {
  const { orm, logged } = await setUp();
  await orm.transaction((tx) =>
    tx.transaction(async () => {
      await tx.run(log('a'));
      const failed = tx.transaction((inner) => inner.run(log('x')).then(() => inner.rollback()));
      await Promise.allSettled([failed, tx.transaction(() => tx.run(log('b')))]);
    }),
  );
  expect(await logged()).toBe('ab');
});

test('a commit waits for a nested transaction that was not awaited', async () => {
  const { orm, logged } = await setUp();
  await orm.transaction(async (tx) => {
    await tx.run(log('a'));
    const nested = tx.transaction(async (inner) => {
      await inner.run(log('x'));
      await nextTick();
      await nextTick();
      inner.rollback();
    });
    nested.catch(() => {});
    await nextTick();
  });
  expect(await logged()).toBe('a');
});

test('a nested transaction that waits for a later one fails instead of hanging', async () => {
  const { orm, logged } = await setUp();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const outcome = orm.transaction(async (tx) => {
    const first = tx.transaction(async (): Promise<unknown> => second);
    const second = tx.transaction((inner) => inner.run(log('x')));
    await Promise.all([first, second]);
  });
  const rejected = expect(outcome).rejects.toThrow('await each tx.transaction()');
  await nextTick();
  await vi.runAllTimersAsync();
  await rejected;
  expect(await logged()).toBe('');
});

test('nothing commits if a nested transaction cannot be rolled back', async () => {
  const { orm, logged } = await setUp();
  const outcome = orm.transaction(async (tx) => {
    const nested = tx.transaction(async (inner) => {
      await inner.run(log('x'));
      await inner.run('RELEASE sp0');
    });
    await nested.catch(() => {});
  });
  await expect(outcome).rejects.toThrow('could not be rolled back');
  expect(await logged()).toBe('');
});
