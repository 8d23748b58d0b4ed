// Earlier releases and this one take turns with one database and its checkpoint.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as current from '../../package/node.ts';
import { scratch } from '../cli/ferrisdb.ts';
import { checkOut, importFrom } from './checkout.ts';
import { copyFixture } from './fixtures.ts';

test.for(['917b23dc', 'f130a809', '076d6d44'])(
  '%s and this release refresh one copy',
  async (commit, context) => {
    const earlier = await importFrom(checkOut(commit, context), 'package/node.ts');
    const [data, copy] = ['data', 'copy'].map((name) => join(scratch(), name));
    const turns = [earlier, current, current, earlier, current];
    for (const [turn, { open, nodeFiles }] of turns.entries()) {
      await using db = await open({ files: nodeFiles(data) });
      await db.put('turn', `${turn}`);
      await db.checkpoint(nodeFiles(copy));
      for (const reader of [earlier, current]) {
        await using opened = await reader.open({ files: reader.nodeFiles(copy), encoding: 'utf8' });
        expect(await opened.get('turn')).toBe(`${turn}`);
        expect((await opened.verify()).valid).toBe(true);
      }
    }
  },
);

test('076d6d44 and this release keep two destinations in rotation after a recovery', async (context) => {
  const earlier = await importFrom(checkOut('076d6d44', context), 'package/node.ts');
  const parent = scratch();
  const at = (name: string) => join(parent, name);
  copyFixture('076d6d44', 'checkpoints', parent);
  cpSync(at('newer'), at('recovered'), { recursive: true });
  for (const [turn, { open, nodeFiles }] of [current, earlier, current].entries()) {
    await using db = await open({ files: nodeFiles(at('recovered')) });
    for (const copy of ['older', 'newer']) {
      await db.put('turn', `${turn} ${copy}`);
      await db.checkpoint(nodeFiles(at(copy)));
    }
    await expect(db.checkpoint(nodeFiles(at('unrelated')))).rejects.toThrow('FERRIS_EXISTS');
  }
});
