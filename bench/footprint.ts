// Measures disk use in the browser. For Node.js, see node/directory.ts.

import type { Footprint } from './peer.ts';

/** Totals the files under an OPFS directory. A missing directory counts as empty. */
export async function opfsFootprint(path: readonly string[]): Promise<Footprint> {
  let directory = await navigator.storage.getDirectory();
  try {
    for (const name of path) directory = await directory.getDirectoryHandle(name);
  } catch {
    return { files: 0, bytes: 0 };
  }
  return walk(directory);
}

async function walk(directory: FileSystemDirectoryHandle): Promise<Footprint> {
  let files = 0;
  let bytes = 0;
  for await (const entry of directory.values()) {
    const { files: more, bytes: size } =
      entry.kind === 'file'
        ? { files: 1, bytes: (await (entry as FileSystemFileHandle).getFile()).size }
        : await walk(entry as FileSystemDirectoryHandle);
    files += more;
    bytes += size;
  }
  return { files, bytes };
}
