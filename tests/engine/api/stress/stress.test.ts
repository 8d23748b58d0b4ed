// Runs seeds of the stress test (run.ts). Virtual time replaces the timers, so it needs a process.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, test } from 'vitest';
import { Database } from '../../../../engine/api/database.ts';
import { sampleSize } from '../../../support/tiers.ts';

const SEEDS = sampleSize(24);

const NOT_CALLED: Record<string, string> = {
  constructor: '`open` calls it',
  kind: 'it is fixed when the database opens',
  name: 'it is fixed when the database opens',
  report: 'it is fixed when the database opens',
  runsIn: 'only a takeover changes it, which tabs/ tests',
};

const BACKGROUND_WORK = [
  'import of several tables',
  'Housekeeper: flush',
  'Housekeeper: to merge small tables',
  'Housekeeper: to rewrite one table',
  'Reclaimer: flush',
  'Reclaimer: to reclaim space',
  'Reclaimer: to rewrite one table',
];
const RARE_BACKGROUND_WORK = [
  'Housekeeper: new manifest',
  'Reclaimer: to merge small tables',
  'call: to rewrite one table',
];
/** Each of these must occur often, because a single case seldom exposes a bug. */
const FREQUENT_EVENTS = [
  ...['key', 'range'].flatMap((read) => [`${read} conflict: frozen`, `${read} conflict: flushed`]),
  ...['create', 'append', 'read', 'sync', 'delete', 'syncDirectory'].map(
    (call) => `I/O error: ${call}`,
  ),
];

interface Report {
  readonly hashes: number[];
  readonly counts: Record<string, number>;
}

async function runSeeds(first: number, count: number): Promise<Report> {
  const script = [
    join(import.meta.dirname, 'main.ts'),
    `--from=${first}`,
    `--seeds=${count}`,
    '--json',
  ];
  return JSON.parse((await promisify(execFile)(process.execPath, script)).stdout);
}

let report: Report;
beforeAll(async () => {
  report = await runSeeds(1, SEEDS);
});

test('the seeds pass', () => {
  expect(report.hashes).toHaveLength(SEEDS);
});

test('the seeds cause the usual kinds of background work', { tags: 'extended' }, () => {
  expect(BACKGROUND_WORK.filter((kind) => !report.counts[kind])).toEqual([]);
});

test('every public method takes part, or is listed with a reason', { tags: 'extended' }, () => {
  const unused = Reflect.ownKeys(Database.prototype)
    .map(String)
    .filter((name) => !Object.hasOwn(report.counts, name));
  expect(unused.sort()).toEqual(Object.keys(NOT_CALLED).sort());
});

test('more seeds pass, cause the rare work too, and replay exactly', {
  tags: 'extended',
}, async () => {
  const { hashes, counts } = await runSeeds(SEEDS - 9, sampleSize(150, 450));
  expect(hashes.slice(0, 10)).toEqual(report.hashes.slice(-10));
  expect(RARE_BACKGROUND_WORK.filter((kind) => !counts[kind])).toEqual([]);
  expect(FREQUENT_EVENTS.filter((kind) => (counts[kind] ?? 0) < 10)).toEqual([]);
});
