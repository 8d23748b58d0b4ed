// The sub-block index, which lets a lookup read an eighth of a block instead of all of it.
//
// When the data is several times the size of the block cache, most lookups miss. Each miss reads
// and verifies 4 KiB and evicts another block, all for one entry. Once a block has been read, it
// can be divided into sections, and about 100 bytes record each section's first key, offset and
// checksum:
//
//    block          | mangle  mango | marble  marmot | mast  match |   common prefix "ma"
//
//    key prefixes                    "rble"           "st"             see key-prefixes.ts
//    offsets        0                510              1024          1530
//    checksums      9f3a…            07c1…            e2b8…
//
// 1. Section checksums are computed from a block that passed its own checksum. On a mismatch, the
//    whole block is read, which detects and reports the corruption.
// 2. All versions of a key are in one section, which can be decoded on its own (`Block.divide`).
// 3. A block that is requested often, or twice in a row, is read in full and admitted to the cache.
//
// The index exists only in memory.

import { crc32 } from '../../base/crc32.ts';
import type { Block } from './block.ts';
import { keyPrefixAt, sharedKeyPrefixBytes } from './key-prefixes.ts';
import type { TableIndex } from './table-index.ts';

const SECTIONS = 8;

/** Section reads before a block is read in full. Together they cost a few times a full read. */
const SECTION_READS_MAX = 24;

// Word offsets within one block's record.
const READS_LEFT = 0;
const COMMON_PREFIX_BYTES = 1;
const COUNT = 2;
const KEY_PREFIXES = 3;
const OFFSETS = KEY_PREFIXES + SECTIONS;
const CHECKSUMS = OFFSETS + SECTIONS + 1;
const WORDS = CHECKSUMS + SECTIONS;

/** Size of one block's record. */
export const SUB_BLOCK_RECORD_BYTES = WORDS * 4;

/** A byte range of a block that holds complete entries. */
export interface Section {
  readonly start: number;
  readonly end: number;
  readonly crc: number;
  /** Number of leading bytes that the section's first key is known to share with the target. */
  readonly matched: number;
}

/** The sections of all blocks in one table. */
export class SubBlockIndex {
  readonly #words: Uint32Array;
  #lastBlock = -1;

  constructor(blockCount: number) {
    this.#words = new Uint32Array(blockCount * WORDS);
  }

  get memoryBytes(): number {
    return this.#words.byteLength;
  }

  /** Records that block `index` was read in full. @throws FERRIS_CORRUPTION */
  note(index: number, block: Block, table: TableIndex): void {
    const words = this.#words;
    const record = index * WORDS;
    if (words[record + COUNT] === 0) this.#divide(record, block, table.commonPrefixBytes(index));
    if (words[record + COUNT] !== 1) words[record + READS_LEFT] = SECTION_READS_MAX;
  }

  /** Returns the section of block `index` that would hold `key`, or undefined to read it all. */
  take(index: number, key: Uint8Array): Section | undefined {
    const words = this.#words;
    const record = index * WORDS;
    const readsLeft = words[record + READS_LEFT] as number;
    if (readsLeft === 0 || index === this.#lastBlock) return undefined;
    words[record + READS_LEFT] = readsLeft - 1;
    this.#lastBlock = index;
    const commonPrefixBytes = words[record + COMMON_PREFIX_BYTES] as number;
    const keyPrefix = keyPrefixAt(key, commonPrefixBytes, key.length);
    let at = record + (words[record + COUNT] as number) - 1;
    while (at > record && (words[at + KEY_PREFIXES] as number) > keyPrefix) at--;
    return {
      start: words[at + OFFSETS] as number,
      end: words[at + OFFSETS + 1] as number,
      crc: words[at + CHECKSUMS] as number,
      matched:
        commonPrefixBytes + sharedKeyPrefixBytes(words[at + KEY_PREFIXES] as number, keyPrefix),
    };
  }

  #divide(record: number, block: Block, commonPrefixBytes: number): void {
    const words = this.#words;
    const sections = block.divide(SECTIONS, commonPrefixBytes);
    const count = sections.length >>> 1;
    for (let i = 0; i < count; i++) {
      const end = sections[2 * i + 2] as number;
      words[record + KEY_PREFIXES + i] = sections[2 * i + 1] as number;
      words[record + OFFSETS + i + 1] = end;
      words[record + CHECKSUMS + i] = crc32(block.bytes, sections[2 * i], end);
    }
    words[record + COMMON_PREFIX_BYTES] = commonPrefixBytes;
    words[record + COUNT] = count;
  }
}
