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
import { BELOW, Blocks, CODE, COUNT, ENTRY, NEXT, SLOT_MASK } from './blocks.ts';
import { Entries } from './entries.ts';
import { lowestAgreeing, offsetBetween, offsetOf } from './offset-value.ts';
import { NONE, type SortedList } from './sorted-list.ts';

/** Maximum number of levels, which is enough for 16^8 entries. */
export const HEIGHT_MAX = 8;

/** Coin flips per level. One entry in 16 is promoted, so blocks are about half full on average. */
const COINS = 4;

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
    assert(this.entries.compare(entry, offsetOf(code)) !== 0, 'an entry is inserted once');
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
