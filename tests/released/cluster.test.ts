// Server directories, coordinator records and wire messages written by a release still work.
// write-cluster.ts describes the fixtures.

import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { describe, expect, onTestFinished, test } from 'vitest';
import { DATABASE_CODEC } from '../../engine/distributed/codec.ts';
import { decodeRecord, encodeRecord, stampRecord } from '../../engine/distributed/records.ts';
import { FRAME_BYTES_MAX, FrameReader } from '../../engine/drivers/tcp/frames.ts';
import { decodeControl } from '../../engine/drivers/tcp/greeting.ts';
import { readDiskId, readServerFile } from '../../engine/drivers/tcp/server-file.ts';
import { connect, hex, serve, text } from '../../engine/node.ts';
import { freePorts } from '../conformance/drivers/free-ports.ts';
import { fixturePath, readFixture, releasesWith } from './fixtures.ts';
import { plainJson } from './plain-json.ts';

const fromHex = (digits: string) => new Uint8Array(Buffer.from(digits.replaceAll(' ', ''), 'hex'));

describe.each(releasesWith('cluster.zip'))('release %s', (release) => {
  const wire = readFixture(release, 'wire.json');
  const cluster = readFixture(release, 'cluster.json');
  const files = unzipSync(readFileSync(fixturePath(release, 'cluster.zip')));

  test('every message decodes to the same value and encodes to the same bytes', () => {
    for (const { value, bytes } of wire.messages) {
      const message = DATABASE_CODEC.decode(fromHex(bytes), 1, 2)!;
      expect(plainJson(message)).toEqual(value);
      expect(hex(DATABASE_CODEC.encode(1, 2, message))).toBe(bytes);
    }
  });

  test('every coordinator record decodes to the same value and encodes to the same bytes', () => {
    for (const { value, bytes } of wire.records) {
      const { record, timeMs } = decodeRecord(fromHex(bytes));
      expect(plainJson({ record, timeMs })).toEqual(value);
      expect(hex(stampRecord(encodeRecord(record), timeMs))).toBe(bytes);
    }
  });

  test('every handshake frame is accepted', () => {
    for (const { value, bytes } of wire.handshake) {
      const received: unknown[] = [];
      const reader = new FrameReader(FRAME_BYTES_MAX, (_from, _to, body) => {
        received.push(decodeControl(body));
      });
      reader.push(fromHex(bytes));
      expect(received).toEqual([value]);
    }
  });

  /** Unpacks the server directories, replacing the recorded ports with ones that are free now. */
  async function unpack(directory: string): Promise<void> {
    const ports = await freePorts(cluster.ports.length);
    const withFreePorts = (json: string) =>
      json.replace(/(?<=127\.0\.0\.1:)\d+/g, (port) => `${ports[cluster.ports.indexOf(+port)]}`);
    for (const [name, bytes] of Object.entries(files)) {
      const path = join(directory, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, name.endsWith('server.json') ? withFreePorts(text(bytes)) : bytes);
    }
  }

  test('servers restart from their snapshots and logs with every entry, and accept writes', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    await unpack(directory);
    expect(globSync('*/coordinator/*.snp', { cwd: directory })).toHaveLength(3);
    const addresses: string[] = [];
    for (const name of cluster.ports) {
      const server = await serve({ directory: join(directory, `${name}`) });
      onTestFinished(() => server.stop());
      addresses.push(server.address);
    }
    const db = await connect(addresses, { patienceMs: 50_000 });
    onTestFinished(() => db.close());

    expect(plainJson(await db.scan().all())).toEqual(cluster.entries);
    await db.add('counter', 1);
    expect(await db.get('counter')).toEqual(Uint8Array.of(201, 0, 0, 0, 0, 0, 0, 0));
    const { servers } = await db.status();
    expect(servers.map(({ node }) => node).sort()).toEqual([11, 12, 13]);

    // A server that had an identity keeps it, and counts this start as a new incarnation.
    for (const name of cluster.ports) {
      const { identity } = JSON.parse(text(files[`${name}/server.json`]!));
      if (identity === undefined) continue;
      const { node, disk, clusterId, members } = identity;
      const current = readServerFile(join(directory, `${name}`))?.identity;
      expect(current).toMatchObject({ node, disk, clusterId });
      expect(current?.members[node]?.incarnation).toBeGreaterThan(members[node].incarnation);
      for (const part of ['coordinator', 'storage'])
        expect(readDiskId(join(directory, `${name}`, part))).toBe(disk);
    }
  });
});
