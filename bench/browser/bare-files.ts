// The browser calls that FerrisDB's guarantees require, without a database around them. They run
// in a worker, and floor.ts times them.

import type { SyncHandle } from '../../engine/env/opfs/pool.ts';

const DIRECTORY = 'floor';
const LOG = 'log';
const HEADER_BYTES = 4096;

async function handleOf(file: FileSystemHandle): Promise<SyncHandle> {
  return (file as never as { createSyncAccessHandle(): SyncHandle }).createSyncAccessHandle();
}

export class BareFiles {
  #directory!: FileSystemDirectoryHandle;
  #handles: SyncHandle[] = [];
  #endBytes = 0;

  /** Creates files of these sizes. The first is the log, whose zeros are written in advance. */
  async create(sizes: readonly number[]): Promise<void> {
    const root = await navigator.storage.getDirectory();
    await root.removeEntry(DIRECTORY, { recursive: true }).catch(() => {});
    this.#directory = await root.getDirectoryHandle(DIRECTORY, { create: true });
    this.#endBytes = 0;
    for (const [i, size] of sizes.entries()) {
      const name = i === 0 ? LOG : String(i);
      const handle = await handleOf(await this.#directory.getFileHandle(name, { create: true }));
      handle.write(new Uint8Array(size), { at: 0 });
      handle.flush();
      this.#handles.push(handle);
    }
  }

  /** Opens all files concurrently, and reads their headers. */
  async open(): Promise<void> {
    const root = await navigator.storage.getDirectory();
    const files = await Array.fromAsync((await root.getDirectoryHandle(DIRECTORY)).values());
    this.#handles = await Promise.all(files.map(handleOf));
    for (const handle of this.#handles) handle.read(new Uint8Array(HEADER_BYTES), { at: 0 });
  }

  /** Does nothing. From a page, the call costs one round trip to the worker. */
  read(): void {}

  write(record: Uint8Array): void {
    this.#endBytes += (this.#handles[0] as SyncHandle).write(record, { at: this.#endBytes });
  }

  /** Writes and flushes, while a lookup confirms that the file still exists. */
  async writeDurably(record: Uint8Array): Promise<void> {
    const found = this.#directory.getFileHandle(LOG);
    this.write(record);
    (this.#handles[0] as SyncHandle).flush();
    await found;
  }

  close(): void {
    for (const handle of this.#handles.splice(0)) handle.close();
  }
}
