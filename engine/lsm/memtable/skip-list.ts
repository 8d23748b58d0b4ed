// A skip list (Pugh, 1990) whose levels are stored in blocks. It keeps entries sorted, and finds
// one in O(log n) steps.
//
//    level 2   head ----------------------> d ----------------------->
//    level 1   head ---------> b ---------> d ---------> f ---------->
//    level 0   head --> a ---> b --> c ---> d --> e ---> f --> g ---->
//
// Every entry is on level 0, and coin flips decide how many higher levels it joins. A search
// follows the highest level until the next step would overshoot, then descends and continues. The
// list is never rebalanced.
//
// Search time is dominated by cache misses, so neighbors are stored together. An entry that is also
// on the next level starts a block, which holds the following entries up to the next such entry.
//
//    level 1   [head . . b . . d . . f]
//                |       |     |     |
//    level 0   [head a] [b c] [d e] [f g]
//
// This layout is the B-skip list (Golovin, 2010; Luo et al., 2025). Most steps read no entry at
// all, because each slot stores a code for how its key differs from the previous key.
// offset-value.ts explains the codes and proves them correct.
//
// 1. The first slot on each level is the head, whose entry is NONE. It acts as the newest version
//    of the empty key.
// 2. An entry that is also on the level above is first in its block, and the slot above points to
//    that block. The entry never moves, because a split moves only later slots.
// 3. A slot's code is relative to the previous slot on its level, even across blocks.
// 4. After an insert, `#slots[0]` is the new entry's slot. If that entry directly followed the
//    previously inserted one, the next insert tries this position first, so most ascending inserts
//    need no search.

import { assert } from '../../base/assert.ts';
import type { Xoshiro } from '../../base/xoshiro.ts';
import type { PointKind } from '../entry.ts';
import { Entries } from './entries.ts';
import { lowestAgreeing, offsetBetween, offsetOf } from './offset-value.ts';
import { NONE, type SortedList } from './sorted-list.ts';

/** Maximum number of levels, which is enough for 16^8 entries. */
export const HEIGHT_MAX = 8;

/** Coin flips per level. One entry in 16 is promoted, so blocks are about half full on average. */
const COINS = 4;

/** Block sizes. `Blocks` describes the layout. */
const LEAF_WORDS = 64;
const BRANCH_WORDS = 128;

/** The bits of a slot's address that give its index in the block. */
const SLOT_MASK = LEAF_WORDS - 1;

/** Offsets of a block's header words. */
const NEXT = 0;
const COUNT = 1;

/** Offsets of a slot's words, relative to its address. */
const CODE = 2;
const BLOCK_SLOTS = (LEAF_WORDS - CODE - 1) >>> 1;
const ENTRY = CODE + BLOCK_SLOTS + 1;
const BELOW = ENTRY + BLOCK_SLOTS;

// This checks only constants, so bundlers can safely drop it.
/* @__PURE__ */ assert(BELOW + BLOCK_SLOTS <= BRANCH_WORDS, 'a branch block must fit its slots');

/** An upper bound on all codes. */
const CODE_MAX = 0x7fffffff;

export interface SkipListOptions {
  /** A hint for the total size of the entries. */
  readonly capacityBytes: number;
  /** Returns the height of the nth entry (from 0), between 1 and 8. Usually `coins`. */
  readonly heights: (nth: number) => number;
}

/** Returns a generator of random heights. */
export function coins(random: Xoshiro): () => number {
  return () => {
    const draw = random.u32() | (1 << (COINS * (HEIGHT_MAX - 1)));
    const heads = 31 - Math.clz32(draw & -draw);
    return 1 + Math.floor(heads / COINS);
  };
}

