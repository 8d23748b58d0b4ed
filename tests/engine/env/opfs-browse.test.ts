// Browsing the files of a database that is in use. A `File` becomes unreadable once its contents
// change.

import { afterEach, expect, test, vi } from 'vitest';
import { browseOpfs } from '../../../engine/env/opfs/files-opfs.ts';
import { encodePoolHeader } from '../../../engine/env/opfs/header.ts';

afterEach(() => vi.unstubAllGlobals());

/** A file that was written to between so many of its next looks and the reads that follow them. */
function fileThatChanges(name: string, changes: number) {
  const bytes = new Blob([encodePoolHeader({ name, sequence: 1 }), Uint8Array.of(1, 2, 3)]);
  const changed = { size: bytes.size, slice: () => changed, arrayBuffer: unreadable };
  const file = {
    kind: 'file',
    changes,
    getFile: async () => (file.changes-- > 0 ? changed : bytes),
  };
  return file;
}

async function unreadable(): Promise<never> {
  throw new DOMException('it has changed', 'NotReadableError');
}

function directoryOf(name: string, entries: readonly unknown[]) {
  const values = async function* () {
    yield* entries;
  };
  return { kind: 'directory', name, values, getDirectoryHandle: async () => entries[0] };
}

test('a file that changes during a read is fetched again, and one that keeps changing is skipped', async () => {
  const log = fileThatChanges('log', 2);
  const never = fileThatChanges('never', Number.POSITIVE_INFINITY);
  const root = directoryOf('ferrisdb', [directoryOf('shop', [never, log])]);
  const getDirectory = async () => directoryOf('', [root]);
  vi.stubGlobal('navigator', { storage: { getDirectory } });
  const found = await browseOpfs();
  expect(found.map(({ database, name, sizeBytes }) => [database, name, sizeBytes])).toEqual([
    ['shop', 'log', 3],
  ]);
  log.changes = 3;
  expect(await found[0]?.read()).toEqual(Uint8Array.of(1, 2, 3));
  log.changes = Number.POSITIVE_INFINITY;
  await expect(found[0]?.read()).rejects.toThrow(/FERRIS_IO.*try again/);
});
