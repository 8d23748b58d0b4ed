// Decodes the entries of a data block into reusable fields, because allocating an object per entry
// would dominate the cost. See block-builder.ts for the format.
//
//    shared varint | unshared varint | value bytes varint | tag | key tail | value
//    ^ at                                                         ^ keyAt    ^ valueAt  ^ after
//
// The block's checksum has been verified, but lengths are checked anyway. The checks are cheap, and
// corruption that passes the CRC32 must not cause a read outside the block.

import { readVarint, varintSize } from '../../base/varint.ts';
import { KIND_DELETE, KIND_EXPIRING, type PointKind } from '../entry.ts';

/** Holds the most recently decoded entry. */
export class EntryReader {
  /** Number of key bytes shared with the previous key. `unshared` counts those stored here. */
  shared = 0;
  unshared = 0;
  sequence = 0;
  kind: PointKind = KIND_DELETE;
  keyAt = 0;
  valueAt = 0;
  /** Offset of the next entry. */
  after = 0;

  /** Decodes the entry at `at`. Returns false if it is malformed or extends past `end`. */
  read(bytes: Uint8Array, at: number, end: number): boolean {
    let shared = bytes[at] as number;
    let unshared = bytes[at + 1] as number;
    let valueBytes = bytes[at + 2] as number;
    let tagAt = at + 3;
    if ((shared | unshared | valueBytes) >= 0x80) {
      try {
        shared = readVarint(bytes, at);
        tagAt = at + varintSize(shared);
        unshared = readVarint(bytes, tagAt);
        tagAt += varintSize(unshared);
        valueBytes = readVarint(bytes, tagAt);
        tagAt += varintSize(valueBytes);
      } catch {
        return false;
      }
    }
    this.shared = shared;
    this.unshared = unshared;
    const known = this.#readTag(bytes, tagAt);
    this.valueAt = this.keyAt + unshared;
    this.after = this.valueAt + valueBytes;
    return known && this.after <= end;
  }

  /** Decodes the sequence number and kind (tag.ts). Returns false if either is invalid. */
  #readTag(bytes: Uint8Array, at: number): boolean {
    let byte = bytes[at] as number;
    let next = at + 1;
    let sequence = (byte >>> 3) & 0xf;
    const kind = byte & 7;
    for (let scale = 16; byte >= 0x80; scale *= 128) {
      byte = bytes[next++] as number;
      sequence += (byte & 0x7f) * scale;
    }
    this.sequence = sequence;
    this.kind = kind as PointKind;
    this.keyAt = next;
    return kind <= KIND_EXPIRING && sequence <= Number.MAX_SAFE_INTEGER;
  }
}
