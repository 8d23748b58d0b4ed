// This version recognizes the checkpoints that a release has written by their identities.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeFiles, open } from '../../package/node.ts';
import { scratch } from '../cli/ferrisdb.ts';
import { copyFixture, releasesWith } from './fixtures.ts';

test.each(releasesWith('checkpoints'))('the checkpoints of %s', async (release) => {
  const parent = scratch();
  const at = (name: string) => nodeFiles(join(parent, name));
  copyFixture(release, 'checkpoints', parent);
  await using db = await open({ files: at('data') });
  expect(await db.checkpoint(at('older'))).toMatchObject({ keptTables: 1, copiedTables: 1 });
  expect(await db.checkpoint(at('newer'))).toMatchObject({ keptTables: 2, copiedTables: 0 });
  await expect(db.checkpoint(at('unrelated'))).rejects.toThrow('contains another database');
});

test.each(releasesWith('checkpoints'))(
  'a database recovered from a checkpoint of %s keeps both destinations in rotation',
  async (release) => {
    const parent = scratch();
    const at = (name: string) => nodeFiles(join(parent, name));
    copyFixture(release, 'checkpoints', parent);
    cpSync(join(parent, 'newer'), join(parent, 'recovered'), { recursive: true });
    for (const turn of [1, 2]) {
      await using db = await open({ files: at('recovered') });
      for (const copy of ['older', 'newer']) {
        await db.put('turn', `${turn} ${copy}`);
        await db.checkpoint(at(copy));
      }
      await expect(db.checkpoint(at('unrelated'))).rejects.toThrow('FERRIS_EXISTS');
    }
  },
);
