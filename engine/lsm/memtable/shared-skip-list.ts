// A lock-free skip list that several threads can read and write concurrently. It is Pugh's skip
// list with compare-and-swap inserts, as in Fraser ("Practical lock-freedom", 2004) and RocksDB's
// InlineSkipList. The list occupies one SharedArrayBuffer, to which each thread attaches. The same
// code also runs single-threaded on a plain ArrayBuffer.
//
//    level 1   head ------------------> c ------->
//                  \ cas               ^
//    level 0   head --> a --(cas)--> b --> c ---->        b is linked on level 0 first, then above
//
// Correctness depends on two facts. Nodes are never removed, moved or freed. A link changes in only
// one way: from a node X to a new node whose own link points to X.
//
// 1. *An insert has one linearization point*: its successful compare-and-swap on level 0. Before
//    that, no thread can reach the node. Afterward every search sees it, because level 0 alone
//    defines the list's contents. The position is correct, because the swap succeeds only if no
//    node was inserted between the two neighbors that the search found.
// 2. *No thread sees a partly built node.* A node's contents and its own link are written before
//    the swap that publishes it. The swap and the load that finds the node are both sequentially
//    consistent, so everything written before the swap is visible after the load.
// 3. *Upper levels can lag.* Links above level 0 are only shortcuts. Nodes are linked bottom-up, so
//    a node on one level is on all lower levels, and a node not yet on a level is found below it.
// 4. *The ABA problem cannot occur.* A swap fails unless the link still points to the node that was
//    read. A link never returns to an earlier value, because it only changes to new nodes, and
//    addresses are never reused.
// 5. *Some thread always makes progress.* A swap fails only because another swap succeeded.
//
// This list does not use offset-value codes (offset-value.ts), because a link and its code are two
// words, which cannot be updated atomically. Sequence numbers make every entry unique.

import { assert } from '../../base/assert.ts';
import { FerrisError } from '../../base/errors.ts';
import { Random } from '../../base/random.ts';
import type { LookupResult, PointKind } from '../entry.ts';
import { SharedInsert } from './shared-insert.ts';
import { NO_NODE, SHARED_LEVELS_MAX, SharedNodes } from './shared-nodes.ts';
import type { InspectableList, LevelPath } from './sorted-list.ts';

export interface SharedSkipListOptions {
  /** Seed for the heights of the nodes that this thread inserts. */
  readonly seed?: number;
  /** Number of levels, from 1 to 12. */
  readonly levels?: number;
  /** Pass false to use a plain ArrayBuffer, for one thread, if SharedArrayBuffer is missing. */
  readonly shared?: boolean;
  /** Returns the height of this thread's nth entry (from 0), replacing random heights. */
  readonly heights?: ((nth: number) => number) | undefined;
}

/** One thread's handle on a shared list. */
export class SharedSkipList implements InspectableList {
  readonly entries: SharedNodes;
  readonly #random: Random;
  readonly #heights: ((nth: number) => number) | undefined;
  #begun = 0;
  #count = 0;

  private constructor(entries: SharedNodes, { seed = 1, heights }: SharedSkipListOptions) {
    this.entries = entries;
    this.#random = new Random(seed);
    this.#heights = heights;
  }

  /**
   * Creates a list with a fixed capacity.
   * @throws FERRIS_UNSUPPORTED if SharedArrayBuffer is not available
   */
  static create(capacityBytes: number, options: SharedSkipListOptions = {}): SharedSkipList {
    const { levels = SHARED_LEVELS_MAX, shared = true } = options;
    assert(
      levels >= 1 && levels <= SHARED_LEVELS_MAX,
      'a shared skip list must have 1 to 12 levels',
    );
    const bytes = Math.ceil(capacityBytes / 4) * 4 + (2 + levels) * 4;
    const buffer = shared ? sharedBuffer(bytes) : new ArrayBuffer(bytes);
    return new SharedSkipList(new SharedNodes(buffer, levels), options);
  }

  /** Attaches to a list that another thread created. Use a different seed for each thread. */
  static attach(buffer: ArrayBufferLike, seed: number): SharedSkipList {
    return new SharedSkipList(new SharedNodes(buffer), { seed });
  }

  /** The list's memory. Send it to another thread for `attach`. */
  get buffer(): ArrayBufferLike {
    return this.entries.words.buffer;
  }

  /** Number of entries inserted through this handle, excluding those of other threads. */
  get count(): number {
    return this.#count;
  }

  get usedBytes(): number {
    return this.entries.usedBytes;
  }

