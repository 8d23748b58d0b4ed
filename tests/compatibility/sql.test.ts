// SQL tables written by a release keep their rows, indexes and constraints. See write-sql.ts.

import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { memoryFiles, open } from '../../engine/index.ts';
import { sqlDatabase } from '../../engine/sql/index.ts';
import { fixturePath, readFixture, releasesWith } from './fixtures.ts';
import { plainJson } from './plain-json.ts';
import { outcomeOf } from './write-sql-version-2.ts';

async function openTables(release: string, name = 'sql.export') {
  const db = await open({ files: memoryFiles() });
  onTestFinished(() => db.close());
  await db.import(new Blob([readFileSync(fixturePath(release, name))]).stream());
  return sqlDatabase(db);
}

describe.each(releasesWith('sql.json'))('release %s', (release) => {
  const { queries, violations } = readFixture(release, 'sql.json');

  test('queries return the same rows through the same indexes', async () => {
    const sql = await openTables(release);
    for (const { text, index, rows } of queries) {
      expect(plainJson((await sql.query(text)).rows), text).toEqual(rows);
      if (index === undefined) continue;
      const plan = (await sql.query(`EXPLAIN ${text}`)).rows.join('\n');
      expect(plan).toMatch(new RegExp(`Index.* using \\w*${index}`));
    }
  });

  test('every constraint is enforced', async () => {
    const sql = await openTables(release);
    for (const { text, code } of violations)
      await expect(sql.query(text), text).rejects.toMatchObject({ code });
  });

  test('new rows get defaults, unused IDs and index entries', async () => {
    const sql = await openTables(release);
    const [customer] = await sql`INSERT INTO customers DEFAULT VALUES RETURNING id, name`;
    expect(customer?.id).toBeGreaterThan(3);
    expect(customer?.name).toBe('unknown');
    await sql`INSERT INTO notes VALUES ('twice')`;
    expect(await sql`SELECT count(*) AS n FROM notes`).toEqual([{ n: 4 }]);
    await sql`UPDATE orders SET total = 30 WHERE total = 9.5`;
    const totals = await sql`SELECT total FROM orders WHERE total > 1 ORDER BY total DESC`;
    expect(totals).toEqual([{ total: 30 }, { total: 21 }]);
  });

  test('a new table does not share keys with an old or dropped one', async () => {
    const sql = await openTables(release);
    await sql`CREATE TABLE dropped (id INTEGER PRIMARY KEY)`;
    expect(await sql`SELECT * FROM dropped`).toEqual([]);
  });
});

describe.each(releasesWith('sql-2.json'))('format version 2 of release %s', (release) => {
  for (const { feature, statements } of readFixture(release, 'sql-2.json'))
    test(feature, async () => {
      const sql = (await openTables(release, 'sql-2.export')).connect();
      for (const { text, outcome } of statements)
        expect(await outcomeOf(sql.query(text)), text).toEqual(outcome);
    });
});

// Unreadable statistics are ignored, so correct query results would prove nothing.
test.each(releasesWith('statistics.json'))('the planner uses statistics of %s', async (release) => {
  const sql = await openTables(release, 'statistics.export');
  expect(plainJson(await sql`SELECT * FROM pragma_statistics`)).toMatchObject(
    readFixture(release, 'statistics.json'),
  );
  const [common] = await sql`EXPLAIN SELECT * FROM jobs WHERE state = 'done'`;
  const [rare] = await sql`EXPLAIN SELECT * FROM jobs WHERE state = 'new'`;
  expect([common?.estimated_rows, rare?.estimated_rows]).toEqual([93, 7]);
});
