// The blocks that store a skip list's levels, so that neighboring entries are adjacent in memory.
//
// A block is an array of 32-bit words that holds up to 30 slots, one per entry:
//
//       0      1      2 ...       33 ...       63 ...
//    +------+-------+-----------+-------------+---------------------------+
//    | next | count | codes, 31 | entries, 30 | blocks below, 30          |
//    | block|       |           |             | (not in a leaf: level 0)  |
//    +------+-------+-----------+-------------+---------------------------+
//
// 1. A slot's address is its block's address plus its index. Blocks start at multiples of 64 words,
//    so the address encodes both.
// 2. Inserting an entry shifts the later slots in its block, with their codes, entries and links.
// 3. A full block is split in two.
// 4. After its own codes, a block stores the code of the next block's first slot, so most searches
//    that reach the end of a block need not read the next one. The last block stores `CODE_MAX`.

import { assert } from '../../base/assert.ts';

const LEAF_WORDS = 64;
const BRANCH_WORDS = 128;

/** The bits of a slot's address that give its index in the block. */
export const SLOT_MASK = LEAF_WORDS - 1;

/** Offsets of a block's header words. */
export const NEXT = 0;
export const COUNT = 1;

/** Offsets of a slot's words, relative to its address. */
export const CODE = 2;
const BLOCK_SLOTS = (LEAF_WORDS - CODE - 1) >>> 1;
export const ENTRY = CODE + BLOCK_SLOTS + 1;
export const BELOW = ENTRY + BLOCK_SLOTS;

// This checks only constants, so bundlers can safely drop it.
/* @__PURE__ */ assert(BELOW + BLOCK_SLOTS <= BRANCH_WORDS, 'a branch block fits its slots');

/** An upper bound on all codes. */
const CODE_MAX = 0x7fffffff;

export class Blocks {
  /** The raw memory, for hot loops. `cut` and `open` can replace it, so reread it after them. */
  words: Int32Array;
  #usedWords = LEAF_WORDS; // no block has address NONE

  constructor(capacityBytes: number) {
    this.words = new Int32Array(capacityBytes >>> 2);
  }

  /** Returns the next slot on the same level, or NONE. */
  after(slot: number): number {
    const { words } = this;
    const block = slot & ~SLOT_MASK;
    const next = slot + 1;
    return next < block + (words[block + COUNT] as number) ? next : (words[block + NEXT] as number);
  }

  entryAt(slot: number): number {
    return this.words[slot + ENTRY] as number;
  }

  /** Returns the same entry's slot one level down, which is the first slot of a block. */
  below(slot: number): number {
    return this.words[slot + BELOW] as number;
  }

  /** Allocates the first block of a new level. Its only slot is the list head. */
  begin(level: number, below: number): number {
    const block = this.#allocate(level);
    const { words } = this;
    words[block + COUNT] = 1;
    words[block + 1 + CODE] = CODE_MAX;
    if (level > 0) words[block + BELOW] = below;
    return block;
  }

  /** Stores an entry in the slot that `cut` or `open` created after `before`. */
  fill(
    level: number,
    before: number,
    slot: number,
    code: number,
    entry: number,
    below: number,
  ): void {
    const { words } = this;
    if ((slot & SLOT_MASK) === 0) words[before + 1 + CODE] = code;
    words[slot + CODE] = code;
    words[slot + ENTRY] = entry;
    if (level > 0) words[slot + BELOW] = below;
  }

  /**
   * Splits a block after `slot`. Returns the new block's first slot, which the caller must fill.
   */
  cut(level: number, slot: number): number {
    return this.#split(level, slot & ~SLOT_MASK, (slot & SLOT_MASK) + 1, 1);
  }

  /** Creates an empty slot after `slot` and returns it. The caller must fill it. */
  open(level: number, slot: number): number {
    let block = slot & ~SLOT_MASK;
    let at = (slot & SLOT_MASK) + 1;
    if (this.words[block + COUNT] === BLOCK_SLOTS) {
      // When appending, keep the old block full, so that ascending inserts waste no space.
      const kept = at === BLOCK_SLOTS ? BLOCK_SLOTS : BLOCK_SLOTS >>> 1;
      const split = this.#split(level, block, kept, 0);
      if (at > kept || kept === BLOCK_SLOTS) {
        block = split;
        at -= kept;
      }
    }
    const { words } = this;
    const free = block + at;
    const end = block + (words[block + COUNT] as number);
    words[block + COUNT] = end - block + 1;
    words[end + 1 + CODE] = words[end + CODE] as number;
    for (let to = end; to > free; to--) this.#copy(level, to - 1, to);
    return free;
  }

  /** Moves a block's slots from index `from` up into a new successor block, starting at `to`. */
  #split(level: number, block: number, from: number, to: number): number {
    const newBlock = this.#allocate(level);
    const { words } = this;
    const count = words[block + COUNT] as number;
    for (let i = from; i < count; i++) this.#copy(level, block + i, newBlock + to + i - from);
    words[newBlock + to + count - from + CODE] = words[block + count + CODE] as number;
    words[newBlock + COUNT] = to + count - from;
    words[newBlock + NEXT] = words[block + NEXT] as number;
    words[block + COUNT] = from;
    words[block + NEXT] = newBlock;
    return newBlock;
  }

  /** Allocates a zeroed block, doubling the memory if it is full. */
  #allocate(level: number): number {
    const block = this.#usedWords;
    this.#usedWords += level === 0 ? LEAF_WORDS : BRANCH_WORDS;
    if (this.#usedWords > this.words.length) {
      const grown = new Int32Array(2 * this.#usedWords);
      grown.set(this.words);
      this.words = grown;
    }
    return block;
  }

  #copy(level: number, from: number, to: number): void {
    const { words } = this;
    words[to + CODE] = words[from + CODE] as number;
    words[to + ENTRY] = words[from + ENTRY] as number;
    if (level > 0) words[to + BELOW] = words[from + BELOW] as number;
  }
}
