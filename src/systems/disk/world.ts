// The world of the disk figure: a program that appends orders to one file on a simulated disk.

import {
  type EngineEvent,
  FaultyFiles,
  type File,
  type Files,
  Random,
  SECTOR_BYTES,
  tracedFiles,
  utf8,
} from '../../kit/engine.ts';
import type { Context, Cut } from '../../kit/play/scenario.ts';

export const FILE_NAME = 'orders';
/** As in real files, records do not line up with the disk's 512-byte sectors. */
export const RECORD_BYTES = 384;

/** The effects of a power cut on unsynced sectors. `gap` loses only the file's second one. */
const POLICIES = {
  any: 'random',
  worst: 'lose-all',
  gap: {
    sector: (_: string, offset: number) =>
      Math.floor(offset / SECTOR_BYTES) === 1 ? 'lost' : 'kept',
  },
} as const;
export type SurvivalPolicy = keyof typeof POLICIES;

export type DiskAction =
  | { readonly do: 'append' | 'sync' | 'sync-directory' }
  | { readonly do: 'restart'; readonly luck: SurvivalPolicy }
  | Cut;

export class DiskWorld {
  readonly #trace: (event: EngineEvent) => void;
  #disk: FaultyFiles;
  #files: Files;
  #file: File;
  #records = 0;

  constructor({ seed, trace }: Context<EngineEvent>) {
    this.#trace = trace;
    this.#disk = new FaultyFiles({ random: new Random(seed), trace });
    this.#files = tracedFiles(this.#disk, trace);
    this.#file = this.#files.create(FILE_NAME);
  }

  apply(action: DiskAction): void {
    if (action.do === 'append') this.#file.append(record(this.#records++));
    if (action.do === 'sync') this.#file.sync();
    if (action.do === 'sync-directory') this.#files.syncDirectory();
    if (action.do === 'restart') this.#restart(action.luck);
  }

  cutPower(): void {
    this.#disk.powerCut();
  }

  #restart(luck: SurvivalPolicy): void {
    this.#disk = this.#disk.restart({ policy: POLICIES[luck] });
    this.#files = tracedFiles(this.#disk, this.#trace);
    const there = this.#files.exists(FILE_NAME);
    this.#file = there ? this.#files.open(FILE_NAME) : this.#files.create(FILE_NAME);
  }
}

/** Labels an append as A, B, C and so on. */
export function letterOf(append: number): string {
  return String.fromCharCode(65 + (append % 26));
}

function record(append: number): Uint8Array {
  return utf8(`order ${letterOf(append)} `.repeat(RECORD_BYTES / 8));
}
