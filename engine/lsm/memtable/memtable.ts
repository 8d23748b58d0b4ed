// The memtable: a sorted, in-memory buffer of the newest entries.
//
// Every write is inserted here after it is logged, and every read looks here first. A full memtable
// is frozen, written out as a sorted table and dropped, after which its log can be deleted. The
// name comes from Bigtable (Chang et al., 2006). The entries are kept in a skip list
// (skip-list.ts).
//
// Range deletes are kept in a separate list, in the order in which they were written.

import { assert } from '../../base/assert.ts';
import { copyOf, sharedPrefixBytes } from '../../base/bytes.ts';
import { Xoshiro } from '../../base/xoshiro.ts';
import type { Trace } from '../../trace/events.ts';
import { walkBatch } from '../batch.ts';
import { type Cursor, type KeyCursor, skipVersions } from '../cursor.ts';
import {
  KIND_DELETE_RANGE,
  KIND_NAMES,
  type LookupResult,
  type PointKind,
  SEQUENCE_MAX,
} from '../entry.ts';
import { type RangeDelete, RangeDeletes } from '../range-deletes.ts';
import { coins, SkipList } from './skip-list.ts';
import { type EntryReader, NONE, type SortedList } from './sorted-list.ts';

/** Default initial capacity. */
const CAPACITY_BYTES = 64 << 10;

/** Maximum initial capacity. Zeroing unused memory takes time, and figures open many stores. */
const CAPACITY_BYTES_MAX = 1 << 20;

/** Approximate bytes per range delete beyond its keys: an object, two arrays and references. */
export const RANGE_DELETE_BYTES = 256;

export interface MemtableOptions {
  /** The memtable's number within its store, starting at 1. Trace events include it. */
  readonly number: number;
  /** Seed for the node heights. Defaults to the memtable's number. */
  readonly seed?: number;
  /** A hint for the size at which the memtable will be frozen. */
  readonly capacityBytes?: number;
  /** Returns the height of the nth entry (from 0), replacing random heights. For figures. */
  readonly heights?: ((nth: number) => number) | undefined;
  /**
   * Replaces the default skip list. Pass a `SharedSkipList` to let several threads read the
   * memtable. That list cannot grow, so freeze the memtable before the list is full.
   */
  readonly list?: SortedList | undefined;
  readonly trace?: Trace | undefined;
}

/** Entries sorted by (key ascending, sequence descending), held in memory. */
export class Memtable {
  readonly number: number;
  /** The sorted entries. */
  readonly list: SortedList;
  readonly #trace: Trace | undefined;
  readonly #rangeDeletes: RangeDelete[] = [];
  #rangeDeleteBytes = 0;
  #frozen = false;

  constructor(options: MemtableOptions) {
    const { number, seed = number, heights = coins(new Xoshiro(seed)), trace } = options;
    const capacityBytes = Math.min(options.capacityBytes ?? CAPACITY_BYTES, CAPACITY_BYTES_MAX);
    this.number = number;
    this.list = options.list ?? new SkipList({ capacityBytes, heights });
    this.#trace = trace;
  }

  /** Number of entries, counting each version of a key. Range deletes are excluded. */
  get count(): number {
    return this.list.count;
  }

  /** The range deletes, in insertion order. */
  get rangeDeletes(): readonly RangeDelete[] {
    return this.#rangeDeletes;
  }

  /** Memory used by entries and range deletes, including links and padding. It never decreases. */
  get approximateBytes(): number {
    return this.list.usedBytes + this.#rangeDeleteBytes;
  }

  get frozen(): boolean {
    return this.#frozen;
  }

  /** Inserts the entries of an encoded batch, which must pass `checkBatch`. */
  insertBatch(payload: Uint8Array): void {
    walkBatch(payload, (kind, keyAt, keyEnd, valueAt, valueEnd, sequence) => {
      if (kind !== KIND_DELETE_RANGE)
        this.insertFrom(payload, kind, keyAt, keyEnd, valueAt, valueEnd, sequence);
      else {
        const end = payload.subarray(valueAt, valueEnd);
        this.insertRangeDelete(sequence, payload.subarray(keyAt, keyEnd), end);
      }
    });
  }

  /**
   * Inserts a version of `key`, copying the key and value. The pair of key and sequence number must
   * be unique. The caller must enforce the size limits in entry.ts.
   */
  insert(sequence: number, kind: PointKind, key: Uint8Array, value: Uint8Array): void {
    const bytes = new Uint8Array(key.length + value.length);
    bytes.set(key);
    bytes.set(value, key.length);
    this.insertFrom(bytes, kind, 0, key.length, key.length, bytes.length, sequence);
  }

