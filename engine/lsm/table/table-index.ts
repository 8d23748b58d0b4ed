// The index block, which records the offset and the key range of each data block.
//
//    +---------------------------+--------------------------+-------+
//    | separator keys,           | records, 20 bytes each:  | count |
//    | concatenated              | key end, offset, sequence| u32   |
//    +---------------------------+--------------------------+-------+
//
// Each block has a separator: a (key, sequence) pair that sorts after the previous block's last
// entry, and no later than the block's own first entry. A binary search finds an entry's block,
// which is the last one whose separator is at or before the entry.
//
// A separator need not be a stored key. The shortest one is the block's first key, truncated after
// the first byte that differs from the previous key ("Prefix B-trees", Bayer and Unterauer, 1977):
//
//    ... "marble" | "marmot" ...      separator "marm"
//
// Such a separator has the sequence number SEQUENCE_MAX, so it sorts before all versions of its
// key. If one key's versions span both blocks, the separator is that key, with a sequence number
// one less than that of the previous entry. The first block's separator is the empty key.
//
// Opening a table decodes the records into typed arrays, and computes a key prefix for each
// separator (key-prefixes.ts) from the six bytes that follow their common prefix.

import { EMPTY_BYTES, sharedPrefixBytes } from '../../base/bytes.ts';
import { layout, u32, u64, viewOf } from '../../base/layout.ts';
import { HEADER_BYTES } from '../../env/header.ts';
import { SEQUENCE_MAX } from '../entry.ts';
import { corruptTable } from './format.ts';
import { countBelow, longKeyPrefixAt } from './key-prefixes.ts';

export const IndexRecord = layout('index record', {
  keyEnd: u32('end offset of the separator key, which follows the previous one', 'offset'),
  blockOffset: u64('file offset of the block, which extends to the next block', 'offset'),
  sequence: u64('sequence number of the separator', 'sequence'),
});

/** Collects separators, then writes the index block's contents. */
export class IndexBuilder {
  #keys = new Uint8Array(256);
  #keysBytes = 0;
  readonly #records: { keyEnd: number; blockOffset: number; sequence: number }[] = [];

  get count(): number {
    return this.#records.length;
  }

