// A copy-on-write view of a directory. Reads fall through to the underlying files, while appends,
// new files and deletions stay in memory. Recovery can therefore open a store and write to it with
// the ordinary code without changing what may be the last copy of the data.

import { Directory, type StoredFile } from '../../env/directory.ts';
import type { File, Files } from '../../env/files.ts';
import { GrowingBytes } from '../../env/growing-bytes.ts';

export class OverlayFiles extends Directory<OverlayFile> {
  readonly directoryDurable = true;

  constructor(base: Files) {
    super();
    for (const name of base.list()) this.stored.set(name, new OverlayFile(name, base));
  }

  syncDirectory(): void {}

  protected make(name: string): OverlayFile {
    return new OverlayFile(name, undefined);
  }

  protected discard(): void {}
}

class OverlayFile implements StoredFile {
  readonly name: string;
  durableBytes = 0;
  readonly #base: Files | undefined;
  readonly #appended = new GrowingBytes();
  #handle: File | undefined;

  constructor(name: string, base: Files | undefined) {
    this.name = name;
    this.#base = base;
  }

  get size(): number {
    return (this.#original()?.size ?? 0) + this.#appended.size;
  }

  append(bytes: Uint8Array): void {
    this.#appended.append(bytes);
  }

  read(offset: number, into: Uint8Array): number {
    const original = this.#original();
    if (original === undefined) return this.#appended.read(offset, into);
    if (offset >= original.size) return this.#appended.read(offset - original.size, into);
    const count = original.read(offset, into);
    return count + this.#appended.read(0, into.subarray(count));
  }

  sync(): void {
    this.durableBytes = this.size;
  }

  release(): void {
    this.#handle?.close();
    this.#handle = undefined;
  }

  #original(): File | undefined {
    this.#handle ??= this.#base?.open(this.name);
    return this.#handle;
  }
}
