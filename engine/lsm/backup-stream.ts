// The backup archive format: the files of a database as a single stream.
//
//     header | file start | data | data | file start | data | ... | trailer: file count
//
//     file start:  1 u8 | size u64 | name, UTF-8
//     data:        2 u8 | bytes of the current file
//
// Each part is a chunk (see chunk-stream.ts). The superblock is the last file, and restorer.ts
// reads the stream.

import { utf8 } from '../base/bytes.ts';
import { layout, u8, u64, viewOf } from '../base/layout.ts';
import { ChunkWriter, type StreamFormat } from './chunk-stream.ts';

export const BACKUP_FORMAT: StreamFormat = { magic: 'FDB_BAK\0', version: 1, noun: 'a backup' };

/** The first byte of a chunk. */
export const FILE = 1;
export const BYTES = 2;

/** Starts a file in a backup. The file name follows. */
export const BackupFileHeader = layout('file in a backup', {
  kind: u8('1: start of a file', 'type'),
  sizeBytes: u64('size of the file', 'length'),
});

/** Encodes files as the chunks of a backup. */
export class BackupWriter {
  readonly #chunks = new ChunkWriter(BACKUP_FORMAT);
  #files = 0;

  header(createdMs: number): Uint8Array<ArrayBuffer> {
    return this.#chunks.header(createdMs);
  }

  file(name: string, sizeBytes: number): Uint8Array<ArrayBuffer> {
    const nameBytes = utf8(name);
    const payload = new Uint8Array(BackupFileHeader.size + nameBytes.length);
    BackupFileHeader.write(viewOf(payload), 0, { kind: FILE, sizeBytes });
    payload.set(nameBytes, BackupFileHeader.size);
    this.#files++;
    return this.#chunks.chunk(payload);
  }

  /** Encodes the next bytes of the current file. */
  bytes(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
    const payload = new Uint8Array(1 + bytes.length);
    payload[0] = BYTES;
    payload.set(bytes, 1);
    return this.#chunks.chunk(payload);
  }

  trailer(): Uint8Array<ArrayBuffer> {
    return this.#chunks.trailer(this.#files);
  }
}