  /** Like `insert`, but takes the key and value as ranges of `bytes`, such as a batch. */
  insertFrom(
    bytes: Uint8Array,
    kind: PointKind,
    keyAt: number,
    keyEnd: number,
    valueAt: number,
    valueEnd: number,
    sequence: number,
  ): void {
    assert(!this.#frozen, 'a frozen memtable must not receive entries');
    const entry = this.list.insertFrom(bytes, kind, keyAt, keyEnd, valueAt, valueEnd, sequence);
    assert(entry !== NONE, 'a memtable must be frozen before its list is full');
    this.#trace?.({
      type: 'memtable.insert',
      memtable: this.number,
      key: copyOf(bytes.subarray(keyAt, keyEnd)),
      sequence,
      kind: KIND_NAMES[kind],
      value: copyOf(bytes.subarray(valueAt, valueEnd)),
      height: this.list.entries.height(entry),
    });
  }

  /** Inserts a range delete from `start` (inclusive) to `end` (exclusive), copying both keys. */
  insertRangeDelete(sequence: number, start: Uint8Array, end: Uint8Array): void {
    assert(!this.#frozen, 'a frozen memtable must not receive entries');
    this.#rangeDeletes.push({ start: copyOf(start), end: copyOf(end), sequence });
    this.#rangeDeleteBytes += RANGE_DELETE_BYTES + start.length + end.length;
    this.#trace?.({
      type: 'memtable.range-delete',
      memtable: this.number,
      start: copyOf(start),
      end: copyOf(end),
      sequence,
    });
  }

  /**
   * Finds the newest version of `key` at or below `sequence`, ignoring range deletes, and stores it
   * in `found`. Returns false if there is none. The value is a view of immutable memory.
   */
  find(key: Uint8Array, sequence: number, found: LookupResult): boolean {
    const { entries, count } = this.list;
    if (count === 0) return false;
    const slot = this.list.seek(key, sequence);
    if (slot === NONE) return false;
    const entry = this.list.entryAt(slot);
    if (!entries.holds(entry, key)) return false;
    found.sequence = entries.sequence(entry);
    found.kind = entries.kind(entry);
    found.value = entries.value(entry);
    return true;
  }

  /** Returns a cursor over all versions of all keys. It also sees entries inserted later. */
  cursor(): Cursor {
    return new MemtableCursor(this.list);
  }

  /** Makes the memtable immutable. */
  freeze(): void {
    assert(!this.#frozen, 'a memtable must be frozen only once');
    this.#frozen = true;
    this.#trace?.({
      type: 'memtable.freeze',
      memtable: this.number,
      entries: this.count,
      bytes: this.approximateBytes,
    });
  }
}

/**
 * A cursor over a memtable. It records its entry, which never moves, and the entry's slot in the
 * list, which an insert can move. After an insert, the next step first searches for the slot again.
 */
class MemtableCursor implements KeyCursor {
  keptBytes = 0;
  readonly #list: SortedList;
  readonly #entries: EntryReader;
  #entry = NONE;
  #slot = NONE;
  /** A cached view of the key, because a merge reads it for every comparison. */
  #key: Uint8Array | undefined;
  /** The list's entry count when `#slot` was last valid. */
  #count = 0;

  constructor(list: SortedList) {
    this.#list = list;
    this.#entries = list.entries;
  }

  get valid(): boolean {
    return this.#entry !== NONE;
  }

  seekToFirst(): void {
    this.#moveTo(this.#list.first());
  }

  seekToLast(): void {
    this.#moveTo(this.#list.last());
  }

  seek(key: Uint8Array, sequence: number): void {
    this.#moveTo(this.#list.seek(key, sequence));
  }

  seekBefore(key: Uint8Array, sequence: number): void {
    this.#moveTo(this.#list.seekBefore(key, sequence));
  }

  next(): void {
    this.#find();
    this.#moveTo(this.#list.after(this.#slot));
  }

  nextKey(): void {
    const { key } = this;
    this.next();
    skipVersions(this, key, false);
    this.keptBytes = this.valid ? sharedPrefixBytes(key, this.key) : 0;
  }

  prev(): void {
    this.#find();
    this.#moveTo(this.#list.before(this.#slot));
  }

  passOlder(sequence: number, goal: Uint8Array, reverse: boolean): void {
    this.#find();
    const list = this.#list;
    const end = reverse ? list.seekBefore(goal, SEQUENCE_MAX) : list.seek(goal, SEQUENCE_MAX);
    let slot = this.#slot;
    while (slot !== end && this.#entries.sequence(list.entryAt(slot)) < sequence)
      slot = reverse ? list.before(slot) : list.after(slot);
    this.#moveTo(slot);
  }

  get key(): Uint8Array {
    this.#key ??= this.#entries.key(this.#entry);
    return this.#key;
  }

  get sequence(): number {
    return this.#entries.sequence(this.#entry);
  }

  get kind(): PointKind {
    return this.#entries.kind(this.#entry);
  }

  get value(): Uint8Array {
    return this.#entries.value(this.#entry);
  }

  #moveTo(slot: number): void {
    this.#key = undefined;
    this.#slot = slot;
    this.#entry = slot === NONE ? NONE : this.#list.entryAt(slot);
    this.#count = this.#list.count;
  }

  /** Finds the entry's slot again if an insert may have moved it. */
  #find(): void {
    if (this.#count !== this.#list.count) this.#moveTo(this.#list.seek(this.key, this.sequence));
  }
}

/** A memtable as a `Run` (runs.ts), with its range deletes indexed for reads. */
export class MemtableRun {
  readonly memtable: Memtable;
  readonly #rangeDeletes = new RangeDeletes([]);
  #rangeDeletesTaken = 0;

  constructor(memtable: Memtable) {
    this.memtable = memtable;
  }

  find(key: Uint8Array, sequence: number, found: LookupResult): boolean {
    return this.memtable.find(key, sequence, found);
  }

  get rangeDeletes(): RangeDeletes {
    const { rangeDeletes } = this.memtable;
    while (this.#rangeDeletesTaken < rangeDeletes.length) {
      this.#rangeDeletes.add(rangeDeletes[this.#rangeDeletesTaken++] as RangeDelete);
    }
    return this.#rangeDeletes;
  }

  cursor(): Cursor {
    return this.memtable.cursor();
  }
}
