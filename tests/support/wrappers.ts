// Wrappers of storage backends, as applications write them.

import type { FilesSource, FileWrapper } from '../../engine/env/files.ts';
import { wrapFiles } from '../../engine/env/files-wrapped.ts';

/** Stands in for encryption. */
export function scrambled(source: FilesSource, key = 90): FilesSource {
  return wrapFiles(source, scrambler(key));
}

/** Encodes only the files that hold values. */
export function dataScrambled(source: FilesSource, key = 90): FilesSource {
  return wrapFiles(source, (file) => (/wal|sst/.test(file.name) ? scrambler(key)(file) : {}));
}

function scrambler(key: number): FileWrapper {
  return (file) => ({
    append: (bytes, lazily) =>
      file.append(
        bytes.map((byte) => byte ^ key),
        lazily,
      ),
    read(offset, into) {
      const count = file.read(offset, into);
      for (let i = 0; i < count; i++) into[i]! ^= key;
      return count;
    },
  });
}

/** Hides how a backend was made, as a wrapper with its own `mount` does. */
export function withOwnMount(source: FilesSource): FilesSource {
  return { ...source, mount: () => source.mount() };
}
