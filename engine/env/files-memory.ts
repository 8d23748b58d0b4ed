// The in-memory storage backend, whose data does not outlive the page or process.
//
// There is no power cut to survive, so a sync completes immediately. A source keeps its data
// between mounts for as long as the source object exists.

import { FerrisError } from '../base/errors.ts';
import { optionsOf } from '../base/options.ts';
import { Directory, type StoredFile } from './directory.ts';
import type { FilesSource, Volume } from './files.ts';
import { GrowingBytes } from './growing-bytes.ts';
import { builtIn } from './layers.ts';

/** Options for an in-memory disk. */
export interface MemoryOptions {
  /** The maximum total size of all files. Unlimited by default. */
  readonly capacityBytes?: number;
}

/** The data that persists after a file system on it is closed. */
class MemoryDisk {
  readonly contents = new Map<string, GrowingBytes>();
  readonly capacityBytes: number;
  usedBytes = 0;

  constructor(options: MemoryOptions) {
    this.capacityBytes = options.capacityBytes ?? Number.POSITIVE_INFINITY;
  }
}

/** An in-memory file system. `new MemoryFiles()` creates an empty one. */
export class MemoryFiles extends Directory<MemoryFile> {
  readonly directoryDurable = true;
  readonly #disk: MemoryDisk;

  constructor(options: MemoryOptions | MemoryDisk = {}) {
    super();
    this.#disk = options instanceof MemoryDisk ? options : new MemoryDisk(options);
    for (const [name, bytes] of this.#disk.contents) {
      this.stored.set(name, new MemoryFile(name, bytes, this.#disk));
    }
  }

  syncDirectory(): void {
    this.usable();
  }

  protected make(name: string): MemoryFile {
    const bytes = new GrowingBytes();
    this.#disk.contents.set(name, bytes);
    return new MemoryFile(name, bytes, this.#disk);
  }

  protected discard(file: MemoryFile): void {
    this.#disk.contents.delete(file.name);
    this.#disk.usedBytes -= file.size;
  }
}

class MemoryFile implements StoredFile {
  readonly name: string;
  durableBytes = 0;
  readonly #bytes: GrowingBytes;
  readonly #disk: MemoryDisk;

  constructor(name: string, bytes: GrowingBytes, disk: MemoryDisk) {
    this.name = name;
    this.#bytes = bytes;
    this.#disk = disk;
  }

  get size(): number {
    return this.#bytes.size;
  }

  append(bytes: Uint8Array): void {
    const disk = this.#disk;
    if (disk.usedBytes + bytes.length > disk.capacityBytes) {
      const message = `not enough disk space (${disk.usedBytes} of ${disk.capacityBytes} bytes used); delete some data first`;
      throw new FerrisError('FERRIS_NO_SPACE', message, {
        file: this.name,
        offsetBytes: this.size,
      });
    }
    this.#bytes.append(bytes);
    disk.usedBytes += bytes.length;
  }

  read(offset: number, into: Uint8Array): number {
    return this.#bytes.read(offset, into);
  }

  sync(): void {
    this.durableBytes = this.size;
  }
}

/**
 * Returns an in-memory storage backend. Its data lasts as long as the returned object.
 * @throws (from `mount`) FERRIS_LOCKED if it is already mounted
 * @example
 * const files = memoryFiles(); // reopening with the same `files` finds the same data
 * const db = await open({ files });
 */
export function memoryFiles(name = 'memory', options: MemoryOptions = {}): FilesSource {
  if (typeof name !== 'string')
    throw new FerrisError(
      'FERRIS_INVALID_ARGUMENT',
      'memoryFiles expects a name, and then options',
    );
  const disk = new MemoryDisk(optionsOf('memoryFiles', options, { capacityBytes: true }));
  let mounted: MemoryFiles | undefined;
  const throwIfMounted = () => {
    if (mounted === undefined) return;
    const message = `the memory database "${name}" is already open; close it first, use another memoryFiles(), or pass { shared: true } to every open`;
    throw new FerrisError('FERRIS_LOCKED', message);
  };
  return builtIn<FilesSource>({
    kind: 'memory',
    name,
    async mount(): Promise<Volume> {
      throwIfMounted();
      const files = new MemoryFiles(disk);
      mounted = files;
      return {
        kind: 'memory',
        name,
        files,
        upkeepDue: false,
        upkeep: async () => {},
        async close() {
          files.shut();
          if (mounted === files) mounted = undefined;
        },
      };
    },
    async destroy() {
      throwIfMounted();
      disk.contents.clear();
      disk.usedBytes = 0;
    },
  });
}
