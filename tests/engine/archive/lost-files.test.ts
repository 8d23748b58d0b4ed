// A follower whose files another program deletes or replaces.

import { cpSync, renameSync, rmSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { memoryFiles, open, writeArchive } from '../../../package/node.ts';
import { Workspace } from './workspace.ts';

const FILES = ['base.backup', '000001.seg', '000002.seg'];

const ACCIDENTS: Record<string, (path: string) => void> = {
  'is deleted': (path) => rmSync(path, { recursive: true }),
  'is renamed': (path) => renameSync(path, `${path}-old`),
  'is replaced by a copy': (path) => {
    renameSync(path, `${path}-old`);
    for (const name of FILES) cpSync(join(`${path}-old`, name), join(path, name));
  },
  'is emptied': (path) => {
    for (const name of FILES) rmSync(join(path, name));
  },
  'loses its backup': (path) => rmSync(join(path, 'base.backup')),
  'loses an old segment': (path) => rmSync(join(path, '000001.seg')),
  'loses the open segment': (path) => rmSync(join(path, '000002.seg')),
  'loses the end of the open segment': (path) => truncateSync(join(path, '000002.seg'), 10),
};

// Windows cannot rename or delete a directory that has open files.
describe.skipIf(process.platform === 'win32').each(['idle', 'busy'])(
  'while %s',
  { tags: 'extended' },
  (state) => {
    test.each(Object.entries(ACCIDENTS))(
      'a follower fails if its archive %s',
      async (_, damage) => {
        const path = new Workspace().path('archive');
        await using db = await open({ files: memoryFiles() });
        await writeArchive(db, path, { follow: false });
        const onCaughtUp = vi.fn((): void => expect.unreachable('the archive is not up to date'));
        onCaughtUp.mockImplementationOnce(() => {
          damage(path);
          if (state === 'busy') void db.put('a', '1');
        });
        await expect(writeArchive(db, path, { onCaughtUp })).rejects.toThrow(
          /^FERRIS_CORRUPTION.*start a new archive/,
        );
      },
    );
  },
);
