// Runs the queries on FerrisDB and on node:sqlite, both in memory, and compares their rows.
// The workload is derived from TPC-H, and its results are not comparable with published ones.

import { DatabaseSync } from 'node:sqlite';
import { MemoryFiles } from '../../../engine/index.ts';
import { Store } from '../../../engine/lsm/store.ts';
import { SqlConnection } from '../../../engine/sql/drivers/store.ts';
import { Committer } from '../../../engine/txn/committer.ts';
import { generateScript } from './data.ts';
import { QUERIES } from './queries.ts';

const TIME_LIMIT_MS = 10_000;
const ROUNDS = 3;

type Rows = readonly (readonly unknown[])[];

export class Databases {
  readonly sqlite = new DatabaseSync(':memory:', { readBigInts: true, returnArrays: true });
  readonly ours: SqlConnection;
  /** The keys that the latest query has read, including those that its planner read. */
  keys = 0;

  constructor() {
    const store = Store.open({ files: new MemoryFiles() });
    this.ours = new SqlConnection(store, new Committer(store), {
      isInterruptible: true,
      onRequest: ({ kind }, response) => {
        if (kind === 'get' || kind === 'scan') this.keys += (response as unknown[]).length;
      },
    });
    this.exec(generateScript());
  }

  exec(script: string): void {
    this.sqlite.exec(script);
    this.ours.exec(script);
  }

  /** Runs a query on FerrisDB. Returns undefined if `shouldStop` ends it. */
  query(text: string, shouldStop: () => boolean): Rows | undefined {
    this.keys = 0;
    const running: Generator<void, { rows: Rows } | undefined> = this.ours.start(text);
    for (;;) {
      const step = shouldStop() ? running.return(undefined) : running.next();
      if (step.done) return step.value?.rows;
    }
  }

  expected(text: string): Rows {
    return this.sqlite.prepare(text).all() as unknown as Rows;
  }
}

/** Compares two results. Sums of reals may differ slightly, because they depend on the order. */
export function isSameResult(actual: Rows, expected: Rows): boolean {
  const [ours, theirs] = [actual.flat(), expected.flat()];
  const isClose = (a: unknown, b: unknown): boolean =>
    typeof a === 'number' && typeof b === 'number'
      ? Math.abs(a - b) <= 1e-9 * Math.abs(b)
      : a === b;
  return ours.length === theirs.length && ours.every((value, at) => isClose(value, theirs[at]));
}

function timed<T>(run: (startMs: number) => T): [result: T, ms: number] {
  const startMs = performance.now();
  return [run(startMs), performance.now() - startMs];
}

/** Returns FerrisDB's keys, and each engine's shortest time to parse, plan and run the query. */
function measure(databases: Databases, text: string): string[] {
  let [oursMs, sqliteMs] = [Infinity, Infinity];
  for (let round = 0; round < ROUNDS; round++) {
    const [expected, expectedMs] = timed(() => databases.expected(text));
    const [rows, ms] = timed((startMs) =>
      databases.query(text, () => performance.now() - startMs > TIME_LIMIT_MS),
    );
    if (rows === undefined) return ['', `over ${TIME_LIMIT_MS}`, expectedMs.toFixed(1)];
    if (!isSameResult(rows, expected)) throw new Error(`the rows differ from SQLite's: ${text}`);
    [oursMs, sqliteMs] = [Math.min(oursMs, ms), Math.min(sqliteMs, expectedMs)];
  }
  return [databases.keys.toLocaleString('en-US'), oursMs.toFixed(1), sqliteMs.toFixed(1)];
}

export function printTpch(): void {
  const databases = new Databases();
  const print = (...cells: unknown[]): void =>
    console.log(cells.map((cell) => String(cell).padStart(13)).join(''));
  console.log('Derived from TPC-H, scale factor 0.01; not comparable with published results.');
  for (const isAnalyzed of [false, true]) {
    if (isAnalyzed) databases.exec('ANALYZE');
    console.log(`\n${isAnalyzed ? 'After' : 'Without'} ANALYZE`);
    print('query', 'keys read', 'FerrisDB ms', 'SQLite ms');
    for (const [at, text] of QUERIES.entries()) print(at + 1, ...measure(databases, text));
  }
}
