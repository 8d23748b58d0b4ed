// The view model of the opening manifest figure: the role of each table file on disk.
//
//     superblock --> manifest --> tables        a table that no arrow reaches is not in the database
//
// The roles are those that the store knows, so a power cut makes all of them unknown until the
// store has read its manifest again.

import { numberOf } from './files.ts';
import type { ManifestState } from './projection.ts';
import type { FileView } from './view.ts';

export type TableRole = 'live' | 'new' | 'pinned' | 'garbage' | 'deleted' | 'unknown';

export function tablesOf(
  { phase, version, unborn, scanned }: ManifestState,
  files: readonly FileView[],
): { number: number; role: TableRole }[] {
  function roleOf({ concept }: FileView, number: number): TableRole {
    if (concept === 'lost') return 'deleted';
    if (version.includes(number)) return 'live';
    if (phase !== 'running' && version.length === 0) return 'unknown';
    if (unborn.includes(number)) return 'new';
    return scanned.includes(number) ? 'pinned' : 'garbage';
  }

  return files
    .filter(({ name }) => name.endsWith('.sst'))
    .map((file) => ({ number: numberOf(file.name), role: roleOf(file, numberOf(file.name)) }));
}
