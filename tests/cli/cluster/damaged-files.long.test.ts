// Every file of a real server is deleted, emptied, truncated, flipped and replaced by an older copy.
// DAMAGED_FILES limits the cases to those that match a regular expression, such as `rft: flip`.

import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { inShard } from '../../support/shard.ts';
import { cli } from '../in-process.ts';
import { DamagedCluster, type History, readTree, writeTree } from './damaged-files.ts';
import { refusalOf, Servers } from './servers.ts';

const ONLY = new RegExp(process.env['DAMAGED_FILES'] ?? '');
const TIMEOUT_MS = 1_200_000;
const POLL = { timeout: 30_000 };

const HISTORIES: [string, History][] = [
  ['after a clean stop', { isLarge: true, isRebuilding: false, end: 'stopped' }],
  ['after SIGKILL during a rebuild', { isLarge: true, isRebuilding: true, end: 'killed' }],
];

for (const [seed, [name, history]] of HISTORIES.entries())
  test(`a server recovers or refuses to start ${name}`, { timeout: TIMEOUT_MS }, async () => {
    const cluster = await DamagedCluster.create(history);
    const cases = cluster.cases(seed);
    for (const kind of [/\.rft$/, /\.snp$/, /\.wal$/, /\.sst$/, /\.man$/, /^server\.json$/])
      expect(cases.map(({ file }) => file)).toContainEqual(expect.stringMatching(kind));
    const failures: string[] = [];
    for (const damage of inShard(cases)) {
      const label = `${damage.file}: ${damage.damage} at ${damage.place}`;
      if (!ONLY.test(label)) continue;
      await cluster.check(damage).catch((error) => failures.push(`${label}: ${error}`));
    }
    expect(failures).toEqual([]);
  });

test('remedy: a server that has lost its log is replaced by a new one', async () => {
  const servers = await Servers.create();
  const db = await servers.foundAll();
  await servers.stop('b');
  await db.put('k', 'v');
  for (const name of readTree(servers.path('b')).keys())
    if (name.endsWith('.rft')) rmSync(servers.path('b', name));
  expect(`${await refusalOf(servers.start('b'))}`).toContain('log loss detected');

  const [a, b] = servers.ports;
  await servers.start('d', { listen: b, cluster: [a!], coordinates: true });
  const nodeOfD = () => /^d: coordinator (\d+) started/m.exec(servers.log.join('\n'))?.[1];
  await expect.poll(nodeOfD, POLL).toBeDefined();
  await db.coordinate([1, 3, Number(nodeOfD())]);
  await servers.stop('a');
  await db.put('other', 'v');
  expect(await db.get('k')).toBe('v');
});

test('remedy: a store that is ahead of the log is kept offline, and recover saves it', async () => {
  const servers = await Servers.create();
  const [listen] = servers.ports;
  await servers.start('a', { listen });
  const db = await servers.connect([listen!]);
  await db.put('k', 'old');
  const older = readTree(servers.path('a/coordinator'));
  await db.put('k', 'acknowledged');
  await db.get('k'); // waits until the storage server has applied the write
  await db.close();
  await servers.stop('a');
  writeTree(servers.path('a/coordinator'), older);

  await servers.start('a');
  await expect.poll(() => servers.log.join('\n'), POLL).toContain('commits that the log has lost');
  await servers.stop('a');
  const options = { cwd: servers.root };
  expect(await cli(['recover', 'a', '--output', 'saved'], options)).toMatchObject({ status: 0 });
  await cli(['restored', 'restore', 'saved'], options);
  expect((await cli(['restored', 'get', 'k'], options)).stdout).toContain('acknowledged');
});
