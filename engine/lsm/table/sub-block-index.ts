// Outlines: what is remembered of a table's blocks, so that a lookup can read an eighth of one.
//
// Where the data are several times the cache, most lookups miss it. Each reads 4 KiB, checks them,
// and drops another block to keep them, all for one entry. But a block that was read once can be
// cut into sections, and a hundred bytes say which section has a key and what its bytes must be:
//
//    block      | mango  mangle | marble  marmot | mast  match |      all begin with "ma"
//
//    heads                       "rble"           "st"                of first keys (key-prefixes.ts)
//    offsets    0                510              1024          1530
//    checksums  9f3a…            07c1…            e2b8…
//
// 1. Checksums are made of bytes that the block's own checksum has vouched for. Where one doesn't
//    fit, the whole block is read, and that finds the damage.
// 2. A section begins where the head changes. So all versions of a key are in one, and its head
//    tells all that its first key shares with the key before.
// 3. A block that is asked for often, or twice in a row, is read whole and comes into the cache.
//
// Nothing of this is on the disk.

import { crc32 } from '../../base/crc32.ts';
import type { Block } from './block.ts';
import { placesIn } from './block-places.ts';
import { headAt, sharedHeadBytes } from './key-prefixes.ts';
import type { TableIndex } from './table-index.ts';

const SECTIONS = 8;

/** So many sections of a block are read before the block is: together they cost a few times as much. */
const SECTION_READS_MAX = 24;

// The words of an outline.
const READS_LEFT = 0;
const PREFIX_BYTES = 1;
const COUNT = 2;
const HEADS = 3;
const OFFSETS = HEADS + SECTIONS;
const CHECKSUMS = OFFSETS + SECTIONS + 1;
const WORDS = CHECKSUMS + SECTIONS;

/** What the outline of one block takes. */
export const OUTLINE_BYTES = WORDS * 4;

/** Whole entries of a block, from `start` up to `end`. */
export interface Section {
  readonly start: number;
  readonly end: number;
  readonly crc: number;
  /** So many leading bytes of the first key are those of the key that is looked for. */
  readonly matched: number;
}

/** Those of one table. */
export class Outlines {
  readonly #words: Uint32Array;
  #lastAsked = -1;

  constructor(blockCount: number) {
    this.#words = new Uint32Array(blockCount * WORDS);
  }

  get memoryBytes(): number {
    return this.#words.byteLength;
  }

  /** Block number `index` was read whole. @throws FERRIS_CORRUPTION */
  note(index: number, block: Block, table: TableIndex): void {
    const outline = this.#words.subarray(index * WORDS, (index + 1) * WORDS);
    if (outline[COUNT] === 0) draw(outline, block, table.prefixBytes(index));
    if (outline[COUNT] !== 1) outline[READS_LEFT] = SECTION_READS_MAX;
  }

  /** Where `key` is, if it is in block number `index`; undefined when that is to be read whole. */
  take(index: number, key: Uint8Array): Section | undefined {
    const words = this.#words;
    const outline = index * WORDS;
    const readsLeft = words[outline + READS_LEFT] as number;
    if (readsLeft === 0 || index === this.#lastAsked) return undefined;
    words[outline + READS_LEFT] = readsLeft - 1;
    this.#lastAsked = index;
    const prefixBytes = words[outline + PREFIX_BYTES] as number;
    const head = headAt(key, prefixBytes, key.length);
    let at = outline + (words[outline + COUNT] as number) - 1;
    while (at > outline && (words[at + HEADS] as number) > head) at--;
    return {
      start: words[at + OFFSETS] as number,
      end: words[at + OFFSETS + 1] as number,
      crc: words[at + CHECKSUMS] as number,
      matched: prefixBytes + sharedHeadBytes(words[at + HEADS] as number, head),
    };
  }
}

/** Cuts a block into sections of about one size. Its keys, and all that are looked for in it, share a prefix. */
function draw(outline: Uint32Array, block: Block, prefixBytes: number): void {
  const { bytes, entriesEnd } = block;
  const places = placesIn(block, prefixBytes);
  let count = 1;
  for (let i = 2; i < places.length; i += 2) {
    const head = places[i] as number;
    const offset = places[i + 1] as number;
    if (head === places[i - 2] || offset * SECTIONS < entriesEnd * count) continue;
    outline[HEADS + count] = head;
    outline[OFFSETS + count] = offset;
    count++;
  }
  outline[OFFSETS + count] = entriesEnd;
  for (let i = 0; i < count; i++)
    outline[CHECKSUMS + i] = crc32(bytes, outline[OFFSETS + i], outline[OFFSETS + i + 1]);
  outline[PREFIX_BYTES] = prefixBytes;
  outline[COUNT] = count;
}
