// node bench/sql/scale.ts ROWS      Prints the time and peak memory of each step as JSON.
//
// Each size runs in its own process and stores its table in files, so the process's memory is that
// of the caches, the memtables and the executor.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sqlDatabase } from '../../engine/sql/index.ts';
import { nodeFiles, open } from '../../package/node.ts';
import {
  batchOf,
  CITIES,
  CREATE_USERS,
  emailOf,
  INSERT_BATCH,
  LOAD_ROWS,
  SCORES,
  scatteredId,
  verify,
} from './data.ts';

export interface ScaleStep {
  readonly step: string;
  readonly ms: number;
  /** The peak resident set of the process up to the end of this step. */
  readonly peakMiB: number;
}

const LOOKUPS = 10_000;

const rows = Number(process.argv[2]);
const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-sql-'));
const db = await open({ files: nodeFiles(directory) });
const sql = sqlDatabase(db);

async function countStreamed(text: string): Promise<number> {
  let count = 0;
  for await (const _ of sql.stream(text)) count++;
  return count;
}

/** The sort comes last, because it is the only step that holds every row in memory. */
const STEPS: Record<string, () => Promise<unknown>> = {
  'create the table': () => sql.exec(CREATE_USERS),
  'insert, 1,000 rows per statement': async () => {
    for (let id = 0; id < rows; id += LOAD_ROWS) await sql.query(INSERT_BATCH, batchOf(id));
  },
  'filtered scan': async () =>
    verify((await sql`SELECT id, email FROM users WHERE score = 7`).length, rows / SCORES),
  'GROUP BY, 100 groups': async () =>
    verify((await sql`SELECT city, avg(score) FROM users GROUP BY city`).length, CITIES),
  'ORDER BY with LIMIT 10': async () =>
    verify((await sql`SELECT * FROM users ORDER BY score DESC, email LIMIT 10`).length, 10),
  'stream every row': async () => verify(await countStreamed('SELECT * FROM users'), rows),
  'CREATE UNIQUE INDEX': () => sql`CREATE UNIQUE INDEX by_email ON users (email)`,
  '10,000 index lookups': async () => {
    for (let i = 0; i < LOOKUPS; i++) {
      const id = scatteredId(i, rows);
      const [user] = await sql<{ id: number }>`SELECT * FROM users WHERE email = ${emailOf(id)}`;
      verify(user?.id, id);
    }
  },
  'sort every row': async () =>
    verify(await countStreamed('SELECT id FROM users ORDER BY score'), rows),
};

try {
  const results: ScaleStep[] = [];
  for (const [step, run] of Object.entries(STEPS)) {
    const startMs = performance.now();
    await run();
    const ms = Math.round(performance.now() - startMs);
    results.push({ step, ms, peakMiB: Math.round(process.resourceUsage().maxRSS / 1024) });
  }
  console.log(JSON.stringify(results));
} finally {
  await db.close();
  rmSync(directory, { recursive: true });
}
