// Compares the storage backends of two openers, because only that of the owner is mounted.
//
// Wrappers cannot be compared as functions: a hot reload changes their text, and their text omits
// their key. The owner therefore writes a sample file in memory through its wrappers, and the
// other opener must be able to read it through its own (docs/decisions/0078).

import { equalBytes, utf8 } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import type { Files, FilesSource } from '../../env/files.ts';
import { MemoryFiles } from '../../env/files-memory.ts';
import { wrapDirectory } from '../../env/files-wrapped.ts';
import { layersOf } from '../../env/layers.ts';

/** A wrapper takes this name for a log, but no database uses it. */
const SAMPLE_NAME = '000000.wal';
const SAMPLE = utf8('FerrisDB checks that all openers store the same bytes.');

export interface FilesTerms {
  /** A checksum of the text of the application's wrapper or backend, if there is one. */
  readonly filesCode?: number;
  readonly hasOwnMount?: boolean;
  readonly isReadOnly: boolean;
  /** The sample as it is stored. The wrappers run only when this is read. */
  readonly sample?: Uint8Array;
}

/** Adds the description of `source` to `terms`. */
export function withFilesTerms<T>(terms: T, source: FilesSource<string>): T & FilesTerms {
  const { customMount, wrappers, isReadOnly = false } = layersOf(source);
  const code = [customMount, ...wrappers].join('');
  if (code === '') return { ...terms, isReadOnly };
  return {
    ...terms,
    isReadOnly,
    filesCode: crc32(utf8(code)),
    hasOwnMount: customMount !== undefined,
    get sample() {
      return writeSample(source);
    },
  };
}

/** Reports whether the owner stores data as `source` would. */
export function storesAlike(owner: FilesTerms, source: FilesSource<string>): boolean {
  const { filesCode, hasOwnMount } = withFilesTerms({}, source);
  if (filesCode === undefined || owner.filesCode === undefined)
    return filesCode === owner.filesCode;
  const { sample } = owner;
  return sample === undefined || (owner.hasOwnMount === hasOwnMount && canRead(sample, source));
}

function writeSample(source: FilesSource<string>): Uint8Array {
  const disk = new MemoryFiles();
  try {
    const file = wrapped(disk, source).create(SAMPLE_NAME);
    file.append(SAMPLE);
    file.sync();
    file.close();
  } catch {
    // The other opener cannot read an incomplete sample, and reports that.
  }
  return contentsOf(disk);
}

function canRead(sample: Uint8Array, source: FilesSource<string>): boolean {
  const disk = new MemoryFiles();
  disk.create(SAMPLE_NAME).append(sample);
  try {
    return equalBytes(contentsOf(wrapped(disk, source)), SAMPLE);
  } catch {
    return false; // a wrapper can reject data that another key has encrypted
  }
}

function wrapped(disk: Files, source: FilesSource<string>): Files {
  return layersOf(source).wrappers.reduce(wrapDirectory, disk);
}

function contentsOf(files: Files): Uint8Array {
  const file = files.open(SAMPLE_NAME);
  const bytes = new Uint8Array(file.size);
  file.read(0, bytes);
  file.close();
  return bytes;
}
