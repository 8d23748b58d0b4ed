// Conformance cases for what an application observes: a working database, and data after a power cut.

import { open } from '../api/open.ts';
import type { FilesSource } from '../env/files.ts';
import { check, content, equal, equalContent, eventually } from './assertions.ts';
import { mounted, pattern, Suite } from './suite.ts';

export const database = new Suite();

const ROUNDS = 4;

database.source(
  'a database keeps its data through flushes, compactions and reopening',
  async (files) => {
    for (let round = 0; round < ROUNDS; round++) {
      const db = await open({ files, fallback: false });
      try {
        const entries = await db.scan().all();
        equal(entries.length, round, 'number of keys');
        for (const [i, [, value]] of entries.entries())
          equalContent(value, pattern(9000, i), `value of key ${i}`);
        equal(
          (await db.verify()).problems.map(({ message }) => message),
          [],
          'damage',
        );
        await db.put(`key ${round}`, pattern(9000, round));
        if (round === 1) await db.flush();
        if (round === 2) await db.compact();
      } finally {
        await db.close();
      }
    }
  },
);

/** Checks that the watermarks do not overstate what survives `crash`. */
export async function survivesCrashes(
  source: FilesSource<string>,
  crash: () => unknown,
): Promise<void> {
  for (let round = 0; round < ROUNDS; round++) {
    const volume = await source.mount();
    const { files } = volume;
    try {
      for (const name of files.list()) files.delete(name);
      const file = files.create(`file-${round}`);
      file.append(pattern(3000, round), round % 2 === 1);
      file.sync();
      files.syncDirectory();
      await eventually(
        () => file.durableBytes === 3000 && files.directoryDurable,
        'the file and its name are durable',
      );
      file.append(pattern(2000, 9));
      await crash();
      await mounted(source, (found) => {
        equal(found.list(), [file.name], 'list after the power cut');
        const kept = content(found.open(file.name));
        equalContent(
          kept.subarray(0, 3000),
          pattern(3000, round),
          'durable bytes after the power cut',
        );
        check(kept.length <= 5000, 'the power cut has not lengthened the file');
      });
    } finally {
      await volume.close().catch(() => {}); // a volume without power may fail to close
    }
  }
}

/** Syncs no file, because a backend may store a file's name together with its bytes. */
export async function keepsDirectory(
  source: FilesSource<string>,
  crash: () => unknown,
): Promise<void> {
  for (const names of [['a', 'b', 'c'], ['b'], ['d'], []]) {
    const volume = await source.mount();
    const { files } = volume;
    try {
      for (const name of files.list()) if (!names.includes(name)) files.delete(name);
      for (const name of names) if (!files.exists(name)) files.create(name);
      files.syncDirectory();
      await eventually(() => files.directoryDurable, 'the directory is durable');
      await crash();
      await mounted(source, (found) => equal(found.list(), names, 'list after the power cut'));
    } finally {
      await volume.close().catch(() => {}); // a volume without power may fail to close
    }
  }
}

/** Cuts the power right after each acknowledgment, while the engine's other syncs may be pending. */
export async function keepsAcknowledgedWrites(
  files: FilesSource<string>,
  crash: () => unknown,
): Promise<void> {
  for (let cuts = 0; cuts < 3 * ROUNDS; cuts++) {
    const db = await open({ files, fallback: false });
    try {
      equal((await db.scan().all()).length, cuts, `number of keys after power cut ${cuts}`);
      if (cuts % 3 === 2) db.flush().catch(() => {}); // the power cut may interrupt it
      await db.put(`key ${cuts}`, pattern(700, cuts));
      await crash();
    } finally {
      await db.crash().catch(() => {});
    }
  }
}
