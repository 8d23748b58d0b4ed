// Cases of `copy-rows` that the generated schemas lack: migrations, large inputs, and the manual.

import { cpSync } from 'node:fs';
import { expect, test } from 'vitest';
import { manualBlock } from '../../cli/cluster/operator.ts';
import { startCluster } from '../../cli/servers.ts';
import { Workspace } from './workspace.ts';

const COPY = 'data copy-rows before --table t';

async function afterMistake(setup: string, later: string): Promise<Workspace> {
  const space = new Workspace();
  await space.ok('before sql --value-bytes-max 9M', setup);
  cpSync(space.path('before'), space.path('data'), { recursive: true });
  await space.sql('data', later);
  return space;
}

const numbers = (count: number): string =>
  `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${count})`;

test.each([
  ['an updated row without a key', 'a, b', "UPDATE t SET b = 'z'", '1,x 2,z 3,z'],
  ['renumbered rows', 'a, b', 'UPDATE t SET rowid = rowid - 1', '1,x 2,y 3,'],
  ['a new type', 'a, b', rebuild('a REAL, b'), '1,x 2,y 3,'],
  ['a new key', 'a, b', rebuild('id INTEGER PRIMARY KEY, a, b'), '1,x 2,y 3,'],
  ['a dropped key', 'a PRIMARY KEY, b', `UPDATE t SET b = 'z'; ${rebuild('a, b')}`, '1,x 2,z 3,z'],
  [
    'a new conflict clause',
    'a, b',
    `DELETE FROM t; ${rebuild('a, b NOT NULL ON CONFLICT REPLACE DEFAULT 0')}`,
    '1,x 2,y',
  ],
  ['a failing index', 'a, b', 'DELETE FROM t; CREATE INDEX i ON t (json(b))', '3,'],
])('copies each lost row once despite %s', async (_, columns, later, expected) => {
  const space = await afterMistake(
    `CREATE TABLE t (${columns}); INSERT INTO t VALUES (1, 'x'), (2, 'y'), (3, NULL)`,
    `DELETE FROM t WHERE a = 1; ${later}`,
  );
  for (let run = 0; run < 2; run++) {
    expect((await space.run(COPY)).status).toBe(expected === '1,x 2,y 3,' ? 0 : 1);
    expect((await space.rows('data', 'SELECT a, b FROM t ORDER BY a')).join(' ')).toBe(expected);
  }
});

function rebuild(columns: string): string {
  return `CREATE TABLE u (${columns}); INSERT INTO u (a, b) SELECT * FROM t; DROP TABLE t; ALTER TABLE u RENAME TO t`;
}

test.each([
  ['a chain whose parents come last', 'nullif(i + 1, 16001)', 15_500],
  ['a cycle that needs several statements', 'i % 16000 + 1', 0],
])('%s', async (_, parent, copied) => {
  const space = await afterMistake(
    `CREATE TABLE t (id INTEGER PRIMARY KEY, up INT REFERENCES t);
     ${numbers(16_000)} INSERT INTO t SELECT i, ${parent} FROM n`,
    'DELETE FROM t; INSERT INTO t VALUES (500, NULL)',
  );
  await space.interrupted(3, COPY);
  expect(await space.rows('data', 'PRAGMA foreign_key_check')).toEqual([]);
  expect((await space.run(COPY)).stderr).toContain(` ${16_000 - copied} skipped`);
  await space.sql('data', 'DELETE FROM t WHERE id = 500');
  expect(await space.json(COPY)).toMatchObject({ copied: 16_000 - copied, present: copied });
});

test.each([
  ['', 6],
  ['AUTOINCREMENT', 10],
])('a recreated %s table reserves the IDs of its lost rows', async (option, id) => {
  const space = await afterMistake(
    `CREATE TABLE t (id INTEGER PRIMARY KEY ${option}, a);
     INSERT INTO t VALUES (1, zeroblob(3000000)), (5, 0), (9, 0); DELETE FROM t WHERE id = 9`,
    'DROP TABLE t',
  );
  await space.ok(`${COPY} --where id=1`);
  expect(await space.rows('data', 'INSERT INTO t (a) VALUES (0) RETURNING id')).toEqual([[id]]);
});

test.each([
  ["UPDATE orders SET state = 'canceled'", '', "'canceled'"],
  ['UPDATE orders SET state = 1', '', '1'],
  ['ALTER TABLE orders DROP COLUMN state', 'TEXT', 'NULL'],
])('the manual undoes %s exactly', async (mistake, type, wrong) => {
  const space = new Workspace();
  const { flag } = await startCluster(1);
  const values = `NULL '' '007' '1.10' '=1+1' 1 1.0 '1' 0.1+0.2 9007199254740993 char(0,13,10,34)`
    .split(' ')
    .concat(type === '' ? ["x'00ff'", '9e999'] : []);
  await space.sql(
    flag,
    `CREATE TABLE orders (id INTEGER PRIMARY KEY, state ${type}, note);
     INSERT INTO orders (state) VALUES ('open'), ${values.map((value) => `(${value})`)}`,
  );
  const exact = 'SELECT id, typeof(state), hex(state) FROM orders WHERE id > 1';
  const expected = await space.rows(flag, exact);
  await space.ok(`${flag} backup before.backup`);
  await space.ok('before restore before.backup');
  const follow = async (title: string): Promise<void> => {
    const { code } = manualBlock(title, 'point-in-time-recovery');
    for (const line of code.replaceAll('npx ferrisdb ', '').trim().split('\n'))
      await space.ok(line.replace('--cluster 4501,4502,4503', flag).replace('WRONG', wrong));
  };

  await space.sql(flag, mistake);
  if (mistake.includes('DROP')) await follow('Add a dropped column again');
  await space.sql(flag, "UPDATE orders SET state = 'sent', note = 'later' WHERE id = 1");
  await follow('Copy the old values');
  await follow('Put the old values back');
  await follow('Drop the old values');
  expect(await space.rows(flag, exact)).toEqual(expected);
  const later = await space.rows(flag, 'SELECT state, note FROM orders WHERE id = 1');
  expect(later).toEqual([['sent', 'later']]);
});
