// Frames messages on a byte stream:
//
//     | length | from | to | the message ... | length | from | to | ...
//
// A frame with `to` = 0 is a control message for the process itself (greeting.ts). Large messages
// are split across several frames (multiplexer.ts).

import { plain } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { layout, u16, u32, viewOf } from '../../base/layout.ts';
import { putU32 } from '../../base/little-endian.ts';
import type { NodeId } from '../../env/program.ts';

export const FrameHeader = layout('frame', {
  length: u32('message size in bytes', 'length'),
  from: u16('the sending node'),
  to: u16('the receiving node; 0: the process'),
});

/** A commit is at most 16 MiB, and a response to `pull` may contain several. */
export const FRAME_BYTES_MAX = 64 << 20;

/** Encodes only the header, so that a large message can be written after it without a copy. */
export function frameHeader(from: NodeId, to: NodeId, length: number): Uint8Array {
  const header = new Uint8Array(FrameHeader.size);
  // A DataView would move the array out of V8's heap, which costs more than sending it.
  putU32(header, FrameHeader.at.length, length);
  putU32(header, FrameHeader.at.from, from | (to << 16));
  return header;
}

export type FrameHandler = (from: NodeId, to: NodeId, bytes: Uint8Array) => void;

/** Splits a byte stream into messages. */
export class FrameReader {
  readonly #onFrame: FrameHandler;
  /** The received part of the current frame, including its header. */
  #chunks: Uint8Array[] = [];
  #haveBytes = 0;
  #needBytes = FrameHeader.size;
  /** The maximum message size. It is small until the peer has sent its greeting. */
  bytesMax: number;

  constructor(bytesMax: number, onFrame: FrameHandler) {
    this.bytesMax = bytesMax;
    this.#onFrame = onFrame;
  }

  /** Consumes received bytes. @throws FERRIS_TOO_LARGE if a frame exceeds `bytesMax` */
  push(chunk: Uint8Array): void {
    this.#chunks.push(chunk);
    this.#haveBytes += chunk.length;
    while (this.#haveBytes >= this.#needBytes) {
      const bytes = joined(this.#chunks, this.#haveBytes);
      const rest = this.#cut(bytes);
      this.#chunks = rest.length > 0 ? [rest] : [];
      this.#haveBytes = rest.length;
    }
  }

  /**
   * Delivers every complete frame, sets the size needed for the next, and returns the remainder.
   */
  #cut(bytes: Uint8Array): Uint8Array {
    const view = viewOf(bytes);
    let at = 0;
    for (;;) {
      this.#needBytes = FrameHeader.size;
      if (bytes.length - at < FrameHeader.size) break;
      const length = view.getUint32(at + FrameHeader.at.length, true);
      if (length > this.bytesMax) throw tooLong(length, this.bytesMax);
      this.#needBytes += length;
      const end = at + this.#needBytes;
      if (end > bytes.length) break;
      const from = view.getUint16(at + FrameHeader.at.from, true);
      const to = view.getUint16(at + FrameHeader.at.to, true);
      this.#onFrame(from, to, bytes.subarray(at + FrameHeader.size, end));
      at = end;
    }
    return bytes.subarray(at);
  }
}

/** Concatenates chunks of `sizeBytes` in total. A single chunk is not copied. */
export function joined(chunks: readonly Uint8Array[], sizeBytes: number): Uint8Array {
  return chunks.length === 1 ? (chunks[0] as Uint8Array) : plain(Buffer.concat(chunks, sizeBytes));
}

function tooLong(length: number, bytesMax: number): FerrisError {
  const message = `a message of ${length} bytes is over the limit of ${bytesMax}; is the peer a FerrisDB server?`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}
