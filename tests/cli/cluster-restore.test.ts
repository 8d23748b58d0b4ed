// Restoring a backup into a cluster, from the command line and from a program.

import { createReadStream, existsSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { interrupt } from '../../cli/interrupt.ts';
import { Progress } from '../../cli/terminal.ts';
import { readBatch } from '../../engine/lsm/batch.ts';
import { KIND_EXPIRING } from '../../engine/lsm/entry.ts';
import { expiresMsOf } from '../../engine/lsm/expiry.ts';
import { ExportReader } from '../../engine/lsm/export-stream.ts';
import {
  type Database,
  memoryFiles,
  nodeFiles,
  type OpenOptions,
  open,
} from '../../package/node.ts';
import { scratch } from './ferrisdb.ts';
import { cli, fileWith } from './in-process.ts';
import { startCluster } from './servers.ts';

const HOUR_MS = 3_600_000;

/** Backs up a new embedded database and returns the path of the file. */
async function backupOf(
  fill: (db: Database) => Promise<unknown>,
  options: Pick<OpenOptions, 'merge' | 'clock'> = {},
): Promise<string> {
  const db = await open({ files: memoryFiles(), ...options });
  await fill(db);
  const path = join(scratch(), 'all.backup');
  await writeFile(path, db.backup());
  await db.close();
  return path;
}

function putRows(db: Database, count: number): Promise<void> {
  return db.batch(
    Array.from({ length: count }, (_, i) => ({ type: 'put', key: `${i}`, value: 'x' })),
  );
}

/** Returns the expiry time of every key that has one. */
async function expiriesOf(db: Database<'utf8'>): Promise<Record<string, number>> {
  const expiries: Record<string, number> = {};
  const reader = new ExportReader();
  for await (const chunk of db.export())
    for (const batch of reader.push(chunk))
      readBatch(batch, (kind, key, value) => {
        if (kind === KIND_EXPIRING) expiries[Buffer.from(key).toString()] = expiresMsOf(value);
      });
  return expiries;
}

const errorOf = ({ stderr }: { stderr: string }) => JSON.parse(stderr).error;

test('values, counters and expiry times are restored, and only into an empty cluster', {
  tags: 'extended',
}, async () => {
  const writtenMs = Date.now() - 10 * HOUR_MS;
  const fill = async (db: Database) => {
    await db.put('plain', 'value');
    await db.put('deleted', 'value');
    await db.delete('deleted');
    await db.put('expired', 'value', { ttlMs: HOUR_MS });
    await db.put('expiring', 'value', { ttlMs: 20 * HOUR_MS });
    await db.add('counter', 40);
    await db.add('counter', 1);
  };
  const backup = await backupOf(fill, { clock: { nowMs: () => writtenMs } });
  const { flag, db } = await startCluster(1);

  const truncated = fileWith('truncated.backup', readFileSync(backup).subarray(0, -1));
  expect(errorOf(await cli([flag, 'restore', truncated, '--json'])).code).toBe('FERRIS_CORRUPTION');
  const { stdout } = await cli([flag, 'restore', backup, '--json']);
  expect(JSON.parse(stdout)).toMatchObject({ entries: 3, skipped: 0 });
  expect((await cli([flag, 'scan', '--keys'])).stdout).toBe('counter\nexpiring\nplain\n');
  await db.add('counter', 1);
  expect((await db.get('counter', { encoding: 'bytes' }))?.[0]).toBe(42);
  const { expiring = 0, ...others } = await expiriesOf(db);
  expect(others).toEqual({});
  expect((expiring - writtenMs) / HOUR_MS).toBeCloseTo(20, 0);

  expect(errorOf(await cli([flag, 'restore', backup, '--json']))).toEqual({
    code: 'FERRIS_EXISTS',
    message: expect.stringContaining('--resume'),
  });
});

test('an interrupted restore reports its progress and can be resumed', {
  tags: 'extended',
}, async () => {
  const backup = await backupOf((db) => putRows(db, 2_500));
  const { flag } = await startCluster(1);
  const show = vi.spyOn(Progress.prototype, 'show').mockImplementation((count) => {
    if (count === 2_000) interrupt();
  });
  onTestFinished(() => show.mockRestore());
  const error = errorOf(await cli([flag, 'restore', backup, '--json']));
  show.mockRestore();
  const keys = (await cli([flag, 'scan', '--keys'])).stdout.trimEnd().split('\n');
  expect(error).toMatchObject({ code: 'INTERRUPTED', written: keys.length, lastKey: keys.at(-1) });

  const other = await backupOf((db) => db.put('other', 'backup'));
  const refused = errorOf(await cli([flag, 'restore', other, '--resume', '--json']));
  expect(refused.message).toContain('is not from this backup');
  const { stdout } = await cli([
    flag,
    'restore',
    backup,
    '--resume',
    '--advance-version',
    '--json',
  ]);
  const { entries, clusterVersion, backupVersion } = JSON.parse(stdout);
  expect(entries).toBe(2_500);
  expect(clusterVersion).toBeGreaterThanOrEqual(backupVersion);
  expect((await cli([flag, 'count'])).stdout).toBe('2500\n');
});

test('a custom merge must be skipped or resolved by its function', {
  tags: 'extended',
}, async () => {
  const merge = (_key: Uint8Array, _value: Uint8Array | undefined, operand: Uint8Array) => operand;
  const fill = async (db: Database) => {
    await db.put('a', 'plain');
    await db.put('b', 'base');
    await db.flush(); // otherwise the backup's flush would resolve the merge
    await db.merge('b', 'own', 'merged');
  };
  const backup = await backupOf(fill, { merge });
  const { flag, db } = await startCluster(1);
  expect((await cli([flag, 'restore', backup])).stderr).toContain('--skip-unsupported');
  expect(await db.scan().all()).toEqual([]);
  expect((await cli([flag, 'restore', backup, '--skip-unsupported'])).stderr).toContain(
    'skipped "b": custom merge',
  );

  const staging = join(scratch(), 'staging');
  await db.restore(createReadStream(backup), { staging: nodeFiles(staging), merge, resume: true });
  expect(await db.scan().all()).toEqual([
    ['a', 'plain'],
    ['b', 'merged'],
  ]);
  expect(existsSync(staging)).toBe(false);
  await expect(db.restore([], undefined as never)).rejects.toThrow('FERRIS_INVALID_ARGUMENT');
});

test('a custom merge over an expiring value is not made permanent', {
  tags: 'extended',
}, async () => {
  const merge = (_key: Uint8Array, _value: Uint8Array | undefined, operand: Uint8Array) => operand;
  const fill = async (db: Database) => {
    await db.put('b', 'base', { ttlMs: HOUR_MS });
    await db.merge('b', 'own', 'merged');
  };
  const stream = createReadStream(await backupOf(fill, { merge }));
  const { db } = await startCluster(1);
  const restored = db.restore(stream, { staging: nodeFiles(join(scratch(), 'staging')), merge });
  await expect(restored).rejects.toThrow('merges over an expiring value');
  expect(await db.scan().all()).toEqual([]);
});

test('the options for a cluster are refused on a directory', async () => {
  const { stderr } = await cli([join(scratch(), 'data'), 'restore', '-', '--resume']);
  expect(stderr).toContain('apply only to a cluster');
});
