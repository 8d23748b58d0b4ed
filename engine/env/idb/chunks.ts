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
export const PIECE_BYTES_MAX = 48 * 1024;
/** A tail is coalesced when it reaches this many chunks, which limits how often it is rewritten. */
const TAIL_PIECES_MAX = 64;

/** A byte range that is stored as one record. */
export interface Piece {
  readonly from: number;
  readonly to: number;
}

/** The changes that one write-behind makes to a file's records. */
export interface PiecePlan {
  /** The records with offsets in `[from, to)`, which are deleted first. */
  readonly remove: Piece | undefined;
  readonly put: readonly Piece[];
}

/** Tracks how one file is divided into records. */
export class Pieces {
  /** The number of bytes covered by the plans so far. */
  end: number;
  /** The offset at which the tail of small chunks starts. */
  #base: number;
  #tailPieces = 0;

  constructor(end: number) {
    this.end = end;
    this.#base = end;
  }

  /** Plans how to store the bytes up to `to`. The caller must execute the plans in order. */
  extend(to: number): PiecePlan {
    const gather =
      this.#tailPieces > 0 &&
      (this.#tailPieces >= TAIL_PIECES_MAX || to - this.#base >= PIECE_BYTES_MAX);
    const remove = gather ? { from: this.#base, to: this.end } : undefined;
    const put = cut(gather ? this.#base : this.end, to);
    this.#account(put, gather, to);
    return { remove, put };
  }

  /** Advances the base past full chunks, which are never coalesced again. */
  #account(put: readonly Piece[], gathered: boolean, to: number): void {
    const last = put.at(-1);
    if (last !== undefined) {
      const isFull = last.to - last.from === PIECE_BYTES_MAX;
      if (put.length > 1 || isFull) this.#base = isFull ? to : last.from;
      const isNew = gathered || put.length > 1;
      this.#tailPieces = isFull ? 0 : isNew ? 1 : this.#tailPieces + 1;
    }
    this.end = to;
  }
}

function cut(from: number, to: number): Piece[] {
  const pieces: Piece[] = [];
  for (let at = from; at < to; at += PIECE_BYTES_MAX) {
    pieces.push({ from: at, to: Math.min(at + PIECE_BYTES_MAX, to) });
  }
  return pieces;
}
