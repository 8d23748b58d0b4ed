// SQL through two handles of one shared database.

import { expect, onTestFinished, test } from 'vitest';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { memoryFiles, open } from '../../../../package/node.ts';

async function openShared() {
  const db = await open({ files: memoryFiles('shared-sql'), shared: true });
  onTestFinished(() => db.close());
  return { db, sql: sqlDatabase(db) };
}

test('two shared handles have the same rows, constraints and schema', async () => {
  const first = await openShared();
  const second = await openShared();
  await first.sql`CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE)`;

  const outcomes = await Promise.allSettled([
    first.sql`INSERT INTO users (name) VALUES ('Ada')`,
    second.sql`INSERT INTO users (name) VALUES ('Ada')`,
  ]);
  expect(outcomes.filter(({ status }) => status === 'rejected')).toMatchObject([
    { reason: { code: 'FERRIS_SQL_CONSTRAINT' } },
  ]);

  const readAll = () => second.sql`SELECT * FROM users`;
  expect(await readAll()).toEqual([{ id: expect.any(Number), name: 'Ada' }]);
  await first.sql`ALTER TABLE users ADD COLUMN visits INTEGER NOT NULL DEFAULT 0`;
  await Promise.all(
    [first, second, first, second].map(({ sql }) => sql`UPDATE users SET visits = visits + 1`),
  );

  await first.db.close();
  expect(await readAll()).toEqual([{ id: expect.any(Number), name: 'Ada', visits: 4 }]);
});
