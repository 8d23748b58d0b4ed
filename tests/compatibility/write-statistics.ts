// Freezes a release's SQL statistics; write.ts calls it.
//
//     statistics.export    the keys and values of an analyzed database
//     statistics.json      the rows of pragma_statistics

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { importFrom } from './checkout.ts';
import { plainJson } from './plain-json.ts';

/** Has every type of value, and every kind of index that ANALYZE describes. */
const SCRIPT = `
  CREATE TABLE empty (id INTEGER PRIMARY KEY);
  CREATE TABLE jobs (
    id INTEGER PRIMARY KEY, state TEXT, owner TEXT COLLATE NOCASE, cost REAL, tag BLOB);
  CREATE INDEX by_owner ON jobs (owner, cost);
  CREATE INDEX by_length ON jobs (length(owner));
  CREATE INDEX tagged ON jobs (cost) WHERE tag IS NOT NULL;
  WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 100)
  INSERT INTO jobs SELECT i, iif(i > 93, 'new', 'done'), iif(i % 4, 'Ann', 'Zoë ' || i),
    i % 5 / 2.0, iif(i % 10, NULL, x'00ff') FROM n;
  ANALYZE`;

export async function writeStatistics(checkout: string, target: string): Promise<void> {
  const { open, memoryFiles } = await importFrom(checkout, 'engine/index.ts');
  const { sqlDatabase } = await importFrom(checkout, 'engine/sql/index.ts');
  await using db = await open({ files: memoryFiles() });
  const sql = sqlDatabase(db);
  await sql.exec(SCRIPT);
  writeFileSync(join(target, 'statistics.export'), await new Response(db.export()).bytes());
  const json = JSON.stringify(plainJson(await sql`SELECT * FROM pragma_statistics`), null, 1);
  writeFileSync(join(target, 'statistics.json'), `${json}\n`);
}
