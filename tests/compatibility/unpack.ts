// Unpacks the zipped directories of a release into a temporary directory.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { crc32 } from 'node:zlib';
import { unzipSync } from 'fflate';
import { text, utf8 } from '../../engine/node.ts';
import { scratch } from '../cli/ferrisdb.ts';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { fixturePath, readFixture } from './fixtures.ts';

const CRC_BYTES = 4;

/** Unpacks a fixture, replacing its servers' recorded ports with ones that are free now. */
export async function unpack(release: string, fixture: string) {
  const cluster = readFixture(release, `${fixture}.json`);
  const files = unzipSync(readFileSync(fixturePath(release, `${fixture}.zip`)));
  const directory = scratch();
  const ports = await freePorts(cluster.ports.length);
  const withFreePorts = (json: Uint8Array) =>
    utf8(
      text(json).replace(
        /(?<=127\.0\.0\.1:)\d+/g,
        (port) => `${ports[cluster.ports.indexOf(+port)]}`,
      ),
    );
  for (const [name, bytes] of Object.entries(files)) {
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    if (name.endsWith('server.json')) writeFileSync(path, withFreePorts(bytes));
    else if (/identity-\d+$/.test(name))
      writeFileSync(path, withChecksum(withFreePorts(bytes.subarray(CRC_BYTES))));
    else writeFileSync(path, bytes);
  }
  return { cluster, files, directory };
}

/** Returns the contents of an identity file. */
function withChecksum(json: Uint8Array): Uint8Array {
  const bytes = Buffer.concat([Buffer.alloc(CRC_BYTES), json]);
  bytes.writeUInt32LE(crc32(json));
  return bytes;
}
