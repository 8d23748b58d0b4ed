// Extracts the readable entries from a corrupt table.
//
//     header | data | data | ##### | data | filter | index | ... | footer
//
// 1. If the table can be opened, its index locates each data block, and corrupt blocks are skipped.
// 2. Otherwise, blocks are located by scanning from the start of the file. Each block ends with a
//    checksum seeded with its position, so a matching checksum marks the end of a block. The scan
//    stops at the first position without a valid, correctly ordered data block, and everything
//    after that is lost.
//
// The entries are collected in a memtable, which repair then treats as an ordinary sorted run.

import { compareBytes } from '../base/bytes.ts';
import { crc32 } from '../base/crc32.ts';
import { isFerrisError } from '../base/errors.ts';
import { viewOf } from '../base/layout.ts';
import type { File, Files } from '../env/files.ts';
import { HEADER_BYTES } from '../env/header.ts';
import { LookupResult } from './entry.ts';
import { tableName } from './file-names.ts';
import { Memtable } from './memtable/memtable.ts';
import { Block } from './table/block.ts';
import { Table } from './table/table.ts';
import { BlockCursor } from './table/table-cursor.ts';
import { openBlock } from './table/table-file.ts';

/** The result of salvaging a table. */
export interface SalvagedTable {
  readonly entries: Memtable;
  /** Number of data blocks lost, or undefined if unknown. */
  readonly lostBlocks: number | undefined;
}

/**
 * The largest block that the scan can find. Blocks are usually 4 KiB, unless an entry is larger.
 */
const BLOCK_BYTES_MAX = 2 << 20;

/** Returns all readable entries of a corrupt table. @throws FERRIS_IO */
export function salvageTable(files: Files, number: number): SalvagedTable {
  const entries = new Memtable({ number });
  let table: Table;
  try {
    table = Table.open(files, tableName(number), number);
  } catch (error) {
    if (!isCorruption(error)) throw error;
    salvageFromFront(files, number, entries);
    return { entries, lostBlocks: undefined };
  }
  try {
    return { entries, lostBlocks: salvageByIndex(table, entries) };
  } finally {
    table.close();
  }
}

/** Inserts an entry unless it is already present, because repair can read an entry twice. */
export function insertOnce(
  into: Memtable,
  sequence: number,
  kind: Parameters<Memtable['insert']>[1],
  key: Uint8Array,
  value: Uint8Array,
): void {
  if (into.find(key, sequence, found) && found.sequence === sequence) return;
  into.insert(sequence, kind, key, value);
}

const found = new LookupResult();

function salvageByIndex(table: Table, into: Memtable): number {
  let lost = 0;
  for (let index = 0; index < table.index.count; index++) {
    if (!tryDamaged(() => takeBlock(table.block(index, false), into, undefined))) lost++;
  }
  const takeRanges = () => {
    for (const { sequence, start, end } of table.rangeDeletes)
      into.insertRangeDelete(sequence, start, end);
  };
  if (!tryDamaged(takeRanges)) lost++;
  return lost;
}

function salvageFromFront(files: Files, number: number, into: Memtable): void {
  const name = tableName(number);
  const file = files.open(name);
  try {
    let last: Uint8Array | undefined;
    for (let at = HEADER_BYTES; at < file.size;) {
      const size = blockSizeAt(file, number, at);
      if (size === undefined) return;
      const bytes = new Uint8Array(size);
      file.read(at, bytes);
      const isTaken = tryDamaged(() => {
        const block = new Block(openBlock(bytes, number, name, at), name, at);
        last = takeBlock(block, into, last);
      });
      if (!isTaken) return;
      at += size;
    }
  } finally {
    file.close();
  }
}

/** Finds the size of the block at `at`, including its trailer, by searching for its checksum. */
function blockSizeAt(file: File, number: number, at: number): number | undefined {
  const bytes = new Uint8Array(Math.min(BLOCK_BYTES_MAX, file.size - at));
  const read = file.read(at, bytes);
  const view = viewOf(bytes);
  let crc = positionCrc(number, at);
  for (let i = 0; i + 5 <= read; i++) {
    crc = crc32(bytes, i, i + 1, crc); // covers the contents and the codec byte
    if (view.getUint32(i + 1, true) === crc) return i + 5;
  }
  return undefined;
}

function positionCrc(number: number, offset: number): number {
  const position = new Uint8Array(8);
  viewOf(position).setUint32(0, number >>> 0, true);
  viewOf(position).setUint32(4, offset >>> 0, true);
  return crc32(position);
}

/**
 * Inserts all entries of a block or none of them, and returns the last key.
 * @throws FERRIS_CORRUPTION if the entries are unreadable or do not sort after `after`
 */
function takeBlock(block: Block, into: Memtable, after: Uint8Array | undefined) {
  const entries: [number, Parameters<Memtable['insert']>[1], Uint8Array, Uint8Array][] = [];
  const cursor = new BlockCursor();
  cursor.enter(block);
  for (cursor.seekToFirst(); cursor.valid; cursor.next())
    entries.push([cursor.sequence, cursor.kind, cursor.key.slice(), cursor.value]);
  let last = after;
  for (const [, , key] of entries) {
    if (last !== undefined && compareBytes(last, key) > 0)
      throw block.corrupt(0, 'has a block out of order');
    last = key;
  }
  for (const [sequence, kind, key, value] of entries) insertOnce(into, sequence, kind, key, value);
  return last;
}

/** Calls `run`, and returns false if it fails because of corrupt data. */
function tryDamaged(run: () => void): boolean {
  try {
    run();
    return true;
  } catch (error) {
    if (isCorruption(error)) return false;
    throw error;
  }
}

/** Returns true for errors caused by a file's contents, as opposed to I/O errors and bugs. */
export function isCorruption(error: unknown): boolean {
  return isFerrisError(error, 'FERRIS_CORRUPTION') || isFerrisError(error, 'FERRIS_UNSUPPORTED');
}
