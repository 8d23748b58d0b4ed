// File system conformance cases for durability watermarks, remounts and exclusive access.

import { concatBytes } from '../base/bytes.ts';
import type { File, Files } from '../env/files.ts';
import { check, content, equal, equalContent, eventually, rejects, throws } from './assertions.ts';
import { bytes, mounted, pattern, Suite } from './suite.ts';

export const durability = new Suite();

/** Large enough that a backend which stores files in parallel finishes a small one first. */
const LARGE_BYTES = 300_000;

// Durability.

durability.files(
  'a sync advances the durableBytes watermark over the earlier appends',
  async (files) => {
    const file = files.create('a');
    file.append(pattern(1000, 1));
    equal(file.durableBytes, 0, 'watermark before any sync');
    file.sync();
    await eventually(() => file.durableBytes === 1000, 'the watermark is at 1000');
    file.append(bytes(1));
    equal(file.durableBytes, 1000, 'watermark after one more append');
    equal(files.open('a').durableBytes, 1000, 'watermark of another handle');
    files.open('a').sync();
    await eventually(() => file.durableBytes === 1001, 'the watermark is at 1001');
  },
);

durability.files('a sync includes lazy appends', async (files) => {
  const file = files.create('a');
  file.append(pattern(1000, 1), true);
  file.sync();
  await eventually(() => file.durableBytes === 1000, 'the watermark is at 1000');
  file.append(bytes(1), true);
  await null;
  equal(file.durableBytes, 1000, 'watermark after one more append');
  equal(file.size, 1001, 'size');
});

durability.files(
  'a watermark never covers data appended after the sync was requested',
  async (files) => {
    const file = files.create('a');
    let asked = 0;
    for (let round = 0; round < 20; round++) {
      file.append(pattern(100, round));
      file.sync();
      asked = file.size;
      file.append(pattern(50, round));
      check(file.durableBytes <= asked, `${file.durableBytes} is within the ${asked} asked for`);
    }
    await eventually(() => file.durableBytes >= asked, 'all that was asked for is durable');
    equal(file.durableBytes, asked, 'watermark');
  },
);

durability.source('space preallocated for a growing file is not visible', async (source) => {
  const parts = [100, 900, 4096, 1, 70_000, 5, 5, 5, 200_000, 3, 0, 3, 3].map(pattern);
  const sizes = parts.map((_, i) =>
    parts.slice(0, i + 1).reduce((sum, part) => sum + part.length, 0),
  );
  await mounted(source, async (files) => {
    const file = files.create('log');
    for (const [i, part] of parts.entries()) {
      file.append(part, i % 2 === 0);
      file.sync(true);
      equal(file.size, sizes[i], 'size');
      equal(file.read(file.size, new Uint8Array(9)), 0, 'bytes past the end');
      equal(files.open('log').size, file.size, 'size of another handle');
    }
    await eventually(() => file.durableBytes === sizes.at(-1), 'all of it is durable');
    file.append(bytes(1, 2));
    file.close();
  });
  await mounted(source, (files) => {
    const all = content(files.open('log'));
    equalContent(all, concatBytes(...parts, bytes(1, 2)), 'content after a remount');
    files.delete('log');
    files.create('next').append(bytes(3));
    equalContent(content(files.open('next')), bytes(3), 'content of the next file');
  });
});

durability.files('a growing file can be deleted while it has preallocated space', async (files) => {
  const file = files.create('log');
  for (let i = 0; i < 9; i++) {
    file.append(pattern(50, i));
    file.sync(true);
  }
  files.delete('log');
  throws('FERRIS_CLOSED', () => file.sync(true));
  const next = files.create('log');
  equal(next.size, 0, 'size of the next file of that name');
  next.append(bytes(1));
  equalContent(content(next), bytes(1), 'its content');
});

