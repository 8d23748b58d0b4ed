// Deletes a file without blocking the event loop while the file system frees its blocks.
//
// Deleting the inputs of one compaction can take more than 100 ms, during which a server would not
// respond to Raft messages. The blocks are freed only when the last descriptor is closed, so the
// file is held open across the unlink and closed on the thread pool.

import { close, openSync, unlinkSync } from 'node:fs';

/** The name is gone on return; the space becomes available shortly afterward. */
export function unlinkInBackground(path: string): void {
  const descriptor = hold(path);
  try {
    unlinkSync(path);
  } finally {
    if (descriptor !== undefined) close(descriptor, () => {}); // nothing was written through it
  }
}

function hold(path: string): number | undefined {
  // Windows may reserve the name of a deleted file until it is closed.
  if (process.platform === 'win32') return undefined;
  try {
    return openSync(path, 'r');
  } catch {
    return undefined; // deletion must also work when descriptors have run out
  }
}
