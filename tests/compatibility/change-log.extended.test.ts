// Runs each release on a directory that retains its changes. The release must refuse it without
// modifying it, and must open it again once retention is off.

import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { open } from '../../engine/index.ts';
import { nodeFiles } from '../../engine/node.ts';
import { checkOut, importFrom } from './checkout.ts';

function contentsOf(directory: string): [string, string][] {
  const names = readdirSync(directory).filter((name) => /^(\d+\.|superblock)/.test(name));
  return names.map((name) => [name, readFileSync(join(directory, name), 'hex')]);
}

test.for(['e2ff2b3', '11223b8', '9ec5d873', '752fe175'])(
  'release %s refuses a change log, and opens the database without it',
  async (commit, context) => {
    const checkout = checkOut(commit, context, ['package.json', 'engine']);
    const released = {
      ...(await importFrom(checkout, 'engine/index.ts')),
      ...(await importFrom(checkout, 'engine/node.ts')),
    };
    const directory = join(checkout, 'data');
    const options = () => ({ files: released.nodeFiles(directory), encoding: 'utf8' });
    const created = await released.open(options());
    await created.put('a', 'released');
    await created.close();

    let db = await open({ files: nodeFiles(directory) });
    await db.retainChanges();
    await db.put('b', 'flushed');
    await db.flush();
    await db.put('c', 'logged');
    const backup = await new Response(db.backup()).blob();
    await db.put('d', 'logged');
    await db.close();
    const before = contentsOf(directory);
    const refusal = /FERRIS_UNSUPPORTED.*format version 2/;
    await expect(released.open(options())).rejects.toThrow(refusal);
    expect(contentsOf(directory)).toEqual(before);

    // A release's repair treats an unknown format as a lost manifest, and must keep all the data.
    const copy = join(checkout, 'copy');
    cpSync(directory, copy, { recursive: true });
    await released.repair(released.nodeFiles(copy));
    db = await open({ files: nodeFiles(copy) });
    expect([(await db.scan().all()).length, await db.changeLog()]).toEqual([4, undefined]);
    await db.close();

    db = await open({ files: nodeFiles(directory) });
    await db.retainChanges(false);
    await db.put('e', 'logged');
    await db.close();
    const reopened = await released.open(options());
    expect(await reopened.scan().all()).toHaveLength(5);
    expect((await reopened.verify()).problems).toEqual([]);
    await reopened.close();

    const files = released.nodeFiles(join(checkout, 'restored'));
    await released.restore(backup.stream(), files);
    const restored = await released.open({ files });
    expect(await restored.scan().all()).toHaveLength(3);
    await restored.close();
  },
);
