// Measures the disk use of a directory in Node.js.

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Footprint } from '../peer.ts';

/** Totals the files under `directory`. A missing directory counts as empty. */
export async function directoryFootprint(directory: string): Promise<Footprint> {
  let files = 0;
  let bytes = 0;
  for (const entry of readdirSync(directory, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const size = sizeOf(join(entry.parentPath, entry.name));
    if (size === undefined) continue;
    files++;
    bytes += size;
  }
  return { files, bytes };
}

/** Returns undefined if a store's background thread has deleted the file. */
const sizeOf = (path: string) => statSync(path, { throwIfNoEntry: false })?.size;
