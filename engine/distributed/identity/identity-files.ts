// Stores a server's identity, in the simulator and on a real disk alike.
//
//     identity-7     CRC32 of the rest (u32), then the identity as JSON
//
// Each version is a new file. Older files are deleted once the newest one is durable.

import { text, utf8 } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { isFerrisError } from '../../base/errors.ts';
import { viewOf } from '../../base/layout.ts';
import { u32At } from '../../base/little-endian.ts';
import type { File, Files } from '../../env/files.ts';
import { discard, syncFile, syncNames } from '../../env/sync.ts';

const PREFIX = 'identity-';
const NAME = /^identity-\d+$/;
const CRC_BYTES = 4;

export class IdentityFiles<Contents extends object> {
  readonly #files: Files;
  #unsynced: File | undefined;

  constructor(files: Files) {
    this.#files = files;
  }

  /** The newest intact version; undefined if there is none. */
  load(): Contents | undefined {
    for (const version of this.#versions()) {
      const file = this.#files.open(PREFIX + version);
      const bytes = new Uint8Array(file.size);
      file.read(0, bytes);
      if (bytes.length > CRC_BYTES && u32At(bytes, 0) === checksum(bytes, version)) {
        this.#sync(file); // the previous process may have crashed before its sync completed
        return JSON.parse(text(bytes.subarray(CRC_BYTES)));
      }
      file.close();
    }
    return undefined;
  }

  /** Returns false if the disk is full. @throws FERRIS_IO */
  save(identity: Contents): boolean {
    const version = (this.#versions()[0] ?? 0) + 1;
    const bytes = utf8(' '.repeat(CRC_BYTES) + JSON.stringify(identity));
    viewOf(bytes).setUint32(0, checksum(bytes, version), true);
    let file: File | undefined;
    try {
      file = this.#files.create(PREFIX + version);
      file.append(bytes);
    } catch (error) {
      file?.close();
      discard(this.#files, PREFIX + version);
      if (isFerrisError(error, 'FERRIS_NO_SPACE')) return false;
      throw error;
    }
    this.#sync(file);
    return true;
  }

  /** Returns true once the newest version is durable, and then deletes the others. */
  settle(): boolean {
    const file = this.#unsynced;
    if (file === undefined) return true;
    if (file.durableBytes < file.size || !this.#files.directoryDurable) return false;
    file.close();
    this.#unsynced = undefined;
    const obsolete = this.#versions().filter((version) => PREFIX + version !== file.name);
    for (const version of obsolete) discard(this.#files, PREFIX + version);
    // The wrapped program shares the directory, and may be waiting for it to become durable.
    if (!this.#files.directoryDurable) syncNames(this.#files);
    return true;
  }

  #sync(file: File): void {
    this.#unsynced?.close();
    this.#unsynced = file;
    syncFile(file);
    syncNames(this.#files);
  }

  /** Newest first. */
  #versions(): number[] {
    const names = this.#files.list().filter((name) => NAME.test(name));
    return names.map((name) => Number(name.slice(PREFIX.length))).sort((a, b) => b - a);
  }
}

/** Includes the version, because after a power cut a block can hold the bytes of a deleted file. */
function checksum(bytes: Uint8Array, version: number): number {
  return (crc32(bytes, CRC_BYTES) ^ version) >>> 0;
}
