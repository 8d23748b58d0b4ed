// npm run bench -- --aging [--steps N] [--rounds N]
//
// Runs each pattern for N and for 10 N steps on each store, and prints the time per step and the
// files that remain. bench/README.md has the method and the results.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import Sqlite from 'better-sqlite3';
import { ClassicLevel } from 'classic-level';
import { Random } from '../../engine/base/random.ts';
import type { Clock } from '../../engine/env/clock.ts';
import { nodeFiles, open } from '../../package/node.ts';
import { CACHE_BYTES } from '../cache.ts';
import { directoryFootprint } from '../node/directory.ts';
import type { Maybe } from '../peer.ts';
import { PRAGMAS, SCHEMA } from '../peers/sqlite.ts';
import { agingStoreOf } from './ferris.ts';
import { type AgingStore, PATTERNS, type Pattern } from './patterns.ts';

const LIVE_ENTRIES = 1000;
const VALUE_BYTES = 1000;
/** These patterns create or sync files in every step, so they run a hundredth of the steps. */
const SLOW_PATTERNS = ['short visits', 'frequent backups'];
const RUN_MS_MAX = 30_000;

type Opener = (directory: string, clock: Clock) => Maybe<AgingStore & { close(): Maybe<void> }>;

const STORES: Record<string, Opener> = {
  async FerrisDB(directory, clock) {
    const connect = () =>
      open({ files: nodeFiles(directory), sync: 'none', encoding: 'utf8', clock });
    let db = await connect();
    const reopen = async (): Promise<void> => {
      await db.close();
      db = await connect();
    };
    return { ...agingStoreOf(() => db, reopen), close: () => db.close() };
  },

  async 'classic-level'(directory) {
    const options = { valueEncoding: 'view', compression: false, cacheSize: CACHE_BYTES };
    const db = new ClassicLevel<string, Uint8Array>(directory, options);
    await db.open();
    return {
      put: (key, value) => db.put(key, value),
      delete: (key) => db.del(key),
      deleteRange: (gte, lt) => db.clear({ gte, lt }),
      first: async (gte) => (await db.keys({ gte, limit: 1 }).all())[0],
      flush: () => db.compactRange('~', '~'), // a range without keys, so this only flushes
      reopen: () => db.close().then(() => db.open()),
      close: () => db.close(),
    };
  },

  SQLite(directory) {
    const connect = () => {
      const db = new Sqlite(join(directory, 'bench.db'));
      // A table with row IDs holds 1,000-byte values without overflow pages.
      for (const sql of [...PRAGMAS.unsynced, SCHEMA.replace(' WITHOUT ROWID', '')]) db.exec(sql);
      return {
        db,
        put: db.prepare('INSERT OR REPLACE INTO kv VALUES (?, ?)'),
        delete: db.prepare('DELETE FROM kv WHERE key = ?'),
        deleteRange: db.prepare('DELETE FROM kv WHERE key >= ? AND key < ?'),
        first: db.prepare('SELECT key FROM kv WHERE key >= ? ORDER BY key LIMIT 1').pluck(),
      };
    };
    let sqlite = connect();
    return {
      put: (key, value) => sqlite.put.run(key, value),
      delete: (key) => sqlite.delete.run(key),
      deleteRange: (gte, lt) => sqlite.deleteRange.run(gte, lt),
      first: (gte) => sqlite.first.get(gte) as string | undefined,
      flush: () => sqlite.db.exec('PRAGMA wal_checkpoint(TRUNCATE)'),
      reopen() {
        sqlite.db.close();
        sqlite = connect();
      },
      close: () => sqlite.db.close(),
    };
  },
};

interface Result {
  readonly stepUs: number;
  readonly files: number;
  readonly bytes: number;
  readonly timedOut: boolean;
}

async function measure(opener: Opener, pattern: Pattern, steps: number): Promise<Result> {
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-bench-'));
  try {
    let n = 0;
    const store = await opener(directory, { nowMs: () => n });
    const value = new Uint8Array(VALUE_BYTES).fill(120);
    const application = { store, random: new Random(1), value, live: LIVE_ENTRIES };
    const startMs = performance.now();
    for (; n < steps && performance.now() - startMs < RUN_MS_MAX; n++)
      await pattern(application, n);
    const stepUs = ((performance.now() - startMs) * 1000) / n;
    await store.close();
    return { stepUs, timedOut: n < steps, ...(await directoryFootprint(directory)) };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Describes the round with the median time. */
function cellOf(rounds: readonly Result[]): string {
  const sorted = rounds.toSorted((a, b) => a.stepUs - b.stepUs);
  const { stepUs, files, bytes, timedOut } = sorted[sorted.length >> 1] as Result;
  const time = `${timedOut ? '~' : ''}${Math.round(stepUs).toLocaleString('en')} µs`;
  return `${time}, ${(bytes / 1e6).toFixed(1)} MB in ${files}`;
}

export async function main(args: string[]): Promise<number> {
  const { values } = parseArgs({
    args,
    options: {
      aging: { type: 'boolean' },
      steps: { type: 'string', default: '5000' },
      rounds: { type: 'string', default: '3' },
    },
  });
  const openers = Object.values(STORES);
  console.log(`| pattern | steps | ${Object.keys(STORES).join(' | ')} |\n|---|---|---|---|---|`);
  for (const [name, pattern] of Object.entries<Pattern>(PATTERNS)) {
    const few = Math.ceil(Number(values.steps) / (SLOW_PATTERNS.includes(name) ? 100 : 1));
    for (const opener of openers) await measure(opener, pattern, few / 2); // warms up
    for (const steps of [few, 10 * few]) {
      const results = new Map(openers.map((opener) => [opener, [] as Result[]]));
      for (let round = 0; round < Number(values.rounds); round++)
        for (const [opener, rounds] of results) rounds.push(await measure(opener, pattern, steps));
      const cells = [name, steps.toLocaleString('en'), ...[...results.values()].map(cellOf)];
      console.log(`| ${cells.join(' | ')} |`);
    }
  }
  return 0;
}