/** A single-threaded skip list. */
export class SkipList implements SortedList {
  readonly entries: Entries;
  readonly #blocks: Blocks;
  readonly #heights: (nth: number) => number;
  readonly #heads = new Int32Array(HEIGHT_MAX);
  /** The last slot before the probe on each level. `#codes` holds the probe's code after each. */
  readonly #slots = new Int32Array(HEIGHT_MAX);
  readonly #codes = new Int32Array(HEIGHT_MAX);
  /**
   * True if `#slots` is from the last insert, and that insert directly followed the previous one.
   */
  #isSequential = false;
  #height = 0;
  #count = 0;

  constructor({ capacityBytes, heights }: SkipListOptions) {
    this.entries = new Entries(capacityBytes);
    this.#blocks = new Blocks(capacityBytes / 8);
    this.#heights = heights;
    this.#addLevel();
  }

  get count(): number {
    return this.#count;
  }

  get usedBytes(): number {
    return this.entries.usedBytes;
  }

  insertFrom(
    bytes: Uint8Array,
    kind: PointKind,
    keyAt: number,
    keyEnd: number,
    valueAt: number,
    valueEnd: number,
    sequence: number,
  ): number {
    this.entries.setProbe(bytes, keyAt, keyEnd, sequence);
    const height = this.#heights(this.#count);
    if (height > 1 || !this.#isSequential || !this.#followsLastInsert()) {
      const last = this.#slots[0];
      this.#search();
      this.#isSequential = this.#slots[0] === last;
    }
    const entry = this.entries.add(height, kind, bytes, valueAt, valueEnd);
    while (this.#height < height) this.#addLevel();
    let below = NONE;
    for (let level = 0; level < height; level++) {
      const slot = this.#slots[level] as number;
      const code = this.#codes[level] as number;
      this.#recode(slot, code);
      const blocks = this.#blocks;
      const free = level < height - 1 ? blocks.cut(level, slot) : blocks.open(level, slot);
      blocks.fill(level, slot, free, code, entry, below);
      this.#slots[level] = free;
      below = free;
    }
    this.#count++;
    return entry;
  }

  seek(key: Uint8Array, sequence: number): number {
    this.entries.setProbe(key, 0, key.length, sequence);
    this.#search();
    return this.after(this.#slots[0] as number);
  }

  seekBefore(key: Uint8Array, sequence: number): number {
    this.entries.setProbe(key, 0, key.length, sequence);
    this.#search();
    return this.#unlessHead(this.#slots[0] as number);
  }

  first(): number {
    return this.after(this.#heads[0] as number);
  }

  last(): number {
    let slot = this.#heads[this.#height - 1] as number;
    for (let level = this.#height - 1; ; level--) {
      for (let next = this.after(slot); next !== NONE; next = this.after(slot)) slot = next;
      if (level === 0) return this.#unlessHead(slot);
      slot = this.#blocks.below(slot);
    }
  }

  /** Returns the next slot on the same level, or NONE. */
  after(slot: number): number {
    return this.#blocks.after(slot);
  }

  /**
   * Returns the previous slot on level 0, or NONE. At the start of a block, this needs a search.
   */
  before(slot: number): number {
    if ((slot & SLOT_MASK) > 0) return this.#unlessHead(slot - 1);
    const entry = this.entryAt(slot);
    return this.seekBefore(this.entries.key(entry), this.entries.sequence(entry));
  }

  /** Returns the entry in a slot, or NONE for the head. */
  entryAt(slot: number): number {
    return this.#blocks.entryAt(slot);
  }

  /** Returns the same entry's slot one level down. */
  below(slot: number): number {
    return this.#blocks.below(slot);
  }

  /** The head's slot on each level, from level 0 up. */
  get heads(): number[] {
    return [...this.#heads.subarray(0, this.#height)];
  }

  #unlessHead(slot: number): number {
    return this.entryAt(slot) === NONE ? NONE : slot;
  }

  /** Finds the last slot before the probe on each level, and the probe's code relative to it. */
  #search(): void {
    const { words } = this.#blocks;
    const { entries } = this;
    this.#isSequential = false;
    let code = entries.firstCode();
    let slot = this.#heads[this.#height - 1] as number;
    for (let level = this.#height - 1; ; level--) {
      let block = slot & ~SLOT_MASK;
      let next = slot + 1;
      let end = block + (words[block + COUNT] as number);
      for (;;) {
        const low = lowestAgreeing(code);
        while (next < end && (words[next + CODE] as number) < low) next++;
        const link = words[next + CODE] as number;
        slot = next - 1;
        if (link > code) break;
        if (next === end) {
          next = words[block + NEXT] as number;
          if (next === NONE) break;
          block = next;
          end = block + (words[block + COUNT] as number);
        }
        if (link === code) {
          if (entries.compare(words[next + ENTRY] as number, offsetOf(code)) >= 0) break;
          code = entries.probeCode(entries.offset);
        } else if (link >= low) {
          code = this.#codePast(next, link, code);
        }
        slot = next++;
      }
      this.#slots[level] = slot;
      this.#codes[level] = code;
      if (level === 0) return;
      slot = words[slot + BELOW] as number;
    }
  }

  /**
   * Returns the probe's code relative to the smaller entry in `slot`, whose code agrees with it.
   */
  #codePast(slot: number, link: number, code: number): number {
    const { entries } = this;
    const offset = offsetBetween(link, code);
    if (offset >= 0) return entries.probeCode(offset);
    entries.compare(this.entryAt(slot), offsetOf(code));
    return entries.probeCode(entries.offset);
  }

  /** Returns true if the probe belongs directly after `#slots[0]`, and if so sets `#codes[0]`. */
  #followsLastInsert(): boolean {
    const { entries } = this;
    const slot = this.#slots[0] as number;
    if (entries.compare(this.entryAt(slot), 0) >= 0) return false;
    const code = entries.probeCode(entries.offset);
    this.#codes[0] = code;
    const link = this.#blocks.words[slot + 1 + CODE] as number;
    if (link !== code) return link > code;
    const next = this.after(slot);
    return next === NONE || entries.compare(this.entryAt(next), offsetOf(code)) >= 0;
  }

