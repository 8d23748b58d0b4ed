// Earlier releases open a database whose log and manifest this version has sealed, and write to it.

import { expect, test } from 'vitest';
import * as current from '../../package/node.ts';
import { scratch } from '../cli/ferrisdb.ts';
import { checkOut, importFrom } from './checkout.ts';

test.for(['e2ff2b3', '11223b8', '53801935', '076d6d44'])(
  '%s opens a sealed database',
  async (commit, context) => {
    const checkout = checkOut(commit, context, ['package.json', 'engine']);
    const earlier = await importFrom(checkout, 'engine/node.ts');
    const directory = scratch();
    for (const [turn, { open, nodeFiles }] of [current, earlier, current, earlier].entries()) {
      const db = await open({ files: nodeFiles(directory), recovery: 'absolute' });
      expect(await db.scan().all()).toHaveLength(2 * turn);
      await db.put(`flushed ${turn}`, '');
      await db.flush();
      await db.put(`logged ${turn}`, '');
      expect((await db.verify()).problems).toEqual([]);
      await db.close();
    }

    // An import advances the sequence number without retiring an empty log.
    const source = await current.open({ files: current.memoryFiles() });
    await source.put('imported', '');
    for (const [turn, { open, nodeFiles }] of [current, earlier, earlier].entries()) {
      const db = await open({ files: nodeFiles(directory) });
      await (turn === 1 ? db.import(source.export()) : db.flush());
      await db.close();
    }
    await source.close();
  },
);
