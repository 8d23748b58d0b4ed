// Helpers that keep a file open only for one call.

import type { File, Files } from './files.ts';

/** Opens a file for the duration of `use`. @throws FERRIS_NOT_FOUND, FERRIS_CLOSED */
export function withFile<T>(files: Files, name: string, use: (file: File) => T): T {
  const file = files.open(name);
  try {
    return use(file);
  } finally {
    file.close();
  }
}

/**
 * Reads a whole file into memory, for dumps. The store itself reads only the blocks that it needs.
 * @throws FERRIS_NOT_FOUND, FERRIS_IO, FERRIS_CLOSED
 */
export function readWholeFile(files: Files, name: string): Uint8Array<ArrayBuffer> {
  return withFile(files, name, (file) => {
    const bytes = new Uint8Array(file.size);
    file.read(0, bytes);
    return bytes;
  });
}