  /** Updates the code of the slot after `slot`, whose new predecessor will be the probe. */
  #recode(slot: number, code: number): void {
    const { words } = this.#blocks;
    const link = words[slot + 1 + CODE] as number;
    if (lowestAgreeing(link) !== lowestAgreeing(code)) return;
    const next = this.after(slot);
    if (next === NONE) return;
    const entry = this.entryAt(next);
    assert(
      this.entries.compare(entry, offsetOf(code)) !== 0,
      'an entry must be inserted only once',
    );
    const changed = this.entries.code(entry, this.entries.offset);
    words[next + CODE] = changed;
    words[slot + 1 + CODE] = changed; // the same word, or its copy in the previous block
  }

  /** Adds a level that contains only the head. */
  #addLevel(): void {
    const level = this.#height++;
    const below = level > 0 ? (this.#heads[level - 1] as number) : NONE;
    const block = this.#blocks.begin(level, below);
    this.#heads[level] = block;
    this.#slots[level] = block;
    this.#codes[level] = this.entries.firstCode();
  }
}

/**
 * The blocks that store a skip list's levels, so that neighboring entries are adjacent in memory.
 *
 * A block is an array of 32-bit words that holds up to 30 slots, one per entry:
 *
 *       0      1      2 ...       33 ...       63 ...
 *    +------+-------+-----------+-------------+---------------------------+
 *    | next | count | codes, 31 | entries, 30 | blocks below, 30          |
 *    | block|       |           |             | (not in a leaf: level 0)  |
 *    +------+-------+-----------+-------------+---------------------------+
 *
 * 1. A slot's address is its block's address plus its index. Blocks start at multiples of 64 words,
 *    so the address encodes both.
 * 2. Inserting an entry shifts the later slots in its block, with their codes, entries and links.
 * 3. A full block is split in two.
 * 4. After its own codes, a block stores the code of the next block's first slot, so most searches
 *    that reach the end of a block need not read the next one. The last block stores `CODE_MAX`.
 */
class Blocks {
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
