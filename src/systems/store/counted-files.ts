// An in-memory storage backend that counts the bytes appended and read.

import { type File, MemoryFiles } from '../../kit/engine.ts';

/** Cumulative bytes written and read, and the current total size of the files. */
export interface Counted {
  readonly writtenBytes: number;
  readonly readBytes: number;
  readonly spaceBytes: number;
}

export class CountedFiles extends MemoryFiles {
  #writtenBytes = 0;
  #readBytes = 0;
  /** The number of calls to `read`. */
  reads = 0;

  override create(name: string): File {
    return this.#counting(super.create(name));
  }

  override open(name: string): File {
    return this.#counting(super.open(name));
  }

  get counted(): Counted {
    let spaceBytes = 0;
    for (const name of this.list()) {
      const file = super.open(name);
      spaceBytes += file.size;
      file.close();
    }
    return { writtenBytes: this.#writtenBytes, readBytes: this.#readBytes, spaceBytes };
  }

  #counting(file: File): File {
    const { append, read } = file;
    file.append = (bytes) => {
      append.call(file, bytes);
      this.#writtenBytes += bytes.length;
    };
    file.read = (offset, into) => {
      const size = read.call(file, offset, into);
      this.#readBytes += size;
      this.reads++;
      return size;
    };
    return file;
  }
}
