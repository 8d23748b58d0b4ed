// A directory of the origin private file system, imitated: entries and their bytes, nothing more.

import type { SyncHandle } from '../../engine/env/opfs/pool.ts';

export function poolDirectory(entries: Map<string, Uint8Array>): FileSystemDirectoryHandle {
  const handleOf = (entry: string): SyncHandle => {
    const bytes = () => entries.get(entry) as Uint8Array;
    return {
      read(into, { at }) {
        const part = bytes().subarray(at, at + into.length);
        into.set(part);
        return part.length;
      },
      write(written, { at }) {
        const grown = new Uint8Array(Math.max(bytes().length, at + written.length));
        grown.set(bytes());
        grown.set(written, at);
        entries.set(entry, grown);
        return written.length;
      },
      truncate(size) {
        const cut = new Uint8Array(size);
        cut.set(bytes().subarray(0, size));
        entries.set(entry, cut);
      },
      getSize: () => bytes().length,
      flush() {},
      close() {},
    };
  };
  const entryOf = (name: string) => {
    if (!entries.has(name)) entries.set(name, new Uint8Array(0));
    return { name, createSyncAccessHandle: async () => handleOf(name) };
  };
  const directory = {
    async *values() {
      yield* [...entries.keys()].map(entryOf);
    },
    removeEntry: async (entry: string) => void entries.delete(entry),
    getFileHandle: async (entry: string) => entryOf(entry),
  };
  return directory as unknown as FileSystemDirectoryHandle;
}
