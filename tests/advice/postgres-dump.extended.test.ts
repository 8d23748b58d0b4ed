// Loads a dump into a real PostgreSQL server with psql, as start/sql instructs.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { expect, test } from 'vitest';
import { comparable, dumpText, QUERIES, sampleSql } from '../sql/api/transfer-sample.ts';
import { POSTGRES_BIN, Postgres } from './postgres.ts';

test.skipIf(!POSTGRES_BIN)('PostgreSQL loads a dump with the same rows and keys', async () => {
  const sql = await sampleSql();
  await sql.exec(`CREATE TABLE long (${'é'.repeat(40)} INTEGER PRIMARY KEY);
    INSERT INTO long VALUES (9223372036854775807)`);
  const dump = await dumpText(sql, { dialect: 'postgresql' });
  expect(dump.match(/^-- Not translated.*/gm)).toEqual([
    "-- Not translated: CHECK (label NOT LIKE 'z%')",
  ]);
  await using server = new Postgres().create().start('fsync=off');
  const file = join(server.directory, 'dump.sql');
  writeFileSync(file, dump);
  server.program('psql', '--single-transaction', '-v', 'ON_ERROR_STOP=1', '-f', file);

  const session = await server.session();
  session.client.setTypeParser(pg.types.builtins.INT8, BigInt);
  for (const query of QUERIES)
    expect(comparable(await session.run(query)), query).toEqual(
      comparable((await sql.query(query)).rows),
    );
  expect(await session.run('INSERT INTO "Items" DEFAULT VALUES RETURNING *')).toEqual([
    [42n, 2, "it's"],
  ]);
  expect(await session.value('INSERT INTO empty DEFAULT VALUES RETURNING id')).toBe(1n);
  for (const [statement, problem] of [
    [`INSERT INTO "Items" (label) VALUES ('tea')`, 'unique constraint'],
    [`INSERT INTO "Items" (label) VALUES ('x')`, 'check constraint "short"'],
    [`INSERT INTO "Items" ("Price", label) VALUES (51, 'a')`, 'check constraint'],
    [`INSERT INTO staff (team) VALUES ('none')`, 'foreign key constraint'],
    ['INSERT INTO staff (boss) VALUES (9999)', 'foreign key constraint'],
  ] as const)
    await expect(session.run(statement)).rejects.toThrow(problem);
});