durability.files('syncs of several files take effect in request order', async (files) => {
  const all = ['a', 'b', 'c', 'd'].map((name) => files.create(name));
  for (const [i, file] of all.entries()) file.append(pattern(i === 0 ? LARGE_BYTES : 3000, 1));
  // The engine acts on every call of `onDurable`, so the order must hold at each of them.
  let isInOrder = true;
  const observe = (): boolean => {
    const areDurable = all.map((file) => file.durableBytes === file.size);
    isInOrder &&= !areDurable.slice(0, areDurable.lastIndexOf(true) + 1).includes(false);
    return !isInOrder || !areDurable.includes(false);
  };
  files.onDurable = observe;
  for (const file of all) file.sync();
  await eventually(observe, 'every file is durable');
  check(isInOrder, 'a sync completes only after the earlier syncs');
});

durability.files('onDurable is called after an asynchronous sync, and only then', async (files) => {
  const file = files.create('a');
  let calls = 0;
  files.onDurable = () => {
    calls++;
  };
  file.append(bytes(1));
  file.sync();
  const late = file.durableBytes === 0;
  await eventually(() => file.durableBytes === 1, 'the byte is durable');
  await new Promise((resolve) => setTimeout(resolve, 5));
  check(
    late ? calls > 0 : calls === 0,
    late ? 'onDurable is called' : 'onDurable is not called after a synchronous sync',
  );
  equal(files.failure, undefined, 'failure');
});

durability.files('a directory sync takes effect', async (files) => {
  files.create('a');
  files.syncDirectory();
  files.delete('a');
  files.syncDirectory();
  await eventually(() => files.directoryDurable, 'the directory is durable');
});

durability.files('onDurable is called after the watermarks have advanced', async (files) => {
  const file = files.create('a');
  let isReported = false;
  const report = (): void => {
    isReported = file.durableBytes === 1 && files.directoryDurable;
  };
  files.onDurable = report;
  file.append(bytes(1));
  file.sync();
  files.syncDirectory();
  report();
  await eventually(() => isReported, 'onDurable reports both the file and the directory');
});

durability.files('file and directory syncs take effect in request order', async (files) => {
  const first = files.create('a');
  const last = files.create('b');
  first.append(pattern(LARGE_BYTES, 1));
  last.append(bytes(1));
  first.sync();
  files.syncDirectory();
  last.sync();
  await eventually(() => last.durableBytes === 1, 'the last file is durable');
  const areComplete = first.durableBytes === LARGE_BYTES && files.directoryDurable;
  check(areComplete, 'the earlier syncs are complete');
});

durability.files('a sync completes after its handle is closed', async (files) => {
  const file = files.create('a');
  file.append(bytes(1));
  file.sync();
  file.close();
  await eventually(() => file.durableBytes === 1, 'the closed handle reports the sync');
});

// Mounting.

durability.source('a volume has the kind and the name of its source', (source) =>
  mounted(source, (_, { kind, name }) => {
    equal([typeof kind, typeof name], ['string', 'string'], 'types of kind and name');
    equal([kind, name], [source.kind, source.name], 'kind and name');
  }),
);

durability.source('a sync after a remount covers the existing data', async (source) => {
  await mounted(source, (files) => files.create('a').append(bytes(1, 2)));
  await mounted(source, async (files) => {
    const file = files.open('a');
    file.sync();
    await eventually(() => file.durableBytes === 2, 'the existing data is durable');
  });
});

durability.source('synced data survives a remount and can be appended to', async (source) => {
  await mounted(source, (files) => {
    const file = files.create('log');
    file.append(pattern(70_000, 1));
    file.sync();
    files.syncDirectory();
  });
  await mounted(source, async (files) => {
    const file = files.open('log');
    equal(file.durableBytes, 0, 'watermark after a mount');
    file.append(pattern(33, 2));
    file.sync();
    await eventually(() => file.durableBytes === 70_033, 'all of it is durable');
  });
  await mounted(source, (files) => {
    const all = content(files.open('log'));
    equalContent(all.subarray(0, 70_000), pattern(70_000, 1), 'old bytes');
    equalContent(all.subarray(70_000), pattern(33, 2), 'new bytes');
  });
});

