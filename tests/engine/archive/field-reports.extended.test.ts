// Ways in which restores have gone wrong for users of Litestream and WAL-G, tried on an archive.

import { cpSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles, open, writeArchive } from '../../../package/node.ts';
import { Workspace } from './workspace.ts';

const START_MS = Date.UTC(2027, 0, 5, 14, 0);

/** An archive whose backup has the key 0. Key n is written at 14:0n, and is in segment n + 1. */
async function archived(count = 3): Promise<Workspace> {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const space = new Workspace();
  for (let n = 0; n <= count; n++) await write(space, n);
  return space;
}

async function write(space: Workspace, n: number, data = 'data', archive = 'archive') {
  vi.setSystemTime(START_MS + n * 60_000);
  await space.ok(`${data} put ${n} value`);
  vi.setSystemTime(START_MS + n * 60_000 + 30_000);
  await space.ok(`${data} backup --follow ${archive}`);
}

let copies = 0;

async function restoredKeys(space: Workspace, flags = '', archive = 'archive'): Promise<string> {
  await space.ok(`copy${++copies} restore ${archive} ${flags}`);
  return (await space.ok(`copy${copies} scan --keys`)).replaceAll('\n', '');
}

async function expectFailure(space: Workspace, line: string, message: RegExp): Promise<void> {
  expect(await space.run(line)).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(message),
  });
}

test('a segment has disappeared from the middle', async () => {
  const space = await archived();
  rmSync(space.path('archive/000003.seg'));
  const message =
    /000003.seg is missing; the latest restorable point is (\S+) \(2027-01-05T14:01:30/;
  await expectFailure(space, 'copy restore archive', message);
  const [, position] = message.exec((await space.run('copy restore archive')).stderr) ?? [];
  expect(await restoredKeys(space, `--until ${position}`)).toBe('01');
  expect(await space.run('archive archive')).toMatchObject({ status: 1 });
  await expectFailure(space, 'data backup --follow archive', /cannot be continued.*missing/);
});

test('segments of two processes are mixed in one directory', async () => {
  const space = await archived(1);
  for (const name of ['data', 'archive'])
    cpSync(space.path(name), space.path(`${name}2`), { recursive: true });
  for (const n of [2, 3]) await write(space, n);
  for (const n of [4, 5]) await write(space, n, 'data2', 'archive2');
  cpSync(space.path('archive2/000004.seg'), space.path('archive/000004.seg'));
  await expectFailure(space, 'copy restore archive', /abandoned history; the latest.*14:02:30/);

  await using db = await open({ files: nodeFiles(space.path('data2')) });
  const started = vi.fn();
  const following = writeArchive(db, space.path('archive2'), { onCaughtUp: started });
  await expect.poll(() => started, { timeout: 60_000 }).toHaveBeenCalled();
  await expectFailure(space, 'data backup --follow archive2', /in use by another follower/);
  await db.close();
  await following;
});

test('a time from before the follower was restarted, or before the archive began', async () => {
  const space = await archived();
  expect(await restoredKeys(space, '--until 2027-01-05T14:01:10Z')).toBe('01');
  const message = /is before the archive starts, at 2027-01-05T14:00:30.000Z; the latest/;
  await expectFailure(space, 'copy restore archive --until 2027-01-05T13:00Z', message);
});

test('a time that only the backup covers', async () => {
  const space = await archived(0);
  vi.setSystemTime(START_MS + 3_600_000);
  await space.ok('data backup --follow archive');
  expect(await restoredKeys(space, '--until 2027-01-05T14:30Z')).toBe('0');
});

test('a time after the last commit, and a time without a zone', async () => {
  const space = await archived(1);
  expect(await restoredKeys(space, '--until 2027-01-05T19:31:20+05:30')).toBe('01');
  await expectFailure(space, 'copy restore archive --until 2027-01-05T14:02Z', /after the end/);
  await expectFailure(space, 'copy restore archive --until "2027-01-05 14:01:20.083"', /time zone/);
});

test('a restored database is archived to the old directory', async () => {
  const space = await archived();
  await space.ok('new restore archive');
  await space.ok('new put 9 value');
  const files = space.list('archive');
  await expectFailure(space, 'new backup --follow archive', /does not retain.*start a new one/);
  await space.ok('new retain');
  await expectFailure(space, 'new backup --follow archive', /another database.*start a new one/);
  expect(space.list('archive')).toEqual(files);
  await space.ok('new backup --follow fresh');
  expect(await restoredKeys(space, '', 'fresh')).toBe('01239');
});

test('the database is rolled back, and forks from the archived history', async () => {
  const space = await archived(1);
  cpSync(space.path('data'), space.path('old'), { recursive: true });
  await write(space, 2);
  await expectFailure(space, 'old backup --follow archive', /rolled back/);
  await space.ok('old put 7 value');
  await space.ok('old put 8 value');
  await expectFailure(space, 'old backup --follow archive', /rolled back/);
  const { newest } = await space.json('old retain');
  await expectFailure(space, `copy restore archive --until ${newest}`, /latest restorable point/);
  expect(await restoredKeys(space)).toBe('012');
});

test('the follower has been down for longer than the retention', async () => {
  const space = await archived(1);
  await space.ok('data retain --max-size 64K');
  for (let n = 0; n < 4; n++) await space.ok('data put large', 'x'.repeat(300_000));
  await expectFailure(space, 'data backup --follow archive', /discarded.*retention limits/);
  expect((await space.json('archive archive')).to.timeMs).toBe(START_MS + 90_000);
  expect(await restoredKeys(space)).toBe('01');
});

test('the backup is truncated, or a part of it is missing', async () => {
  const space = await archived(1);
  const path = space.path('archive/base.backup');
  const bytes = readFileSync(path);
  writeFileSync(path, Buffer.concat([bytes.subarray(0, 100), bytes.subarray(200)]));
  await expectFailure(space, 'copy restore archive', /a backup .*corrupt/);
  await expectFailure(space, 'archive archive', /a backup .*corrupt/);
  await expectFailure(space, 'data backup --follow archive', /cannot be continued|corrupt/);
  truncateSync(path, bytes.length / 2);
  await expectFailure(space, 'copy restore archive', /base.backup is damaged.*no point/);
  expect(space.list('copy')).toEqual([]);
});

test('a restore leaves no temporary files, and does not touch an existing database', async () => {
  const space = await archived();
  await space.ok('copy restore archive --until 2027-01-05T14:01:10Z');
  const files = space.list('copy');
  expect(files.filter((name) => !/\.(sst|man)$|^superblock/.test(name))).toEqual([]);
  await space.ok('copy verify');
  await expectFailure(space, 'copy restore archive', /destination already contains/);
  expect(space.list('copy')).toEqual(files);
});
