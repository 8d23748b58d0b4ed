import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { memoryFiles, open, restore } from '../../engine/index.ts';
import { move, openAccounts, sum } from '../../examples/whole-database/bank.ts';
import { compiledUrl } from '../support/compiled.ts';
import { checkWholeDatabase, during } from './whole-database.ts';

const { startInNode } = await import(compiledUrl('examples/three-workers/node.ts'));

async function inDirectory(use: (place: (id: number) => string) => Promise<void>): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-whole-'));
  try {
    await use((id) => join(directory, `${id}`));
  } finally {
    rmSync(directory, { recursive: true });
  }
}

test('seven Node threads run the whole database on files in directories', async () => {
  await inDirectory((place) => checkWholeDatabase(startInNode, place));
});

test('a read that lasts over five seconds sees one version, even if a server dies', async () => {
  await inDirectory((place) =>
    during(startInNode, place, async ({ db, kill }) => {
      await openAccounts(db);
      const notes = Array.from({ length: 3_000 }, (_, i) => [`note ${10_000 + i}`, 'old'] as const);
      await db.batch(notes.map(([key, value]) => ({ type: 'put', key, value })));
      const before = await db.scan().all();
      const backup = db.backup().getReader();
      const pieces = [(await backup.read()).value as Uint8Array];
      const found: [string, string][] = [];
      for await (const entry of db.scan()) {
        found.push(entry);
        if (found.length !== 1) continue;
        await Promise.all(Array.from({ length: 20 }, (_, i) => move(db, i % 10, (i * 7) % 10, 5)));
        await db.deleteRange({ prefix: 'note' });
        await pause(3_000);
        await kill(12);
        await pause(4_000);
      }
      expect(found).toEqual(before);
      for (;;) {
        const { done, value } = await backup.read();
        if (done) break;
        pieces.push(value);
      }
      const files = memoryFiles();
      await restore(pieces, files);
      const back = await open({ files, encoding: 'utf8' });
      expect(await back.scan().all()).toEqual(before);
      expect([await sum(db), (await db.scan().all()).length]).toEqual([1000, 10]);
    }),
  );
});
