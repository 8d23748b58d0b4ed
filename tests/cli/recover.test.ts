// `ferrisdb recover` on the directories of real servers. recover-layouts.test.ts covers the states
// that need a simulator to arrange.

import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeFiles, repair } from '../../package/node.ts';
import { scratch } from './ferrisdb.ts';
import { cli } from './in-process.ts';
import { fingerprintOf, releasedCluster, startCluster } from './servers.ts';

async function recover(...directories: string[]) {
  const output = join(scratch(), 'rescued.backup');
  const { status, stdout, stderr } = await cli([
    'recover',
    ...directories,
    '--output',
    output,
    '--json',
  ]);
  const error = status === 2 ? JSON.parse(stderr).error : undefined;
  return { status, output, error, report: stdout && JSON.parse(stdout) };
}

/** Returns the entries of a backup in hexadecimal. */
async function entriesIn(backup: string): Promise<string[][]> {
  const directory = join(scratch(), 'restored');
  await cli([directory, 'restore', backup]);
  const { stdout } = await cli([directory, 'scan', '--hex']);
  return stdout.split('\n').flatMap((line) => (line ? [line.split('\t')] : []));
}

test('each survivor yields the commits that reached it, and a new cluster takes the backup', {
  tags: 'extended',
}, async () => {
  const lost = await startCluster(3);
  const [a, b, lagging] = lost.servers;
  await lost.db.put('early', '1', { ttlMs: 3_600_000 });
  const { version } = await lost.db.status();
  const applied = async () => (await lost.db.status()).metrics.storage[13]?.version;
  await expect.poll(applied, { timeout: 50_000 }).toBeGreaterThanOrEqual(version);
  await lagging!.stop();
  await lost.db.put('late', '2');
  expect((await recover(a!.directory)).error).toMatchObject({
    code: 'FERRIS_LOCKED',
    message: expect.stringContaining('is running; stop it first'),
  });
  await lost.stop();

  const before = fingerprintOf(b!.directory);
  const single = await recover(b!.directory);
  expect(single).toMatchObject({ status: 0, report: { isComplete: true, entries: 2 } });
  expect(fingerprintOf(b!.directory)).toEqual(before);
  const behind = await recover(lagging!.directory);
  expect(behind.report.entries).toBe(1);
  expect(behind.report.version).toBeLessThan(single.report.version);
  expect((await recover(lagging!.directory, a!.directory)).report.entries).toBe(2);

  const { flag, db } = await startCluster(1);
  expect((await cli([flag, 'restore', single.output])).status).toBe(0);
  expect(await db.scan().all()).toEqual([
    ['early', '1'],
    ['late', '2'],
  ]);
});

test('directories of different clusters are refused, even on the same port', {
  tags: 'extended',
}, async () => {
  const first = await startCluster(1);
  await first.stop();
  const directory = first.servers[0]!.directory;
  const second = await startCluster(1, [Number(basename(directory))]);
  await second.stop();
  for (const other of [second.servers[0]!.directory, releasedCluster().directories[0]!]) {
    const { error, output } = await recover(directory, other);
    expect(error.message).toContain('belong to different clusters');
    expect(existsSync(output)).toBe(false);
  }
});

test('one server without cluster identity yields every entry, even without its log', {
  tags: 'extended',
}, async () => {
  const { directories, entries } = releasedCluster();
  const [survivor = '', other = ''] = directories;
  expect(await entriesIn((await recover(survivor)).output)).toEqual(entries);
  rmSync(join(other, 'coordinator'), { recursive: true });
  rmSync(join(other, 'server.json'));
  expect(await entriesIn((await recover(other)).output)).toEqual(entries);
});

test('damaged keys are reported as missing unless another replica has them', {
  tags: 'extended',
}, async () => {
  const { directories, entries } = releasedCluster();
  const [damaged = '', intact = ''] = directories;
  const table = join(damaged, 'storage/000038.sst');
  // Most of the table holds old versions of one key, which a scan does not read.
  writeFileSync(table, readFileSync(table).fill(0, 20_000, 20_100));
  const output = join(scratch(), 'partial.backup');
  const { status, stdout } = await cli(['recover', damaged, '--output', output]);
  expect(status).toBe(1);
  expect(stdout).toMatch(/The recovery is incomplete:\n- Keys .* are missing/);
  expect(entries).toEqual(expect.arrayContaining(await entriesIn(output)));

  const both = await recover(damaged, intact);
  expect(both.status).toBe(0);
  expect(await entriesIn(both.output)).toEqual(entries);
});

test('intact directories have no problems', { tags: 'extended' }, async () => {
  const { report } = await recover(...releasedCluster().directories);
  expect(report.sources).toMatchObject(Array(6).fill({ problems: [] }));
});

test('a log that cannot be read is reported as a problem', { tags: 'extended' }, async () => {
  const [damaged = '', intact = ''] = releasedCluster().directories;
  for (const role of ['coordinator', 'storage']) {
    const directory = join(damaged, role);
    for (const name of readdirSync(directory)) rmSync(join(directory, name));
    const log = role === 'storage' ? '000002.wal' : '000001.rft';
    writeFileSync(join(directory, log), Buffer.alloc(500, 'noise'));
  }
  const { status, report } = await recover(damaged, intact);
  expect(status).toBe(0);
  expect(report.sources.slice(0, 2)).toMatchObject([
    { problems: ['000001.rft cannot be read'] },
    { problems: ['000002.wal cannot be read'] },
  ]);
});

test('a repaired store is a last resort', { tags: 'extended' }, async () => {
  const [repaired = '', intact = ''] = releasedCluster().directories;
  await repair(nodeFiles(join(repaired, 'storage')));
  expect(await recover(repaired)).toMatchObject({
    status: 1,
    report: { modifiedRanges: [{ start: '', end: null }] },
  });
  expect((await recover(repaired, intact)).status).toBe(0);
});

test('a store that the server has rebuilt is found', { tags: 'extended' }, async () => {
  const { directories, entries } = releasedCluster();
  const storage = join(directories[0]!, 'storage');
  for (const name of readdirSync(storage))
    renameSync(join(storage, name), join(storage, `rebuild-1.${name}`));
  expect(await entriesIn((await recover(directories[0]!)).output)).toEqual(entries);
});

test('bad arguments are refused with a remedy', { tags: 'extended' }, async () => {
  const [server = ''] = releasedCluster().directories;
  const stderrOf = async (...words: string[]) => (await cli(['recover', ...words])).stderr;
  expect((await recover(join(server, 'typo'))).error.code).toBe('FERRIS_NOT_FOUND');
  expect((await recover(join(server, 'storage'))).error.message).toContain('pass each directory');
  expect(await stderrOf(server)).toContain('--output');
  expect(await stderrOf(server, '--output', '-')).toContain('pass a file name');
  expect(await stderrOf(server, '--output', join(server, 'storage/x'))).toContain('elsewhere');
  expect(await stderrOf(server, '--output', (await recover(server)).output)).toContain('--force');
  rmSync(join(server, 'storage'), { recursive: true });
  expect((await recover(server)).error.message).toContain('no readable replica');
});
