// The page format of a B-tree file. All pages of a file have the same size.
//
//     page 0        file header
//     node          | crc | kind 1 | level | count | entries ...            | zeros
//     commit        | crc | kind 2 | 0     | 0     | number, root ...       | zeros
//
//     leaf entry    key length varint | value length varint | key | value
//     branch entry  child u32 | key length varint | key         the key is the child's lower bound
//
// 1. Page n starts at byte n * pageBytes. A page is immutable once written.
// 2. The checksum covers the whole page and is seeded with the file and page numbers, so a
//    misplaced page is detected as corrupt.
// 3. The first key of a branch is empty, and its child holds all keys before the second key.

import { crc32 } from '../../base/crc32.ts';
import { FerrisError } from '../../base/errors.ts';
import { layout, u8, u16, u32, u64, viewOf } from '../../base/layout.ts';
import { readVarint, varintSize, writeVarint } from '../../base/varint.ts';
import type { FileFormat } from '../../env/header.ts';
import { Branch, Leaf, type Node } from './node.ts';

export const BTREE_FORMAT: FileFormat = {
  magic: 'FDB_BTR\0',
  version: 1,
  noun: 'a B-tree',
  links: ['the page size', 'zero'],
};

/** The header of every page except page 0. */
export const PageHeader = layout('page', {
  crc: u32('CRC32 of the rest, seeded with the file and page numbers', 'checksum'),
  kind: u8('1: a node of the tree, 2: a commit', 'type'),
  level: u8('height above the leaves; 0 for a leaf', 'length'),
  count: u16('number of entries in the node', 'length'),
});

/** The body of a commit page. */
export const CommitPage = layout('commit', {
  commit: u64('number of the commit', 'sequence'),
  root: u32('page of the root; 0: an empty tree', 'offset'),
  height: u8('number of levels in the tree', 'length'),
  entries: u64('number of entries in the tree', 'length'),
  livePages: u32('number of nodes reachable from the root', 'length'),
  firstPage: u32('first page of this commit', 'offset'),
  previous: u32('page of the previous commit; 0: none', 'offset'),
  durablePages: u32('pages that were durable when this was written', 'length'),
  pagesCrc: u32('CRC32 of the checksums of its pages', 'checksum'),
});

export type Commit = ReturnType<typeof CommitPage.read>;

const KIND_NODE = 1;
const KIND_COMMIT = 2;

/** Encodes a node into a zeroed page. */
export function encodeNode(into: Uint8Array, file: number, page: number, node: Node): void {
  const view = viewOf(into);
  const count = node.keys.length;
  PageHeader.write(view, 0, { crc: 0, kind: KIND_NODE, level: node.level, count });
  let at: number = PageHeader.size;
  for (let i = 0; i < count; i++) {
    const key = node.keys[i] as Uint8Array;
    if (node instanceof Leaf) {
      const value = node.values[i] as Uint8Array;
      at = writeVarint(into, writeVarint(into, at, key.length), value.length);
      into.set(key, at);
      into.set(value, at + key.length);
      at += key.length + value.length;
    } else {
      view.setUint32(at, node.children[i] as number, true);
      at = writeVarint(into, at + 4, key.length);
      into.set(key, at);
      at += key.length;
    }
  }
  seal(into, file, page);
}

/** Encodes a commit into a zeroed page. */
export function encodeCommit(into: Uint8Array, file: number, page: number, commit: Commit): void {
  const view = viewOf(into);
  PageHeader.write(view, 0, { crc: 0, kind: KIND_COMMIT, level: 0, count: 0 });
  CommitPage.write(view, PageHeader.size, commit);
  seal(into, file, page);
}

/** Reports whether the checksum is valid for this file and page number. */
export function hasValidChecksum(bytes: Uint8Array, file: number, page: number): boolean {
  return checksumOf(bytes) === checksum(bytes, file, page);
}

/** Returns the checksum stored in a page. */
export function checksumOf(bytes: Uint8Array): number {
  return viewOf(bytes).getUint32(PageHeader.at.crc, true);
}

/** Decodes a verified page as a commit. Returns undefined if it is another kind of page. */
export function decodeCommit(bytes: Uint8Array): Commit | undefined {
  const view = viewOf(bytes);
  if (view.getUint8(PageHeader.at.kind) !== KIND_COMMIT) return undefined;
  return CommitPage.read(view, PageHeader.size);
}

/** Decodes a node. @throws FERRIS_CORRUPTION if the page is damaged */
export function decodeNode(bytes: Uint8Array, file: number, page: number, name: string): Node {
  const view = viewOf(bytes);
  const { kind, level, count } = PageHeader.read(view, 0);
  if (!hasValidChecksum(bytes, file, page) || kind !== KIND_NODE)
    throw damaged(name, page * bytes.length, page);
  return level === 0 ? decodeLeaf(bytes, count, page) : decodeBranch(bytes, level, count, page);
}

export function damaged(file: string, offsetBytes: number, page: number): FerrisError {
  const message = `${file} is damaged: page ${page} failed verification; restore from a backup`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file, offsetBytes });
}

function decodeLeaf(bytes: Uint8Array, count: number, page: number): Leaf {
  const keys: Uint8Array[] = [];
  const values: Uint8Array[] = [];
  let at: number = PageHeader.size;
  for (let i = 0; i < count; i++) {
    const keyBytes = readVarint(bytes, at);
    at += varintSize(keyBytes);
    const valueBytes = readVarint(bytes, at);
    at += varintSize(valueBytes);
    keys.push(bytes.subarray(at, at + keyBytes));
    values.push(bytes.subarray(at + keyBytes, at + keyBytes + valueBytes));
    at += keyBytes + valueBytes;
  }
  return new Leaf(keys, values, at - PageHeader.size, page);
}

function decodeBranch(bytes: Uint8Array, level: number, count: number, page: number): Branch {
  const view = viewOf(bytes);
  const keys: Uint8Array[] = [];
  const children: number[] = [];
  let at: number = PageHeader.size;
  for (let i = 0; i < count; i++) {
    children.push(view.getUint32(at, true));
    const keyBytes = readVarint(bytes, at + 4);
    at += 4 + varintSize(keyBytes);
    keys.push(bytes.subarray(at, at + keyBytes));
    at += keyBytes;
  }
  return new Branch(level, keys, children, at - PageHeader.size, page);
}

function seal(bytes: Uint8Array, file: number, page: number): void {
  viewOf(bytes).setUint32(PageHeader.at.crc, checksum(bytes, file, page), true);
}

function checksum(bytes: Uint8Array, file: number, page: number): number {
  const place = new Uint8Array(8);
  viewOf(place).setUint32(0, file >>> 0, true);
  viewOf(place).setUint32(4, page >>> 0, true);
  return crc32(bytes, PageHeader.at.kind, bytes.length, crc32(place));
}
