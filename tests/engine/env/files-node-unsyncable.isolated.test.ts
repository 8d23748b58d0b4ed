// A file system that refuses to sync a directory, as some shared folders and FUSE mounts do.

import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { nodeFiles, open, serve } from '../../../engine/node.ts';
import { scratch } from '../../cli/ferrisdb.ts';

const refusal = vi.hoisted(() => ({ code: '' }));

vi.mock('node:fs', async (importOriginal) => {
  const fs = await importOriginal<typeof import('node:fs')>();
  const errorOf = (descriptor: number) =>
    fs.fstatSync(descriptor).isDirectory()
      ? Object.assign(new Error('operation not supported on socket'), refusal, { syscall: 'fsync' })
      : null;
  return {
    ...fs,
    fsync: (descriptor: number, done: (error: Error | null) => void) =>
      setImmediate(done, errorOf(descriptor)),
    fsyncSync(descriptor: number) {
      const error = errorOf(descriptor);
      if (error !== null) throw error;
    },
  };
});

const EXPLAINED = /FERRIS_IO.*does not support fsync.*local disk/;

async function write(directory: string, syncs?: 'later'): Promise<void> {
  const db = await open({ files: nodeFiles(directory, { syncs }), sync: 'full' });
  await db.put('a', '1').finally(() => db.close());
}

test.skipIf(process.platform === 'win32').for(['EINVAL', 'ENOTSUP'])(
  'the error for %s names the cause and the remedy',
  async (code) => {
    refusal.code = code;
    const directory = join(scratch(), 'data');
    await expect(write(directory)).rejects.toThrow(EXPLAINED);
    // The first attempt has created the directory.
    await expect(write(directory)).rejects.toThrow(EXPLAINED);
    await expect(write(scratch(), 'later')).rejects.toThrow(EXPLAINED);
    for (const _ of [1, 2])
      await expect(serve({ directory, listen: '0' })).rejects.toThrow(EXPLAINED);
  },
);
