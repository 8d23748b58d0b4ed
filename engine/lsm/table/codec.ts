// Compression codecs for data blocks. Codec IDs are stored on disk.
//
//    0  none       uncompressed
//    1  deflate    +---------------+--------------------------+
//                  | size unpacked | raw DEFLATE (RFC 1951)   |
//                  | u32           |                          |
//                  +---------------+--------------------------+
//
// 1. A block that shrinks by less than an eighth is stored uncompressed, because decompression
//    would cost more than the smaller read saves.
// 2. Decompression allocates only the declared size. A size beyond DEFLATE's maximum expansion of
//    1032 to 1 is rejected.
// 3. Compression is deterministic, because the implementation is pure JavaScript with fixed
//    settings.
//
// DEFLATE is the algorithm of gzip and PNG. Its implementation is registered at run time
// (deflate.ts), so programs that never compress, such as the tutorial's figures, need not load it.

import { FerrisError } from '../../base/errors.ts';
import { viewOf } from '../../base/layout.ts';

/** The codec names, indexed by ID. */
export const CODECS = ['none', 'deflate'] as const;
export type Codec = (typeof CODECS)[number];

/** Codec 0: uncompressed. */
export const CODEC_NONE = 0;

/** Size of the uncompressed-length field that precedes the compressed data. */
export const UNPACKED_SIZE_BYTES = 4;

/** DEFLATE's maximum expansion ratio: a 258-byte match encoded in two bits. */
const EXPANSION_MAX = 1032;

/** An implementation of raw DEFLATE. */
export interface Deflate {
  deflate(bytes: Uint8Array): Uint8Array;
  /** Decompresses into `buffer`, up to its length. May throw if the input is corrupt. */
  inflate(deflated: Uint8Array, buffer: Uint8Array): Uint8Array;
}

let registered: Deflate | undefined;

/** Registers the implementation of codec 1. */
export function registerDeflate(deflate: Deflate): void {
  registered = deflate;
}

/** @throws FERRIS_UNSUPPORTED if no implementation is registered */
export function requireDeflate(): Deflate {
  if (registered !== undefined) return registered;
  const message = "codec 'deflate' is not loaded; call useDeflate() before you open the store";
  throw new FerrisError('FERRIS_UNSUPPORTED', message);
}

/** A block's stored bytes and the ID of the codec that was actually used. */
export interface Encoded {
  readonly codec: number;
  readonly stored: Uint8Array;
}

/** Compresses with `codec`, unless that saves too little. */
export function encodeContents(contents: Uint8Array, codec: Codec): Encoded {
  if (codec === 'deflate') {
    const deflated = requireDeflate().deflate(contents);
    const size = UNPACKED_SIZE_BYTES + deflated.length;
    if (size <= contents.length - contents.length / 8) {
      const stored = new Uint8Array(size);
      viewOf(stored).setUint32(0, contents.length, true);
      stored.set(deflated, UNPACKED_SIZE_BYTES);
      return { codec: CODECS.indexOf('deflate'), stored };
    }
  }
  return { codec: CODEC_NONE, stored: contents };
}

/**
 * Decompresses codec 1 into a new buffer. Returns undefined if the input is malformed.
 * @throws FERRIS_UNSUPPORTED if no implementation is registered
 */
export function inflateContents(stored: Uint8Array): Uint8Array | undefined {
  const deflatedBytes = stored.length - UNPACKED_SIZE_BYTES;
  if (deflatedBytes < 1) return undefined;
  const size = unpackedBytes(stored);
  if (size > deflatedBytes * EXPANSION_MAX) return undefined;
  const { inflate } = requireDeflate();
  try {
    const buffer = new Uint8Array(size + 1); // the extra byte detects oversized output
    const contents = inflate(stored.subarray(UNPACKED_SIZE_BYTES), buffer);
    return contents.length === size ? contents : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the declared uncompressed size. */
export function unpackedBytes(stored: Uint8Array): number {
  return viewOf(stored).getUint32(0, true);
}
