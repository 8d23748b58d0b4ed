// Repairs a database in the calling thread, on any storage backend.

import type { FilesSource } from '../../env/files.ts';
import type { UserMerge } from '../../lsm/operators.ts';
import { type RepairReport, repair } from '../../lsm/repair.ts';
import { type Clock, SYSTEM_CLOCK } from '../clock.ts';

/** @throws as the source's `mount` and `repair` in lsm/repair.ts do */
export async function repairLocal(
  source: FilesSource,
  clock: Clock = SYSTEM_CLOCK,
  merge?: UserMerge,
): Promise<RepairReport> {
  const volume = await source.mount();
  try {
    return repair({ files: volume.files, clock, merge });
  } finally {
    await volume.close();
  }
}
