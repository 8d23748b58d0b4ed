// Server directories, coordinator records and wire messages written by a release still work.
// write-cluster.ts describes the fixtures.

import { globSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { DATABASE_CODEC } from '../../engine/distributed/codec.ts';
import { decodeRecord, encodeRecord, stampRecord } from '../../engine/distributed/records.ts';
import { SurvivingBatches } from '../../engine/distributed/recovery/batches.ts';
import { readHistory } from '../../engine/distributed/recovery/history.ts';
import { loadServerState } from '../../engine/drivers/tcp/server-directory.ts';
import {
  readDiskId,
  readServerFile,
  writeServerFile,
} from '../../engine/drivers/tcp/server-file.ts';
import { connect, nodeFiles, serve, text } from '../../engine/node.ts';
import { expectStoredBatches } from '../support/commit-path.ts';
import { readFixture, releasesWith } from './fixtures.ts';
import { plainJson } from './plain-json.ts';
import { unpack } from './unpack.ts';

const fromHex = (digits: string) => new Uint8Array(Buffer.from(digits.replaceAll(' ', ''), 'hex'));

describe.each(releasesWith('wire.json'))('release %s', (release) => {
  const wire = readFixture(release, 'wire.json');

  test('every message decodes to the same value and encodes to the same bytes', () => {
    for (const { value, bytes } of wire.messages) {
      const message = DATABASE_CODEC.decode(fromHex(bytes), 1, 2)!;
      expect(plainJson(message)).toEqual(value);
      expect(DATABASE_CODEC.encode(1, 2, message).toHex()).toBe(bytes);
    }
  });

  test('every coordinator record decodes to the same value and encodes to the same bytes', () => {
    for (const { value, bytes } of wire.records) {
      const { record, timeMs } = decodeRecord(fromHex(bytes));
      expect(plainJson({ record, timeMs })).toEqual(value);
      expect(stampRecord(encodeRecord(record), timeMs).toHex()).toBe(bytes);
    }
  });
});

// A restart does not show this, because the storage servers may already have the values.
test.each(releasesWith('log-servers.zip'))(
  'the log servers of release %s have the values of every logged commit',
  { tags: 'extended' },
  async (release) => {
    const { cluster, directory } = await unpack(release, 'log-servers');
    const mount = async (port: number, part: string) => {
      const volume = await nodeFiles(join(directory, `${port}`, part)).mount();
      onTestFinished(() => volume.close());
      return volume.files;
    };
    const log = await mount(cluster.ports[0], 'coordinator');
    const batches = new SurvivingBatches();
    const loggedWrites = () =>
      readHistory(log, batches).commits.map(({ writes }) => text(writes.batch));
    const value = expect.stringMatching(/after the snapshot\/9.+value 9/s);
    expect(loggedWrites()).not.toContainEqual(value);
    for (const port of cluster.ports) batches.read(await mount(port, 'storage'));
    expect(loggedWrites()).toContainEqual(value);
    expect(readHistory(log, batches).commits.filter(({ gap }) => gap)).toEqual([]);
  },
);

test('server.json takes precedence if version 0.1.0 has run the directory last', async () => {
  const { cluster, directory } = await unpack('0165111b', 'cluster');
  const path = join(directory, `${cluster.ports[0]}`);
  const state = readServerFile(path)!;
  const { node, members } = state.identity!;
  const started = { ...members, [node!]: { ...members[node!], incarnation: 99 } };
  writeServerFile(path, { ...state, identity: { ...state.identity!, members: started } });
  expect((await loadServerState(path, undefined))?.identity?.members).toEqual(started);
});

const CLUSTERS = ['cluster', 'log-servers'].flatMap((fixture) =>
  releasesWith(`${fixture}.zip`).map((release) => [fixture, release] as const),
);

describe.each(CLUSTERS)('%s.zip of release %s', (fixture, release) => {
  test('servers restart from their snapshots and logs with every entry, and accept writes', {
    tags: 'extended',
  }, async () => {
    const { cluster, files, directory } = await unpack(release, fixture);
    expect(globSync('*/coordinator/*.snp', { cwd: directory })).toHaveLength(3);
    const addresses: string[] = [];
    for (const name of cluster.ports) {
      const server = await serve({ directory: join(directory, `${name}`) });
      onTestFinished(() => server.stop());
      addresses.push(server.address);
    }
    const db = await connect(addresses, { timeoutMs: 50_000 });
    onTestFinished(() => db.close());

    expect(plainJson(await db.scan().all())).toEqual(cluster.entries);
    await db.add('counter', 1);
    expect(await db.get('counter')).toEqual(Uint8Array.of(201, 0, 0, 0, 0, 0, 0, 0));
    const { servers } = await db.status();
    expect(servers.map(({ node }) => node).sort()).toEqual(cluster.nodes?.sort() ?? [11, 12, 13]);
    await using client = await connect(addresses, { encoding: 'utf8', timeoutMs: 50_000 });
    if (fixture === 'cluster') await client.setCommitPath('log-servers');
    await expectStoredBatches(client);

    // A server that had an identity keeps it, and counts this start as a new incarnation.
    for (const name of cluster.ports) {
      const { identity } = JSON.parse(text(files[`${name}/server.json`]!));
      if (identity === undefined) continue;
      const { node, disk, clusterId, members } = identity;
      const current = readServerFile(join(directory, `${name}`))?.identity;
      expect(current).toMatchObject({ node, disk, clusterId });
      expect(current?.members[node]?.incarnation).toBeGreaterThan(members[node].incarnation);
      for (const part of ['coordinator', 'storage'].filter(
        (part) => `${name}/${part}/=disk` in files,
      ))
        expect(readDiskId(join(directory, `${name}`, part))).toBe(disk);
    }
  });
});
