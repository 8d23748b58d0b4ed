// Feeds each chapter's experiment to psql or sqlite3, and compares the output with the page's.

import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { findSqlite } from '../../scripts/programs.mjs';
import { allChapters } from '../../src/site/contents.ts';
import {
  parseTranscript,
  type Transcript,
  type Turn,
  transcriptPath,
} from '../../src/site/shell-experiment/transcript.ts';
import { scratch } from '../cli/ferrisdb.ts';
import { pageOf } from '../site/pages/listings.ts';
import { POSTGRES_BIN, Postgres } from './postgres.ts';
import { play, psqlOn, sqlite3On, type Target } from './shell.ts';

const EXPERIMENTS = allChapters
  .filter(({ slug }) => existsSync(transcriptPath(slug)))
  .map(({ slug }) => ({ slug, ...parseTranscript(readFileSync(transcriptPath(slug), 'utf8')) }));

/** Checks of the numbers that vary, which arrive in page order. Times are never compared. */
const CLAIMS: Record<string, (numbers: number[]) => void> = {
  'durability/log-bytes': ([short = 0, long = 0]) => {
    expect(short).toBeLessThan(100);
    expect(long - short).toBeCloseTo(1000, -1);
  },
  'transactions/mvcc': ([first, second, xmin, xmax]) => {
    expect([xmin, xmax]).toEqual([first, second]);
    expect(second).not.toBe(first);
  },
};

/** Removes what depends on the widths of values, on an earlier run, or on PostgreSQL 18's EXPLAIN. */
function normalize(output: string): string {
  return output
    .replace(/^(NOTICE: .* does not exist, skipping| *Index Searches: 1|\(\d+ rows?\))\r?$/gm, '')
    .replace(/(?<=rows=\d+)\.00/g, '')
    .replace(/-{2,}/g, '--')
    .replace(/\s+/g, ' ')
    .trim();
}

/** Expects every turn to wait or to print what the page shows, and checks the numbers that vary. */
function expectOutputs(slug: string, turns: readonly Turn[], outputs: (string | undefined)[]) {
  const numbers = turns.flatMap(({ purpose, waits, output }, index) => {
    const actual = outputs[index];
    expect(actual === undefined, `whether "${purpose}" waits`).toBe(waits);
    const lines = output.map(({ parts }) =>
      parts.map((part, at) => (at % 2 ? '#' : part)).join(''),
    );
    const literals = normalize(lines.join('\n')).split('#').map(RegExp.escape);
    const pattern = new RegExp(`^${literals.join('([\\d.]+)')}$`);
    expect(normalize(actual ?? ''), purpose).toMatch(pattern);
    return pattern
      .exec(normalize(actual ?? ''))!
      .slice(1)
      .map(Number);
  });
  CLAIMS[slug]?.(numbers);
}

/** @param contents returns everything in the reader's database */
function testExperiments(
  product: Transcript['product'],
  target: () => Target,
  contents: () => unknown,
): void {
  for (const { slug, turns } of EXPERIMENTS.filter((one) => one.product === product)) {
    test(`${slug}: prints what the page shows, and leaves the database as it was`, async () => {
      const before = contents();
      expectOutputs(slug, turns, await play(target(), turns));
      expect(contents()).toEqual(before);
    });

    test(`${slug}: works again after the reader has stopped at any turn`, async () => {
      const before = contents();
      // One shell can start again without quitting.
      const hasOneSession = turns.every(({ session }) => session === 'A');
      for (let count = 1; count < turns.length; count++) {
        const abandoned = turns.slice(0, count);
        if (!hasOneSession) await play(target(), abandoned);
        const outputs = await play(target(), hasOneSession ? [...abandoned, ...turns] : turns);
        // A second ATTACH fails harmlessly, so the first turn's output can differ.
        expectOutputs(slug, turns.slice(1), outputs.slice(1 - turns.length));
      }
      expect(contents()).toEqual(before);
    });
  }
}

test('all chapters: each transcript is on a page, and marks a decisive line', () => {
  expect(globSync(transcriptPath('*/*'))).toHaveLength(EXPERIMENTS.length);
  for (const { slug, turns } of EXPERIMENTS) {
    expect(pageOf(slug).includes('<ShellExperiment'), slug).toBe(true);
    expect(
      turns.flatMap(({ output }) => output).some((line) => line.isDecisive),
      slug,
    ).toBe(true);
    // A shell's own command would swallow the rest of a paste.
    for (const { sql } of turns) expect(sql, slug).not.toMatch(/^\s*[\\.]/m);
  }
});

describe.skipIf(!POSTGRES_BIN)('psql (skipped unless PostgreSQL is installed)', () => {
  let server: Postgres;

  beforeAll(() => {
    server = new Postgres().create().start('log_lock_waits=on', 'deadlock_timeout=100ms');
    const reader = `CREATE ROLE reader LOGIN; GRANT CREATE ON SCHEMA public TO reader;
      SET ROLE reader; CREATE TABLE orders AS SELECT 1 AS id`;
    server.program('psql', '-X', '-c', reader);
  });
  afterAll(() => server[Symbol.asyncDispose]());

  testExperiments(
    'PostgreSQL',
    () => psqlOn(server, 'reader'),
    () => server.program('pg_dumpall').replace(/^\\(un)?restrict .*/gm, ''), // a random key
  );
});

describe.skipIf(!findSqlite())('sqlite3 (skipped unless it is installed)', () => {
  let path: string;

  // The reader may paste into a shell that has their own database open.
  beforeEach(() => {
    path = join(scratch(), 'own.db');
    using own = new DatabaseSync(path);
    own.exec('CREATE TABLE orders (day, status); CREATE INDEX by_day ON orders (day)');
  });

  testExperiments(
    'SQLite',
    () => sqlite3On(path),
    () => readFileSync(path),
  );
});