  /** Adds the block at `blockOffset`. Its separator is (the first `keyBytes` of key, sequence). */
  add(key: Uint8Array, keyBytes: number, sequence: number, blockOffset: number): void {
    if (this.#keysBytes + keyBytes > this.#keys.length) this.#grow(keyBytes);
    this.#keys.set(key.subarray(0, keyBytes), this.#keysBytes);
    this.#keysBytes += keyBytes;
    this.#records.push({ keyEnd: this.#keysBytes, blockOffset, sequence });
  }

  finish(): Uint8Array {
    const contents = new Uint8Array(this.#keysBytes + this.#records.length * IndexRecord.size + 4);
    contents.set(this.#keys.subarray(0, this.#keysBytes));
    const view = viewOf(contents);
    let at = this.#keysBytes;
    for (const record of this.#records) {
      IndexRecord.write(view, at, record);
      at += IndexRecord.size;
    }
    view.setUint32(at, this.#records.length, true);
    return contents;
  }

  #grow(moreBytes: number): void {
    const grown = new Uint8Array((this.#keysBytes + moreBytes) * 2);
    grown.set(this.#keys.subarray(0, this.#keysBytes));
    this.#keys = grown;
  }
}

/** The offset and size of a block, including its trailer (LevelDB's BlockHandle). */
export interface BlockHandle {
  readonly offset: number;
  readonly size: number;
}

/** A decoded index. A table that holds only range deletes has no data blocks. */
export class TableIndex {
  /** Number of data blocks. */
  readonly count: number;
  readonly #bytes: Uint8Array;
  /** Separator i spans from element i to element i + 1. */
  readonly #keyEnds: Uint32Array;
  /** Block offsets, followed by the end of the last block. Doubles, as files can exceed 4 GiB. */
  readonly #offsets: Float64Array;
  readonly #sequences: Float64Array;
  /** The common prefix of all separators except the first, which is empty. */
  readonly #commonPrefix: Uint8Array;
  /** The key prefixes of those separators. */
  readonly #keyPrefixes: Float64Array;

  /**
   * @param dataEnd the end offset of the last data block
   * @param offset the offset of the index block in `file`
   * @throws FERRIS_CORRUPTION if the records do not fit in the block, or their offsets are out of
   *   order
   */
  constructor(contents: Uint8Array, dataEnd: number, file: string, offset: number) {
    const corrupt = () =>
      corruptTable(file, offset, 'has an index with an invalid block or key offset');
    const view = viewOf(contents);
    const count = contents.length < 4 ? 0 : view.getUint32(contents.length - 4, true);
    const keysEnd = contents.length - 4 - count * IndexRecord.size;
    if (contents.length < 4 || keysEnd < 0) throw corrupt();
    this.#bytes = contents;
    this.count = count;
    this.#keyEnds = new Uint32Array(count + 1);
    this.#offsets = new Float64Array(count + 1);
    this.#sequences = new Float64Array(count);
    for (let i = 0; i < count; i++) this.#decode(view, keysEnd + i * IndexRecord.size, i);
    this.#offsets[count] = dataEnd;
    if (!this.#isInOrder(keysEnd)) throw corrupt();
    this.#commonPrefix = count < 2 ? EMPTY_BYTES : this.#sharedPrefix();
    this.#keyPrefixes = new Float64Array(Math.max(0, count - 1));
    for (let i = 1; i < count; i++) {
      const at = this.#keyStart(i) + this.#commonPrefix.length;
      this.#keyPrefixes[i - 1] = longKeyPrefixAt(contents, at, this.#keyEnd(i));
    }
  }

  /** Returns the block with the first entry at or after (key, sequence), or the block before it. */
  find(key: Uint8Array, sequence: number): number {
    const keyPrefixes = this.#keyPrefixes;
    const commonPrefix = this.#commonPrefix;
    const shared = sharedPrefixBytes(commonPrefix, key);
    if (shared < commonPrefix.length)
      return (key[shared] ?? -1) < (commonPrefix[shared] as number) ? 0 : this.count - 1;
    const keyPrefix = longKeyPrefixAt(key, shared, key.length);
    let low = countBelow(keyPrefixes, keyPrefix);
    if (low === keyPrefixes.length || keyPrefixes[low] !== keyPrefix) return low;
    let high = countBelow(keyPrefixes, keyPrefix + 1);
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (this.#compare(middle, key, sequence) <= 0) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /** The end offset of the last data block. */
  get dataEnd(): number {
    return this.#offsets[this.count] as number;
  }

  block(index: number): BlockHandle {
    const offset = this.#offsets[index] as number;
    return { offset, size: (this.#offsets[index + 1] as number) - offset };
  }

  /** Returns the length of the prefix shared by all keys that `find` maps to this block. */
  commonPrefixBytes(index: number): number {
    if (index === this.count - 1) return 0;
    const start = this.#keyStart(index);
    const next = this.#keyStart(index + 1);
    const length = Math.min(next - start, this.#keyEnd(index + 1) - next);
    let shared = 0;
    while (shared < length && this.#bytes[start + shared] === this.#bytes[next + shared]) shared++;
    return shared;
  }

  separatorKey(index: number): Uint8Array {
    return this.#bytes.subarray(this.#keyStart(index), this.#keyEnd(index));
  }

  separatorSequence(index: number): number {
    return this.#sequences[index] as number;
  }

  /** Compares separator `index` with (key, sequence). Negative if the separator sorts first. */
  #compare(index: number, key: Uint8Array, sequence: number): number {
    const bytes = this.#bytes;
    const start = this.#keyStart(index);
    const length = this.#keyEnd(index) - start;
    const common = length < key.length ? length : key.length;
    for (let i = this.#commonPrefix.length; i < common; i++) {
      const difference = (bytes[start + i] as number) - (key[i] as number);
      if (difference !== 0) return difference;
    }
    if (length !== key.length) return length - key.length;
    return sequence - this.separatorSequence(index);
  }

  /** Separators are sorted, so the common prefix of the first and last is common to all. */
  #sharedPrefix(): Uint8Array {
    const second = this.separatorKey(1);
    return second.subarray(0, sharedPrefixBytes(second, this.separatorKey(this.count - 1)));
  }

  #decode(view: DataView, at: number, index: number): void {
    const { keyEnd, blockOffset, sequence } = IndexRecord.at;
    const u64At = (offset: number) =>
      view.getUint32(offset + 4, true) * 0x100000000 + view.getUint32(offset, true);
    this.#keyEnds[index + 1] = view.getUint32(at + keyEnd, true);
    this.#offsets[index] = u64At(at + blockOffset);
    this.#sequences[index] = u64At(at + sequence);
  }

  /**
   * Returns true if the keys are contiguous up to `keysEnd` and the blocks ascend from the header.
   */
  #isInOrder(keysEnd: number): boolean {
    if (this.#offsets[0] !== HEADER_BYTES || this.#keyEnd(this.count - 1) !== keysEnd) return false;
    for (let i = 0; i < this.count; i++) {
      if (this.#keyStart(i) > this.#keyEnd(i)) return false;
      if ((this.#offsets[i] as number) >= (this.#offsets[i + 1] as number)) return false;
    }
    return true;
  }

  #keyStart(index: number): number {
    return this.#keyEnds[index] as number;
  }

  #keyEnd(index: number): number {
    return this.#keyEnds[index + 1] as number;
  }
}

/** Returns the shortest separator's length, given the bytes shared with the previous key. */
export function separatorBytes(shared: number): number {
  return shared + 1;
}

/** A separator with this sequence number sorts before all versions of its key. */
export const BEFORE_ALL_VERSIONS = SEQUENCE_MAX;
