// An ordered scan over a snapshot of a B-tree.
//
//     path    root [2]  >  branch [0]  >  leaf [5]        the current position in each node
//
// The scan steps through the current leaf. At the end of the leaf it ascends to the nearest
// ancestor with another child, and descends along first children, so each page is read once. LMDB
// scans the same way. Sibling links would not work with copy-on-write, because copying a leaf would
// require copying its neighbors too.

import { compareBytes, copyOf, EMPTY_BYTES, lowerBound } from '../../base/bytes.ts';
import { Branch, type Leaf, type Node } from './node.ts';
import type { Pages } from './pages.ts';

/** The keys from `start` (inclusive) to `end` (exclusive). */
export interface TreeScanRange {
  readonly start?: Uint8Array | undefined;
  readonly end?: Uint8Array | undefined;
}

interface Step {
  readonly node: Node;
  at: number;
}

export class TreeScan {
  readonly #pages: Pages | undefined;
  readonly #end: Uint8Array | undefined;
  readonly #release: () => void;
  #path: Step[] = [];
  #isOpen: boolean;

  /** @param release called when the scan releases the file */
  constructor(
    pages: Pages | undefined,
    root: number,
    { start = EMPTY_BYTES, end }: TreeScanRange,
    release: () => void,
  ) {
    this.#pages = pages;
    this.#end = end && copyOf(end);
    this.#release = release;
    this.#isOpen = pages !== undefined;
    if (pages === undefined) return;
    pages.holders++;
    if (root !== 0) this.#descend(root, start);
    this.#skipEmpty();
  }

  get valid(): boolean {
    return this.#path.length > 0;
  }

  /** The current key. `valid` must be true. */
  get key(): Uint8Array {
    const { node, at } = this.#leaf;
    return node.keys[at] as Uint8Array;
  }

  get value(): Uint8Array {
    const { node, at } = this.#leaf;
    return node.values[at] as Uint8Array;
  }

  /** @throws FERRIS_CORRUPTION, FERRIS_IO */
  next(): void {
    this.#leaf.at++;
    this.#skipEmpty();
  }

  /** Releases the file. Safe to call more than once. */
  close(): void {
    this.#path = [];
    if (!this.#isOpen || this.#pages === undefined) return;
    this.#isOpen = false;
    this.#pages.holders--;
    this.#release();
  }

  get #leaf(): { readonly node: Leaf; at: number } {
    return this.#path.at(-1) as { node: Leaf; at: number };
  }

  /** Descends from `page` to the first entry that is at least `key`. */
  #descend(page: number, key: Uint8Array): void {
    let node = (this.#pages as Pages).node(page);
    while (node instanceof Branch) {
      const at = node.indexOf(key);
      this.#path.push({ node, at });
      node = (this.#pages as Pages).node(node.children[at] as number);
    }
    this.#path.push({ node, at: lowerBound(node.keys, key) });
  }

  /** Advances past exhausted leaves, and closes the scan at the end of its range. */
  #skipEmpty(): void {
    while (this.valid && this.#leaf.at >= this.#leaf.node.keys.length) this.#nextLeaf();
    const isBehind =
      this.valid && this.#end !== undefined && compareBytes(this.key, this.#end) >= 0;
    if (isBehind || !this.valid) this.close();
  }

  #nextLeaf(): void {
    this.#path.pop();
    for (let step = this.#path.at(-1); step !== undefined; step = this.#path.at(-1)) {
      step.at++;
      if (step.at < step.node.keys.length) {
        this.#descend((step.node as Branch).children[step.at] as number, EMPTY_BYTES);
        return;
      }
      this.#path.pop();
    }
  }
}
