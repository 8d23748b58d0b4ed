// Splits an append-only file into chunks, each of which is one IndexedDB record.
//
// Each write-behind stores only the new bytes, as another chunk with the key [file, offset].
// Frequent small syncs would leave many small chunks, so a tail of them is coalesced into one:
//
//     |======== 48 KiB ========|==...==|--|-|---|--|-        small chunks
//                                      base          end
//     |======== 48 KiB ========|==...==|-----------|         the same bytes, coalesced
//
// Transactions are atomic, so a reader finds either the small chunks or the coalesced one.

/** Chromium stores values of 64 KiB or more in separate files, which is slow. */
export const CHUNK_BYTES_MAX = 48 * 1024;
/** A tail is coalesced when it reaches this many chunks, which limits how often it is rewritten. */
const TAIL_CHUNKS_MAX = 64;

/** A byte range that is stored as one record. */
export interface Chunk {
  readonly from: number;
  readonly to: number;
}

/** The changes that one write-behind makes to a file's records. */
export interface ChunkPlan {
  /** The records with offsets in `[from, to)`, which are deleted first. */
  readonly remove: Chunk | undefined;
  readonly put: readonly Chunk[];
}

/** Tracks how one file is divided into records. */
export class ChunkPlanner {
  /** The number of bytes covered by the plans so far. */
  end: number;
  /** The offset at which the tail of small chunks starts. */
  #base: number;
  #tailChunks = 0;

  constructor(end: number) {
    this.end = end;
    this.#base = end;
  }

  /** Plans how to store the bytes up to `to`. The caller must execute the plans in order. */
  extend(to: number): ChunkPlan {
    const coalesce =
      this.#tailChunks > 0 &&
      (this.#tailChunks >= TAIL_CHUNKS_MAX || to - this.#base >= CHUNK_BYTES_MAX);
    const remove = coalesce ? { from: this.#base, to: this.end } : undefined;
    const put = split(coalesce ? this.#base : this.end, to);
    this.#account(put, coalesce, to);
    return { remove, put };
  }

  /** Advances the base past full chunks, which are never coalesced again. */
  #account(put: readonly Chunk[], coalesced: boolean, to: number): void {
    const last = put.at(-1);
    if (last !== undefined) {
      const isFull = last.to - last.from === CHUNK_BYTES_MAX;
      if (put.length > 1 || isFull) this.#base = isFull ? to : last.from;
      const isNew = coalesced || put.length > 1;
      this.#tailChunks = isFull ? 0 : isNew ? 1 : this.#tailChunks + 1;
    }
    this.end = to;
  }
}

function split(from: number, to: number): Chunk[] {
  const chunks: Chunk[] = [];
  for (let at = from; at < to; at += CHUNK_BYTES_MAX) {
    chunks.push({ from: at, to: Math.min(at + CHUNK_BYTES_MAX, to) });
  }
  return chunks;
}