  /** Inserts an entry with a unique (key, sequence). Returns its node, or 0 if the list is full. */
  insert(key: Uint8Array, sequence: number, kind: PointKind, value: Uint8Array): number {
    const insert = this.begin(key, sequence, kind, value);
    while (insert.step());
    if (insert.phase === 'full') return NO_NODE;
    this.#count++;
    return insert.node;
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
    const value = bytes.subarray(valueAt, valueEnd);
    return this.insert(bytes.subarray(keyAt, keyEnd), sequence, kind, value);
  }

  /** Prepares an insert, which does nothing until its `step` is called. */
  begin(key: Uint8Array, sequence: number, kind: PointKind, value: Uint8Array): SharedInsert {
    const height = this.#drawHeight();
    return new SharedInsert(this.entries, { key, sequence, kind, value, height });
  }

  /** See `Memtable.find`. */
  find(key: Uint8Array, sequence: number, found: LookupResult): boolean {
    const { entries } = this;
    const node = this.seek(key, sequence);
    if (node === NO_NODE || !entries.holds(node, key)) return false;
    found.sequence = entries.sequence(node);
    found.kind = entries.kind(node);
    found.value = entries.value(node);
    return true;
  }

  /** The first node at or after (key, sequence), or 0. */
  seek(key: Uint8Array, sequence: number): number {
    return this.#search(key, sequence).after;
  }

  /** The last node before (key, sequence), or 0. */
  seekBefore(key: Uint8Array, sequence: number): number {
    return this.#unlessHead(this.#search(key, sequence).before);
  }

  first(): number {
    return this.after(this.entries.head);
  }

  last(): number {
    const { entries } = this;
    let node = entries.head;
    for (let level = entries.levels - 1; level >= 0; level--) {
      for (let next = this.next(node, level); next !== NO_NODE; next = this.next(node, level))
        node = next;
    }
    return this.#unlessHead(node);
  }

  after(node: number): number {
    return this.next(node, 0);
  }

  before(node: number): number {
    return this.seekBefore(this.entries.key(node), this.entries.sequence(node));
  }

  /** In this list, a node is both the slot and the entry. */
  entryAt(node: number): number {
    return node;
  }

  /** Returns the next node on a level, or 0. Start from `entries.head` to walk a whole level. */
  next(node: number, level: number): number {
    const { entries } = this;
    return Atomics.load(entries.words, entries.linkAt(node, level));
  }

  levels(): number[][] {
    const { head, levels } = this.entries;
    const lists = Array.from({ length: levels }, (_, level) => [...this.#walk(head, level)]);
    const height = lists.findLastIndex((list) => list.length > 0) + 1;
    return lists.slice(0, Math.max(1, height));
  }

  pathTo(key: Uint8Array, sequence: number): LevelPath[] {
    const path: { level: number; entries: number[] }[] = [];
    this.#search(key, sequence, (level, node) => {
      if (path.at(-1)?.level !== level) path.push({ level, entries: [] });
      path.at(-1)?.entries.push(node);
    });
    return path;
  }

  *#walk(from: number, level: number): Generator<number> {
    for (let node = this.next(from, level); node !== NO_NODE; node = this.next(node, level))
      yield node;
  }

  #unlessHead(node: number): number {
    return node === this.entries.head ? NO_NODE : node;
  }

  /** Finds the level 0 neighbors of (key, sequence). Calls `visit` for every node examined. */
  #search(key: Uint8Array, sequence: number, visit?: (level: number, node: number) => void) {
    const { entries } = this;
    let before = entries.head;
    let after = NO_NODE;
    for (let level = entries.levels - 1; level >= 0; level--) {
      for (;;) {
        after = this.next(before, level);
        visit?.(level, after);
        if (after === NO_NODE || entries.compare(after, key, sequence) >= 0) break;
        before = after;
      }
    }
    return { before, after };
  }

  /** Draws a height: 1, plus 1 for each trailing pair of zero bits (probability 1/4 per level). */
  #drawHeight(): number {
    const { levels } = this.entries;
    if (this.#heights !== undefined) return this.#heights(this.#begun++);
    const draw = this.#random.u32() | (1 << (2 * (levels - 1)));
    const zeros = 31 - Math.clz32(draw & -draw);
    return 1 + (zeros >> 1);
  }
}

function sharedBuffer(bytes: number): SharedArrayBuffer {
  if (typeof SharedArrayBuffer === 'undefined')
    throw new FerrisError(
      'FERRIS_UNSUPPORTED',
      'shared memory requires a cross-origin isolated page; pass `shared: false` to use unshared memory',
    );
  return new SharedArrayBuffer(bytes);
}
