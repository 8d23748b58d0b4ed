// Verifies that a table is intact and that its parts are consistent.
//
// 1. Every block has a valid checksum and well-formed entries.
// 2. Entries are in ascending order, within and across blocks.
// 3. Each separator sorts after the previous block, and no later than its block's first entry.
// 4. The filter reports every key as possibly present.
// 5. The range deletes are well-formed and sorted.
// 6. The properties match the actual entries and range deletes.

import { equalBytes } from '../../base/bytes.ts';
import { KeyBuffer } from '../cursor.ts';
import { compareEntries } from '../entry.ts';
import type { RangeDelete } from '../range-deletes.ts';
import type { Bloom } from './bloom.ts';
import { corruptTable } from './format.ts';
import { keyRange, type Properties, Tally } from './meta-blocks.ts';
import { type Blocks, TableCursor } from './table-cursor.ts';

/** The part of a table that verification uses. */
interface Verifiable extends Blocks {
  readonly fileName: string;
  readonly bloom: Bloom;
  readonly properties: Properties;
  readonly rangeDeletes: readonly RangeDelete[];
}

/**
 * Reads and verifies a whole table.
 * @throws FERRIS_CORRUPTION at the first inconsistency; FERRIS_IO
 */
export function verifyTable(table: Verifiable): void {
  for (const _ of verifyInSlices(table));
}

/** Like `verifyTable`, but yields periodically, because a table can have a million entries. */
export function verifyInSlices(table: Verifiable): Generator<void, void, void> {
  return new Verifier(table, table.fileName).run();
}

/** Entries per slice, which takes a few tenths of a millisecond. */
const SLICE_ENTRIES = 1024;

/** The state of one pass over a table. */
class Verifier {
  readonly #table: Verifiable;
  readonly #file: string;
  readonly #cursor: TableCursor;
  readonly #lastKey = new KeyBuffer();
  #lastSequence = 0;
  #lastBlock = -1;
  #firstKey: Uint8Array | undefined;
  #blocks = 0;
  readonly #tally = new Tally();

  constructor(table: Verifiable, file: string) {
    this.#table = table;
    this.#file = file;
    this.#cursor = new TableCursor(table, { cache: false });
  }

  /** @throws FERRIS_CORRUPTION at the first inconsistency */
  *run(): Generator<void, void, void> {
    void this.#table.bloom; // verifies the filter even if the table has no keys
    const cursor = this.#cursor;
    cursor.seekToFirst();
    for (let entries = 1; cursor.valid; entries++) {
      this.#checkOrder();
      this.#count();
      this.#lastKey.take(cursor.key);
      this.#lastSequence = cursor.sequence;
      cursor.next();
      if (entries % SLICE_ENTRIES === 0) yield;
    }
    this.#checkProperties();
  }

  /** Checks the entry's order and, at the start of a block, the block's separator. */
  #checkOrder(): void {
    const { key, sequence, blockIndex } = this.#cursor;
    this.#expect(this.#isAfterLast(key, sequence), 'has entries out of order');
    if (blockIndex === this.#lastBlock) return;
    const { index } = this.#table;
    const separator = index.separatorKey(blockIndex);
    const from = index.separatorSequence(blockIndex);
    this.#expect(this.#isAfterLast(separator, from), 'has a separator inside the previous block');
    const before = compareEntries(separator, from, key, sequence) <= 0;
    this.#expect(before, 'has a separator after the first entry of its block');
    this.#lastBlock = blockIndex;
    this.#blocks++;
  }

  #isAfterLast(key: Uint8Array, sequence: number): boolean {
    if (this.#firstKey === undefined) return true;
    return compareEntries(this.#lastKey.bytes, this.#lastSequence, key, sequence) < 0;
  }

  #count(): void {
    const { key, sequence, kind, value } = this.#cursor;
    const sameKey = this.#firstKey !== undefined && equalBytes(this.#lastKey.bytes, key);
    if (!sameKey) {
      this.#expect(
        this.#table.bloom.mayContain(key),
        'has a filter that is missing one of its keys',
      );
    }
    this.#firstKey ??= key.slice();
    this.#tally.count(key, sequence, kind, value, sameKey);
  }

  #checkProperties(): void {
    const { properties, rangeDeletes } = this.#table;
    for (const { sequence } of rangeDeletes) this.#tally.countSequence(sequence);
    const last = this.#firstKey === undefined ? undefined : this.#lastKey.bytes;
    const { smallestKey, largestKey } = keyRange(this.#firstKey, last, rangeDeletes);
    this.#expectKey(smallestKey, properties.smallestKey);
    this.#expectKey(largestKey, properties.largestKey);
    for (const [name, number] of Object.entries({ ...this.#tally, blocks: this.#blocks })) {
      const declared = properties[name as keyof typeof properties];
      this.#expect(
        declared === number,
        `has ${number} for ${name} but its properties declare ${declared}`,
      );
    }
  }

  #expectKey(key: Uint8Array, declared: Uint8Array): void {
    this.#expect(equalBytes(key, declared), 'has a key range that does not match its properties');
  }

  #expect(fact: boolean, what: string): void {
    if (fact) return;
    const { index } = this.#table;
    const block = Math.max(0, this.#cursor.blockIndex);
    throw corruptTable(this.#file, index.count === 0 ? 0 : index.block(block).offset, what);
  }
}
