// Deletes a file without blocking the event loop while the file system frees its blocks.
//
// Deleting the inputs of one compaction can take more than 100 ms, during which a server would not
// respond to Raft messages. The blocks are freed only when the last descriptor is closed, so the
// file is held open across the unlink and closed on the thread pool.
//
// Windows may reserve the name of a deleted file until its last descriptor is closed, and a pending
// sync holds one. The file is therefore renamed first, so that its name can be reused immediately.

import { close, openSync, readdirSync, renameSync, unlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The name prefix of a file that is being deleted. `unescapeName` rejects it. */
const DELETED = '=deleted.';

/** The name is gone on return; the space becomes available shortly afterward. */
export function unlinkInBackground(path: string): void {
  if (process.platform === 'win32') renameAndUnlink(path);
  else holdAndUnlink(path);
}

function renameAndUnlink(path: string): void {
  const renamed = join(dirname(path), DELETED + crypto.randomUUID());
  try {
    renameSync(path, renamed);
  } catch {
    unlinkSync(path); // deletion must also work when the disk has no room for a new name
    return;
  }
  tryUnlink(renamed);
}

function holdAndUnlink(path: string): void {
  const descriptor = hold(path);
  try {
    unlinkSync(path);
  } finally {
    if (descriptor !== undefined) close(descriptor, () => {}); // nothing was written through it
  }
}

/** Deletes the files that were renamed for deletion but remain, for example after a crash. */
export function finishDeletions(directory: string): void {
  for (const name of readdirSync(directory))
    if (name.startsWith(DELETED)) tryUnlink(join(directory, name));
}

function tryUnlink(path: string): void {
  try {
    unlinkSync(path);
  } catch {
    // The next mount tries again.
  }
}

function hold(path: string): number | undefined {
  try {
    return openSync(path, 'r');
  } catch {
    return undefined; // deletion must also work when descriptors have run out
  }
}
