// An empty file that shows that a directory was mounted with `syncs: 'later'` and not closed.
//
// A power cut can leave more damage under delayed syncs than under immediate ones
// (lsm/unreadable.ts). The next mount may use either, so it needs to know what the writer used.

import { closeSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { syncDirectory } from './sync-directory.ts';

/** `unescapeName` rejects this name, so it is not listed among the database's files. */
export const DELAY_MARKER = '=unsynced';

export function createDelayMarker(directory: string): void {
  try {
    closeSync(openSync(join(directory, DELAY_MARKER), 'wx'));
    syncDirectory(directory);
  } catch {
    // The marker only relaxes a check, so a full disk must not prevent the mount.
  }
}

export function deleteDelayMarker(directory: string): void {
  try {
    rmSync(join(directory, DELAY_MARKER), { force: true });
  } catch {
    // A marker that remains only makes the next mount judge the files as with delayed syncs.
  }
}
