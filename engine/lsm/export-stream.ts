// The export format: a snapshot's keys and values as a stream that all later releases can read.
//
//     header | batch | batch | ... | trailer: entry count
//
// Each chunk (chunk-stream.ts) is a batch of copied keys (copied-entries.ts), and keys ascend across
// the whole stream. An export holds only what a reader of the snapshot sees, so it has no deletes or
// old versions. The trailer counts keys.

import { compareBytes, equalBytes } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { readBatch } from './batch.ts';
import { ChunkReader, ChunkWriter, type StreamFormat } from './chunk-stream.ts';
import { countKeys } from './copied-entries.ts';
import { KIND_EXPIRING, KIND_MERGE, KIND_PUT } from './entry.ts';

export const EXPORT_FORMAT: StreamFormat = { magic: 'FDB_EXP\0', version: 1, noun: 'an export' };

/** Encodes batches as the chunks of an export. */
export class ExportWriter {
  readonly #chunks = new ChunkWriter(EXPORT_FORMAT);
  #entries = 0;

  header(createdMs: number): Uint8Array<ArrayBuffer> {
    return this.#chunks.header(createdMs);
  }

  /** @param batch copied keys in ascending order, following the previous batch */
  batch(batch: Uint8Array): Uint8Array<ArrayBuffer> {
    this.#entries += countKeys(batch);
    return this.#chunks.chunk(batch);
  }

  trailer(): Uint8Array<ArrayBuffer> {
    return this.#chunks.trailer(this.#entries);
  }
}

/** Decodes an export incrementally. Throws the same errors as `ChunkReader`. */
export class ExportReader {
  readonly #chunks = new ChunkReader(EXPORT_FORMAT);
  #entries = 0;
  #lastKey: Uint8Array | undefined;

  /** Consumes more input, and returns the completed batches, validated and ready to write. */
  push(input: Uint8Array): Uint8Array[] {
    const batches = this.#chunks.push(input);
    for (const batch of batches) this.#check(batch);
    return batches;
  }

  /** Ends the input and returns the number of entries. */
  finish(): number {
    const count = this.#chunks.finish();
    if (count === this.#entries) return count;
    throw corrupt(`holds ${this.#entries} entries, but its trailer declares ${count}`);
  }

  #check(batch: Uint8Array): void {
    let expiringKey: Uint8Array | undefined;
    readBatch(batch, (kind, key) => {
      if (kind === KIND_MERGE && expiringKey !== undefined && equalBytes(key, expiringKey)) return;
      expiringKey = kind === KIND_EXPIRING ? key : undefined;
      if (kind !== KIND_PUT && kind !== KIND_EXPIRING)
        throw corrupt('contains an entry that is not a put');
      if (this.#lastKey !== undefined && compareBytes(this.#lastKey, key) >= 0)
        throw corrupt('has keys out of order');
      this.#lastKey = key;
      this.#entries++;
    });
  }
}

function corrupt(what: string): FerrisError {
  return new FerrisError('FERRIS_CORRUPTION', `an export ${what}; use another copy`);
}
