// `repair`, for a database that fails to open or in which `verify` finds damage.

import type { FilesSource } from '../env/files.ts';
import { idbFiles } from '../env/idb/files-idb.ts';
import type { UserMerge } from '../lsm/operators.ts';
import type { RepairReport } from '../lsm/repair.ts';
import { repairLocal } from './local/open-local.ts';
import { isInFallback } from './open-database.ts';
import { functionOptionError, runsInWorker } from './open-options.ts';
import type { Clock } from './scheduling.ts';
import { WorkerClient } from './worker/worker-client.ts';

export interface RepairSourceOptions {
  /** The time source for expiry and file headers. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** The merge function that the database was opened with, if any. */
  readonly merge?: UserMerge | undefined;
}

/**
 * Rebuilds a database from the data that is still readable and reports what was lost. The next
 * `open` deletes the old files, so copy them first if you need them. See lsm/repair.ts.
 * @throws FERRIS_LOCKED if the database is open; FERRIS_NO_SPACE, FERRIS_IO;
 *   FERRIS_INVALID_ARGUMENT if a page passes `merge` for an OPFS database, because a function
 *   cannot be sent to the worker
 * @example
 * const { whole, files } = await repair(nodeFiles('data')); // the losses, file by file
 */
export async function repair(
  files: FilesSource,
  { clock, merge }: RepairSourceOptions = {},
): Promise<RepairReport> {
  if (files.kind === 'opfs' && (await isInFallback(files.name)))
    return repairLocal(idbFiles(files.name), clock, merge);
  if (!runsInWorker(files.kind)) return repairLocal(files, clock, merge);
  if (merge !== undefined) throw functionOptionError('merge');
  const client = new WorkerClient();
  try {
    return await client.call('repair', { name: files.name });
  } finally {
    client.end();
  }
}
