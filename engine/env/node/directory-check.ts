// Detects that another program has deleted, moved or truncated the files of a mounted directory.
// Writes do not reveal this, because they continue to succeed on an open file that has no name.

import { type Stats, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Files } from '../files.ts';
import { escapeName } from '../name-escape.ts';
import { attempt } from './errors.ts';

/** Bounds the time of one check. The files of a larger directory are checked in rotation. */
const FILES_PER_CHECK = 64;

export class DirectoryCheck {
  readonly #path: string;
  readonly #files: Files;
  readonly #inode: number | undefined;
  readonly #isNeeded: (name: string) => boolean;
  #unchecked: string[] = [];

  /** @param isNeeded selects the files to check, which their writer must never delete */
  constructor(directory: string, files: Files, isNeeded: (name: string) => boolean) {
    this.#path = resolve(directory);
    this.#files = files;
    this.#inode = statOf(this.#path)?.ino;
    this.#isNeeded = isNeeded;
  }

  /** Describes a loss, if it finds one. @throws FERRIS_IO */
  findLoss(): string | undefined {
    if (statOf(this.#path)?.ino !== this.#inode)
      return `${this.#path} has been deleted, moved or replaced`;
    if (this.#unchecked.length === 0) this.#unchecked = this.#files.list().filter(this.#isNeeded);
    for (const name of this.#unchecked.splice(-FILES_PER_CHECK)) {
      const path = join(this.#path, escapeName(name));
      const file = this.#files.open(name);
      const { size } = file;
      file.close();
      const found = statOf(path);
      if (found === undefined) return `${path} has been deleted or moved`;
      if (found.size < size) return `${path} has been truncated or replaced`;
    }
    return undefined;
  }
}

function statOf(path: string): Stats | undefined {
  return attempt(`check ${path}`, {}, () => statSync(path, { throwIfNoEntry: false }));
}
