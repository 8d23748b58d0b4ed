// The stores in a storage server's directory. Files cannot be renamed, so a damaged store stays
// where it is, and its replacement uses a file name prefix.
//
//     000007.sst              generation 0: damaged, kept until peers have supplied its data
//     rebuild-1.000002.wal    generation 1: the current store
//
// The current generation is the highest one that has a file. If a crash loses the first files of a
// new generation, the server reopens the damaged store. That is safe because a server uses a new ID
// only after the ID is durable.

import type { File, Files } from '../../env/files.ts';
import { discard, syncNames } from '../../env/sync.ts';
import { parseFileName } from '../../lsm/file-names.ts';

const PREFIXED_NAME = /^rebuild-([1-9]\d*)\.(.+)$/;

/** The files of one generation, under the names that a store expects. */
export class Generation implements Files {
  readonly number: number;
  readonly #directory: Files;
  readonly #prefix: string;

  constructor(directory: Files, number: number) {
    this.number = number;
    this.#directory = directory;
    this.#prefix = number === 0 ? '' : `rebuild-${number}.`;
  }

  get directoryDurable(): boolean {
    return this.#directory.directoryDurable;
  }

  get failure(): Files['failure'] {
    return this.#directory.failure;
  }

  get onDurable(): Files['onDurable'] {
    return this.#directory.onDurable;
  }

  set onDurable(listener: Files['onDurable']) {
    this.#directory.onDurable = listener;
  }

  /** Returns the name that a file of this generation has in the directory. */
  fullName(name: string): string {
    return this.#prefix + name;
  }

  list(): string[] {
    const names = this.#directory.list().filter((name) => generationOf(name) === this.number);
    return names.map((name) => name.slice(this.#prefix.length));
  }

  exists(name: string): boolean {
    return this.#directory.exists(this.fullName(name));
  }

  create(name: string): File {
    return this.#directory.create(this.fullName(name));
  }

  open(name: string): File {
    return this.#directory.open(this.fullName(name));
  }

  delete(name: string): void {
    this.#directory.delete(this.fullName(name));
  }

  syncDirectory(): void {
    this.#directory.syncDirectory();
  }

  /** Returns an empty generation to replace this one. */
  next(): Generation {
    return new Generation(this.#directory, this.number + 1);
  }

  /** Reports whether the directory still holds files of an earlier generation. */
  hasPredecessors(): boolean {
    return this.#predecessorFiles().length > 0;
  }

  deletePredecessors(): void {
    for (const name of this.#predecessorFiles()) discard(this.#directory, name);
    syncNames(this.#directory);
  }

  #predecessorFiles(): string[] {
    return this.#directory.list().filter((name) => (generationOf(name) ?? Infinity) < this.number);
  }
}

/** Returns the generations in a directory, newest first. An empty directory has generation 0. */
export function generationsIn(directory: Files): [Generation, ...Generation[]] {
  const numbers = new Set(directory.list().flatMap((name) => generationOf(name) ?? []));
  const [newest = 0, ...older] = [...numbers].sort((a, b) => b - a);
  const open = (number: number) => new Generation(directory, number);
  return [open(newest), ...older.map(open)];
}

/** Returns undefined for a file that does not belong to a store. */
function generationOf(fullName: string): number | undefined {
  const [, number = '0', name = fullName] = PREFIXED_NAME.exec(fullName) ?? [];
  return parseFileName(name) === undefined ? undefined : Number(number);
}
