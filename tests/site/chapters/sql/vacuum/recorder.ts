// Runs the experiments of the chapter on VACUUM on PostgreSQL, for recordings.long.test.ts.

import { PGlite } from '@electric-sql/pglite';
import { pageinspect } from '@electric-sql/pglite/contrib/pageinspect';
import {
  type Cost,
  DESIGNS,
  type Design,
  JOB,
  keyOf,
  LOGIN,
  USERS,
} from '../../../../../src/chapters/sql/vacuum/designs.ts';
import {
  type Database,
  type Heap,
  PAGE_BYTES,
  readHeap,
  SETTINGS,
} from '../../../../../src/chapters/sql/vacuum/heap.ts';
import type { Recording } from '../../../../../src/chapters/sql/vacuum/replay.ts';
import { pathOf, type Script } from '../../../../../src/chapters/sql/vacuum/scripts.ts';

export async function startPostgres(): Promise<PGlite> {
  const db = await PGlite.create({ ...SETTINGS, extensions: { pageinspect } });
  await db.exec('CREATE EXTENSION pageinspect');
  return db;
}

/** Yields every sequence of actions after which the script allows no other. */
export function* completePaths<Name extends string>(
  script: Script<Name>,
  done: readonly Name[] = [],
): Generator<readonly Name[]> {
  const next = (Object.keys(script.statements) as Name[]).filter(
    (name) => !script.refusal(name, done),
  );
  if (next.length === 0) yield done;
  for (const name of next) yield* completePaths(script, [...done, name]);
}

/**
 * Records the table after every statement of every path. Starting PostgreSQL takes seconds, so the
 * paths share an instance, and their transaction IDs are shifted back to those of the first path.
 */
export async function record<Name extends string>(script: Script<Name>): Promise<Recording> {
  const db = await startPostgres();
  const heaps: Record<string, Heap[]> = {};
  const firstXid = await nextXid(db);
  for (const path of completePaths(script)) {
    const shift = (await nextXid(db)) - firstXid;
    for (let length = 0; length <= path.length; length++) {
      const name = path[length - 1];
      const seen = await run(db, name ? script.statements[name] : script.setup);
      heaps[pathOf(path.slice(0, length))] ??= seen.map((heap) => shifted(heap, shift));
    }
    await db.exec('DROP TABLE accounts');
  }
  await db.close();
  return { setup: script.setup, statements: script.statements, heaps };
}

/** Returns the table after each statement. */
export async function run(db: Database, statements: readonly string[]): Promise<Heap[]> {
  const heaps: Heap[] = [];
  for (const statement of statements) {
    await db.exec(statement);
    const heap = await readHeap(db);
    if (!heap) throw new Error(`the table is missing after: ${statement}`);
    heaps.push(heap);
  }
  return heaps;
}

export function setupOf({ fillfactor, indexed }: Design): string {
  return `CREATE TABLE users (id int PRIMARY KEY, email text, last_seen date)
      WITH (fillfactor = ${fillfactor});
    INSERT INTO users SELECT i, 'user' || i || '@example.com', date '2024-01-01' + i % 365
      FROM generate_series(1, ${USERS}) i;
    ${indexed.map((column) => `CREATE INDEX ON users (${column});`).join(' ')}
    ANALYZE users`;
}

/** Runs the job on every design of the table, and returns the costs by the design's key. */
export async function measureDesigns(): Promise<Record<string, Cost>> {
  const db = await startPostgres();
  const costs: Record<string, Cost> = {};
  for (const design of DESIGNS) {
    await db.exec(setupOf(design));
    costs[keyOf(design)] = await measureJob(db);
    await db.exec('DROP TABLE users');
  }
  await db.close();
  return costs;
}

async function measureJob(db: Database): Promise<Cost> {
  const number = async (sql: string): Promise<number> => Number(await firstValue(db, sql));
  const pages = await number(`SELECT pg_relation_size('users') / ${PAGE_BYTES}`);
  const indexes = await number("SELECT count(*) FROM pg_index WHERE indrelid = 'users'::regclass");
  const loginPlan = String(await firstValue(db, `EXPLAIN ${LOGIN}`));
  await db.exec('BEGIN');
  const explained = await firstValue(db, `EXPLAIN (ANALYZE, WAL, FORMAT JSON) ${JOB}`);
  const [{ Plan }] = explained as [{ Plan: { 'WAL Bytes': number } }];
  const updates = await number("SELECT pg_stat_get_xact_tuples_updated('users'::regclass)");
  const heapOnly = await number("SELECT pg_stat_get_xact_tuples_hot_updated('users'::regclass)");
  await db.exec('COMMIT');
  return {
    pages,
    updates,
    heapOnly,
    indexEntries: (updates - heapOnly) * indexes,
    walBytes: Plan['WAL Bytes'],
    isLoginIndexed: loginPlan.startsWith('Index Scan'),
  };
}

async function nextXid(db: Database): Promise<number> {
  return Number(await firstValue(db, 'SELECT pg_snapshot_xmax(pg_current_snapshot())'));
}

async function firstValue(db: Database, sql: string): Promise<unknown> {
  return (await db.query<unknown[]>(sql, [], { rowMode: 'array' })).rows[0]?.[0];
}

function shifted(heap: Heap, shift: number): Heap {
  const back = (xid: number): number => xid && xid - shift;
  const versions = heap.page.versions.map((one) => ({
    ...one,
    xmin: back(one.xmin),
    xmax: back(one.xmax),
  }));
  return { ...heap, oldXid: back(heap.oldXid), page: { ...heap.page, versions } };
}
