// Detects that another program has deleted, moved or truncated the files of a mounted directory.
// Writes do not reveal this, because they continue to succeed on an open file that has no name.
//
// A mount keeps its directory open, so a replacement cannot have the same inode number.

import { type BigIntStats, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Files } from '../files.ts';
import { escapeName } from '../name-escape.ts';
import { withFile } from '../read-file.ts';

/** Bounds the time of one check. The files of a larger directory are checked in rotation. */
const FILES_PER_CHECK = 64;

export class DirectoryCheck {
  readonly #path: string;
  readonly #files: Files;
  readonly #directory: BigIntStats | undefined;
  readonly #needed: () => string[];
  #unchecked: string[] = [];

  /** @param needed returns the names of the files to check */
  constructor(directory: string, files: Files, needed: () => string[]) {
    this.#path = resolve(directory);
    this.#files = files;
    this.#directory = statSync(this.#path, { bigint: true, throwIfNoEntry: false });
    this.#needed = needed;
  }

  /** True if the path no longer leads to the directory that was mounted. */
  get hasMoved(): boolean {
    const { dev, ino } = this.#directory ?? {};
    return isGone(this.#path, (found) => found.dev !== dev || found.ino !== ino);
  }

  /** Describes a loss, if it finds one. */
  findLoss(): string | undefined {
    if (this.hasMoved) return `${this.#path} has been deleted, moved or replaced`;
    if (this.#unchecked.length === 0) this.#unchecked = this.#needed();
    for (const name of this.#unchecked.splice(-FILES_PER_CHECK)) {
      if (!this.#files.exists(name)) continue;
      const path = join(this.#path, escapeName(name));
      const size = withFile(this.#files, name, (file) => file.size);
      if (isGone(path)) return `${path} has been deleted or moved`;
      if (isGone(path, (found) => found.size < size))
        return `${path} has been truncated or replaced`;
    }
    return undefined;
  }
}

/** Reports whether nothing is at `path`, or something else is. A failed lookup shows neither. */
export function isGone(path: string, isOther?: (found: BigIntStats) => boolean): boolean {
  try {
    const found = statSync(path, { bigint: true });
    return isOther?.(found) === true;
  } catch (error) {
    return ['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '');
  }
}
