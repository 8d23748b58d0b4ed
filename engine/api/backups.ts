// Streaming backup and restore.
//
//     const stream = db.backup();
//     await restore(stream, opfsFiles('copy'));

import type { Clock } from '../env/clock.ts';
import type { FilesSource } from '../env/files.ts';
import { BackupWriter, type RestoreReport } from '../lsm/backup-stream.ts';
import type { Backend, OpenBackup } from './backend.ts';
import { Restoration } from './local/restoration.ts';
import { runsInWorker } from './open-options.ts';
import { type ByteStream, chunksOf } from './streams.ts';
import { WorkerClient } from './worker/worker-client.ts';

/** The maximum number of file bytes in one chunk. */
const CHUNK_BYTES = 256 << 10;

export async function* backupChunks(
  backend: Backend,
  clock: Clock,
): AsyncGenerator<Uint8Array<ArrayBuffer>, void, void> {
  const backup = await backend.openBackup();
  try {
    const writer = new BackupWriter();
    yield writer.header(clock.nowMs());
    let { files } = backup;
    while (files.length > 0) {
      for (const { name, sizeBytes } of files) {
        yield writer.file(name, sizeBytes);
        for await (const bytes of fileChunks(backend, backup, name, sizeBytes))
          yield writer.bytes(bytes);
      }
      files = (await backend.nextOfBackup?.(backup.id)) ?? [];
    }
    yield writer.trailer();
  } finally {
    await backend.closeBackup(backup.id);
  }
}

async function* fileChunks(
  backend: Backend,
  { id }: OpenBackup,
  name: string,
  sizeBytes: number,
): AsyncGenerator<Uint8Array, void, void> {
  for (let at = 0; at < sizeBytes; at += CHUNK_BYTES)
    yield await backend.readBackup(id, name, at, Math.min(CHUNK_BYTES, sizeBytes - at));
}

/**
 * Restores a backup into empty storage. On failure, the files written so far are deleted.
 * @throws FERRIS_EXISTS if the target is not empty; FERRIS_CORRUPTION if the backup is damaged;
 *   FERRIS_UNSUPPORTED if a later version wrote it; FERRIS_NO_SPACE, FERRIS_IO, FERRIS_LOCKED,
 *   FERRIS_INVALID_ARGUMENT
 * @example
 * await restore(db.backup(), nodeFiles('copy'));
 */
export async function restore(stream: ByteStream, target: FilesSource): Promise<RestoreReport> {
  if (runsInWorker(target.kind)) return restoreInWorker(stream, target.name);
  const restoration = await Restoration.begin(target);
  try {
    for await (const chunk of chunksOf(stream)) await restoration.push(chunk);
  } catch (error) {
    await restoration.undo();
    throw error;
  }
  return restoration.end();
}

async function restoreInWorker(stream: ByteStream, name: string): Promise<RestoreReport> {
  const client = new WorkerClient();
  try {
    await client.call('restoreBegin', { name });
    for await (const chunk of chunksOf(stream)) await client.call('restorePart', chunk.slice());
    return await client.call('restoreEnd', undefined);
  } catch (error) {
    // Ending a truncated restore makes the worker roll it back.
    await client.call('restoreEnd', undefined).catch(() => {});
    throw error;
  } finally {
    client.end();
  }
}
