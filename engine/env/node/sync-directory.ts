// Syncs a directory, which makes the creations, renames and deletions in it durable. Windows cannot
// do that, but NTFS journals directory entries itself.

import { closeSync, fsyncSync, openSync } from 'node:fs';

export function syncDirectory(path: string): void {
  const descriptor = openDirectory(path);
  if (descriptor === undefined) return;
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/** Opens a directory for syncing. Returns undefined on Windows. */
export function openDirectory(path: string): number | undefined {
  return process.platform === 'win32' ? undefined : openSync(path, 'r');
}
