// Reads a whole file into memory, for dumps. The store itself reads only the blocks that it needs.

import type { Files } from './files.ts';

/** @throws FERRIS_NOT_FOUND, FERRIS_IO, FERRIS_CLOSED */
export function readWholeFile(files: Files, name: string): Uint8Array<ArrayBuffer> {
  const file = files.open(name);
  try {
    const bytes = new Uint8Array(file.size);
    file.read(0, bytes);
    return bytes;
  } finally {
    file.close();
  }
}
