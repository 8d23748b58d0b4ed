// `restore`, which turns the stream of a backup into the files of a database.

import { checkNoOptions } from '../base/options.ts';
import type { FilesSource } from '../env/files.ts';
import type { RestoreReport } from '../lsm/restorer.ts';
import { checkForWorker, checkSource } from './custom-files.ts';
import { Restoration } from './local/restoration.ts';
import { runsInWorker } from './open-options.ts';
import { type ByteStream, chunksOf } from './streams.ts';
import { WorkerClient } from './worker/worker-client.ts';

/**
 * Restores a backup into empty storage. On failure, the files written so far are deleted.
 * @throws FERRIS_EXISTS if the target is not empty; FERRIS_CORRUPTION if the backup is damaged;
 *   FERRIS_UNSUPPORTED if a later version wrote it; FERRIS_NO_SPACE, FERRIS_IO, FERRIS_LOCKED,
 *   FERRIS_INVALID_ARGUMENT
 * @example
 * await restore(db.backup(), nodeFiles('copy'));
 */
export function restore(stream: ByteStream, target: FilesSource<string>): Promise<RestoreReport>;
export async function restore(
  stream: ByteStream,
  target: FilesSource<string>,
  surplus?: unknown,
): Promise<RestoreReport> {
  checkSource('restore', target);
  checkNoOptions('restore', surplus);
  if (runsInWorker(target.kind)) return restoreInWorker(stream, target);
  const chunks = chunksOf(stream);
  const restoration = await Restoration.begin(target);
  try {
    for await (const chunk of chunks) await restoration.push(chunk);
  } catch (error) {
    await restoration.undo();
    throw error;
  }
  return restoration.end();
}

async function restoreInWorker(
  stream: ByteStream,
  target: FilesSource<string>,
): Promise<RestoreReport> {
  checkForWorker('restore', target);
  const chunks = chunksOf(stream);
  const client = new WorkerClient();
  try {
    await client.call('restoreBegin', { name: target.name });
    for await (const chunk of chunks) await client.call('restorePart', chunk);
    return await client.call('restoreEnd', undefined);
  } catch (error) {
    // Ending a truncated restore makes the worker roll it back.
    await client.call('restoreEnd', undefined).catch(() => {});
    throw error;
  } finally {
    client.end();
  }
}
