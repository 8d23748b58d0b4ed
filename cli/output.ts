// The output of `export`, `backup` and `recover`.
//
// A regular file is written under a temporary name and then renamed, so it is never seen incomplete.
// Only its owner can read a new file. A replaced file keeps its mode and, where permitted, its
// owner. Pipes and devices are written directly, because a rename would replace them.

import { existsSync, realpathSync, renameSync, rmSync, type Stats, statSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { FerrisError } from '../engine/base/errors.ts';
import { syncDirectory } from '../engine/env/node/sync-directory.ts';
import { parseFileName } from '../engine/lsm/file-names.ts';
import { withOutcome } from './failure.ts';
import { BYTE_ORDER_MARK } from './formats.ts';
import { checkInterrupt, interruptible } from './interrupt.ts';
import { isOutputClosed, warn, write } from './terminal.ts';

type Chunk = string | Uint8Array;
type Chunks = AsyncIterable<Chunk>;

export function isStandardOutput(path: string): boolean {
  return path === '-' || path === '/dev/stdout' || path === '/dev/fd/1';
}

/**
 * Writes the chunks to `path` and returns the number of bytes written.
 * @throws FERRIS_EXISTS if a file exists and `force` is not set
 */
export async function writeOutput(path: string, chunks: Chunks, force = false): Promise<number> {
  if (isStandardOutput(path)) return copy(chunks, write, isOutputClosed);
  const existing = statSync(path, { throwIfNoEntry: false });
  if (isStream(existing)) return writeStream(path, chunks);
  checkOutput(path, force);

  const target = existing ? realpathSync(path) : path;
  const temporary = `${target}.${process.pid}.part`;
  const written = await interruptible(async () => {
    try {
      const bytes = await writeNewFile(temporary, chunks, existing);
      await checkInterrupt();
      if (!force && existsSync(target)) throw alreadyExists(path);
      renameSync(temporary, target);
      return bytes;
    } catch (error) {
      rmSync(temporary, { force: true });
      throw withOutcome(error, `${path} was not written`);
    }
  });
  syncName(target);
  return written;
}

/** Makes a rename durable, unless the directory may not be read or its file system cannot sync it. */
function syncName(path: string): void {
  try {
    syncDirectory(dirname(path));
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (!['EACCES', 'EINVAL', 'ENOTSUP', 'EPERM'].includes(code))
      throw withOutcome(error, `${path} may not survive a power cut`);
    warn(`could not sync the directory of ${path} (${code}), so a power cut may undo the write`);
  }
}

/** Throws the error that `writeOutput` would throw for this path before it writes anything. */
export function checkOutput(path: string, force = false): void {
  const existing = statSync(path, { throwIfNoEntry: false });
  if (isStream(existing)) return;
  if (parseFileName(basename(existing ? realpathSync(path) : path)) !== undefined) {
    const message = `${path} has the name of a database's file; choose another name`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  if (existing && !force) throw alreadyExists(path);
  if (existing && !existing.isFile()) {
    const message = `${path} is not a regular file; choose another name`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  if (!existsSync(dirname(path)))
    throw new FerrisError('FERRIS_NOT_FOUND', `there is no directory ${dirname(path)}; create it`);
}

function isStream(stats: Stats | undefined): boolean {
  return stats !== undefined && (stats.isFIFO() || stats.isCharacterDevice());
}

async function writeStream(path: string, chunks: Chunks): Promise<number> {
  const file = await open(path, 'w');
  try {
    return await copy(chunks, (chunk) => file.writeFile(chunk));
  } finally {
    await file.close();
  }
}

async function writeNewFile(path: string, chunks: Chunks, replaced?: Stats): Promise<number> {
  const file = await open(path, 'wx', 0o600);
  try {
    if (replaced) await copyPermissions(file, replaced);
    const bytes = await copy(chunks, (chunk) => file.writeFile(chunk));
    await file.sync();
    return bytes;
  } finally {
    await file.close();
  }
}

/** Ignores failures: only root can change an owner, and some file systems have no modes. */
async function copyPermissions(file: FileHandle, { uid, gid, mode }: Stats): Promise<void> {
  await file.chown(-1, gid).catch(() => {});
  await file.chmod(mode & 0o777).catch(() => {});
  await file.chown(uid, -1).catch(() => {});
}

async function copy(
  chunks: Chunks,
  sink: (chunk: Chunk) => Promise<void>,
  isClosed?: () => boolean,
): Promise<number> {
  let bytes = 0;
  for await (let chunk of chunks) {
    // Import accepts a NUL in the first line, as in a column's name, only after a byte-order mark.
    if (bytes === 0 && typeof chunk === 'string' && chunk.includes('\0'))
      chunk = BYTE_ORDER_MARK + chunk;
    await checkInterrupt();
    if (isClosed?.()) break;
    await sink(chunk);
    bytes += Buffer.byteLength(chunk);
  }
  return bytes;
}

function alreadyExists(path: string): FerrisError {
  const message = `${path} already exists; choose another name, or pass --force to replace it`;
  return new FerrisError('FERRIS_EXISTS', message);
}
