// The in-memory nodes of a B-tree, and the operations on a single node.
//
//     branch        [      | f      | m      ]      keys[0] is empty: everything before "f"
//                    /       |         \
//     leaves   [a b d]    [f g k]    [m p]           sorted keys, each with a value
//
//     set     inserts or replaces a key         split  divides a node in two
//     remove  deletes a key                     merge  absorbs the right sibling
//
// 1. A node that has a page mirrors the disk and must not be modified; call `copy` first. A copy
//    has no page until it is written.
// 2. `bytes` is the encoded size of the entries. A branch has at least two children, except briefly
//    after a merge, until its parent is rebalanced.
// 3. A separator need not be a key. The shortest prefix that distinguishes two leaves is enough
//    (Bayer and Unterauer, 1977).

import {
  compareBytes,
  copyOf,
  EMPTY_BYTES,
  lowerBound,
  sharedPrefixBytes,
} from '../../base/bytes.ts';
import { varintSize } from '../../base/varint.ts';

export type Node = Leaf | Branch;
/** A page number, or the node itself if it has not been written yet. */
export type Child = number | Node;

const CHILD_BYTES = 4;

/** Returns the encoded size of a leaf entry. */
export function entryBytes(key: Uint8Array, value: Uint8Array): number {
  return varintSize(key.length) + varintSize(value.length) + key.length + value.length;
}

/** Returns the encoded size of a separator and its child pointer. */
export function branchEntryBytes(key: Uint8Array): number {
  return CHILD_BYTES + varintSize(key.length) + key.length;
}

/** A node that holds keys and values. */
export class Leaf {
  readonly level = 0;
  readonly keys: Uint8Array[];
  readonly values: Uint8Array[];
  bytes: number;
  /** The node's page number, or 0 if it has not been written yet. */
  page: number;

  constructor(keys: Uint8Array[] = [], values: Uint8Array[] = [], bytes = 0, page = 0) {
    this.keys = keys;
    this.values = values;
    this.bytes = bytes;
    this.page = page;
  }

  copy(): Leaf {
    return new Leaf(this.keys.slice(), this.values.slice(), this.bytes);
  }

  get(key: Uint8Array): Uint8Array | undefined {
    const at = lowerBound(this.keys, key);
    return this.#isAt(at, key) ? this.values[at] : undefined;
  }

  /** Inserts or replaces an entry. Returns true if the key is new. */
  set(key: Uint8Array, value: Uint8Array): boolean {
    const at = lowerBound(this.keys, key);
    const replaces = this.#isAt(at, key);
    if (replaces) this.bytes -= entryBytes(key, this.values[at] as Uint8Array);
    this.keys.splice(at, replaces ? 1 : 0, key);
    this.values.splice(at, replaces ? 1 : 0, value);
    this.bytes += entryBytes(key, value);
    return !replaces;
  }

  remove(key: Uint8Array): void {
    const at = lowerBound(this.keys, key);
    if (!this.#isAt(at, key)) return;
    this.bytes -= entryBytes(key, this.values[at] as Uint8Array);
    this.keys.splice(at, 1);
    this.values.splice(at, 1);
  }

  /** Moves the entries from `at` on to a new right sibling. */
  split(at: number): { right: Leaf; separator: Uint8Array } {
    const keys = this.keys.splice(at);
    const values = this.values.splice(at);
    let bytes = 0;
    for (let i = 0; i < keys.length; i++)
      bytes += entryBytes(keys[i] as Uint8Array, values[i] as Uint8Array);
    this.bytes -= bytes;
    const separator = separatorOf(this.keys.at(-1) as Uint8Array, keys[0] as Uint8Array);
    return { right: new Leaf(keys, values, bytes), separator };
  }

  merge(right: Leaf): void {
    this.keys.push(...right.keys);
    this.values.push(...right.values);
    this.bytes += right.bytes;
  }

  /** Returns the encoded size of the entry at `at`. */
  bytesAt(at: number): number {
    return entryBytes(this.keys[at] as Uint8Array, this.values[at] as Uint8Array);
  }

  #isAt(at: number, key: Uint8Array): boolean {
    const there = this.keys[at];
    return there !== undefined && compareBytes(there, key) === 0;
  }
}

/** An internal node, which holds separator keys and child pointers. */
export class Branch {
  readonly level: number;
  readonly keys: Uint8Array[];
  readonly children: Child[];
  bytes: number;
  page: number;

  constructor(level: number, keys: Uint8Array[], children: Child[], bytes: number, page = 0) {
    this.level = level;
    this.keys = keys;
    this.children = children;
    this.bytes = bytes;
    this.page = page;
  }

  /** Creates a new root above two nodes. */
  static over(left: Node, right: Node, separator: Uint8Array): Branch {
    const keys = [EMPTY_BYTES, separator];
    return new Branch(left.level + 1, keys, [left, right], bytesOf(keys));
  }

  copy(): Branch {
    return new Branch(this.level, this.keys.slice(), this.children.slice(), this.bytes);
  }

  /** Returns the index of the child whose range contains `key`. */
  indexOf(key: Uint8Array): number {
    const at = lowerBound(this.keys, key);
    const there = this.keys[at];
    return there !== undefined && compareBytes(there, key) === 0 ? at : Math.max(at - 1, 0);
  }

  insert(at: number, separator: Uint8Array, child: Child): void {
    this.keys.splice(at, 0, separator);
    this.children.splice(at, 0, child);
    this.bytes += branchEntryBytes(separator);
  }

  /** Removes a child other than the first, and returns the separator before it. */
  drop(at: number): Uint8Array {
    const [separator] = this.keys.splice(at, 1) as [Uint8Array];
    this.children.splice(at, 1);
    this.bytes -= branchEntryBytes(separator);
    return separator;
  }

  split(at: number): { right: Branch; separator: Uint8Array } {
    const keys = this.keys.splice(at);
    const children = this.children.splice(at);
    this.bytes -= bytesOf(keys);
    const separator = keys[0] as Uint8Array;
    keys[0] = EMPTY_BYTES;
    return { right: new Branch(this.level, keys, children, bytesOf(keys)), separator };
  }

  merge(right: Branch, separator: Uint8Array): void {
    const keys = [separator, ...right.keys.slice(1)];
    this.keys.push(...keys);
    this.children.push(...right.children);
    this.bytes += bytesOf(keys);
  }

  bytesAt(at: number): number {
    return branchEntryBytes(this.keys[at] as Uint8Array);
  }
}

function bytesOf(keys: readonly Uint8Array[]): number {
  return keys.reduce((sum, key) => sum + branchEntryBytes(key), 0);
}

/** Returns the shortest prefix of `after` that sorts after `before`. */
function separatorOf(before: Uint8Array, after: Uint8Array): Uint8Array {
  return copyOf(after.subarray(0, sharedPrefixBytes(before, after) + 1));
}
