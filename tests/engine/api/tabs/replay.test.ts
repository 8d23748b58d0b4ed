// Which of a page's saved writes the next opener applies. Each letter is a batch that puts that key,
// and a saved capital is a transaction that has read.

import { expect, test } from 'vitest';
import { openLocal } from '../../../../engine/api/local/open-local.ts';
import { replay } from '../../../../engine/api/worker/replay.ts';
import { utf8 } from '../../../../engine/base/bytes.ts';
import { memoryFiles } from '../../../../engine/env/files-memory.ts';
import { Batch } from '../../../../engine/lsm/batch.ts';

const batchOf = (letter: string) => new Batch().put(utf8(letter.toLowerCase()), utf8('')).bytes;

function note(after: object, letters: string): string {
  const writes = [...letters].map((letter) => ({
    batch: batchOf(letter).toHex(),
    hasReads: letter < 'a',
  }));
  return JSON.stringify({ savedMs: 0, after, writes });
}

test.each<[name: string, logged: string, notes: string[], applied: number]>([
  ['none was logged', 'x', [note({ sequence: 1 }, 'abc')], 3],
  ['some were logged', 'xa', [note({ sequence: 1 }, 'abc')], 2],
  ['all were logged', 'xabc', [note({ sequence: 1 }, 'abc')], 0],
  ['the writes are identical', 'aaa', [note({ sequence: 1 }, 'aaa')], 1],
  ['a transaction was not logged', '', [note({ sequence: 0 }, 'aBc')], 2],
  ['a transaction committed', 'ab', [note({ sequence: 0 }, 'aBc')], 1],
  ['a transaction may have aborted', 'a', [note({ sequence: 0 }, 'Aa')], 0],
  ['another opener has written', 'ax', [note({ sequence: 0 }, 'abc')], 0],
  ['a power cut lost earlier writes', 'x', [note({ sequence: 2 }, 'abc')], 0],
  [
    'two owners saved the same write',
    '',
    [note({ sequence: 0 }, 'a'), note({ sequence: 0 }, 'ab')],
    2,
  ],
  ['a takeover followed', 'a', [note({ sequence: 0 }, 'ab'), note({ ownerGoneMs: 100 }, 'c')], 2],
  ['another opener has written since the takeover', 'x', [note({ ownerGoneMs: 99 }, 'a')], 0],
  ['the note is damaged', '', ['{"after":'], 0],
])('%s', async (_name, logged, notes, applied) => {
  const source = memoryFiles();
  const first = await openLocal(source, { clock: { nowMs: () => 100 } });
  for (const letter of logged) await first.write(batchOf(letter), 'full');
  await first.crash();
  // The second round is that of a page whose predecessor ended before it removed the notes.
  for (let round = 0; round < 2; round++) {
    const volume = await source.mount();
    const backend = await openLocal({ mount: async () => volume }, {});
    await replay(backend, volume.files, notes);
    expect(backend.sequence).toBe(logged.length + applied);
    await backend.crash();
  }
});