durability.source('unsynced data survives an orderly close', async (source) => {
  await mounted(source, (files) => files.create('a').append(bytes(1, 2)));
  await mounted(source, (files) => equalContent(content(files.open('a')), bytes(1, 2), 'content'));
});

durability.source('a lazy append survives a close in the same task', async (source) => {
  await mounted(source, (files) => {
    const file = files.create('a');
    file.append(bytes(1, 2));
    file.append(bytes(3), true);
    file.close();
  });
  await mounted(source, (files) =>
    equalContent(content(files.open('a')), bytes(1, 2, 3), 'content'),
  );
});

durability.source('a deletion persists, and a reused name has the new bytes', async (source) => {
  await mounted(source, (files) => {
    for (const name of ['a', 'b']) files.create(name).append(pattern(9000, 1));
  });
  await mounted(source, (files) => {
    files.delete('a');
    files.delete('b');
    files.create('b').append(bytes(5));
  });
  await mounted(source, (files) => {
    equal(files.list(), ['b'], 'list');
    equalContent(content(files.open('b')), bytes(5), 'content');
  });
});

durability.source(
  'a file created after a remount has no data from a previously deleted file',
  async (source) => {
    await mounted(source, (files) => files.create('a').append(pattern(120_000, 1)));
    await mounted(source, (files) => files.delete('a'));
    await mounted(source, (files) => files.create('b').append(bytes(1)));
    await mounted(source, (files) => {
      equal(files.list(), ['b'], 'list');
      equalContent(content(files.open('b')), bytes(1), 'content');
    });
  },
);

durability.source('a second mount is rejected until the first one closes', async (source) => {
  await mounted(source, async (files) => {
    files.create('a').append(bytes(1));
    await rejects('FERRIS_LOCKED', source.mount());
    files.open('a').append(bytes(2));
  });
  await mounted(source, (files) => equalContent(content(files.open('a')), bytes(1, 2), 'content'));
});

durability.source('overlapping mounts exclude each other', async (source) => {
  const mounts = [source.mount(), source.mount()];
  const results = await Promise.allSettled(mounts);
  for (const result of results) if (result.status === 'fulfilled') await result.value.close();
  const failed = mounts.filter((_, i) => results[i]?.status === 'rejected');
  check(failed.length > 0, 'at most one of two overlapping mounts succeeds');
  for (const mount of failed) await rejects('FERRIS_LOCKED', mount);
});

durability.source('a closed volume and its handles reject every call', async (source) => {
  let files: Files | undefined;
  let file: File | undefined;
  await mounted(source, (opened) => {
    files = opened;
    file = opened.create('a');
  });
  throws('FERRIS_CLOSED', () => files?.list());
  throws('FERRIS_CLOSED', () => files?.exists('a'));
  throws('FERRIS_CLOSED', () => files?.create('b'));
  throws('FERRIS_CLOSED', () => files?.open('a'));
  throws('FERRIS_CLOSED', () => files?.delete('a'));
  throws('FERRIS_CLOSED', () => files?.syncDirectory());
  throws('FERRIS_CLOSED', () => file?.append(bytes(1)));
  throws('FERRIS_CLOSED', () => file?.sync());
  file?.close();
});

durability.source('closing a volume twice does not release another mount', async (source) => {
  const first = await source.mount();
  await first.close();
  await mounted(source, async (files) => {
    await first.close();
    await rejects('FERRIS_LOCKED', source.mount());
    files.create('a');
  });
});

durability.source('destroy deletes the database, but not while it is open', async (source) => {
  await mounted(source, async (files) => {
    files.create('000001.wal').append(pattern(5000, 1));
    await rejects('FERRIS_LOCKED', source.destroy());
    equal(files.open('000001.wal').size, 5000, 'size');
  });
  await source.destroy();
  await source.destroy();
  await mounted(source, (files) => equal(files.list(), [], 'list'));
});
