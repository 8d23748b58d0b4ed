// `repair`, for a database that fails to open or in which `verify` finds damage.

import { optionsOf } from '../base/options.ts';
import type { FilesSource } from '../env/files.ts';
import { wrapFiles } from '../env/files-wrapped.ts';
import { idbFiles } from '../env/idb/files-idb.ts';
import { layersOf } from '../env/layers.ts';
import type { RepairReport } from '../lsm/repair.ts';
import { checkForFallback, checkForWorker, checkSource } from './custom-files.ts';
import { type RepairSourceOptions, repairLocal } from './local/repair-local.ts';
import { isInFallback } from './open-database.ts';
import { checkWorkerOptions, runsInWorker } from './open-options.ts';
import { WorkerClient } from './worker/worker-client.ts';

export type { RepairSourceOptions };

/**
 * Rebuilds a database from the data that is still readable and reports what was lost. The next
 * `open` deletes the old files, so copy them first if you need them. See lsm/repair.ts.
 * @throws FERRIS_LOCKED if the database is open; FERRIS_NO_SPACE, FERRIS_IO;
 *   FERRIS_INVALID_ARGUMENT if a page passes `merge` or `clock` for an OPFS database, because a
 *   function cannot be sent to the worker, or if no file is recognized and `force` is not set
 * @example
 * const { whole, files } = await repair(nodeFiles('data')); // the losses, file by file
 */
export async function repair(
  files: FilesSource<string>,
  options: RepairSourceOptions = {},
): Promise<RepairReport> {
  checkSource('repair', files);
  optionsOf('repair', options, { clock: true, merge: true, force: true });
  if (runsInWorker(files.kind)) checkForWorker('repair', files);
  if (files.kind === 'opfs' && (await isInFallback(files.name))) {
    checkForFallback(files);
    return repairLocal(layersOf(files).wrappers.reduce(wrapFiles, idbFiles(files.name)), options);
  }
  if (!runsInWorker(files.kind)) return repairLocal(files, options);
  checkWorkerOptions(options);
  const client = new WorkerClient();
  try {
    return await client.call('repair', { name: files.name, force: options.force });
  } finally {
    client.end();
  }
}
